"""Connections of the operator to the broker."""

from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from typing import NamedTuple

import amqp
import kombu

from chassis.bus.connection import BROKER_ERRORS, BusConnection, connect
from chassis.bus.publisher import Message, Publisher
from ops.errors import OperatorError


class QueueState(NamedTuple):
    """The messages that are ready on a queue, and its consumers."""

    messages: int
    consumers: int


@contextmanager
def connect_to_broker(url: str) -> Iterator[BusConnection]:
    """Yield a connection to the broker. Raises: OperatorError."""
    with _translate_broker_errors():
        connection = connect(url, heartbeats=False)
        try:
            yield connection
        finally:
            connection.collect()


@contextmanager
def open_publisher(url: str) -> Iterator[Callable[[Message], None]]:
    """Yield a function that publishes a message and waits for its confirm. Raises: OperatorError."""
    with _translate_broker_errors(), closing(Publisher(url)) as publisher:

        def publish(message: Message) -> None:
            if message.id not in publisher.publish_all([message]).confirmed:
                raise OperatorError("The broker did not accept the message. Try again once it is running.")

        yield publish


def fetch_queue_state(connection: BusConnection, queue: str) -> QueueState | None:
    """Return the state of a queue, or None if it does not exist."""
    # A channel of its own, because the broker closes it if the queue does not exist.
    channel = connection.channel()
    try:
        declared = kombu.Queue(queue, channel=channel).queue_declare(passive=True)
    except amqp.NotFound:
        state = None
    else:
        state = QueueState(declared.message_count, declared.consumer_count)
    channel.close()
    return state


@contextmanager
def _translate_broker_errors() -> Iterator[None]:
    try:
        yield
    except BROKER_ERRORS as error:
        reason = str(error).strip() or type(error).__name__
        raise OperatorError(
            f"The broker does not respond: {reason}. ./qiaotou status shows its state."
        ) from error
