"""The events of a watch: its alarms, and every change that leaves somebody with less protection."""

from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.events import (
    WatchChange,
    WatchChanged,
    WatchEscalated,
    WatchEvent,
    WatchMissed,
    WatchWorkerCalled,
)
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import WatchEnding
from contracts.vocabulary import Role
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.watch import terms
from services.registry.care.rounds.watch_participants import neighbours_of, takes_part

_OF_PERSON = "WHERE person_id = %(person_id)s AND alarm_at IS NOT NULL"


def report_alarm(kept: Commitment, uow: UnitOfWork) -> None:
    """Publish the step that a watch without a sign has taken."""
    if kept.state is State.MISSED:
        _publish(WatchMissed, kept, uow, neighbours=neighbours_of(uow.connection, kept))
    elif kept.state is State.WORKER_CALLED:
        _publish(WatchWorkerCalled, kept, uow)
    else:
        assert kept.case_id is not None, "it has become a case"
        _publish(WatchEscalated, kept, uow, case_id=kept.case_id)


def report_change(
    kept: Commitment, change: WatchChange, uow: UnitOfWork, *, helpers: tuple[UUID, ...] = ()
) -> None:
    """Publish a change for the grid worker. It names no resident as its author."""
    author = uow.context.principal
    by = author.account if author and author.has(Role.GRID_WORKER, Role.CLERK) else None
    _publish(WatchChanged, kept, uow, change=change, by=by, helpers=helpers)


def report_end(ended: Commitment, uow: UnitOfWork) -> None:
    """Publish the end of a watch. Neighbours and relatives get no message about a death."""
    helpers = () if terms(ended).ending is WatchEnding.DIED else _helpers(ended, uow)
    report_change(ended, WatchChange.ENDED, uow, helpers=helpers)


def report_deletion(person_id: UUID, uow: UnitOfWork) -> None:
    """Publish the end of the watch over somebody whose data is about to be deleted."""
    for kept in Commitments.read(uow.connection, _OF_PERSON, {"person_id": person_id}):
        report_change(kept, WatchChange.DELETED, uow, helpers=_helpers(kept, uow))


def _helpers(kept: Commitment, uow: UnitOfWork) -> tuple[UUID, ...]:
    # A relative's phone may be the person's own too, which makes them a helper.
    others = (each for each in kept.helpers if each != kept.person_id)
    return tuple(each for each in others if takes_part(uow.connection, kept, each))


def _publish(kind: type[WatchEvent], kept: Commitment, uow: UnitOfWork, **fields: Any) -> None:
    common = WatchEvent(
        commitment_id=kept.commitment_id, community=kept.community, grid=kept.grid, at=uow.now
    )
    subject = f"watch:{uuid7()}"
    event = kind(**msgspec.structs.asdict(common), **fields)
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)
