"""The interface of a broker connection, which `Link` and the tests' fake implement."""

from typing import Protocol

from qiaotou_department.link import Delivery
from qiaotou_department.messages import Message


class Bus(Protocol):
    """An open connection to the department's queue and to the replies exchange."""

    def consume(self) -> None:
        """Start consuming, one message at a time."""

    def next(self, timeout_s: float) -> Delivery | None:
        """Return the next message, even if earlier messages are still unacknowledged."""

    def publish(self, message: Message) -> None:
        """Publish a message and wait for the confirm."""

    def ack(self, delivery: Delivery) -> None:
        """Acknowledge a message."""

    def give_back(self, delivery: Delivery, *, requeue: bool) -> None:
        """Reject a message: back into the queue with `requeue`, otherwise into the dead-letter queue."""

    def resume(self) -> None:
        """Tell the connection that a handler has returned and reading continues."""

    def close(self) -> None:
        """Close the connection."""
