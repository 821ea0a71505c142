"""Views of work orders, their deadlines and the responsibility matrix."""

from datetime import date, datetime
from uuid import UUID

import msgspec

from contracts.categories import Meaning
from contracts.vocabulary import Evidence, Name, Point


class ResultReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The stored result's id and the SHA-256 (hex) over its RFC 8785 JSON."""

    result_id: UUID
    order_id: UUID
    sha256: str


class StatementReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The stored statement's id and the SHA-256 (hex) over its RFC 8785 JSON."""

    statement_id: UUID
    order_id: UUID
    sha256: str


class OrderReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of an order after a command. `version` is the ETag."""

    order_id: UUID
    case_id: UUID
    number: str
    state: str
    version: int


class PartView(msgspec.Struct, frozen=True, kw_only=True):
    """One department's part in an order; the lead department has a part too.

    `state` is `open`, `done` or `excused`. `due_at` is None while the clock is stopped. `card` is the last
    warning 黄牌/红牌. `result_text` and `evidence` are present if the part has its own result.

    `urged_at` is the time of an urging that the department has not answered, and `progress` is the
    department's latest answer. Only the departments of the order and district staff get these two fields.
    """

    department: str
    part: str
    state: str
    due_at: datetime | None = None
    provisional: bool = False
    card: str | None = None
    result_id: UUID | None = None
    result_text: str | None = None
    evidence: tuple[Evidence, ...] = ()
    urged_at: datetime | None = None
    progress: str | None = None
    progress_at: datetime | None = None


class SupervisionView(msgspec.Struct, frozen=True, kw_only=True):
    """督办: a supervisor's instruction, given at the time `at`, to be carried out by the end of `due_on`.

    `instructed_by` says whose instruction 批示 it is, if anybody's.
    """

    text: str
    due_on: date
    at: datetime
    instructed_by: str = ""


class AnswerView(msgspec.Struct, frozen=True, kw_only=True):
    """The result of a department's message: the order's new `state`, or the `code` of the refusal.

    `answered` is false, and both are null, until the message has been handled. The same holds for an id that
    the system has never received.
    """

    in_reply_to: UUID
    order_id: UUID | None = None
    state: str | None = None
    code: str | None = None
    answered: bool = False


class RequestView(msgspec.Struct, frozen=True, kw_only=True):
    """The lead department's pending request to the dispatcher. `kind` is `extension` or `suspension`.

    An extension has `days`. A suspension has `reason` and `review_on`. `text` is the text of the department's
    statement. `planned` is true if it asks for a plan.
    """

    kind: str
    asked_at: datetime
    days: int | None = None
    text: str | None = None
    reason: str | None = None
    review_on: date | None = None
    planned: bool = False


class WorkPlan(msgspec.Struct, frozen=True, kw_only=True):
    """列入计划: why work is postponed for a season or a budget, and the day on which it resumes."""

    until: date
    text: str


class EndingView(msgspec.Struct, frozen=True, kw_only=True):
    """Why an order was returned or recalled. `suggested` is the department that should have it instead.

    `continues_under` is the incident that the case has joined, if the order's lead also leads that.
    """

    at: datetime
    text: str | None = None
    legal_basis: str | None = None
    suggested: str | None = None
    continues_under: UUID | msgspec.UnsetType = msgspec.UNSET


class DeadlineView(msgspec.Struct, frozen=True, kw_only=True):
    """An immutable entry of the deadline ledger. `party` is the lead department or a co-handler.

    `provisional` is true if the deadline depends on a year without a published calendar. `calendar_version`
    is the version of the calendar used.
    """

    order_id: UUID
    cycle: int
    party: str
    due_at: datetime
    reason: str
    recorded_at: datetime
    calendar_version: str
    provisional: bool = False


class Ledger(msgspec.Struct, frozen=True, kw_only=True):
    """Every deadline that a case has had, oldest first. Each party's latest one is in force."""

    case_id: UUID
    items: tuple[DeadlineView, ...]


class OrderAction(msgspec.Struct, frozen=True, kw_only=True):
    """A step that the caller may take now, named as in `/reference/terms`, and the input that it needs.

    `needs` can have `text` (1 to 5,000 characters), `contact`, `photo`, `document` (any paper or photo),
    `legal_basis`, `department`, `days`, `reason` and `review_on`. With `days`, `most_days` is the most that
    can be asked for, and `working_days` says whether they are working days or calendar days.
    """

    step: str
    needs: tuple[str, ...] = ()
    most_days: int | None = None
    working_days: bool = False


class OrderEntry(msgspec.Struct, frozen=True, kw_only=True):
    """A step of an order in which somebody gave a reason or a result.

    `department` is the one that made the request, got the answer, completed its part or was excused. `detail`
    can have `text`, `days`, `cause` (of a suspension), `review_on`, `due_on` and `instructed_by` (of
    a supervision), `contact_channel`, `contact_at` and `contact_note`. A supervision and its end have the
    supervisor's `role`; district staff also get the supervisor's `account` and, when they list the orders of
    a case, the supervisor's `name`.

    A `redirect` of this order has the new lead in `to`, and the new order in `next` if the lead is the same.
    The `redirect` that created this order is listed if the dispatcher gave a reason, and has only `text`.
    """

    at: datetime
    step: str
    department: str
    detail: dict[str, str]


class PassingView(msgspec.Struct, frozen=True, kw_only=True):
    """转派: the community that does a street's work, the street's instruction, and when the answer is due.

    If the community `is_vacant`, it has no account, and the street answers for it.
    """

    community: str
    text: str
    answer_by: datetime
    is_vacant: bool


class DraftView(msgspec.Struct, frozen=True, kw_only=True):
    """A draft answer to an order, which needs approval before it counts.

    `reason` is null while it waits for review, and otherwise says why it was sent back. The account `by`
    wrote it at the time `at`. `community` is set if a community wrote it for a street office. The `contact_`
    fields say how and when the reporter was told.
    """

    result_id: UUID
    text: str
    evidence: tuple[Evidence, ...]
    contact_channel: str
    contact_at: datetime
    contact_note: str
    at: datetime
    by: UUID | None
    community: str | None
    reason: str | None


class OrderView(msgspec.Struct, frozen=True, kw_only=True):
    """A work order, as its department or the dispatcher sees it.

    `due_at` is the due time of the caller's own department, or else of the lead department; it is None while
    the clock is stopped. `asked` is a pending request to the dispatcher. `denied_text` says why the last
    request was denied. `ending` says why the order was returned or recalled. If `sandbox` is true, the order
    has no case. `actions` are the steps that the caller may take now. If `danger` is true, a life may be in
    danger; `certain` is present only in that case, and is false while the danger is merely possible.
    `history` has the requests, denials and results that the caller may read, oldest first; it is empty in
    lists of several cases. `designates` tells a dispatcher that whichever department the order is redirected
    to becomes the designated lead.

    `supervision` is on the latest order of a supervised case, for its departments and district staff.
    `assignee` and `crew` say who does the part of the caller's own department. `plan` remains set after the
    planned day. `city_due_at` is the deadline of the city's 12345 platform for an open order. It changes
    neither `due_at` nor the cards; work to the earlier of the two times.

    The gateway adds the case's `excerpt`, `address`, `point`, `picture` and `preview`, as in a list of cases.
    These fields are None if the caller may not see the case now. `redirect_by` is when the dispatcher must
    have redirected a case whose order is returned or recalled.
    `is_incident` marks an incident's main case, whose `grid` lies in only one of the incident's `places`.
    `is_private` comes with the excerpt; a client stores an order only if it is false.
    `written` marks a written answer 书面答复, whose result needs no file.
    Only the unit, and the community that works for it, get `passing` and `draft`. If `needs_approval` is
    true, the caller's completion becomes a draft.
    """

    order_id: UUID
    case_id: UUID
    number: str
    cycle: int
    state: str
    department: str
    co_handlers: tuple[str, ...]
    category: str
    kind: str
    urgency: str
    community: str
    grid: str
    offered_at: datetime
    signed_at: datetime | None
    completed_at: datetime | None
    result_id: UUID | None
    result_text: str | None
    evidence: tuple[Evidence, ...]
    version: int
    due_at: datetime | None = None
    provisional: bool = False
    card: str | None = None
    review_on: date | None = None
    designated: bool = False
    again: int = 0
    parts: tuple[PartView, ...] = ()
    asked: RequestView | None = None
    denied_text: str | None = None
    ending: EndingView | None = None
    sandbox: bool = False
    danger: bool = False
    actions: tuple[OrderAction, ...] = ()
    excerpt: str | None = None
    address: str | None = None
    picture: UUID | None = None
    preview: str | None = None
    redirect_by: datetime | None = None
    history: tuple[OrderEntry, ...] = ()
    designates: bool = False
    supervision: SupervisionView | None = None
    assignee: UUID | None = None
    crew: str | None = None
    point: Point | None = None
    plan: WorkPlan | None = None
    city_due_at: datetime | msgspec.UnsetType = msgspec.UNSET
    certain: bool | msgspec.UnsetType = msgspec.UNSET
    meaning: Meaning | msgspec.UnsetType = msgspec.UNSET
    is_incident: bool | msgspec.UnsetType = msgspec.UNSET
    is_private: bool | msgspec.UnsetType = msgspec.UNSET
    written: bool | msgspec.UnsetType = msgspec.UNSET
    passing: PassingView | msgspec.UnsetType = msgspec.UNSET
    draft: DraftView | msgspec.UnsetType = msgspec.UNSET
    needs_approval: bool | msgspec.UnsetType = msgspec.UNSET


class OrderPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of orders. `next_cursor` is None on the last page.

    `names` has the name of every community, grid, category and department of the page by its code; the
    gateway adds them.
    """

    items: tuple[OrderView, ...]
    next_cursor: str | None
    names: dict[str, Name] = {}
