"""Connections of the operator to the broker."""

from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager

from chassis.bus.connection import BROKER_ERRORS, BusConnection, connect
from chassis.bus.publisher import Message, Publisher
from ops.errors import OperatorError


@contextmanager
def connected(url: str) -> Iterator[BusConnection]:
    """Give a connection to the broker. Raises: OperatorError."""
    with _explained():
        connection = connect(url)
        try:
            yield connection
        finally:
            connection.collect()


@contextmanager
def confirming_publisher(url: str) -> Iterator[Callable[[Message], None]]:
    """Give a function that publishes a message and waits until a queue has it. Raises: OperatorError."""
    with _explained(), closing(Publisher(url)) as publisher:

        def publish(message: Message) -> None:
            if message.id not in publisher.publish_all([message]).confirmed:
                raise OperatorError("The broker did not accept the message. Try again once it is running.")

        yield publish


@contextmanager
def _explained() -> Iterator[None]:
    try:
        yield
    except BROKER_ERRORS as error:
        reason = str(error).strip() or type(error).__name__
        raise OperatorError(
            f"The broker does not respond: {reason}. ./qiaotou status shows its state."
        ) from error
