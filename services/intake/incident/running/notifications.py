"""Emits the events that notify staff, residents and reporters of an incident."""

from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.sql import json_at, text_at
from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.intake.incident_events import IncidentChanged, IncidentNews, IncidentTold
from contracts.intake.views.incidents import IncidentState
from services.intake.case.model.tables import cases, supporters
from services.intake.case.store.merged import MAIN_ID, MEMBERS
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore

BATCH_SIZE = 1000
_PLACED = MEMBERS.join(cases, cases.c.case_id == MEMBERS.c.case_id)
_PLACE = (text_at(cases.c.building, "code"), cases.c.grid)
# The reporters and supporters of an incident's reports, but not staff who have reported something.
_REPORTERS = sa.union(
    sa.select(MEMBERS.c.reporter_id, *_PLACE)
    .select_from(_PLACED)
    .where(MEMBERS.c.reporter_id.is_not(None), json_at(MEMBERS.c.interests, "reporter_roles", 0).is_(None)),
    sa.select(supporters.c.account_id, *_PLACE).join_from(
        _PLACED, supporters, MEMBERS.c.case_id == supporters.c.case_id
    ),
    sa.select(supporters.c.account_id, sa.null(), sa.null()).where(supporters.c.case_id == MAIN_ID),
)


class Change(NamedTuple):
    """Some `places` of an open incident have a new `state`; `before` is the incident as it was."""

    state: IncidentState
    places: tuple[str, ...]
    before: Incident


def notify_staff(incident: Incident, news: IncidentNews, uow: UnitOfWork) -> None:
    """Emit the event that makes the notify service inform the staff concerned."""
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


def announce(incident: Incident, uow: UnitOfWork, change: Change | None = None) -> Incident:
    """Emit the events that make registry announce a just-saved incident, and return it.

    They address the places of the `change` or, without one, all places that are still affected.
    """
    reporters = _list_reporters(incident, change, uow)
    subject, emitted = f"incident:{incident.incident_id}", incident.emitted
    for first in range(0, len(reporters) or 1, BATCH_SIZE):
        event = IncidentTold(
            incident_id=incident.incident_id,
            position=incident.version,
            state=change.state if change else incident.state,
            category=incident.category,
            supply=incident.supply,
            places=change.places if change else incident.still_affected,
            partial=change is not None,
            starts_at=incident.starts_at,
            estimate=None if incident.is_past_estimate(uow.now) else incident.estimate,
            urgent=incident.urgent,
            reporters=tuple(reporters[first : first + BATCH_SIZE]),
            at=uow.now,
        )
        emitted += 1
        uow.outbox.event(event, subject=subject, sequence=emitted, ordering_key=subject)
    told = replace(incident, emitted=emitted)
    uow.store(IncidentStore).put(incident.incident_id, told)
    return told


def _list_reporters(incident: Incident, change: Change | None, uow: UnitOfWork) -> list[UUID]:
    """Return the reporters for whom the `change` is news, or else those who are still waiting."""
    rows = uow.connection.execute(_REPORTERS, {"main_id": incident.incident_id}).all()

    def list_waiting(of: Incident) -> set[UUID]:
        restored = of.progress.restored_codes if of.progress else frozenset()
        return {account for account, *place in rows if restored.isdisjoint(place)}

    found = list_waiting(incident)
    if change is not None:
        before = set() if change.before.ended_at else list_waiting(change.before)
        found = before - found if change.state is IncidentState.ENDED else found - before
    return sorted(found)
