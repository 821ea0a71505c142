"""A commitment 约定: who owes what to whom, and by when. Pure."""

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from uuid import UUID

import msgspec

from chassis.local_time import local_day
from chassis.refusal import Invalid
from contracts.registry.commands.rounds import TakeErrand
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.rounds import Errand, Met
from contracts.registry.views.watches import WatchEnding, WatchRole
from contracts.vocabulary import Role
from services.registry.care.rounds.authority import Carer
from services.registry.care.rounds.lifecycle import Facts, Row, Step, transition
from services.wording import fit_text

SHORTEST_ABOUT, LONGEST_ABOUT = 2, 200
LONGEST_NAME, LONGEST_PAPER, LONGEST_OFFICE = 64, 50, 100
MOST_DAYS = 180
# Whoever declines is asked again after half a year. Otherwise the next visit is due as agreed.
_WAITS = {Met.NOT_HOME: timedelta(days=1), Met.DECLINED: timedelta(days=182)}
_FARTHEST = timedelta(days=366)


class Home(msgspec.Struct, frozen=True, kw_only=True):
    """Where something is owed: a household, or nobody's in particular in a grid. An agreement has no grid."""

    community: str
    grid: str
    household: str | None = None


class Watch(msgspec.Struct, frozen=True, kw_only=True):
    """What was agreed for a watch, and when the next sign is expected, or the missed one was."""

    neighbours: tuple[UUID, ...]
    weekdays: tuple[int, ...]
    hour: int
    expected_at: datetime
    away_until: date | None = None
    # The cases that it has become since the last sign.
    cases: tuple[UUID, ...] = ()
    away_reported_by: WatchRole | None = None
    ending: WatchEnding | None = None


class Commitment(msgspec.Struct, frozen=True, kw_only=True):
    """What is owed; `every_days` for regular visits. `reason` says why it ended.

    `person_id` is whom it is owed to, where that matters. `helpers` are neighbours and kin, or volunteers. At
    `alarm_at` a watch takes its next step by itself.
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
    errand: Errand | None = None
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
    """约定走访. Raises: Forbidden, Invalid, TextTooShort, TextTooLong."""
    row = transition(None, Step.PLAN, Facts(by=by.role, kind=Kind.VISIT))
    if not 1 <= every_days <= MOST_DAYS:
        raise Invalid(f"from 1 to {MOST_DAYS}", field="every_days")
    return made(
        commitment_id,
        home,
        row,
        kind=Kind.VISIT,
        about=fit_text(about, "about", SHORTEST_ABOUT, LONGEST_ABOUT),
        due_on=coming_day(first_on or local_day(now), "first_on", now=now),
        by=by,
        now=now,
        every_days=every_days,
    )


def promise(
    commitment_id: UUID, home: Home, *, about: str, due_on: date, entry_id: UUID, by: Carer, now: datetime
) -> Commitment:
    """答应: what somebody will do by a day. Raises: Forbidden, Invalid, TextTooShort, TextTooLong."""
    row = transition(None, Step.PROMISE, Facts(by=by.role, kind=Kind.PROMISE))
    return made(
        commitment_id,
        home,
        row,
        kind=Kind.PROMISE,
        about=fit_text(about, "promise", SHORTEST_ABOUT, LONGEST_ABOUT),
        due_on=coming_day(due_on, "promise_by", now=now),
        by=by,
        now=now,
        entry_id=entry_id,
    )


def take_errand(command: TakeErrand, home: Home, *, by: Carer, now: datetime) -> Commitment:
    """接受委托. Raises: Forbidden, EvidenceMissing, Invalid, TextTooShort, TextTooLong."""
    row = transition(None, Step.TAKE, Facts(by=by.role, kind=Kind.ERRAND, signed=command.signed))
    errand = Errand(
        scope=fit_text(command.scope, "scope", SHORTEST_ABOUT, LONGEST_ABOUT),
        deputy=fit_text(command.deputy, "deputy", SHORTEST_ABOUT, LONGEST_NAME),
        originals=_papers(command.originals, "originals"),
        copies=_papers(command.copies, "copies"),
    )
    return made(
        command.commitment_id,
        home,
        row,
        kind=Kind.ERRAND,
        about=fit_text(command.about, "about", SHORTEST_ABOUT, LONGEST_ABOUT),
        due_on=coming_day(command.until, "until", now=now),
        by=by,
        now=now,
        errand=errand,
        person_id=command.person_id,
    )


def hand_in(taken: Commitment, *, office: str, by: Role) -> Commitment:
    """递交. Raises: Forbidden, IllegalTransition, TextTooShort, TextTooLong."""
    row = row_for(taken, Step.HAND_IN, by)
    assert taken.errand is not None, "only errands are handed in"
    errand = msgspec.structs.replace(
        taken.errand, office=fit_text(office, "office", SHORTEST_ABOUT, LONGEST_OFFICE)
    )
    return msgspec.structs.replace(taken, state=row.target, errand=errand)


def finish(taken: Commitment, *, signed: bool, by: Role, at: datetime) -> Commitment:
    """办结退还. Raises: Forbidden, IllegalTransition, EvidenceMissing."""
    facts = Facts(by=by, kind=taken.kind, signed=signed)
    row = transition(taken.state, Step.FINISH, facts)
    return msgspec.structs.replace(taken, state=row.target, ended_at=at)


def visit(visits: Commitment, met: Met, *, by: Role, on: date) -> Commitment:
    """走访: plan the next visit by what came of this one. Raises: Forbidden, IllegalTransition.

    One that was written without a network may arrive after a later one, and changes nothing then.
    """
    assert visits.every_days is not None, "visits are regular"
    row = row_for(visits, Step.VISIT, by)
    if visits.seen_on is not None and on < visits.seen_on:
        return visits
    wait = _WAITS.get(met, timedelta(days=visits.every_days))
    seen = on if met in {Met.SPOKE, Met.PHONED} else visits.seen_on
    return msgspec.structs.replace(visits, state=row.target, due_on=on + wait, seen_on=seen)


def keep(promised: Commitment, *, by: Role, at: datetime) -> Commitment:
    """办到. Raises: Forbidden, IllegalTransition."""
    return msgspec.structs.replace(promised, state=row_for(promised, Step.KEEP, by).target, ended_at=at)


def end(commitment: Commitment, *, reason: str, by: Role, at: datetime) -> Commitment:
    """结束. Raises: Forbidden, IllegalTransition, TextTooShort, TextTooLong."""
    row = row_for(commitment, Step.END, by)
    why = fit_text(reason, "reason", SHORTEST_ABOUT, LONGEST_ABOUT)
    return msgspec.structs.replace(commitment, state=row.target, reason=why, ended_at=at, alarm_at=None)


def _papers(names: Iterable[str], field: str) -> tuple[str, ...]:
    return tuple(fit_text(each, field, 1, LONGEST_PAPER) for each in names)


def made(
    commitment_id: UUID, home: Home, row: Row, *, by: Carer, now: datetime, **more: object
) -> Commitment:
    """Return a new commitment with `more` fields."""
    return Commitment(
        commitment_id=commitment_id,
        state=row.target,
        made_by=by.account_id,
        made_at=now,
        **msgspec.structs.asdict(home),
        **more,  # type: ignore[arg-type]
    )


def row_for(commitment: Commitment, step: Step, by: Role) -> Row:
    """Return the row that allows a step. Raises: Forbidden, IllegalTransition, EvidenceMissing."""
    holds = commitment.errand is not None and bool(commitment.errand.originals)
    return transition(commitment.state, step, Facts(by=by, kind=commitment.kind, holds_originals=holds))


def coming_day(day: date, field: str, *, now: datetime) -> date:
    """Return a day within the next year. Raises: Invalid."""
    today = local_day(now)
    if not today <= day <= today + _FARTHEST:
        raise Invalid("from today, for a year", field=field)
    return day
