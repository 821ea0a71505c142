"""Faults of departments' software, none of which may affect other departments."""

import json
import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass, field
from uuid import UUID, uuid4

import amqp

from chassis.bus.connection import BROKER_ERRORS, connect, open_channel
from chassis.bus.inbound import Inbound
from chassis.bus.link import PERSISTENT, Link
from contracts import envelope
from contracts.department import Reconcile, SignOrder
from contracts.envelope import CONTENT_TYPE, ORDERING_KEY_HEADER, Payload
from contracts.naming import EVENTS_EXCHANGE, name_department_queue
from contracts.topology import REPLIES, name_department_user
from ops.department_list import DepartmentList
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.target import Target

DEPARTMENT = "department"
# Departments that take part in the load.
BUSY = frozenset({"CGJ", "ZJJ", "GAF", "XFD"})
_FLOOD, _HELD = 2000, 3
_ANSWERED_S, _CONFIRM_S = 60.0, 10.0
_PREFETCH = 500
_REFUSED = (amqp.AccessRefused, amqp.PreconditionFailed)


class DepartmentClient:
    """A department's connection to the broker."""

    def __init__(self, target: Target, code: str) -> None:
        self.code = code
        self._link = Link(target.servers.broker.url(name_department_user(code)))
        self._received: list[Inbound] = []

    def publish(self, payload: Payload) -> UUID:
        """Publish a message; return its id, which the answer names."""
        message_id, key = envelope.uuid7(), str(uuid4())
        event = envelope.CloudEvent(
            id=message_id,
            source=f"department/{self.code}",
            type=payload.type,
            subject=key,
            time=envelope.utc_now(),
            sequence=1,
            orderingkey=key,
            correlationid="a fault",
            data=envelope.raw(payload),
        )
        self._link.publish(
            envelope.encode(event),
            exchange=REPLIES,
            routing_key=self.code,
            headers={ORDERING_KEY_HEADER: key},
            content_type=CONTENT_TYPE,
            delivery_mode=PERSISTENT,
            message_id=str(message_id),
            user_id=name_department_user(self.code),
        )
        return message_id

    def subscribe(self) -> None:
        """Consume the department's queue."""
        self._link.channel.basic_qos(0, _PREFETCH, a_global=False)
        self._link.consume(name_department_queue(self.code), self._received.append)

    def receive_answers(self, to: set[UUID], *, acking: bool) -> set[UUID]:
        """Wait for the answers to the message ids in `to`; return the ids that were answered in time."""
        answered: set[UUID] = set()
        until = time.monotonic() + _ANSWERED_S
        while to - answered and time.monotonic() < until:
            self._link.drain(0.2)
            self._link.send_heartbeat()
            answered |= {_read_in_reply_to(each) for each in self._received}
            if acking and self._received:
                self._link.ack(self._received[-1].delivery_tag, multiple=True)
            self._received.clear()
        return answered & to

    def purge(self) -> int:
        """Delete all waiting messages; return their number."""
        return int(self._link.channel.queue_purge(name_department_queue(self.code)) or 0)

    def close(self) -> None:
        """Drop the connection without closing it properly."""
        self._link.drop()


def _read_in_reply_to(message: Inbound) -> UUID:
    """Return the id of the message that this one answers; the nil UUID if it is no answer."""
    message_id = json.loads(message.body)["data"].get("in_reply_to")
    return UUID(message_id) if message_id else UUID(int=0)


def pick_idle(target: Target) -> str:
    """Return a random department that does not take part in the load."""
    return target.random.choice([code for code in DepartmentList(target.cell).codes() if code not in BUSY])


@dataclass
class NeverAcks:
    """A department that acknowledges nothing, so its next connection receives the same messages again."""

    name: str = "department never acks"
    component: str = DEPARTMENT
    lasts_s: float = 5.0
    _client: DepartmentClient | None = field(default=None, init=False)
    _held: set[UUID] = field(default_factory=set, init=False)

    def inject(self, target: Target) -> None:
        """Receive some answers without acknowledging them."""
        self._client = DepartmentClient(target, pick_idle(target))
        self._client.subscribe()
        message_ids = {self._client.publish(Reconcile()) for _ in range(_HELD)}
        self._held = self._client.receive_answers(message_ids, acking=False)

    def heal(self, target: Target) -> Measurements:
        """Reconnect, and receive the same answers again."""
        assert self._client is not None
        self._client.close()
        with closing(DepartmentClient(target, self._client.code)) as another:
            another.subscribe()
            again = another.receive_answers(self._held, acking=True)
        return {"held": _HELD, "again": len(again)}


@dataclass
class PurgesItsQueue:
    """A department that purges its queue, and receives the lost messages again after a reconcile."""

    name: str = "department purges its queue"
    component: str = DEPARTMENT
    lasts_s: float = 0.0
    _code: str = field(default="", init=False)
    _purged: int = field(default=0, init=False)

    def inject(self, target: Target) -> None:
        """Reconcile, and purge the answer."""
        self._code = pick_idle(target)
        with closing(DepartmentClient(target, self._code)) as client:
            client.publish(Reconcile())
            target.wait(lambda: _measure_queue_depth(target, self._code) > 0, "an answer waits")
            self._purged = client.purge()

    def heal(self, target: Target) -> Measurements:
        """Reconcile again, and receive the answer."""
        with closing(DepartmentClient(target, self._code)) as client:
            client.subscribe()
            answered = client.receive_answers({client.publish(Reconcile())}, acking=True)
        return {"asked": 1, "again": len(answered), "purged": self._purged}


@dataclass
class Floods:
    """A department that sends thousands of messages about unknown orders at once; each is answered."""

    name: str = "department floods replies"
    component: str = DEPARTMENT
    lasts_s: float = 0.0
    _code: str = field(default="", init=False)
    _unanswered: set[UUID] = field(default_factory=set, init=False)

    def inject(self, target: Target) -> None:
        """Send all messages."""
        self._code = pick_idle(target)
        with closing(DepartmentClient(target, self._code)) as client:
            # Subscribe first: later, the broker would confirm it only after it has read the whole flood.
            client.subscribe()
            self._unanswered = {client.publish(SignOrder(order_id=uuid4())) for _ in range(_FLOOD)}
            # Departments have no publisher confirms, so it stays connected until it has the answers.
            self._unanswered -= client.receive_answers(self._unanswered, acking=True)

    def heal(self, target: Target) -> Measurements:  # noqa: ARG002 - a fault's signature
        """Return how many of the messages were answered."""
        return {"flooded": _FLOOD, "answered": _FLOOD - len(self._unanswered)}


@dataclass
class SpeaksForAnother:
    """A department that uses another department's name, routing key or queue; the broker must refuse."""

    name: str = "department speaks for another"
    component: str = DEPARTMENT
    lasts_s: float = 0.0
    _refused: int = field(default=0, init=False)

    def inject(self, target: Target) -> None:
        """Try each operation on a connection of its own, because a refusal closes the channel."""
        code = pick_idle(target)
        url = target.servers.broker.url(name_department_user(code))
        self._refused = sum(_is_refused(url, operation) for operation in _list_forbidden_operations(code))

    def heal(self, target: Target) -> Measurements:  # noqa: ARG002 - a fault's signature
        """Return how many operations were tried and refused."""
        return {"tried": len(_list_forbidden_operations("")), "refused": self._refused}


def list_department_faults() -> list[Fault]:
    """Return each fault of a department once."""
    return [NeverAcks(), PurgesItsQueue(), Floods(), SpeaksForAnother()]


Operation = Callable[[amqp.Channel], object]


def _list_forbidden_operations(code: str) -> tuple[Operation, ...]:
    """Return the broker operations that a department must not be allowed.

    They use another department's routing key, user name or queue, or the events exchange.
    """
    other = min(BUSY)

    def publish(exchange: str, key: str, user: str) -> Operation:
        message = amqp.Message(b"{}", user_id=user, delivery_mode=PERSISTENT)
        return lambda channel: channel.basic_publish_confirm(
            message, exchange=exchange, routing_key=key, confirm_timeout=_CONFIRM_S
        )

    mine, theirs = name_department_user(code), name_department_user(other)
    return (
        publish(REPLIES, other, mine),
        publish(REPLIES, code, theirs),
        publish(EVENTS_EXCHANGE, "intake.case.closed.v1", mine),
        lambda channel: channel.basic_consume(name_department_queue(other)),
    )


def _is_refused(url: str, operation: Operation) -> bool:
    """Return whether the broker denies an operation on a new connection; other errors are no refusal."""
    connection = connect(url)
    try:
        operation(open_channel(connection))
    except _REFUSED:
        return True
    except BROKER_ERRORS:
        return False
    finally:
        connection.collect()
    return False


def _measure_queue_depth(target: Target, code: str) -> int:
    connection = connect(target.servers.broker.url("operator"))
    try:
        declared = open_channel(connection).queue_declare(name_department_queue(code), passive=True)
        return int(declared.message_count)
    finally:
        connection.collect()
