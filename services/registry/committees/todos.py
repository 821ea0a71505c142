"""The to-dos of a term: its handover, its supervisors, the yearly appraisal and the ends of posts."""

from collections.abc import Iterator
from datetime import date, datetime, timedelta

from sqlalchemy import Connection

from chassis.features import ListedTodos
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from contracts.todos import TO_CONFIRM_ENDING, Todo, TodoKind
from contracts.vocabulary import Role
from services.registry.committees.appraisals import APPRAISAL_NOTICE, find_appraisal_due_day
from services.registry.committees.authority import DISTRICT
from services.registry.committees.committee import Committee, Term
from services.registry.committees.reads import Incumbents
from services.registry.committees.repository import list_committees
from services.todos import build_todo, get_day_end

# The law sets no limit; this is the system's own.
_TO_CHOOSE_SUPERVISORS = timedelta(days=30)


def _find_handovers(connection: Connection, principal: Principal, _now: datetime) -> Iterator[Todo]:
    own = [each for each in list_committees(connection) if each.community in principal.communities]
    if not own:
        return
    incumbents = Incumbents(connection, own)
    for committee in own:
        for term in committee.sitting:
            handover = incumbents.build_handover_view(committee, term, principal)
            if handover is None or not handover.may_record:
                continue
            if left := sum(not each.received for each in handover.items):
                yield build_todo(
                    TodoKind.COMMITTEE_HANDOVER,
                    term.election_id,
                    get_day_start(term.first_day),
                    community=committee.community,
                    due_at=get_day_end(handover.due_on),
                    count=left,
                )


def _find_assemblies(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    """Yield the assemblies that a committee has to convene; the district gets those that are overdue."""
    today = to_local_day(now)
    due = [
        (committee, term, kind, since, due_on)
        for committee in list_committees(connection)
        if (term := committee.full_term) is not None
        for kind, since, due_on in _list_duties(committee, term)
        if (principal.has(Role.COMMITTEE) and committee.community in principal.communities and today >= since)
        or (principal.has(Role.DISPATCHER) and today > due_on)
    ]
    if not due:
        return
    incumbents = Incumbents(connection, [each[0] for each in due])
    for committee, term, kind, since, due_on in due:
        if incumbents.community_exists(committee):
            yield build_todo(
                kind,
                term.election_id,
                get_day_start(since),
                key=f"{kind}:{term.election_id}",
                community=committee.community,
                due_at=get_day_end(due_on),
            )


def _list_duties(committee: Committee, term: Term) -> Iterator[tuple[TodoKind, date, date]]:
    """Yield each duty with the day from which it is listed, and its last day."""
    if not committee.supervising:
        yield TodoKind.COMMITTEE_SUPERVISORS, term.first_day, term.first_day + _TO_CHOOSE_SUPERVISORS
    if due_on := find_appraisal_due_day(committee):
        yield TodoKind.COMMITTEE_APPRAISAL, due_on - APPRAISAL_NOTICE, due_on


def _find_endings(connection: Connection, _principal: Principal, _now: datetime) -> Iterator[Todo]:
    """Yield a to-do for each committee post whose recorded end waits for confirmation.

    Whoever recorded the end gets the to-do too.
    """
    waiting = [
        (committee, term, holder.person_id, holder.ending)
        for committee in list_committees(connection)
        for term, holder in committee.iter_posts()
        if holder.ending is not None
    ]
    if not waiting:
        return
    incumbents = Incumbents(connection, [committee for committee, *_ in waiting])
    for committee, term, person_id, ending in waiting:
        if incumbents.community_exists(committee):
            yield build_todo(
                TodoKind.COMMITTEE_ENDING,
                term.election_id,
                ending.at,
                key=f"ending:{term.election_id}:{person_id}",
                community=committee.community,
                due_at=get_day_end(ending.due_on),
            )


def _find_waiting_supervisors(
    connection: Connection, _principal: Principal, _now: datetime
) -> Iterator[Todo]:
    """Yield a to-do for each community whose new list of supervisors waits for confirmation."""
    for each in list_committees(connection):
        waiting = each.supervisors.waiting if each.supervisors else None
        if waiting and waiting.recorded_at:
            code = each.community
            since = waiting.recorded_at
            due_at = since + TO_CONFIRM_ENDING
            yield build_todo(
                TodoKind.SEAT_ENDING, code, since, key=f"supervisors:{code}", community=code, due_at=due_at
            )


TODOS = (
    ListedTodos((TodoKind.SEAT_ENDING,), DISTRICT, _find_waiting_supervisors),
    ListedTodos((TodoKind.COMMITTEE_ENDING,), DISTRICT, _find_endings),
    ListedTodos((TodoKind.COMMITTEE_HANDOVER,), (Role.COMMITTEE,), _find_handovers),
    ListedTodos(
        (TodoKind.COMMITTEE_SUPERVISORS, TodoKind.COMMITTEE_APPRAISAL),
        (Role.COMMITTEE, Role.DISPATCHER),
        _find_assemblies,
    ),
)
