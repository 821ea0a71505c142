"""Views of answered questions, the city's tickets and a previous system's cases."""

from datetime import date, datetime
from enum import StrEnum
from hashlib import sha256
from unicodedata import normalize
from uuid import UUID

import msgspec

from contracts.categories import Meaning
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.ticket_replies import ReplyRecord
from contracts.intake.views.ticket_returns import ReturnOutcome, ReturnStanding
from contracts.states import CaseState
from contracts.vocabulary import Name

# What stands between a ticket's words and its remarks.
REMARKS = "\n【备注】"
# The screen begins the hotline's own answer so, and the city its tickets.
OWN_ANSWER = "热线答复："
# The states of a case whose result goes to the city.
WITH_RESULT = frozenset({CaseState.ANSWERED, CaseState.CHECKED, CaseState.CLOSED, CaseState.ARCHIVED})
# In any other state, a reply tells only of the progress.
WITH_OUTCOME = WITH_RESULT | {CaseState.REFUSED, CaseState.CANCELLED}


class SheetKind(StrEnum):
    """What the rows of an imported spreadsheet are."""

    TICKETS = "tickets"  # 12345 工单
    HISTORY = "history"  # 历史案件


def normalise_ticket_number(number: str) -> str:
    """Return a ticket number in upper case and without leading zeros, which spreadsheets drop."""
    return number.lstrip("0").upper() or number


def hash_ticket_text(text: str) -> str:
    """Return a short hash of a ticket's text that ignores spacing and character width."""
    return sha256("".join(normalize("NFKC", text).split()).encode()).hexdigest()[:16]


class QuestionReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of an answered question, and the `case` that it has become if a life may be in danger."""

    question_id: UUID
    case: CaseReceipt | msgspec.UnsetType = msgspec.UNSET


class AnsweredQuestion(msgspec.Struct, frozen=True, kw_only=True):
    """咨询: a caller's question that staff answered on the spot.

    If `shared` is true, the answer is offered to colleagues across the district when they get a similar
    question.
    """

    question_id: UUID
    at: datetime
    text: str
    answer: str
    shared: bool
    withdrawn_at: datetime | None


class AnsweredQuestions(msgspec.Struct, frozen=True, kw_only=True):
    """Answered questions, newest first."""

    items: tuple[AnsweredQuestion, ...]


class KnownAnswer(msgspec.Struct, frozen=True, kw_only=True):
    """An answer that may fit a caller's question.

    It is either an answer that a colleague has shared, or a ready-made text. A ready-made text has neither
    `question` nor `at`.
    """

    answer: str
    question: str | None = None
    at: datetime | None = None


class KnownAnswers(msgspec.Struct, frozen=True, kw_only=True):
    """At most five answers, the likeliest first."""

    items: tuple[KnownAnswer, ...]


class TicketReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The case of a ticket.

    `new` is false if the ticket already had a case. `danger` means the same as in a report's receipt.
    """

    case_id: UUID
    new: bool
    danger: bool = False


class ReturnReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The case that a returned ticket has now. `outcome` is None if the return was known."""

    case_id: UUID
    outcome: ReturnOutcome | None


class TicketCase(msgspec.Struct, frozen=True, kw_only=True):
    """A ticket of the city's 12345 platform with its deadline, and the state of its case.

    If the case was merged, `handled_as` is the main case, and the fields after `handled_as` describe the main
    case. `corrections` are what the departments have said is wrong in the latest result. `danger` is true if
    a life may be in danger and no department has answered. `certain` is present only in that case, and is
    false while the danger is merely possible. `withheld` is true if the caller may not read the report, and
    `excerpt` is then not taken from the ticket's text. Otherwise `text_digest` is a hash of the text, for
    detecting changes. `urgency` is worded as the city's platform words it. A confidential case has neither
    `category` nor `grid`. `excerpt` and `text_digest` leave out the title; `headline` is what lists show.
    `is_rejected` is true if the city has sent back the case's latest result.
    """

    ticket: str
    due_at: datetime | None
    case_id: UUID
    number: str
    excerpt: str
    headline: str = ""
    handled_as: UUID
    state: str
    lead: str | None
    refusal: str | None
    closed_at: datetime | None
    score: int | None
    corrections: tuple[str, ...] = ()
    danger: bool = False
    certain: bool | msgspec.UnsetType = msgspec.UNSET
    withheld: bool = False
    text_digest: str | None = None
    confidential: bool | msgspec.UnsetType = msgspec.UNSET
    urgency: str | msgspec.UnsetType = msgspec.UNSET
    category: str | msgspec.UnsetType = msgspec.UNSET
    grid: str | msgspec.UnsetType = msgspec.UNSET
    meaning: Meaning | msgspec.UnsetType = msgspec.UNSET
    returns: ReturnStanding | msgspec.UnsetType = msgspec.UNSET
    is_rejected: bool = False

    @property
    def is_open(self) -> bool:
        """Whether a reply to the city may quote the caller's words."""
        return not (self.withheld or self.confidential)


class ReplyToCity(msgspec.Struct, frozen=True, kw_only=True):
    """A reply that a person has confirmed, for one `round` of a ticket: 1, and one more for each return.

    `returned_as` is the number under which the city sent the ticket back for this round, if it was another.
    A later reply in the same round is a correction. `is_current` is false if this one was corrected, or if
    the result or the round has changed since; do not send it then. `text` is empty if the case has since
    become confidential.
    """

    ticket: str
    returned_as: str | None
    case_id: UUID
    round: int
    text: str
    confirmed_at: datetime
    is_current: bool


class TicketCases(msgspec.Struct, frozen=True, kw_only=True):
    """Tickets, the earliest deadline first. The gateway adds the `names` of departments.

    In the list of open tickets, `due_today` has up to 500 whose reply is due today or overdue, whether or not
    their cases are still open. `awaiting_reply` has up to 500 that have an outcome and no confirmed reply,
    and `replied` has the case ids of the `items` whose reply is confirmed.

    If `replies` were asked for, they are in the order of their confirmation, and `items` are their tickets.
    `next_cursor` then continues after them, also when there are none yet.
    """

    items: tuple[TicketCase, ...]
    names: dict[str, Name] = {}
    due_today: tuple[TicketCase, ...] | msgspec.UnsetType = msgspec.UNSET
    replies: tuple[ReplyToCity, ...] | msgspec.UnsetType = msgspec.UNSET
    next_cursor: str | msgspec.UnsetType = msgspec.UNSET
    awaiting_reply: tuple[TicketCase, ...] | msgspec.UnsetType = msgspec.UNSET
    replied: tuple[UUID, ...] | msgspec.UnsetType = msgspec.UNSET


class TicketWithdrawal(msgspec.Struct, frozen=True, kw_only=True):
    """The text that the hotline last added before it withdrew a ticket's case, and when it added it."""

    text: str
    at: datetime


class TicketResults(msgspec.Struct, frozen=True, kw_only=True):
    """Tickets with their results.

    `withdrawals` has, by case id, the withdrawal of each ticket that the hotline has ended itself. `replies`
    has, by case id, what has been replied to each ticket.
    """

    items: tuple[TicketCase, ...]
    withdrawals: dict[UUID, TicketWithdrawal] = {}
    replies: dict[UUID, ReplyRecord] = {}


class ColumnMapping(msgspec.Struct, frozen=True, kw_only=True):
    """The column heading from which each field is read. The heading is empty if the field is not read."""

    columns: dict[str, str]


class HistoricalCase(msgspec.Struct, frozen=True, kw_only=True):
    """历史案件: a closed case of a previous system, with that system's names for its category and department.

    `address` is empty if the caller may not know the exact place. `category_code` and `lead` are the
    district's own category and department, if the previous system's names match one.
    """

    number: str
    text: str
    address: str = ""
    community: str | None = None
    category_code: str | None = None
    lead: str | None = None
    category: str = ""
    department: str = ""
    result: str = ""
    reported_on: date | None = None
    closed_on: date | None = None
    confidential: bool = False


class HistoricalCases(msgspec.Struct, frozen=True, kw_only=True):
    """At most fifty historical cases, newest first."""

    items: tuple[HistoricalCase, ...]


class HistoryReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The number of historical cases that were added or removed."""

    cases: int


class HistoryImport(msgspec.Struct, frozen=True, kw_only=True):
    """An imported file of historical cases."""

    import_id: UUID
    at: datetime
    cases: int
    removed_at: datetime | None


class HistoryImports(msgspec.Struct, frozen=True, kw_only=True):
    """The imported files of historical cases, newest first."""

    items: tuple[HistoryImport, ...]


class ProgressOfCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case's state, department and next due time; those of its main case if it was merged."""

    number: str
    state: str
    lead: str | None
    due_at: datetime | None
    waits_for: str | None = None
    incident_id: UUID | msgspec.UnsetType = msgspec.UNSET


class FoundProgress(msgspec.Struct, frozen=True, kw_only=True):
    """A case, unless it is unknown or confidential. The gateway adds its department to `names`."""

    case: ProgressOfCase | None
    names: dict[str, Name] = {}
