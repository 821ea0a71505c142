"""Tells open pages that something which a community decides has taken a step."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.governance.events import DecisionMoved


def tell_pages(about: UUID, uow: UnitOfWork, *, community: str, version: int) -> None:
    """Send the id of a topic, a hearing, an assembly or a vote in its new version."""
    event = DecisionMoved(decision_id=about, community=community, at=uow.now)
    uow.outbox.event(event, subject=f"decision:{about}:{version}", sequence=1, ordering_key=str(about))
