"""The public number of an incident's households. All their phones poll it, so a large one is reused."""

from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import Connection

from services.intake.case.store.merged import count_households

REUSED_FROM = 100
REUSED_FOR = timedelta(seconds=15)
# The number of each large incident that this process has counted, and when.
_counted: dict[UUID, tuple[int, datetime]] = {}


def find_households(connection: Connection, incident_id: UUID, *, now: datetime) -> int:
    """Return how many households have reported an incident; a large number may be some seconds old."""
    if incident_id in _counted:
        number, at = _counted[incident_id]
        if abs(now - at) < REUSED_FOR:
            return number
        # Other readers get the old number while this one counts.
        _counted[incident_id] = number, now
    number = count_households(connection, [incident_id])[incident_id]
    if number >= REUSED_FROM:
        _counted[incident_id] = number, now
    else:
        _counted.pop(incident_id, None)
    return number
