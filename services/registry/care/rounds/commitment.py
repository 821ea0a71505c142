"""A commitment 约定 (visit, promise, errand, watch, task or pledge) and its steps. Pure."""

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from contracts.registry.commands.rounds import CorrectErrand, TakeErrand
from contracts.registry.events import WatchRole
from contracts.registry.views.rounds import CommitmentChange, Errand, Met
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import WatchEnding
from contracts.vocabulary import Role
from services.registry.care.rounds.authority import Carer
from services.registry.care.rounds.lifecycle import GuardInput, Row, Step, require_signature, transition
from services.wording import fit_text

MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH = 2, 200
MAX_NAME_LENGTH, MAX_PAPER_LENGTH, MAX_OFFICE_LENGTH = 64, 50, 100
MAX_INTERVAL_DAYS = 180
# A household that declines is asked again after half a year. Otherwise the next visit is due as agreed.
_WAITS = {Met.NOT_HOME: timedelta(days=1), Met.DECLINED: timedelta(days=182)}
_FARTHEST = timedelta(days=366)


class Home(msgspec.Struct, frozen=True, kw_only=True):
    """The place of a commitment: a household, or a whole grid. `grid` is empty for an agreement's pledge."""

    community: str
    grid: str
    household: str | None = None


class VisitSign(msgspec.Struct, frozen=True, kw_only=True):
    """The diary entries behind a watch's latest sign of life, and how the watch stood without them."""

    entries: tuple[UUID, ...]
    state: State
    due_on: date
    alarm_at: datetime
    seen_on: date | None
    case_id: UUID | None
    expected_at: datetime
    cases: tuple[UUID, ...]
    away_until: date | None
    away_reported_by: WatchRole | None


class Watch(msgspec.Struct, frozen=True, kw_only=True):
    """The terms of a neighbour watch, and when its next (or missed) sign of life is due."""

    neighbours: tuple[UUID, ...]
    weekdays: tuple[int, ...]
    hour: int
    expected_at: datetime
    away_until: date | None = None
    # The cases that it has become since the last sign.
    cases: tuple[UUID, ...] = ()
    # The latest cases from before that sign. They may still be open, and their handlers need the address.
    earlier_cases: tuple[UUID, ...] = ()
    away_reported_by: WatchRole | None = None
    ending: WatchEnding | None = None
    visit_sign: VisitSign | None = None
    # The helpers who take part as the register's emergency contact, and a digest of the number by which they
    # were found. The digest is None if the watch has never been compared with the register.
    relatives: tuple[UUID, ...] = ()
    contact_digest: str | None = None
    # Where a participant lived when the watch was agreed. It is noted when their record first changes.
    agreed_homes: dict[UUID, str] = {}


class ErrandVersion(msgspec.Struct, frozen=True, kw_only=True):
    """An errand before a correction."""

    household: str | None
    person_id: UUID | None
    about: str
    due_on: date
    terms: Errand
    corrected_at: datetime
    corrected_by: UUID


class ErrandRecord(Errand, frozen=True, kw_only=True):
    """The terms of an errand with its earlier versions, latest first."""

    earlier: tuple[ErrandVersion, ...] = ()

    def get_terms(self) -> Errand:
        """Return the current terms, without the earlier versions."""
        return Errand(**{name: getattr(self, name) for name in Errand.__struct_fields__})


class Commitment(msgspec.Struct, frozen=True, kw_only=True):
    """A commitment 约定: something that has to be done by a date.

    `every_days` is the interval between regular visits. `reason` says why the commitment ended. `person_id`
    is the beneficiary, if there is one. `helpers` are the neighbours and relatives in a watch, or the
    volunteers for a task. `alarm_at` is the time at which a watch escalates automatically. `moved_on` is
    the day on which the commitment followed somebody to its present household, and `came_from` the one
    before.
    """

    commitment_id: UUID
    kind: Kind
    state: State
    community: str
    grid: str
    household: str | None
    about: str
    due_on: date
    made_by: UUID
    made_at: datetime
    every_days: int | None = None
    entry_id: UUID | None = None
    seen_on: date | None = None
    reason: str | None = None
    ended_at: datetime | None = None
    errand: ErrandRecord | None = None
    person_id: UUID | None = None
    helpers: tuple[UUID, ...] = ()
    watch: Watch | None = None
    alarm_at: datetime | None = None
    case_id: UUID | None = None
    team_id: UUID | None = None
    task: str | None = None
    organiser: UUID | None = None
    agreement_id: UUID | None = None
    confidential: bool = False
    moved_on: date | None = None
    came_from: str | None = None
    change: CommitmentChange | None = None

    @property
    def owed_since(self) -> date:
        """The day since which it is owed to its household."""
        return self.moved_on or to_local_day(self.made_at)

    @property
    def holds_originals(self) -> bool:
        """Whether it is an errand for which original papers were taken."""
        return self.errand is not None and bool(self.errand.originals)


def plan_visits(
    commitment_id: UUID,
    home: Home,
    *,
    every_days: int,
    about: str,
    first_on: date | None,
    by: Carer,
    now: datetime,
) -> Commitment:
    """约定走访: schedule regular visits to a household.

    Raises: Forbidden, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(None, Step.PLAN, GuardInput(by=by.role, kind=Kind.VISIT))
    if not 1 <= every_days <= MAX_INTERVAL_DAYS:
        raise Invalid(f"from 1 to {MAX_INTERVAL_DAYS}", field="every_days")
    return build_commitment(
        commitment_id,
        home,
        row,
        kind=Kind.VISIT,
        about=fit_text(about, "about", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH),
        due_on=validate_due_date(first_on or to_local_day(now), "first_on", now=now),
        by=by,
        now=now,
        every_days=every_days,
    )


def make_promise(
    commitment_id: UUID, home: Home, *, about: str, due_on: date, entry_id: UUID, by: Carer, now: datetime
) -> Commitment:
    """答应: promise to do something by a date. Raises: Forbidden, Invalid, TextTooShort, TextTooLong."""
    row = transition(None, Step.PROMISE, GuardInput(by=by.role, kind=Kind.PROMISE))
    return build_commitment(
        commitment_id,
        home,
        row,
        kind=Kind.PROMISE,
        about=fit_text(about, "promise", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH),
        due_on=validate_due_date(due_on, "promise_by", now=now),
        by=by,
        now=now,
        entry_id=entry_id,
    )


def take_errand(command: TakeErrand, home: Home, *, by: Carer, now: datetime) -> Commitment:
    """接受委托: accept an errand on a resident's behalf.

    Raises: Forbidden, EvidenceMissing, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(None, Step.TAKE, GuardInput(by=by.role, kind=Kind.ERRAND, signed=command.signed))
    errand = ErrandRecord(
        scope=fit_text(command.scope, "scope", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH),
        deputy=fit_text(command.deputy, "deputy", MIN_ABOUT_LENGTH, MAX_NAME_LENGTH),
        originals=_validate_papers(command.originals, "originals"),
        copies=_validate_papers(command.copies, "copies"),
    )
    return build_commitment(
        command.commitment_id,
        home,
        row,
        kind=Kind.ERRAND,
        about=fit_text(command.about, "about", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH),
        due_on=validate_due_date(command.until, "until", now=now),
        by=by,
        now=now,
        errand=errand,
        person_id=command.person_id,
    )


def correct_errand(
    found: Commitment, command: CorrectErrand, home: Home, *, by: Carer, now: datetime
) -> Commitment:
    """更正代办: return the corrected errand, which keeps its earlier version.

    If the command changes nothing, the errand is returned unchanged.

    Raises: EvidenceMissing, Invalid, TextTooShort, TextTooLong.
    """
    record = found.errand
    assert record is not None, "only errands have terms"
    until = _default_if_unset(command.until, found.due_on)
    terms = msgspec.structs.replace(
        record,
        scope=fit_text(
            _default_if_unset(command.scope, record.scope), "scope", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH
        ),
        deputy=fit_text(
            _default_if_unset(command.deputy, record.deputy), "deputy", MIN_ABOUT_LENGTH, MAX_NAME_LENGTH
        ),
        originals=_validate_papers(_default_if_unset(command.originals, record.originals), "originals"),
        copies=_validate_papers(_default_if_unset(command.copies, record.copies), "copies"),
    )
    corrected = msgspec.structs.replace(
        found,
        about=fit_text(
            _default_if_unset(command.about, found.about), "about", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH
        ),
        due_on=until if until == found.due_on else validate_due_date(until, "until", now=now),
        errand=terms,
        **msgspec.structs.asdict(home),
    )
    if corrected != found:
        require_signature(GuardInput(by=by.role, kind=Kind.ERRAND, signed=command.signed))
    principal = _default_if_unset(
        command.person_id, found.person_id if home.household == found.household else None
    )
    if (corrected, principal) == (found, found.person_id):
        return found
    earlier = ErrandVersion(
        household=found.household,
        person_id=found.person_id,
        about=found.about,
        due_on=found.due_on,
        terms=record.get_terms(),
        corrected_at=now,
        corrected_by=by.account_id,
    )
    kept = msgspec.structs.replace(terms, earlier=(earlier, *record.earlier))
    return msgspec.structs.replace(corrected, person_id=principal, errand=kept)


def _default_if_unset[Value](value: Value | UnsetType, present: Value) -> Value:
    return present if value is UNSET else value


def hand_in(commitment: Commitment, *, office: str, by: Role) -> Commitment:
    """递交: record that an errand's papers were submitted to an office.

    Raises: Forbidden, IllegalTransition, TextTooShort, TextTooLong.
    """
    row = require_transition(commitment, Step.HAND_IN, by)
    assert commitment.errand is not None, "only errands are handed in"
    errand = msgspec.structs.replace(
        commitment.errand, office=fit_text(office, "office", MIN_ABOUT_LENGTH, MAX_OFFICE_LENGTH)
    )
    return msgspec.structs.replace(commitment, state=row.target, errand=errand)


def finish(commitment: Commitment, *, signed: bool, by: Role, at: datetime) -> Commitment:
    """办结退还: finish an errand and return its papers.

    Raises: Forbidden, IllegalTransition, EvidenceMissing.
    """
    facts = GuardInput(by=by, kind=commitment.kind, signed=signed)
    row = transition(commitment.state, Step.FINISH, facts)
    return msgspec.structs.replace(commitment, state=row.target, ended_at=at)


def record_visit(visits: Commitment, met: Met, *, by: Role, on: date) -> Commitment:
    """走访: record a visit and schedule the next one according to its result.

    A visit recorded offline may arrive after a later one; it is then ignored.

    Raises: Forbidden, IllegalTransition.
    """
    assert visits.every_days is not None, "visits are regular"
    row = require_transition(visits, Step.VISIT, by)
    if visits.seen_on is not None and on < visits.seen_on:
        return visits
    wait = _WAITS.get(met, timedelta(days=visits.every_days))
    seen = on if met in {Met.SPOKE, Met.PHONED} else visits.seen_on
    return msgspec.structs.replace(visits, state=row.target, due_on=on + wait, seen_on=seen, change=None)


def reschedule_visits(
    visits: Commitment, made: Iterable[tuple[Met, date]], *, by: Role, corrected_on: date
) -> Commitment:
    """Recompute when the next visit is due. `made` lists the visits that took place, oldest first.

    If no visit remains after a correction, the next visit is due no later than the day of the corrected
    entry.
    """
    visits = msgspec.structs.replace(visits, seen_on=None, due_on=min(visits.due_on, corrected_on))
    for met, on in made:
        visits = record_visit(visits, met, by=by, on=on)
    return visits


def amend_visits(visits: Commitment, planned: Commitment) -> Commitment:
    """Merge a new plan into a household's existing regular visits.

    The visits take the new plan's interval. The old and the new reason are joined, unless the result is too
    long; then only the new reason is kept. The visits are no longer linked to the diary entry that started
    them.
    """
    both = visits.about if planned.about in visits.about else f"{visits.about}；{planned.about}"
    return msgspec.structs.replace(
        visits,
        about=both if len(both) <= MAX_ABOUT_LENGTH else planned.about,
        every_days=planned.every_days,
        entry_id=None,
        due_on=min(visits.due_on, planned.due_on + timedelta(days=planned.every_days or 0)),
    )


def move_visits(
    visits: Commitment, home: Home, theirs: Commitment | None, *, by: Role, at: datetime
) -> tuple[Commitment, ...]:
    """Move regular visits to `home`, where their diary entry has moved; return the changed commitments.

    If `home` already has regular visits (`theirs`), the moved visits end and are merged into `theirs`. If
    `home` is not a household, the moved visits simply end.
    """
    if home.household is not None and theirs is None:
        return (msgspec.structs.replace(visits, **msgspec.structs.asdict(home)),)
    ended = end_without_reason(visits, by=by, at=at)
    return (ended,) if theirs is None else (ended, amend_visits(theirs, visits))


def end_without_reason(commitment: Commitment, *, by: Role, at: datetime) -> Commitment:
    """End a commitment that a diary entry started, without storing a reason; the diary records the reason.

    Raises: IllegalTransition.
    """
    return msgspec.structs.replace(
        commitment,
        state=require_transition(commitment, Step.END, by).target,
        ended_at=at,
        change=None,
        came_from=None,
    )


def fulfil(commitment: Commitment, *, by: Role, at: datetime) -> Commitment:
    """办到: mark a promise or a pledge as kept. Raises: Forbidden, IllegalTransition."""
    return msgspec.structs.replace(
        commitment, state=require_transition(commitment, Step.KEEP, by).target, ended_at=at
    )


def reopen(promised: Commitment, *, by: Role) -> Commitment:
    """撤销办到: open a promise again that was marked as kept. Raises: Forbidden, IllegalTransition."""
    return msgspec.structs.replace(
        promised, state=require_transition(promised, Step.REOPEN, by).target, ended_at=None
    )


def end(commitment: Commitment, *, reason: str, by: Role, at: datetime) -> Commitment:
    """结束: end a commitment, giving a reason.

    Raises: Forbidden, IllegalTransition, TextTooShort, TextTooLong.
    """
    row = require_transition(commitment, Step.END, by)
    why = fit_text(reason, "reason", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH)
    return msgspec.structs.replace(
        commitment, state=row.target, reason=why, ended_at=at, alarm_at=None, change=None, came_from=None
    )


def _validate_papers(names: Iterable[str], field: str) -> tuple[str, ...]:
    return tuple(fit_text(each, field, 1, MAX_PAPER_LENGTH) for each in names)


def build_commitment(
    commitment_id: UUID, home: Home, row: Row, *, by: Carer, now: datetime, **more: object
) -> Commitment:
    """Return a new commitment; `more` holds the fields that are specific to this kind of commitment."""
    return Commitment(
        commitment_id=commitment_id,
        state=row.target,
        made_by=by.account_id,
        made_at=now,
        **msgspec.structs.asdict(home),
        **more,  # type: ignore[arg-type]
    )


def require_transition(commitment: Commitment, step: Step, by: Role) -> Row:
    """Return the row of the life-cycle table that allows a step.

    Raises: Forbidden, IllegalTransition, EvidenceMissing.
    """
    facts = GuardInput(by=by, kind=commitment.kind, holds_originals=commitment.holds_originals)
    return transition(commitment.state, step, facts)


def validate_due_date(day: date, field: str, *, now: datetime) -> date:
    """Return `day` if it is between today and a year from now. Raises: Invalid."""
    today = to_local_day(now)
    if not today <= day <= today + _FARTHEST:
        raise Invalid("from today, for a year", field=field)
    return day
