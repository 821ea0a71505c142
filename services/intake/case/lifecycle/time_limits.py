"""Time limits of case states, and the yellow and red cards that remind the responsible role. Pure."""

from datetime import date, datetime, timedelta
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.local_time import to_local_day
from chassis.working_calendar import Calendar
from chassis.working_time import Due, Limit, compute_due, compute_yellow_at
from contracts.vocabulary import Card, Urgency
from services.intake.case.access.four_eyes import list_next_roles
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.permissions import check_timer_step
from services.intake.case.lifecycle.table import TABLE
from services.intake.case.model.case import Case
from services.intake.case.model.states import DUE_BY_DEPARTMENT, By, State, Step

_WAITS_FOR = {
    State.REPORTED: By.DISPATCHER,
    State.AWAITING_REPORTER: By.REPORTER,
    State.CLASSIFIED: By.DISPATCHER,  # while its order is returned or recalled
    State.SUSPENDED: By.DISPATCHER,
    State.ANSWERED: By.GRID_WORKER,
    State.CHECKED: By.CLERK,
    State.AWAITING_CONFERENCE: By.DISPATCHER,
}
# How long before a day that the procedure has set its reminder goes out.
_NOTICE = timedelta(days=2)
_URGENT_APART = " (urgent "


class CurrentDeadline(NamedTuple):
    """The deadline that currently applies to a case, as shown in views."""

    due_at: datetime | None = None
    provisional: bool = False
    waits_for: str | None = None
    card: str | None = None


class Wait(msgspec.Struct, frozen=True, kw_only=True):
    """The time limit of a case's current state.

    `card` is the last reminder card (yellow or red) that was issued, if any. `also_for` lists the other roles
    that may act. A migration sets it to None to have the roles worked out at the next start, and leaves
    `calendar_version` empty to have the times worked out too.
    """

    case_id: UUID
    state: State
    waits_for: By
    since: datetime
    due_at: datetime
    yellow_at: datetime
    provisional: bool
    calendar_version: str
    card: Card | None = None
    also_for: tuple[By, ...] | None = ()


def _read_limits() -> dict[State, tuple[Limit, Limit]]:
    """Return the (usual, urgent) time limits by state, as given in the life-cycle table."""
    found = {}
    for row in TABLE:
        if row.source is not None and row.limit:
            usual, _, urgent = row.limit.removesuffix(")").partition(_URGENT_APART)
            found[row.source] = (Limit.parse(usual), Limit.parse(urgent or usual))
    return found


LIMITS = _read_limits()


def has_time_limit(case: Case) -> bool:
    """Return whether intake sets the case's due time; otherwise dispatch does, or the case has ended."""
    return case.work.returned if case.state is State.CLASSIFIED else case.state in _WAITS_FOR


def get_limit(state: State, urgency: Urgency | None) -> Limit | None:
    """Return the time limit that the life-cycle table gives a state, or None."""
    usual, urgent = LIMITS.get(state, (None, None))
    return urgent if urgency is Urgency.URGENT else usual


def compute_answer_due(asked_at: datetime, calendar: Calendar) -> Due:
    """Return the deadline for the reporter's answer to a question."""
    usual, _ = LIMITS[State.AWAITING_REPORTER]
    return compute_due(asked_at, usual, calendar)


def compute_conference_due(referred_at: datetime, calendar: Calendar) -> Due:
    """Return the deadline for the joint conference's decision."""
    usual, _ = LIMITS[State.AWAITING_CONFERENCE]
    return compute_due(referred_at, usual, calendar)


def find_responsible_role(case: Case) -> By:
    """Return the role that must act before the current state's time limit expires."""
    if case.awaits_window:
        return By.CLERK
    return list_next_roles(case)[-1] if list_next_roles(case) else case.acting(_WAITS_FOR[case.state])


def reassign_wait(wait: Wait, case: Case) -> Wait:
    """Return a copy of a time limit, with its roles updated to those that the case now waits for."""
    return msgspec.structs.replace(
        wait, waits_for=find_responsible_role(case), also_for=list_next_roles(case)[:-1]
    )


def start_wait(case: Case, calendar: Calendar, *, known_at: datetime | None = None) -> Wait | None:
    """Return the time limit of the state that a case has just entered, or None.

    If the change was synchronised late, the limit runs from `known_at`, so the next role gets the full time.
    """
    if not has_time_limit(case):
        return None
    since = max(case.state_since, known_at or case.state_since)
    limit = get_limit(
        case.state,
        Urgency.URGENT if case.danger.is_active and case.work.returned else case.classification.urgency,
    )
    ends = _compute_review_due(case, calendar) if limit is None else compute_due(since, limit, calendar)
    reminder = ends.at if limit is None else compute_yellow_at(since, ends.at, limit, calendar)
    if (
        case.waits_until is not None
        and (later := compute_end_of_day(case.waits_until, calendar)).at > ends.at
    ):
        ends = later
        reminder = max(reminder, later.at - _NOTICE)
    return Wait(
        case_id=case.case_id,
        state=case.state,
        waits_for=find_responsible_role(case),
        also_for=list_next_roles(case)[:-1],
        since=since,
        due_at=ends.at,
        yellow_at=reminder,
        provisional=ends.provisional,
        calendar_version=ends.calendar_version,
    )


def _compute_review_due(case: Case, calendar: Calendar) -> Due:
    """Return the end of a suspended case's review day; dispatch resumes the order when that day begins."""
    return compute_end_of_day(case.work.review_on or to_local_day(case.state_since), calendar)


def compute_end_of_day(day: date, calendar: Calendar) -> Due:
    """Return the closing time of a day as a deadline."""
    end = calendar.to_utc(day.toordinal(), calendar.hours.closing)
    return Due(end, provisional=False, calendar_version=calendar.version)


def get_current_deadline(
    state: State, wait: Wait | None, *, due_at: datetime | None, provisional: bool
) -> CurrentDeadline:
    """Return the deadline that applies now: the state's time limit, or the department's deadline.

    `due_at` is the department's deadline, which no longer applies once the department has answered.
    """
    # The state may have changed between the two queries.
    if wait is not None and wait.state is state:
        return CurrentDeadline(wait.due_at, wait.provisional, wait.waits_for, wait.card)
    return CurrentDeadline(due_at, provisional) if state in DUE_BY_DEPARTMENT else CurrentDeadline()


def find_due_card(wait: Wait, now: datetime) -> Card | None:
    """Return the card to issue now, or None; each card is issued only once."""
    if now > wait.due_at:
        return None if wait.card is Card.RED else Card.RED
    if now >= wait.yellow_at and wait.card is None:
        return Card.YELLOW
    return None


def remind(case: Case, wait: Wait, card: Card, *, now: datetime) -> Outcome:
    """Issue a card to the responsible role, without changing the state."""
    return advance(
        case,
        check_timer_step(case, Step.REMIND, now),
        Actor(By.SYSTEM, now),
        detail={"card": card, "waits_for": wait.waits_for, "due_at": wait.due_at.isoformat()},
        event_fields={"state": case.state, "waits_for": wait.waits_for, "card": card, "due_at": wait.due_at},
    )
