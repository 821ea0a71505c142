"""Earlier reports join an incident, and those that do not belong leave it."""

from collections.abc import Callable
from datetime import timedelta
from operator import attrgetter
from uuid import UUID

from chassis.context import Context
from chassis.data import direct
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.intake.commands.corrections import LeaveIncident
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.incidents import IncidentState
from services.intake.case.advancing import Actor, Outcome
from services.intake.case.case import Case
from services.intake.case.correction_handlers import leave_master
from services.intake.case.joining.attaching import attach
from services.intake.case.joining.joining import incident_for
from services.intake.case.joining.matching import stands_alone
from services.intake.case.persistence import load_for_command, save
from services.intake.case.repository import CaseStore, StoredTimelines, Timeline
from services.intake.case.states import UNRESOLVED, By, Step
from services.intake.case.steps import restoring
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore

_BATCH = 100
_AT_WORK = """
WHERE state = 'open'
OR (state = 'dismissed' AND EXISTS (SELECT FROM cases WHERE master_id = incident.incident_id))
"""
_COVERED = """CASE WHEN building ->> 'code' IS NULL THEN grid = ANY(%(grids)s)
ELSE ARRAY[building ->> 'code', grid, community] && %(places)s::text[] END"""
_CANDIDATES = f"""
SELECT case_id FROM cases
WHERE closed_at IS NULL AND aside_at IS NULL AND reported_at >= %(since)s AND state = ANY(%(states)s)
AND incident_id IS NULL AND NOT danger AND confidential_by IS NULL
AND coalesce(category, %(category)s) = %(category)s AND {_COVERED}
"""  # noqa: S608 - constants
# Only a dispatcher's change shrinks the area: after a reorganisation, merged cases keep their old grids.
_DOUBTFUL = f"""
SELECT case_id FROM cases WHERE master_id = %(id)s AND (
    %(dismissed)s OR confidential_by IS NOT NULL OR documents @> '[{{"kind": "sound"}}]'
    OR (NOT {_COVERED} AND aside_at <= (
        SELECT max(at) + %(overlap)s FROM incident_log
        WHERE incident_id = %(id)s AND kind = 'changed' AND role = 'dispatcher'
    ))
)
"""  # noqa: S608 - constants
# A report may join while a change of the area is being saved.
_OVERLAP = timedelta(minutes=1)
_Decision = Callable[[Case, Incident, UnitOfWork], Outcome | None]


def leave(command: LeaveIncident, uow: UnitOfWork) -> CaseReceipt:
    """不是这件事: take a report out of its incident."""
    case = load_for_command(uow, command.case_id)
    number, _ = leave_master(case, uow)
    return save(restoring.leave_incident(case, uow.principal, master_number=number, now=uow.now), uow)


def tick(database: Database) -> None:
    """Attach the reports that match an open incident, and release those that do not belong."""
    with database.reading() as connection:
        incidents = IncidentStore.read(connection, _AT_WORK, {})
    for incident in incidents:
        _apply(database, incident, _DOUBTFUL, _released)
        if incident.state is IncidentState.OPEN:
            _apply(database, incident, _CANDIDATES, _attached)


def _apply(database: Database, incident: Incident, select: str, decide: _Decision) -> None:
    ids = _case_ids(database, incident, select)
    for start in range(0, len(ids), _BATCH):
        with database.writing(Context.for_system()) as uow:
            cases = uow.store(CaseStore).lock_unlocked(ids[start : start + _BATCH])
            uow.store(StoredTimelines).prefetch(case.case_id for case in cases)
            for case in cases:
                if outcome := decide(case, incident, uow):
                    save(outcome, uow)


def _case_ids(database: Database, incident: Incident, select: str) -> list[UUID]:
    params = {
        "id": incident.incident_id,
        "dismissed": incident.state is IncidentState.DISMISSED,
        "since": incident.starts_at,
        "category": incident.category,
        "grids": list(incident.grids),
        "places": list(incident.places),
        "states": [each.value for each in UNRESOLVED],
        "overlap": _OVERLAP,
    }
    with database.reading() as connection:
        return [case_id for (case_id,) in direct.rows(connection, select, params)]


def _attached(case: Case, incident: Incident, uow: UnitOfWork) -> Outcome | None:
    found = incident_for(case, uow.store(Timeline).timeline_of(case), uow=uow)
    if found is None or found.incident_id != incident.incident_id:
        return None
    return attach(case, found, Actor(By.RULE, uow.now))


def _released(case: Case, incident: Incident, uow: UnitOfWork) -> Outcome | None:
    if case.master_id != incident.incident_id:
        return None
    *_, merge = (each for each in uow.store(Timeline).timeline_of(case) if each.step is Step.MERGE)
    if incident.state is IncidentState.DISMISSED:
        reason = restoring.MASTER_CANCELLED
    elif stands_alone(case) or (merge.role is By.RULE and not incident.covers(case)):
        reason = restoring.APART_FROM_INCIDENT
    else:
        return None
    return restoring.release(case, master_number=incident.number, ended=(), reason=reason, now=uow.now)


COMMANDS = (command(LeaveIncident, leave, loads=((CaseStore, attrgetter("case_id")),)),)
QUERIES = ()
