"""Time limits of states: who has to act by when, and the yellow and red cards that remind them. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.working_calendar import Calendar
from chassis.working_time import Due, Limit, due, yellow_at
from contracts.intake.events import CaseReminded
from contracts.vocabulary import Card, Urgency
from services.intake.case.case import Case, Decided, Mover, tell
from services.intake.case.lifecycle import TABLE, By, State, Step

_WAITS_FOR = {
    State.REPORTED: By.DISPATCHER,
    State.AWAITING_REPORTER: By.REPORTER,
    State.ANSWERED: By.GRID_WORKER,
    State.CHECKED: By.CLERK,
}
# Those whose due time is the department's; a suspended case is with it too, but its clock stands still.
DUE_BY_DEPARTMENT = (State.CLASSIFIED, State.IN_PROGRESS)
_URGENT_APART = " (urgent "


class DueNow(NamedTuple):
    """What a case waits for now, as it is shown."""

    due_at: datetime | None = None
    provisional: bool = False
    waits_for: str | None = None
    card: str | None = None


class Wait(msgspec.Struct, frozen=True, kw_only=True):
    """The time limit of a case in its state; `card` is the last one shown."""

    case_id: UUID
    state: State
    waits_for: By
    since: datetime
    due_at: datetime
    yellow_at: datetime
    provisional: bool
    calendar_version: str
    card: Card | None = None


def _limits() -> dict[State, tuple[Limit, Limit]]:
    """Return the (usual, urgent) limit of each state that has one in the table."""
    found = {}
    for row in TABLE:
        if row.source is not None and row.limit:
            usual, _, urgent = row.limit.removesuffix(")").partition(_URGENT_APART)
            found[row.source] = (Limit.parse(usual), Limit.parse(urgent or usual))
    return found


LIMITS = _limits()


def limit_of(state: State, urgency: Urgency | None) -> Limit | None:
    """Return the time limit of a state, None where dispatch has the deadline, or there is none."""
    usual, urgent = LIMITS.get(state, (None, None))
    return urgent if urgency is Urgency.URGENT else usual


def answer_due(asked_at: datetime, calendar: Calendar) -> Due:
    """Return until when a reporter who is asked may answer."""
    usual, _ = LIMITS[State.AWAITING_REPORTER]
    return due(asked_at, usual, calendar)


def waited_for(case: Case) -> By:
    """Return who has to act in a state with a time limit."""
    return By.DISPATCHER if case.confidential and case.state is State.CHECKED else _WAITS_FOR[case.state]


def wait_of(case: Case, calendar: Calendar, *, known_at: datetime | None = None) -> Wait | None:
    """Return the time limit of a case that has just changed its state, None where there is none.

    A change that was known later than it was made leaves whoever is next the whole limit.
    """
    limit = limit_of(case.state, case.urgency)
    if limit is None:
        return None
    since = max(case.state_since, known_at or case.state_since)
    ends = due(since, limit, calendar)
    return Wait(
        case_id=case.case_id,
        state=case.state,
        waits_for=waited_for(case),
        since=since,
        due_at=ends.at,
        yellow_at=yellow_at(since, ends.at, limit, calendar),
        provisional=ends.provisional,
        calendar_version=ends.calendar_version,
    )


def due_of(state: State, wait: Wait | None, *, due_at: datetime | None, provisional: bool) -> DueNow:
    """Return what a case waits for: the end of its state's limit, or the department's answer.

    `due_at` is the department's; it no longer applies once the department has answered.
    """
    if state in LIMITS:
        # The state may have changed between the two queries.
        if wait is None or wait.state is not state:
            return DueNow()
        return DueNow(wait.due_at, wait.provisional, wait.waits_for, wait.card)
    return DueNow(due_at, provisional) if state in DUE_BY_DEPARTMENT else DueNow()


def card_due(wait: Wait, now: datetime) -> Card | None:
    """Return the card that is to be shown now; one that was shown is not shown again."""
    if now > wait.due_at:
        return None if wait.card is Card.RED else Card.RED
    if now >= wait.yellow_at and wait.card is None:
        return Card.YELLOW
    return None


def remind(case: Case, wait: Wait, card: Card, *, now: datetime) -> Decided:
    """Show a card to whoever is waited for; the state stays the same."""
    return tell(
        case,
        Mover(By.SYSTEM, now),
        step=Step.REMIND,
        emits=CaseReminded,
        detail={"card": card, "waits_for": wait.waits_for, "due_at": wait.due_at.isoformat()},
        event_fields={"state": case.state, "waits_for": wait.waits_for, "card": card, "due_at": wait.due_at},
    )
