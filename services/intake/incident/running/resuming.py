"""The timer that resumes incidents after a failed check, or on the word of several households."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime, timedelta
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import equals_any, inline
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.intake.views.incidents import IncidentState
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_OPEN
from services.intake.case.model.states import UNRESOLVED, State
from services.intake.case.model.tables import cases
from services.intake.case.store.reads import find_case
from services.intake.case.store.repository import CaseStore, Timeline
from services.intake.case.store.saving import save
from services.intake.incident.answers.answering import is_by_guest
from services.intake.incident.answers.rejoining import rejoin
from services.intake.incident.answers.repository import OBJECTION_STANDS, list_objections, list_unfixed
from services.intake.incident.answers.restorations import select_restored_at
from services.intake.incident.answers.several import are_several, get_place
from services.intake.incident.incident import Incident
from services.intake.incident.joining.matching import match_incident
from services.intake.incident.models import incidents
from services.intake.incident.repository import IncidentStore
from services.intake.incident.running import ending, restoring
from services.intake.incident.targets import OpenIncidents, list_open_incidents
from services.intake.suggestion.suggesting import load_suggester

_DISPUTED = (
    "多户居民反映仍未恢复，已继续抢修。 Several households say that it is not fixed. The work goes on."
)
# A later report is about a new failure.
_SAME_FAILURE = timedelta(days=1)
c, i = cases.c, incidents.c
_IS_REWORKED = sa.and_(IS_OPEN, equals_any(c.state, UNRESOLVED), c.cycle > i.cycle)
_IS_RECENT = sa.or_(i.progress.has_key("at") & i.ended_at.is_(None), i.ended_at > sa.bindparam("since"))
_IS_COMPLETED = sa.and_(i.progress.has_key("at"), i.ended_at.is_(None), c.state == inline(State.ANSWERED))
_WATCHED = (
    sa.select(i.incident_id, sa.or_(_IS_REWORKED, _IS_COMPLETED))
    .join_from(incidents, cases, c.case_id == i.incident_id)
    .where(i.state != inline(IncidentState.DISMISSED), sa.or_(_IS_REWORKED, _IS_RECENT))
)
_RESTORED_AT = select_restored_at(sa.bindparam("main_id", type_=sa.Uuid), cases)
_REPORTED_SINCE = CaseStore.select().where(
    OBJECTION_STANDS,
    c.incident_id.is_(None),
    equals_any(c.grid, "grids"),
    c.reported_at > sa.bindparam("since"),
    c.reported_at > _RESTORED_AT,
    sa.bindparam("since") < _RESTORED_AT,
)


def resume_all(database: Database) -> None:
    """Resume the incidents that turn out not to be over, and attach their separated reports again."""
    with database.reading() as connection:
        now = cell_now(connection)
        watched = connection.execute(_WATCHED, {"since": now - REOPENING_PERIOD}).all()
        found = IncidentStore.find(connection, [each for each, _ in watched])
        due = [
            each
            for each, has_moved in watched
            if has_moved or _group_several(_list_disputing(connection, found[each], now))
        ]
    for incident_id in due:
        with database.writing(Context.for_system()) as uow:
            _resume(incident_id, uow)
    for incident_id in found:
        _take_back(database, incident_id)


def _resume(incident_id: UUID, uow: UnitOfWork) -> None:
    main, incident = uow.store(CaseStore).get(incident_id), uow.store(IncidentStore).get(incident_id)
    if main is None or incident is None or incident.state is IncidentState.DISMISSED:
        return
    incident = ending.follow_rework(incident, main, uow)
    if ending.can_resume(main) and (places := _find_disputed(incident, uow)):
        ending.resume(incident, places, _DISPUTED, uow)
    elif main.state is State.ANSWERED and incident.state is IncidentState.OPEN:
        ending.order_rest(incident, uow)


def _find_disputed(incident: Incident, uow: UnitOfWork) -> list[str]:
    """Return the restored buildings that several households dispute, and that no other incident covers."""
    area = restoring.load_parts(incident, uow)
    restored = {each.code for each in area - restoring.select_affected(incident, area)}
    others = [each for each in uow.store(OpenIncidents).all() if each.is_like(incident)]
    return [
        place
        for place, reports in _group_several(_list_disputing(uow.connection, incident, uow.now)).items()
        if place in restored
        and not any(other.covers(reports[0]) for other in others)
        and are_several(each for each in reports if _is_about(each, incident, uow))
    ]


def _list_disputing(connection: Connection, incident: Incident, now: datetime) -> list[Case]:
    """Return the open cases that were answered with "not fixed", or reported just after a restoration."""
    params = {"main_id": incident.incident_id, "grids": list(incident.grids), "since": now - _SAME_FAILURE}
    return [
        *list_objections(connection, incident.incident_id),
        *CaseStore.fetch(connection, _REPORTED_SINCE, params),
    ]


def _group_several(reports: Iterable[Case]) -> dict[str, list[Case]]:
    """Group reports by place, and keep the places at which several households have reported."""
    places = defaultdict(list)
    for each in reports:
        places[get_place(each)].append(each)
    return {place: found for place, found in places.items() if are_several(found)}


def _is_about(report: Case, incident: Incident, uow: UnitOfWork) -> bool:
    """Return whether a report has left an incident, or would have joined it. Guests do not count."""
    timeline = uow.store(Timeline).timeline_of(report)
    if is_by_guest(report, uow):
        return False
    if any(each.detail.get("master_id") == str(incident.incident_id) for each in timeline):
        return True
    suggester = load_suggester(uow.connection, to_local_day(uow.now))
    return (
        match_incident(report, timeline, [replace(incident, state=IncidentState.OPEN)], suggester) is not None
    )


def _take_back(database: Database, incident_id: UUID) -> None:
    """Attach the cases that have left an incident as not fixed, wherever an open one covers them."""
    with database.reading() as connection:
        unfixed = list_unfixed(connection, incident_id)
        targets = list_open_incidents(connection) if unfixed else ()
        ids: list[UUID] = [case.case_id for case in unfixed if any(each.covers(case) for each in targets)]
        if not ids or (main := find_case(connection, incident_id)) is None:
            return
    with database.writing(Context.for_system()) as uow:
        for case in uow.store(CaseStore).lock_unlocked(ids):
            if outcome := rejoin(case, main, uow):
                save(outcome, uow)
