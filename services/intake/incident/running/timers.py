"""The timer that opens planned incidents, keeps them in step with their main cases, and sends reminders."""

from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from functools import partial
from uuid import UUID

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import SYSTEM
from contracts.intake.incident_events import IncidentNews
from contracts.intake.views.incidents import IncidentLogKind, IncidentState, IncidentUpdate
from services.intake.case.model.case import Case
from services.intake.case.store.repository import CaseStore
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore, list_current_incidents, save_with_log_entry
from services.intake.incident.running import ending, restoring, steps
from services.intake.incident.running.area import apply_grid_changes, load_area
from services.intake.incident.running.notifications import notify_staff
from services.intake.incident.running.overlaps import hold_if_overlapping
from services.intake.reference.changes import GridChange
from services.intake.reference.repository import find_category, find_unknown_departments, load_grid_changes

_CHECKED = "已处理完毕，并经现场核查。 The work is done and was checked on site."
_OUTDATED = (
    "类别、主办单位或地点已停用，请重新登记。 Its category, lead or places were removed. Enter it again."
)

_Step = Callable[[Incident, UnitOfWork], None]


def advance_all(database: Database) -> None:
    """Take the step that is due for each incident. Without incidents, this is one indexed read."""
    with database.reading() as connection:
        current = [each for each in list_current_incidents(connection) if each.is_public]
        if not current:
            return
        now = cell_now(connection)
        mains = CaseStore.find(connection, [each.incident_id for each in current])
        yesterday = to_local_day(now - timedelta(days=1))
        changes = [each for each in load_grid_changes(connection) if each.day >= yesterday]
    for each in current:
        touching = [change for change in changes if change.community_before in each.communities]
        if touching or _find_due_step(each, mains.get(each.incident_id), now):
            _advance(database, each.incident_id, touching)


def _advance(database: Database, incident_id: UUID, changes: Sequence[GridChange]) -> None:
    """Lock one incident, apply any reorganisation to its area, and take the step that is due."""
    with database.writing(Context.for_system()) as uow:
        main, incident = uow.store(CaseStore).get(incident_id), uow.store(IncidentStore).get(incident_id)
        if incident is None or incident.ended_at is not None:
            return
        if changes and (moved := apply_grid_changes(incident, changes, uow)) != incident:
            incident = save_with_log_entry(
                restoring.follow_area(moved, uow), IncidentLogKind.CHANGED, uow, role=SYSTEM
            )
        if step := _find_due_step(incident, main, uow.now):
            step(incident, uow)


def _find_due_step(incident: Incident, main: Case | None, now: datetime) -> _Step | None:
    """Return the step that is due for an incident, if any."""
    if main is None:
        return _begin if incident.state is IncidentState.PLANNED and incident.starts_at <= now else None
    if main.ending.closed_at is not None:
        return _end
    lead = main.work.lead or incident.lead
    category = main.classification.category or incident.category
    if lead != incident.lead or not incident.is_about(category, main.traits.meaning):
        return partial(_copy_from_main_case, lead=lead, category=category, meaning=main.traits.meaning)
    return None


def _begin(incident: Incident, uow: UnitOfWork) -> None:
    """Open a planned incident, or dismiss it if its area, category or lead is no longer valid."""
    area = load_area(incident.places, uow)
    category = find_category(uow, incident.category)
    is_valid = category and category.may_be_incident and category.traits.meaning == incident.meaning
    if not (area.grids and is_valid) or find_unknown_departments(uow, [incident.lead]):
        steps.dismiss(incident, uow, role=SYSTEM, reason=_OUTDATED)
        return
    if hold_if_overlapping(incident, uow):
        return
    opened = steps.open_with_main_case(replace(incident, **area._asdict()), uow)
    notify_staff(
        save_with_log_entry(opened, IncidentLogKind.OPENED, uow, role=SYSTEM), IncidentNews.OPENED, uow
    )


def _end(incident: Incident, uow: UnitOfWork) -> None:
    if not ending.order_rest(incident, uow):
        steps.end(incident, IncidentUpdate(at=uow.now, text=_CHECKED), uow, role=SYSTEM)


def _copy_from_main_case(
    incident: Incident, uow: UnitOfWork, *, lead: str, category: str, meaning: int
) -> None:
    """Give an incident the lead and category that its main case now has."""
    save_with_log_entry(
        replace(incident, lead=lead, category=category, meaning=meaning),
        IncidentLogKind.CHANGED,
        uow,
        role=SYSTEM,
    )
