"""The steps of a watch. Pure."""

from collections.abc import Collection
from datetime import date, datetime, timedelta
from uuid import UUID

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.local_time import first_moment, local_day
from chassis.refusal import Invalid
from contracts.registry.commands.watches import AgreeWatch
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import WatchEnding, WatchRole
from contracts.vocabulary import Role
from services.registry.care.rounds.authority import Carer
from services.registry.care.rounds.commitment import (
    LONGEST_ABOUT,
    SHORTEST_ABOUT,
    Commitment,
    Home,
    Watch,
    made,
    row_for,
)
from services.registry.care.rounds.lifecycle import By, Facts, Step, transition
from services.wording import fit_text

_HOUR, _DAY = timedelta(hours=1), timedelta(days=1)
_PAIR, _LONGEST_AWAY = 2, timedelta(days=90)
_WEEKDAYS, _HOURS = frozenset(range(1, 8)), range(6, 22)
# Up to three days, today included.
_SHORT_ABSENCE = timedelta(days=2)
# Until 05:00 a sign belongs to the evening before; nobody has been seen to get up yet.
_NIGHT = 5 * _HOUR
_NEXT = {State.MISSED: Step.CALL_WORKER, State.WORKER_CALLED: Step.ESCALATE}


def agree(command: AgreeWatch, home: Home, *, kin: Collection[UUID], by: Carer, now: datetime) -> Commitment:
    """结对. Raises: Forbidden, EvidenceMissing, Invalid, a text's length."""
    row = transition(None, Step.AGREE, Facts(by=by.role, kind=Kind.WATCH, signed=command.signed))
    if len({*command.neighbours} - {command.person_id}) != _PAIR:
        raise Invalid(field="neighbours")
    if not command.weekdays or not _WEEKDAYS.issuperset(command.weekdays):
        raise Invalid(field="weekdays")
    if command.hour not in _HOURS:
        raise Invalid(field="hour")
    agreed = made(
        command.commitment_id,
        home,
        row,
        kind=Kind.WATCH,
        about=fit_text(command.about, "about", SHORTEST_ABOUT, LONGEST_ABOUT),
        due_on=local_day(now),
        by=by,
        now=now,
        person_id=command.person_id,
        helpers=tuple(sorted({*command.neighbours, *kin})),
        watch=Watch(
            neighbours=command.neighbours, weekdays=command.weekdays, hour=command.hour, expected_at=now
        ),
    )
    return _expect(agreed, row.target, after=local_day(now))


def see_well(kept: Commitment, *, by: Role, at: datetime) -> Commitment:
    """报平安, which also ends an absence. Raises: Forbidden, IllegalTransition.

    A sign that has waited for a network says nothing about a later day.
    """
    row, day = row_for(kept, Step.SEE_WELL, by), _day_of_sign(kept, at)
    if _is_outdated(kept, day):
        return kept
    return replace(_expect(kept, row.target, after=day), seen_on=day)


def _day_of_sign(kept: Commitment, at: datetime) -> date:
    """Return the day that a sign counts for. One that ends an earlier day's alarm does not skip today."""
    day = local_day(at)
    is_earlier_alarm = kept.state is not State.OPEN and kept.due_on < day
    if is_earlier_alarm and at < first_moment(day) + terms(kept).hour * _HOUR:
        return day - _DAY
    return local_day(at - _NIGHT)


def away(kept: Commitment, *, until: date, by: Carer, at: datetime) -> Commitment:
    """外出. Raises: Forbidden, IllegalTransition, Invalid."""
    row, today = row_for(kept, Step.AWAY, by.role), local_day(at)
    if not today <= until <= today + _LONGEST_AWAY:
        raise Invalid(field="until")
    if _is_outdated(kept, today):
        return kept
    paused = _expect(kept, row.target, after=until)
    watch = replace(terms(paused), away_until=until, away_reported_by=role_in(kept, by.account_id))
    return replace(paused, watch=watch, seen_on=local_day(at - _NIGHT))


def short_absence_until(at: datetime) -> date:
    """Return the last day of an absence that needs no proof, and of which no message is sent."""
    return local_day(at) + _SHORT_ABSENCE


def role_in(kept: Commitment, account: UUID | None) -> WatchRole:
    """Return what somebody who may see a watch is to it."""
    if account == kept.person_id:
        return WatchRole.PERSON
    if account in terms(kept).neighbours:
        return WatchRole.NEIGHBOUR
    return WatchRole.RELATIVE if account in kept.helpers else WatchRole.STAFF


def _is_outdated(kept: Commitment, said_on: date) -> bool:
    """Return whether a sign was missed, or something newer was said, after this day."""
    was_missed = kept.state is not State.OPEN and said_on < kept.due_on
    return was_missed or (kept.seen_on is not None and said_on < kept.seen_on)


def take_over(agreed: Commitment, earlier: Commitment) -> Commitment:
    """Return a new watch that goes on with the earlier one's sign of today, its alarm or its absence."""
    new, old = terms(agreed), terms(earlier)
    today = local_day(agreed.made_at)
    if earlier.state is State.OPEN and earlier.due_on > today:
        begun = _expect(agreed, agreed.state, after=max(today, old.away_until or today))
        watch = replace(terms(begun), away_until=old.away_until, away_reported_by=old.away_reported_by)
        return replace(begun, watch=watch)
    watch = replace(new, expected_at=old.expected_at, cases=old.cases)
    return replace(
        agreed,
        state=earlier.state,
        watch=watch,
        due_on=earlier.due_on,
        alarm_at=earlier.alarm_at,
        case_id=earlier.case_id,
    )


def leave(kept: Commitment, *, by: Carer, now: datetime) -> Commitment:
    """退出. Raises: Forbidden, IllegalTransition."""
    if by.account_id == kept.person_id:
        state = row_for(kept, Step.WITHDRAW, by.role).target
        return with_ending(replace(kept, state=state, ended_at=now, alarm_at=None), WatchEnding.WITHDRAWN)
    row_for(kept, Step.LEAVE, by.role)
    return without(kept, {by.account_id})


def lapse(kept: Commitment, ending: WatchEnding, *, now: datetime) -> Commitment:
    """自动结束: the person has died or moved."""
    row = transition(kept.state, Step.LAPSE, Facts(by=By.SYSTEM, kind=kept.kind), kind=Trigger.TIMER)
    assert row is not None, "only a watch that goes on can lapse"
    return with_ending(replace(kept, state=row.target, ended_at=now, alarm_at=None), ending)


def with_ending(ended: Commitment, ending: WatchEnding) -> Commitment:
    """Return an ended watch with the cause of its end."""
    return replace(ended, watch=replace(terms(ended), ending=ending))


def without(kept: Commitment, gone: Collection[UUID]) -> Commitment:
    """Return a watch without these neighbours or relatives."""
    helpers = tuple(each for each in kept.helpers if each not in gone)
    neighbours = tuple(each for each in terms(kept).neighbours if each in helpers)
    return replace(kept, helpers=helpers, watch=replace(terms(kept), neighbours=neighbours))


def alarm(kept: Commitment, *, now: datetime, case_id: UUID) -> Commitment:
    """Take the step that is due at `alarm_at`; `case_id` is for the case that it may become."""
    step = _NEXT.get(kept.state, Step.MISS)
    row = transition(kept.state, step, Facts(by=By.SYSTEM, kind=kept.kind), kind=Trigger.TIMER)
    assert row is not None, "only a watch that goes on has an alarm"
    assert kept.alarm_at is not None, "it is due"
    if step is Step.ESCALATE:
        # From now: days on which the system was down make no further cases, and today is not skipped.
        after = local_day(now - terms(kept).hour * _HOUR)
        watch = replace(terms(kept), cases=(*terms(kept).cases, case_id))
        return replace(
            kept, state=row.target, watch=watch, case_id=case_id, alarm_at=_next(terms(kept), after)
        )
    if step is Step.MISS:
        watch = replace(terms(kept), expected_at=kept.alarm_at, away_until=None, away_reported_by=None)
        return replace(
            kept,
            state=row.target,
            watch=watch,
            due_on=local_day(kept.alarm_at),
            alarm_at=kept.alarm_at + _HOUR,
        )
    return replace(kept, state=row.target, alarm_at=kept.alarm_at + _HOUR)


def terms(kept: Commitment) -> Watch:
    """Return what was agreed."""
    assert kept.watch is not None, "it is a watch"
    return kept.watch


def _expect(kept: Commitment, state: State, *, after: date) -> Commitment:
    at = _next(terms(kept), after)
    watch = replace(terms(kept), expected_at=at, away_until=None, away_reported_by=None, cases=())
    return replace(kept, state=state, watch=watch, due_on=local_day(at), alarm_at=at, case_id=None)


def _next(watch: Watch, after: date) -> datetime:
    day = after + _DAY
    while day.isoweekday() not in watch.weekdays:
        day += _DAY
    return first_moment(day) + watch.hour * _HOUR
