"""The events by which staff, residents and reporters hear of an incident."""

from msgspec.structs import replace

from chassis.data import direct
from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.intake.incident_events import IncidentChanged, IncidentNews, IncidentTold
from services.intake.case.joining.members import MEMBERS
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore

AT_ONCE = 1000
_REPORTERS = f"""{MEMBERS}
SELECT reporter_id FROM members WHERE reporter_id IS NOT NULL AND interests -> 'reporter_roles' -> 0 IS NULL
UNION SELECT account_id FROM case_supporter JOIN members USING (case_id)
UNION SELECT account_id FROM case_supporter WHERE case_id = %(main_id)s
"""  # noqa: S608 - a constant


def tell_staff(incident: Incident, news: IncidentNews, uow: UnitOfWork) -> None:
    """Have notify tell those whom the news concerns."""
    event = IncidentChanged(
        incident_id=incident.incident_id,
        news=news,
        lead=incident.lead,
        communities=incident.communities,
        grids=incident.grids,
        at=uow.now,
        by=uow.principal.account,
    )
    uow.outbox.event(event, subject=f"news:{uuid7()}", sequence=1, ordering_key=str(incident.incident_id))


def announce(incident: Incident, uow: UnitOfWork) -> None:
    """Have registry announce the state and estimate of an incident that was just recorded."""
    reporters = [
        each for (each,) in direct.rows(uow.connection, _REPORTERS, {"main_id": incident.incident_id})
    ]
    subject, emitted = f"incident:{incident.incident_id}", incident.emitted
    for first in range(0, len(reporters) or 1, AT_ONCE):
        event = IncidentTold(
            incident_id=incident.incident_id,
            position=incident.version,
            state=incident.state,
            category=incident.category,
            places=incident.places,
            starts_at=incident.starts_at,
            estimate=None if incident.estimate_passed(uow.now) else incident.estimate,
            urgent=incident.urgent,
            reporters=tuple(reporters[first : first + AT_ONCE]),
            at=uow.now,
        )
        emitted += 1
        uow.outbox.event(event, subject=subject, sequence=emitted, ordering_key=subject)
    uow.store(IncidentStore).put(incident.incident_id, replace(incident, emitted=emitted))
