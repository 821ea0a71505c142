"""Reminds staff of what an incident waits for, and tells the district head what is overdue."""

from collections.abc import Sequence
from datetime import datetime
from itertools import groupby

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import SYSTEM
from chassis.processing.events import EventRoute, on
from contracts.intake.incident_events import IncidentNews
from contracts.intake.views.incidents import IncidentLogKind
from contracts.registry.events import RollCallStarted
from contracts.todos import TodoKind
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore, save_with_log_entry
from services.intake.incident.running.notifications import notify_staff
from services.intake.incident.waits import Wait, list_waits
from services.reminders import is_due_daily, is_due_once

_FIRST = {TodoKind.INCIDENT_END: IncidentNews.ANSWERED, TodoKind.INCIDENT_OBJECTION: IncidentNews.OBJECTED}
_OVERDUE = {
    TodoKind.INCIDENT_PROPOSAL: IncidentNews.PROPOSAL_OVERDUE,
    TodoKind.INCIDENT_UPDATE: IncidentNews.UPDATE_OVERDUE,
    TodoKind.INCIDENT_END: IncidentNews.END_OVERDUE,
    TodoKind.INCIDENT_OBJECTION: IncidentNews.OBJECTION_OVERDUE,
    TodoKind.ROLL_CALL_START: IncidentNews.ROLL_CALL_MISSING,
}


def remind_all(database: Database) -> None:
    """Send each reminder that has become due."""
    with database.reading() as connection:
        now = cell_now(connection)
        waits = list_waits(connection, now)
    for incident, own in groupby(waits, key=lambda each: each.incident):
        if news := [each for wait in own for each in _list_due_news(wait, now)]:
            _remind(database, incident, news, now)


def _list_due_news(wait: Wait, now: datetime) -> list[IncidentNews]:
    """Return the reminders that are due for a wait: one when it begins, and one a day once it is overdue."""
    last = wait.incident.reminded_at
    first = _choose_first_news(wait)
    news = [first] if first and is_due_once(wait.since, reminded_at=last, now=now) else []
    return [*news, _OVERDUE[wait.kind]] if is_due_daily(wait.due_at, reminded_at=last, now=now) else news


def _choose_first_news(wait: Wait) -> IncidentNews | None:
    """Return the news with which a wait begins; None if the proposal or the opening has told of it."""
    if wait.kind is TodoKind.INCIDENT_UPDATE:
        needs_estimate = wait.since == wait.incident.update_due_at
        return IncidentNews.ESTIMATE_PASSED if needs_estimate else IncidentNews.SILENT
    return _FIRST.get(wait.kind)


def _remind(database: Database, incident: Incident, news: Sequence[IncidentNews], now: datetime) -> None:
    with database.writing(Context.for_system()) as uow:
        if uow.store(IncidentStore).get(incident.incident_id) != incident:
            return  # The next run judges what has changed meanwhile.
        reminded = replace(incident, reminded_at=now)
        uow.store(IncidentStore).put(incident.incident_id, reminded)
        if IncidentNews.ESTIMATE_PASSED in news:
            save_with_log_entry(
                reminded, IncidentLogKind.ESTIMATE_PASSED, uow, role=SYSTEM, estimate=incident.estimate
            )
        for each in news:
            notify_staff(incident, each, uow)


def note_roll_call(event: RollCallStarted, uow: UnitOfWork) -> None:
    """Record that an incident has its roll call."""
    incident = uow.store(IncidentStore).get(event.canvass_id) if event.covers_area else None
    if incident is not None and incident.roll_call_at is None:
        uow.store(IncidentStore).put(incident.incident_id, replace(incident, roll_call_at=event.at))


EVENTS: tuple[EventRoute, ...] = (on(RollCallStarted, note_roll_call),)
