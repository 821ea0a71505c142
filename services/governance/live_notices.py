"""The event that makes open browser pages reload a topic, hearing, assembly or vote."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.governance.events import DecisionMoved


def notify_pages(about: UUID, uow: UnitOfWork, *, community: str, version: int) -> None:
    """Publish that a topic, hearing, assembly or vote has a new version."""
    event = DecisionMoved(decision_id=about, community=community, at=uow.now)
    uow.outbox.event(event, subject=f"decision:{about}:{version}", sequence=1, ordering_key=str(about))
