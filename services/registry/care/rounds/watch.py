"""The steps of a neighbour watch 邻里守望. Pure."""

from collections.abc import Collection
from datetime import date, datetime, timedelta
from uuid import UUID

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.local_time import get_day_start, to_local_day
from chassis.refusal import Invalid
from contracts.registry.commands.watches import AgreeWatch
from contracts.registry.events import WatchRole
from contracts.registry.views.rounds import CommitmentChange
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import WatchEnding
from contracts.vocabulary import Role
from services.registry.care.rounds.authority import Carer
from services.registry.care.rounds.commitment import (
    MAX_ABOUT_LENGTH,
    MIN_ABOUT_LENGTH,
    Commitment,
    Home,
    VisitSign,
    Watch,
    build_commitment,
    require_transition,
)
from services.registry.care.rounds.lifecycle import Actor, GuardInput, Step, transition
from services.wording import fit_text

_HOUR, _DAY = timedelta(hours=1), timedelta(days=1)
_PAIR = 2
_MAX_ABSENCE = timedelta(days=90)
_WEEKDAYS = frozenset(range(1, 8))
_HOURS = range(6, 22)
# Up to three days, today included.
_SHORT_ABSENCE = timedelta(days=2)
# Until 05:00 a sign belongs to the evening before; nobody has been seen to get up yet.
_NIGHT = 5 * _HOUR
_MAX_EARLIER_CASES = 30
_NEXT = {State.MISSED: Step.CALL_WORKER, State.WORKER_CALLED: Step.ESCALATE}


def agree(command: AgreeWatch, home: Home, *, by: Carer, now: datetime) -> Commitment:
    """结对: start a watch with two neighbours.

    Raises: Forbidden, EvidenceMissing, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(None, Step.AGREE, GuardInput(by=by.role, kind=Kind.WATCH, signed=command.signed))
    if len({*command.neighbours} - {command.person_id}) != _PAIR:
        raise Invalid("choose two neighbours other than the person", field="neighbours")
    if not command.weekdays or not _WEEKDAYS.issuperset(command.weekdays):
        raise Invalid("choose at least one day of the week", field="weekdays")
    if command.hour not in _HOURS:
        raise Invalid(f"choose an hour from {_HOURS[0]} to {_HOURS[-1]}", field="hour")
    agreed = build_commitment(
        command.commitment_id,
        home,
        row,
        kind=Kind.WATCH,
        about=fit_text(command.about, "about", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH),
        due_on=to_local_day(now),
        by=by,
        now=now,
        person_id=command.person_id,
        helpers=tuple(sorted(command.neighbours)),
        watch=Watch(
            neighbours=command.neighbours, weekdays=command.weekdays, hour=command.hour, expected_at=now
        ),
    )
    return _schedule_next_sign(agreed, row.target, after=to_local_day(now))


def record_sign_of_life(commitment: Commitment, *, by: Role, at: datetime) -> Commitment:
    """报平安: record a sign of life, which also ends an absence.

    A sign that was recorded offline counts for the day on which it was given, not for the day on which it
    arrives.

    Raises: Forbidden, IllegalTransition.
    """
    row = require_transition(commitment, Step.SEE_WELL, by)
    day = _find_day_of_sign(commitment, at)
    if _is_outdated(commitment, day):
        return commitment
    return replace(_schedule_next_sign(commitment, row.target, after=day), change=None, seen_on=day)


def record_visit(commitment: Commitment, entry_id: UUID, *, by: Role, at: datetime) -> Commitment:
    """Count a visit at which the person was seen as the sign of life for the day of the visit.

    Raises: Forbidden, IllegalTransition.
    """
    row = require_transition(commitment, Step.SEE_WELL, by)
    day = to_local_day(at - _NIGHT)
    terms = get_terms(commitment)
    if _is_outdated(commitment, day) or at < get_day_start(to_local_day(commitment.made_at)):
        return commitment
    if day == commitment.seen_on:
        # The day has its sign already, or an absence was reported on it, which the visit must not end.
        sign = terms.visit_sign
        if sign is None or entry_id in sign.entries:
            return commitment
        sign = replace(sign, entries=(*sign.entries, entry_id))
        return replace(commitment, watch=replace(terms, visit_sign=sign))
    assert commitment.alarm_at is not None, "the watch goes on"
    sign = VisitSign(
        entries=(entry_id,),
        state=commitment.state,
        due_on=commitment.due_on,
        alarm_at=commitment.alarm_at,
        seen_on=commitment.seen_on,
        case_id=commitment.case_id,
        expected_at=terms.expected_at,
        cases=terms.cases,
        away_until=terms.away_until,
        away_reported_by=terms.away_reported_by,
    )
    seen = _schedule_next_sign(commitment, row.target, after=max(day, to_local_day(commitment.made_at)))
    return replace(seen, seen_on=day, watch=replace(get_terms(seen), visit_sign=sign))


def retract_visit(commitment: Commitment, entry_id: UUID, *, now: datetime) -> Commitment:
    """Withdraw the sign of life that was taken from a mistaken diary entry.

    If the entry had ended or prevented an alarm, the alarm runs from now, so that each helper has the full
    time.
    """
    terms = get_terms(commitment)
    sign = terms.visit_sign
    if sign is None or entry_id not in sign.entries or commitment.state is not State.OPEN:
        return commitment
    if others := tuple(each for each in sign.entries if each != entry_id):
        return replace(commitment, watch=replace(terms, visit_sign=replace(sign, entries=others)))
    return replace(
        commitment,
        state=sign.state,
        due_on=sign.due_on,
        alarm_at=max(sign.alarm_at, now),
        seen_on=sign.seen_on,
        case_id=sign.case_id,
        watch=replace(
            terms,
            visit_sign=None,
            expected_at=sign.expected_at,
            cases=sign.cases,
            away_until=sign.away_until,
            away_reported_by=sign.away_reported_by,
        ),
    )


def _find_day_of_sign(commitment: Commitment, at: datetime) -> date:
    """Return the day for which a sign of life counts.

    A sign that ends the alarm of an earlier day does not count as today's sign.
    """
    day = to_local_day(at)
    is_earlier_alarm = commitment.state is not State.OPEN and commitment.due_on < day
    if is_earlier_alarm and at < get_day_start(day) + get_terms(commitment).hour * _HOUR:
        return day - _DAY
    return to_local_day(at - _NIGHT)


def pause_for_absence(commitment: Commitment, *, until: date, by: Carer, at: datetime) -> Commitment:
    """外出: pause a watch while the person is away. Raises: Forbidden, IllegalTransition, Invalid."""
    row = require_transition(commitment, Step.AWAY, by.role)
    today = to_local_day(at)
    if not today <= until <= today + _MAX_ABSENCE:
        raise Invalid(f"choose a day within the next {_MAX_ABSENCE.days} days", field="until")
    if _is_outdated(commitment, today):
        return commitment
    paused = _schedule_next_sign(commitment, row.target, after=until)
    watch = replace(
        get_terms(paused), away_until=until, away_reported_by=find_role(commitment, by.account_id)
    )
    return replace(paused, watch=watch, seen_on=to_local_day(at - _NIGHT))


def compute_short_absence_end(at: datetime) -> date:
    """Return the last day on which an absence that begins at `at` still counts as short.

    A short absence can be reported without proof of identity, and nobody is notified of it.
    """
    return to_local_day(at) + _SHORT_ABSENCE


def find_role(commitment: Commitment, account: UUID | None) -> WatchRole:
    """Return an account's role in a watch: the person, a neighbour, a relative or staff."""
    if account == commitment.person_id:
        return WatchRole.PERSON
    if account in get_terms(commitment).neighbours:
        return WatchRole.NEIGHBOUR
    return WatchRole.RELATIVE if account in commitment.helpers else WatchRole.STAFF


def _is_outdated(commitment: Commitment, day: date) -> bool:
    """Return whether a report for `day` is outdated, because a later sign of life was missed or reported."""
    was_missed = commitment.state is not State.OPEN and day < commitment.due_on
    return was_missed or (commitment.seen_on is not None and day < commitment.seen_on)


def take_over(agreed: Commitment, earlier: Commitment) -> Commitment:
    """Return the new watch with the due sign of life, alarm or absence of the watch that it replaces."""
    old = get_terms(earlier)
    new = replace(get_terms(agreed), earlier_cases=old.earlier_cases)
    agreed = replace(agreed, watch=new, case_id=earlier.case_id)
    today = to_local_day(agreed.made_at)
    if earlier.state is State.OPEN and earlier.due_on > today:
        begun = _schedule_next_sign(agreed, agreed.state, after=max(today, old.away_until or today))
        watch = replace(get_terms(begun), away_until=old.away_until, away_reported_by=old.away_reported_by)
        return replace(begun, watch=watch)
    watch = replace(new, expected_at=old.expected_at, cases=old.cases)
    return replace(
        agreed,
        state=earlier.state,
        watch=watch,
        due_on=earlier.due_on,
        alarm_at=earlier.alarm_at,
    )


def leave(commitment: Commitment, *, by: Carer, now: datetime) -> Commitment:
    """退出: remove a helper from a watch, or end it if the watched person leaves.

    Raises: Forbidden, IllegalTransition.
    """
    if by.account_id == commitment.person_id:
        state = require_transition(commitment, Step.WITHDRAW, by.role).target
        return set_ending(
            replace(commitment, state=state, ended_at=now, alarm_at=None), WatchEnding.WITHDRAWN
        )
    require_transition(commitment, Step.LEAVE, by.role)
    return remove_helpers(commitment, {by.account_id})


def lapse(commitment: Commitment, ending: WatchEnding, *, now: datetime) -> Commitment:
    """自动结束: end a watch because the person has died or left the district."""
    row = transition(
        commitment.state, Step.LAPSE, GuardInput(by=Actor.SYSTEM, kind=commitment.kind), kind=Trigger.TIMER
    )
    assert row is not None, "only a watch that goes on can lapse"
    # The ending is encrypted, so `change` tells the nightly clean-up that this may still be undone.
    cause = CommitmentChange.DIED if ending is WatchEnding.DIED else CommitmentChange.MOVED_AWAY
    return set_ending(
        replace(commitment, state=row.target, ended_at=now, alarm_at=None, change=cause), ending
    )


def restart(resumed: Commitment, *, ended_at: datetime, now: datetime) -> Commitment:
    """Return a resumed watch with its next sign of life scheduled.

    A sign that is not due yet keeps its time. An alarm that was cut off less than a day ago starts again.
    Otherwise the next sign is due after today, or after a reported absence.
    """
    terms = get_terms(resumed)
    today = to_local_day(now)
    was_cut_off = terms.expected_at <= ended_at and now - ended_at < timedelta(days=1)
    if was_cut_off or now < terms.expected_at:
        return replace(resumed, alarm_at=max(terms.expected_at, now), watch=replace(terms, ending=None))
    begun = _schedule_next_sign(resumed, resumed.state, after=max(today, terms.away_until or today))
    watch = replace(
        get_terms(begun), ending=None, away_until=terms.away_until, away_reported_by=terms.away_reported_by
    )
    return replace(begun, watch=watch)


def set_ending(ended: Commitment, ending: WatchEnding) -> Commitment:
    """Return an ended watch with the cause of its end."""
    return replace(ended, watch=replace(get_terms(ended), ending=ending))


def remove_helpers(commitment: Commitment, gone: Collection[UUID]) -> Commitment:
    """Return a watch without these neighbours or relatives."""
    helpers = tuple(each for each in commitment.helpers if each not in gone)
    neighbours = tuple(each for each in get_terms(commitment).neighbours if each in helpers)
    terms = get_terms(commitment)
    watch = replace(
        terms,
        neighbours=neighbours,
        relatives=tuple(each for each in terms.relatives if each in helpers),
        agreed_homes={key: home for key, home in terms.agreed_homes.items() if key not in gone},
    )
    return replace(commitment, helpers=helpers, watch=watch)


def escalate(commitment: Commitment, *, now: datetime, case_id: UUID) -> Commitment:
    """Take the escalation step that is due at `alarm_at`. If the step opens a case, its id is `case_id`."""
    step = _NEXT.get(commitment.state, Step.MISS)
    row = transition(
        commitment.state, step, GuardInput(by=Actor.SYSTEM, kind=commitment.kind), kind=Trigger.TIMER
    )
    assert row is not None, "only a watch that goes on has an alarm"
    assert commitment.alarm_at is not None, "it is due"
    if step is Step.ESCALATE:
        # From now: days on which the system was down make no further cases, and today is not skipped.
        after = to_local_day(now - get_terms(commitment).hour * _HOUR)
        watch = replace(get_terms(commitment), cases=(*get_terms(commitment).cases, case_id))
        return replace(
            commitment,
            state=row.target,
            watch=watch,
            case_id=case_id,
            alarm_at=_compute_next_sign_time(get_terms(commitment), after),
        )
    if step is Step.MISS:
        watch = replace(
            get_terms(commitment), expected_at=commitment.alarm_at, away_until=None, away_reported_by=None
        )
        return replace(
            commitment,
            state=row.target,
            watch=watch,
            due_on=to_local_day(commitment.alarm_at),
            alarm_at=commitment.alarm_at + _HOUR,
        )
    return replace(commitment, state=row.target, alarm_at=commitment.alarm_at + _HOUR)


def replace_case(commitment: Commitment, unused_id: UUID, case_id: UUID) -> Commitment:
    """Return a watch that refers to `case_id` wherever it referred to `unused_id`.

    `unused_id` was meant for an alarm's own case, but the alarm has joined the existing case `case_id`
    instead.
    """

    def rename(cases: tuple[UUID, ...]) -> tuple[UUID, ...]:
        return tuple(dict.fromkeys(case_id if each == unused_id else each for each in cases))

    terms = get_terms(commitment)
    watch = replace(terms, cases=rename(terms.cases), earlier_cases=rename(terms.earlier_cases))
    latest = case_id if commitment.case_id == unused_id else commitment.case_id
    return replace(commitment, watch=watch, case_id=latest)


def get_terms(commitment: Commitment) -> Watch:
    """Return the watch terms of a commitment."""
    assert commitment.watch is not None, "it is a watch"
    return commitment.watch


def list_cases(commitment: Commitment) -> tuple[UUID, ...]:
    """Return the cases that a watch's alarms have become, including those from before the last sign."""
    terms = get_terms(commitment)
    return tuple(dict.fromkeys((*terms.earlier_cases, *terms.cases)))


def _schedule_next_sign(commitment: Commitment, state: State, *, after: date) -> Commitment:
    at = _compute_next_sign_time(get_terms(commitment), after)
    watch = replace(
        get_terms(commitment),
        expected_at=at,
        away_until=None,
        away_reported_by=None,
        cases=(),
        earlier_cases=list_cases(commitment)[-_MAX_EARLIER_CASES:],
        visit_sign=None,
    )
    return replace(commitment, state=state, watch=watch, due_on=to_local_day(at), alarm_at=at)


def _compute_next_sign_time(watch: Watch, after: date) -> datetime:
    day = after + _DAY
    while day.isoweekday() not in watch.weekdays:
        day += _DAY
    return get_day_start(day) + watch.hour * _HOUR
