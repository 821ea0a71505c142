"""The timer that opens planned incidents, follows main cases, and asks for what is due."""

from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from functools import partial
from uuid import UUID

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import local_day
from chassis.principal import SYSTEM
from contracts.intake.incident_events import IncidentNews
from contracts.intake.views.incidents import IncidentLogKind, IncidentState, IncidentUpdate
from services.intake.case.case import Case
from services.intake.case.repository import CaseStore
from services.intake.case.states import State
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore, current_incidents, record
from services.intake.incident.running import steps
from services.intake.incident.running.area import area_of, reorganised
from services.intake.incident.running.telling import tell_staff
from services.intake.reference.changes import GridChange
from services.intake.reference.repository import category_of, grid_changes, unknown_departments

_CHECKED = "已处理完毕，并经现场核查。 The work is done and was checked on site."
_OUTDATED = (
    "类别、主办单位或地点已停用，请重新登记。 Its category, lead or places were removed. Enter it again."
)

_Step = Callable[[Incident, UnitOfWork], None]


def advance_all(database: Database) -> None:
    """Take the step that is due for each incident. Without incidents, this is one indexed read."""
    with database.reading() as connection:
        current = [each for each in current_incidents(connection) if each.is_public]
        if not current:
            return
        now, mains = cell_now(connection), CaseStore.find(connection, [each.incident_id for each in current])
        yesterday = local_day(now - timedelta(days=1))
        changes = [each for each in grid_changes(connection) if each.day >= yesterday]
    for each in current:
        touching = [change for change in changes if change.community_before in each.communities]
        if touching or _due_step(each, mains.get(each.incident_id), now):
            _advance(database, each.incident_id, touching)


def _advance(database: Database, incident_id: UUID, changes: Sequence[GridChange]) -> None:
    with database.writing(Context.for_system()) as uow:
        main, incident = uow.store(CaseStore).get(incident_id), uow.store(IncidentStore).get(incident_id)
        if incident is None or incident.ended_at is not None:
            return
        if changes and (moved := reorganised(incident, changes, uow)) != incident:
            incident = record(moved, IncidentLogKind.CHANGED, uow, role=SYSTEM)
        if step := _due_step(incident, main, uow.now):
            step(incident, uow)


def _due_step(incident: Incident, main: Case | None, now: datetime) -> _Step | None:
    if main is None:
        return _begin if incident.state is IncidentState.PLANNED and incident.starts_at <= now else None
    if main.closed_at is not None:
        return _end
    lead, category = main.lead or incident.lead, main.category or incident.category
    if (lead, category) != (incident.lead, incident.category):
        return partial(_follow, lead=lead, category=category)
    due_at, step = (
        (main.state_since, _ask_to_end)
        if main.state is State.ANSWERED
        else (incident.update_due_at, _ask_for_estimate)
    )
    is_due = (
        due_at is not None
        and due_at <= now
        and (incident.reminded_at is None or incident.reminded_at < due_at)
    )
    return step if is_due else None


def _begin(incident: Incident, uow: UnitOfWork) -> None:
    area, category = area_of(incident.places, uow), category_of(uow, incident.category)
    if not (area.grids and category and category.may_be_incident) or unknown_departments(
        uow, [incident.lead]
    ):
        steps.dismiss(incident, uow, role=SYSTEM, reason=_OUTDATED)
        return
    opened = steps.with_main_case(replace(incident, **area._asdict()), uow)
    tell_staff(record(opened, IncidentLogKind.OPENED, uow, role=SYSTEM), IncidentNews.OPENED, uow)


def _end(incident: Incident, uow: UnitOfWork) -> None:
    steps.end(incident, IncidentUpdate(at=uow.now, text=_CHECKED), uow, role=SYSTEM)


def _follow(incident: Incident, uow: UnitOfWork, *, lead: str, category: str) -> None:
    record(replace(incident, lead=lead, category=category), IncidentLogKind.CHANGED, uow, role=SYSTEM)


def _ask_to_end(incident: Incident, uow: UnitOfWork) -> None:
    uow.store(IncidentStore).put(incident.incident_id, replace(incident, reminded_at=uow.now))
    tell_staff(incident, IncidentNews.ANSWERED, uow)


def _ask_for_estimate(incident: Incident, uow: UnitOfWork) -> None:
    reminded = replace(incident, reminded_at=uow.now)
    record(reminded, IncidentLogKind.ESTIMATE_PASSED, uow, role=SYSTEM, estimate=incident.estimate)
    tell_staff(incident, IncidentNews.ESTIMATE_PASSED, uow)
