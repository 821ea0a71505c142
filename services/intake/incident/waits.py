"""What an incident waits for, since when, and when that is overdue."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import equals_any
from contracts.intake.views.incidents import IncidentLogKind, IncidentState
from contracts.todos import TodoKind
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.store.repository import CaseStore
from services.intake.incident.answers.repository import find_waiting_objections
from services.intake.incident.incident import Incident
from services.intake.incident.models import incident_log
from services.intake.incident.repository import IncidentStore

LIMITS = {
    TodoKind.INCIDENT_PROPOSAL: timedelta(minutes=30),
    TodoKind.INCIDENT_UPDATE: timedelta(hours=1),
    TodoKind.INCIDENT_END: timedelta(hours=2),
    TodoKind.INCIDENT_OBJECTION: timedelta(hours=2),
    TodoKind.ROLL_CALL_START: timedelta(hours=4),
}
# Residents get an update this often, however far off the estimate is.
_LONGEST_SILENCE = timedelta(hours=12)
# An objection on the last day for answers waits as long again.
_OBJECTIONS_FOR = 2 * REOPENING_PERIOD
_RECENT = "WHERE ended_at IS NULL OR state = 'ended' AND ended_at > %(since)s"
_PROPOSED_AT = sa.select(incident_log.c.incident_id, incident_log.c.at).where(
    equals_any(incident_log.c.incident_id, "ids"), incident_log.c.kind == IncidentLogKind.PROPOSED
)


class Wait(NamedTuple):
    """A step of an incident that somebody has yet to take. The district head is told once it is overdue."""

    incident: Incident
    kind: TodoKind
    since: datetime

    @property
    def due_at(self) -> datetime:
        """When the step is overdue."""
        return self.since + LIMITS[self.kind]


def list_waits(connection: Connection, now: datetime) -> list[Wait]:
    """Return what the incidents wait for at the time `now`, by incident. Without any, this is one read."""
    recent = {
        each.incident_id: each
        for each in IncidentStore.read(connection, _RECENT, {"since": now - _OBJECTIONS_FOR})
    }
    if not recent:
        return []
    current = {key: each for key, each in recent.items() if each.ended_at is None}
    # A planned outage is proposed for joining if its start is held.
    proposals = [key for key, each in current.items() if each.state is not IncidentState.OPEN]
    rows = connection.execute(_PROPOSED_AT, {"ids": proposals}) if proposals else ()
    found = [Wait(current[key], TodoKind.INCIDENT_PROPOSAL, at) for key, at in rows]
    for key, main in CaseStore.find(connection, list(current)).items():
        found += _list_waits_of_open(current[key], main)
    for key, since in find_waiting_objections(connection, list(recent)).items():
        found.append(Wait(recent[key], TodoKind.INCIDENT_OBJECTION, since))
    return sorted((each for each in found if each.since <= now), key=lambda each: each.incident.incident_id)


def _list_waits_of_open(incident: Incident, main: Case) -> Iterator[Wait]:
    if incident.latest is None or incident.opened_at is None or main.ending.closed_at is not None:
        return
    if main.state not in UNRESOLVED:
        yield Wait(incident, TodoKind.INCIDENT_END, main.state_since)
    else:
        silent_from = max(incident.latest.at, incident.starts_at) + _LONGEST_SILENCE
        yield Wait(
            incident, TodoKind.INCIDENT_UPDATE, min(incident.update_due_at or silent_from, silent_from)
        )
    if incident.roll_call_at is None:
        yield Wait(incident, TodoKind.ROLL_CALL_START, incident.opened_at)
