"""Publishes the events that make browser pages reload, and the events that notify turns into messages."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import Payload, uuid7
from contracts.governance.events import DecisionMoved


def notify_pages(about: UUID, uow: UnitOfWork, *, community: str, version: int) -> None:
    """Publish that a topic, hearing, assembly or vote has a new version."""
    event = DecisionMoved(decision_id=about, community=community, at=uow.now)
    uow.outbox.event(event, subject=f"decision:{about}:{version}", sequence=1, ordering_key=str(about))


def publish_news(event: Payload, about: UUID, uow: UnitOfWork) -> None:
    """Publish an event that only causes messages to users. No other event has to wait for it."""
    uow.outbox.event(event, subject=f"news:{uuid7()}", sequence=1, ordering_key=str(about))
