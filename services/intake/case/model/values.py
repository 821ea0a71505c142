"""The values of which a case is made. Their fields have the names of its columns. Pure."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from chassis.local_time import to_local_day
from contracts.categories import Traits
from contracts.intake.events import CancelCause, Closure
from contracts.intake.views.absences import AbsenceCause
from contracts.intake.views.cases import Addition, Attempt, Channel, TimeClaim
from contracts.procedures import Procedure
from contracts.vocabulary import (
    Building,
    Evidence,
    Kind,
    LawfulChannel,
    PlaceMention,
    Point,
    RefusalReason,
    Role,
    Urgency,
)
from services.intake.case.model.states import By


class Stage(StrEnum):
    """The stage of a case at which a piece of evidence was added."""

    REPORT = "report"  # 上报
    RESULT = "result"  # 办结
    CHECK = "check"  # 核查


class Document(Evidence, frozen=True, kw_only=True, omit_defaults=True):
    """A piece of evidence, with the stage and cycle in which it was added.

    `transcript` is the machine transcript of a recording. It is stored here so that it has the same readers
    as the recording, and is erased with it. A recording is `unheard` if it came after the latest text that
    staff added to the report.
    """

    stage: Stage
    cycle: int
    transcript: str = ""
    unheard: bool = False


class Urging(msgspec.Struct, frozen=True, kw_only=True):
    """催办: how often a case was urged, when it was last urged, and which accounts urged it on that day."""

    times: int
    at: datetime
    by: tuple[UUID, ...]


class Accusation(msgspec.Struct, frozen=True, kw_only=True):
    """Records that a report is, or may be, a complaint about staff, and who is accused.

    `declared` is true if the reporter called it a complaint, and was promised that no local staff would see
    it.
    """

    role: Role | None = None
    department: str | None = None
    declared: bool = False


class PassedOrder(msgspec.Struct, frozen=True):
    """转派: an order of a street, and the community that does the work on it."""

    order_id: UUID
    community: str


class Interests(msgspec.Struct, frozen=True, kw_only=True):
    """Who has an interest in a case.

    `workers` are the accounts that did the work in any cycle, and `worker_roles` their staff roles.
    `reporter_roles` are the reporter's staff roles. `vacant_roles` are those that nobody held at the case's
    place when it was last answered; they include the clerk if a street office leads.
    """

    workers: tuple[UUID, ...] = ()
    worker_roles: tuple[Role, ...] = ()
    reporter_roles: tuple[Role, ...] = ()
    vacant_roles: tuple[Role, ...] = ()
    passed_order: PassedOrder | None = None


class Absence(msgspec.Struct, frozen=True, kw_only=True):
    """Why a person can no longer take part in a case; `cause` is None once they can again."""

    person_id: UUID
    cause: AbsenceCause | None


class CasePlace(msgspec.Struct, frozen=True, kw_only=True):
    """Where a case is.

    If the grid is not known, `grid` has the code of the community. If that is not known either, both have the
    code of the street or the district, or `UNKNOWN_PLACE`.

    `former_places` are the case's communities and grids before reorganisations. `watch_building` is the
    building of a case without an address: that of a missed check-in, or of an applicant who has moved.
    `mention` is a place that the report's text names. It gives no access, and is cleared once a person
    settles the place. `narrowed_from` is the place that the case had before its lead narrowed it down, or
    before a danger was moved to its `mention`.
    """

    community: str
    grid: str
    address: str = ""
    point: Point | None = None
    building: Building | None = None
    household: str | None = None
    former_places: tuple[str, ...] = ()
    watch_building: str | None = None
    mention: PlaceMention | None = None
    narrowed_from: str | None = None

    @property
    def longitude_deg(self) -> float | None:
        """The longitude of `point`, for its database column."""
        return None if self.point is None else self.point.longitude_deg

    @property
    def latitude_deg(self) -> float | None:
        """The latitude of `point`, for its database column."""
        return None if self.point is None else self.point.latitude_deg


class Report(msgspec.Struct, frozen=True, kw_only=True):
    """Who has reported what, and what was asked and added later.

    The `text` before `typed_from` is the product's own wording, such as the item of a check. `reporter_id` is
    None for an anonymous report. `submitter_id` is the resident who sent an application from home. The
    reporter is then the applicant, and both have a reporter's rights.
    """

    text: str = ""
    typed_from: int = 0
    occurred_at: datetime
    channel: Channel
    reported_by: By
    reporter_id: UUID | None
    submitter_id: UUID | None = None
    reported_at: datetime
    question: str | None = None
    answer: str | None = None
    additions: tuple[Addition, ...] = ()

    @property
    def typed_text(self) -> str:
        """The part of the text that a person typed. Only this is read as a report."""
        return self.text[self.typed_from :]

    @property
    def later_words(self) -> tuple[str, ...]:
        """The texts added after the report: the answer to the last question, and the additions."""
        return tuple(filter(None, (self.answer, *(each.text for each in self.additions))))

    @property
    def question_open(self) -> bool:
        """Whether the reporter has not answered the last question."""
        return self.question is not None and self.answer is None

    @property
    def has_staff_words(self) -> bool:
        """Whether staff have added any text to the report."""
        return any(each.role != By.REPORTER for each in self.additions)

    @property
    def is_relayed(self) -> bool:
        """Whether the hotline or a clerk entered the report for somebody."""
        return self.reported_by in {By.HOTLINE, By.CLERK}

    @property
    def anonymous(self) -> bool:
        """Whether the report is anonymous."""
        return self.reporter_id is None


class Classification(msgspec.Struct, frozen=True, kw_only=True):
    """What a case has copied from its category. Read `stated_traits` as `Case.traits`."""

    category: str | None = None
    kind: Kind | None = None
    urgency: Urgency | None = None
    stated_traits: Traits | None = None

    @property
    def category_procedure(self) -> Procedure | None:
        """The procedure of its traits, for its database column."""
        return None if self.category is None else (self.stated_traits or Traits()).procedure


class Work(msgspec.Struct, frozen=True, kw_only=True):
    """The departments' work on a case, and its deadlines.

    `lead`, `order_id`, `handler_id`, `attempts` and `due_at` belong to the current `cycle`. `signed` is true
    once any department has signed, and `returned` while the order is back with the dispatcher. `review_on` is
    the last day of the latest suspension, and `conferences` counts referrals to the joint conference. The
    city's 12345 platform wants its reply by `city_due_at`; `city_reminded` names the last reminder of that.
    `asks_written` is true if a written answer was chosen, and false if work on site was; None leaves that to
    the category. `due_provisional` is true if `due_at` depends on a year without a published calendar.
    """

    cycle: int = 1
    escalation: int = 0
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()
    order_id: UUID | None = None
    handler_id: UUID | None = None
    attempts: tuple[Attempt, ...] = ()
    due_at: datetime | None = None
    due_provisional: bool = False
    signed: bool = False
    returned: bool = False
    review_on: date | None = None
    time_claim: TimeClaim | None = None
    conferences: int = 0
    urging: Urging | None = None
    city_due_at: datetime | None = None
    city_reminded: str | None = None
    asks_written: bool | None = None

    @property
    def departments(self) -> tuple[str, ...]:
        """The current lead 主办 and co-handlers 协办."""
        return self.co_handlers if self.lead is None else (self.lead, *self.co_handlers)

    @property
    def times_urged(self) -> int:
        """How often the case was urged."""
        return 0 if self.urging is None else self.urging.times

    @property
    def urged_at(self) -> datetime | None:
        """When the case was last urged."""
        return None if self.urging is None else self.urging.at

    def handled_by(self, department: str) -> bool:
        """Return whether a department is the lead 主办 or a co-handler 协办 now."""
        return department in self.departments

    def list_urgers_on_day(self, at: datetime) -> tuple[UUID, ...]:
        """Return the accounts that have urged the case on the local day of `at`."""
        urging = self.urging
        return urging.by if urging is not None and to_local_day(urging.at) == to_local_day(at) else ()


class Ending(msgspec.Struct, frozen=True, kw_only=True):
    """How and when a case has ended. `aside_at` is when it was merged, refused or cancelled."""

    refusal: RefusalReason | None = None
    lawful_channel: LawfulChannel | None = None
    cancelled_for: CancelCause | None = None
    closure: Closure | None = None
    score: int | None = None
    resolved: bool | None = None
    seal: str | None = None
    closed_at: datetime | None = None
    archived_at: datetime | None = None
    aside_at: datetime | None = None
