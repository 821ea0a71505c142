"""A planned outage whose start comes while a like incident runs in its area waits for a dispatcher."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import SYSTEM
from chassis.refusal import IllegalTransition, NotFound
from contracts.intake.incident_events import IncidentNews, IncidentTold
from contracts.intake.views.incidents import HeldOutage, IncidentLogKind, IncidentState, IncidentUpdate
from contracts.vocabulary import Role
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore, save_with_log_entry
from services.intake.incident.running import ending, restoring
from services.intake.incident.running.area import find_rival
from services.intake.incident.running.notifications import notify_staff
from services.intake.incident.targets import list_open_incidents

_HELD = "范围内已有同类事件正在处置，暂未派单。 A like incident is running here, so no order has gone out."
_ABSORBED = (
    "已并入正在处置的事件，请以它的通知为准。 This is now part of a running incident. Follow that one."
)
_WAS_HELD = sa.text("SELECT 1 FROM incident_log WHERE incident_id = :id AND kind = 'proposed'")


def hold_if_overlapping(planned: Incident, uow: UnitOfWork) -> bool:
    """Return whether a planned outage overlaps a running one, and so must wait.

    The first time, the dispatchers are asked to combine the two.
    """
    if find_rival(planned, list_open_incidents(uow.connection), uow.connection) is None:
        return False
    if not uow.connection.scalar(_WAS_HELD, {"id": planned.incident_id}):
        held = save_with_log_entry(planned, IncidentLogKind.PROPOSED, uow, role=SYSTEM, text=_HELD)
        notify_staff(held, IncidentNews.HELD, uow)
    return True


def list_held(connection: Connection, current: Sequence[Incident], now: datetime) -> Iterator[HeldOutage]:
    """Yield each planned outage that waits, with the incident that it could join."""
    by_id = {each.incident_id: each for each in current}
    for each in current:
        if each.state is IncidentState.PLANNED and each.starts_at <= now:
            rival = find_rival(each, list_open_incidents(connection), connection)
            if rival and (running := by_id.get(rival.incident_id)):
                yield HeldOutage(planned=each.to_public_view(now), running=running.to_public_view(now))


def find_absorbed(planned_id: UUID | None, running: Incident, uow: UnitOfWork) -> Incident | None:
    """Return the planned outage that an incident is to take over. Raises: NotFound, IllegalTransition."""
    if planned_id is None:
        return None
    if (planned := uow.store(IncidentStore).get(planned_id)) is None:
        raise NotFound
    for incident, state in ((planned, IncidentState.PLANNED), (running, IncidentState.OPEN)):
        if incident.state is not state:
            raise IllegalTransition(incident.state, "change")
    return planned


def combine_updates(planned: Incident, running: Incident, now: datetime) -> IncidentUpdate:
    """Return an update for the running incident, with the planned outage's text and the later estimate."""
    estimate = running.estimate and planned.estimate and max(running.estimate, planned.estimate)
    text = f"{planned.title}：{planned.latest.text}" if planned.latest else planned.title
    return IncidentUpdate(at=now, text=text, estimate=estimate)


def absorb(planned: Incident, running: Incident, uow: UnitOfWork) -> Incident:
    """Close a planned outage that a running incident takes over, and return that incident."""
    closed = replace(
        planned,
        state=IncidentState.DISMISSED,
        ended_at=uow.now,
        latest=IncidentUpdate(at=uow.now, text=_ABSORBED),
        emitted=planned.emitted + 1,
    )
    closed = save_with_log_entry(closed, IncidentLogKind.DISMISSED, uow, role=Role.DISPATCHER, text=_ABSORBED)
    _withdraw_announcement(closed, uow)
    if planned.lead != running.lead:
        notify_staff(closed, IncidentNews.DISMISSED, uow)
    assert running.latest is not None, "an open incident has an update"
    area = restoring.load_parts(running, uow)
    affected = restoring.select_affected(running, area) | restoring.select_parts(area, planned.places)
    return ending.set_affected(running, area, affected, running.latest, uow, role=Role.DISPATCHER)


def _withdraw_announcement(closed: Incident, uow: UnitOfWork) -> None:
    event = IncidentTold(
        incident_id=closed.incident_id,
        position=closed.version,
        state=closed.state,
        category=closed.category,
        places=(),
        starts_at=closed.starts_at,
        estimate=None,
        urgent=False,
        reporters=(),
        at=uow.now,
        absorbed=True,
    )
    subject = f"incident:{closed.incident_id}"
    uow.outbox.event(event, subject=subject, sequence=closed.emitted, ordering_key=subject)
