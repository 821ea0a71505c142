"""The case as a value, and how a step changes it. Pure."""

from collections.abc import Callable, Iterable, Mapping
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple, NewType, cast
from uuid import UUID

import msgspec
from msgspec import UnsetType

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import StaleVersion
from contracts.envelope import Payload
from contracts.intake.events import CancelCause, CaseEvent, Closure
from contracts.intake.views.cases import Attempt, CaseReceipt, Channel, Redaction, TimelineEntry
from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import Evidence, Kind, LawfulChannel, Point, RefusalReason, Urgency
from services.intake.case.authority import AccessScope, acting, roles_for
from services.intake.case.lifecycle import By, Row, State, Step
from services.intake.case.seal import Seal
from services.offline import counted_at

CaseId = NewType("CaseId", UUID)
# 检举控告: its cases are always confidential.
WRONGDOING = "0702"


class Stage(StrEnum):
    """When a piece of evidence came to the case."""

    REPORT = "report"  # 上报
    RESULT = "result"  # 办结
    CHECK = "check"  # 核查


class Document(Evidence, frozen=True, kw_only=True):
    """A piece of evidence with the stage and the cycle that it came in."""

    stage: Stage
    cycle: int


class Case(msgspec.Struct, frozen=True, kw_only=True):
    """One case.

    `reporter_id` None: anonymous. `version` counts the entries of its timeline, late facts
    included, and is the ETag; `emitted` counts its events. `state_since` is the time of the last
    change of state, `closed_at` that of closing, `aside_at` that of merging, refusing or cancelling.
    `lead`, `order_id`, `handler_id`, `attempts` and `due_at` are the current cycle's, and `due_at` is
    the department's; `conferences` counts how often it came before the joint conference. `split_with`
    are the other cases out of the same report, `former_places` its communities and grids before
    reorganisations. `confidential_by` is who has marked it confidential, and `redaction` what the
    dispatcher has written for those who may not read it then.
    At `danger_due_at` a danger that no dispatcher has answered counts as confirmed.
    """

    case_id: CaseId
    number: str
    state: State
    community: str
    grid: str
    text: str
    address: str
    point: Point | None
    occurred_at: datetime
    channel: Channel
    reported_by: By
    reporter_id: UUID | None
    reported_at: datetime
    updated_at: datetime
    state_since: datetime
    cycle: int = 1
    escalation: int = 0
    category: str | None = None
    kind: Kind | None = None
    urgency: Urgency | None = None
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()
    order_id: UUID | None = None
    handler_id: UUID | None = None
    documents: tuple[Document, ...] = ()
    attempts: tuple[Attempt, ...] = ()
    due_at: datetime | None = None
    due_provisional: bool = False
    question: str | None = None
    answer: str | None = None
    master_id: UUID | None = None
    refusal: RefusalReason | None = None
    lawful_channel: LawfulChannel | None = None
    cancelled_for: CancelCause | None = None
    conferences: int = 0
    closure: Closure | None = None
    score: int | None = None
    resolved: bool | None = None
    seal: str | None = None
    closed_at: datetime | None = None
    archived_at: datetime | None = None
    aside_at: datetime | None = None
    version: int = 0
    emitted: int = 0
    danger: bool = False
    danger_status: DangerStatus | None = None
    danger_due_at: datetime | None = None
    split_with: tuple[UUID, ...] = ()
    former_places: tuple[str, ...] = ()
    confidential_by: By | None = None
    redaction: Redaction | None = None

    @property
    def longitude_deg(self) -> float | None:
        """The longitude of its point, as a column."""
        return None if self.point is None else self.point.longitude_deg

    @property
    def latitude_deg(self) -> float | None:
        """The latitude of its point, as a column."""
        return None if self.point is None else self.point.latitude_deg

    @property
    def question_open(self) -> bool:
        """Whether the reporter has not answered the last question."""
        return self.question is not None and self.answer is None

    @property
    def anonymous(self) -> bool:
        """Whether the reporter is unknown."""
        return self.reporter_id is None

    @property
    def confidential(self) -> bool:
        """保密: whether only its reporter, dispatchers and inspectors read the report."""
        return self.confidential_by is not None or self.category == WRONGDOING

    @property
    def access_scope(self) -> AccessScope:
        """What decides who may see it and act on it."""
        return AccessScope(
            grid=self.grid,
            community=self.community,
            reporter_id=self.reporter_id,
            departments=self.departments,
        )

    @property
    def departments(self) -> tuple[str, ...]:
        """The present lead 主办 and co-handlers 协办."""
        return self.co_handlers if self.lead is None else (self.lead, *self.co_handlers)

    def roles_for(self, step: Step) -> frozenset[By]:
        """Return who may take a step with it."""
        return roles_for(step, self.state, confidential=self.confidential)

    def is_reported_by(self, account: UUID | None) -> bool:
        """Return whether an account is its reporter."""
        return self.reporter_id is not None and self.reporter_id == account

    def handled_by(self, department: str) -> bool:
        """Return whether a department is the lead 主办 or a co-handler 协办 now."""
        return department in self.departments

    def receipt(self) -> CaseReceipt:
        """Return the answer to every command on it."""
        return CaseReceipt(
            case_id=self.case_id,
            number=self.number,
            state=self.state,
            cycle=self.cycle,
            version=self.version,
        )


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """One line of a case's timeline, from position 1. `actor` is an account, stored for audits only."""

    case_id: CaseId
    position: int
    at: datetime
    kind: Trigger
    step: Step
    state: State
    cycle: int
    role: By
    actor: UUID | None
    late: bool
    detail: dict[str, str]

    def shown(self) -> TimelineEntry:
        """Return what readers of the timeline see, which is also what is sealed."""
        return TimelineEntry(
            position=self.position,
            at=self.at,
            kind=self.kind,
            step=self.step,
            state=self.state,
            cycle=self.cycle,
            role=self.role,
            late=self.late,
            detail=self.detail,
        )


class Decided(NamedTuple):
    """The outcome of a decision; `waited_s` is the time that the case spent in the state before."""

    case: Case
    events: tuple[CaseEvent, ...]
    entries: tuple[Entry, ...]
    waited_s: float = 0.0
    seal: Seal | None = None


class Mover(NamedTuple):
    """Who takes a step of a case, and when. The entry of an anonymous report has no `account`.

    `received_at` is when a step arrived that was taken without a connection, at `done_at`.
    """

    by: By
    now: datetime
    account: UUID | None = None
    done_at: datetime | None = None
    received_at: datetime | None = None

    def after(self, case: "Case") -> "Mover":
        """Return it with a time that is not before the case's last entry.

        A transaction that had to wait for the case began before that entry was written.
        """
        return self._replace(now=max(self.now, case.updated_at))

    def since(self, done_at: datetime | UnsetType | None, case: "Case") -> "Mover":
        """Return it with the time at which the step was done, if the case was in this state by then.

        The times of a timeline never run backwards, and a reminder may have come in between.
        """
        at = counted_at(done_at, after=case.state_since, now=self.now)
        if at is None:
            return self
        return self._replace(now=max(at, case.updated_at), done_at=at, received_at=self.now)


Values = Mapping[str, object]


def mover_of(
    case: Case,
    step: Step,
    principal: Principal,
    expected_version: int | None,
    *,
    now: datetime,
    done_at: datetime | UnsetType | None = None,
) -> Mover:
    """Return who takes a step of a case, having seen its latest version, and when that counts as done.

    Raises: ForeignGrid, Forbidden, StaleVersion.
    """
    by = acting(principal, case.roles_for(step), case.access_scope)
    if expected_version is not None and expected_version != case.version:
        raise StaleVersion(expected=expected_version, actual=case.version)
    return Mover(by, now, principal.account).since(done_at, case)


def advance(
    case: Case, row: Row, mover: Mover, *, changes: Values, detail: dict[str, str], event_fields: Values
) -> Decided:
    """Take a permitted step; `event_fields` are those that its event has besides the common ones."""
    mover = mover.after(case)
    left = case.state is not row.target
    moved = msgspec.structs.replace(
        case,
        **changes,
        state=row.target,
        state_since=mover.now if left else case.state_since,
        updated_at=mover.now,
        version=case.version + 1,
        emitted=case.emitted + (row.emits is not None),
    )
    entry = _entry(moved, mover, kind=row.kind, step=row.step, detail=detail)
    # Other services learn of a step taken offline when it arrives, and their time limits start then.
    told_at = mover.received_at or mover.now
    events = () if row.emits is None else (event_of(row.emits, moved, told_at, event_fields),)
    return Decided(moved, events, (entry,), (mover.now - case.state_since).total_seconds())


def note_late(case: Case, mover: Mover, *, kind: Trigger, step: Step, detail: dict[str, str]) -> Decided:
    """Record a fact that no longer counts: a line of the timeline and nothing else."""
    mover = mover.after(case)
    noted = msgspec.structs.replace(case, updated_at=mover.now, version=case.version + 1)
    return Decided(noted, (), (_entry(noted, mover, kind=kind, step=step, detail=detail, late=True),))


def tell(
    case: Case,
    mover: Mover,
    *,
    step: Step,
    emits: type[CaseEvent],
    detail: dict[str, str],
    event_fields: Values,
    kind: Trigger = Trigger.TIMER,
) -> Decided:
    """Record and emit the event of a step that has no row and leaves the state as it is."""
    mover = mover.after(case)
    noted = msgspec.structs.replace(
        case, updated_at=mover.now, version=case.version + 1, emitted=case.emitted + 1
    )
    entry = _entry(noted, mover, kind=kind, step=step, detail=detail)
    return Decided(noted, (event_of(emits, noted, mover.now, event_fields),), (entry,))


def followed_by(first: Decided, then: Callable[[Case], Decided]) -> Decided:
    """Return two steps as one decision."""
    second = then(first.case)
    return second._replace(
        events=first.events + second.events,
        entries=first.entries + second.entries,
        waited_s=first.waited_s,
    )


def next_cycle(case: Case) -> dict[str, object]:
    """Return the changes by which a case begins its next cycle."""
    return {
        "cycle": case.cycle + 1,
        "order_id": None,
        "handler_id": None,
        "attempts": (),
        "due_at": None,
        "due_provisional": False,
    }


def with_documents(case: Case, evidence: Iterable[Evidence], stage: Stage) -> tuple[Document, ...]:
    """Return a case's documents with new evidence; a known file is not added again."""
    new = {each.media_id: each for each in not_yet_in(case, evidence)}
    return case.documents + tuple(
        Document(media_id=each.media_id, sha256=each.sha256, kind=each.kind, stage=stage, cycle=case.cycle)
        for each in new.values()
    )


def not_yet_in(case: Case, evidence: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Return the files that the case does not have yet."""
    known = {each.media_id for each in case.documents}
    return tuple(each for each in evidence if each.media_id not in known)


def _entry(
    case: Case, mover: Mover, *, kind: Trigger, step: Step, detail: dict[str, str], late: bool = False
) -> Entry:
    if mover.done_at is not None and mover.received_at is not None:
        times = {"done_at": mover.done_at, "received_at": mover.received_at}
        detail = detail | {name: at.isoformat() for name, at in times.items()}
    return Entry(
        case_id=case.case_id,
        position=case.version,
        at=mover.now,
        kind=kind,
        step=step,
        state=case.state,
        cycle=case.cycle,
        role=mover.by,
        actor=mover.account,
        late=late,
        detail=detail,
    )


def event_of(emits: type[Payload], case: Case, at: datetime, event_fields: Values) -> CaseEvent:
    """Return an event of a case: what each one says of it, and fields of its own."""
    make = cast("Callable[..., CaseEvent]", emits)
    if hasattr(emits, "confidential"):
        event_fields = {**event_fields, "confidential": case.confidential}
    return make(
        case_id=case.case_id,
        number=case.number,
        community=case.community,
        grid=case.grid,
        category=case.category,
        kind=case.kind,
        urgency=case.urgency,
        cycle=case.cycle,
        reporter_id=case.reporter_id,
        at=at,
        danger=case.danger,
        **event_fields,
    )
