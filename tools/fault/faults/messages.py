"""Faults by poison messages in the inbox of a real service."""

import time
from dataclasses import dataclass, field
from datetime import UTC, datetime

import amqp
import psycopg

from chassis.bus.connection import connect, open_channel
from chassis.bus.inbound import Inbound
from chassis.bus.link import PERSISTENT
from chassis.processing.parking import compute_key
from contracts.naming import PARTITIONS, name_inbox_queue
from contracts.streams import STREAMS
from ops.parked.repository import ParkedMessages
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.poison import KILLING, KINDS, SOURCE, RawMessage, Reaction, make_event, to_message
from tools.fault.target import Target

MESSAGE = "message"
PARKED_WITHIN_S = 60.0
_BYSTANDERS = 4
# A message that kills its process is parked by the third process that receives it.
_MAX_EXITS = 2
_CONFIRM_S, _POLL_S = 10.0, 0.05


@dataclass
class Poisoned:
    """A message that a service cannot process, published between valid events, the bystanders.

    The service must park the message and apply the bystanders. `kind` is a key of `KINDS`.
    """

    kind: str
    component: str = MESSAGE
    lasts_s: float = 0.0
    _service: str = field(default="", init=False)
    _key: str = field(default="", init=False)
    _put_at: datetime = field(default_factory=lambda: datetime.now(UTC), init=False)
    _bystanders: list[str] = field(default_factory=list, init=False)
    _pids: list[int] = field(default_factory=list, init=False)

    @property
    def name(self) -> str:
        """E.g. `poison: bad JSON`."""
        return f"poison: {self.kind}"

    def inject(self, target: Target) -> None:
        """Publish the poison message to a service's inbox queue, between valid events of other aggregates."""
        self._service = target.random.choice(sorted(STREAMS))
        queue = name_inbox_queue(self._service, target.random.randrange(PARTITIONS))
        poison = KINDS[self.kind]()
        self._key = compute_key(Inbound(poison.body, queue, queue, poison.headers))
        events = [make_event(Reaction.GO_ON) for _ in range(_BYSTANDERS)]
        self._bystanders = [each.subject for each in events]
        self._pids = [target.wait_for_pid(self._service)]
        messages = [to_message(each) for each in events]
        messages.insert(_BYSTANDERS // 2, poison)
        self._put_at = datetime.now(UTC)
        _publish(target, queue, messages)

    def heal(self, target: Target) -> Measurements:
        """Wait until the poison message is parked and the valid events are applied; then skip the message."""
        with psycopg.connect(target.servers.databases.url(self._service), autocommit=True) as connection:
            parked_at = self._wait_until_parked(target, connection)
            applied = self._wait_until_applied(connection)
        if parked_at is not None:
            lot = ParkedMessages(databases=target.servers.databases, broker=target.servers.broker)
            lot.skip(f"{self._service}/{self._key}", by="the fault suite", because="injected on purpose")
        target.wait_until_healthy([self._service])
        return {
            "poison": 1,
            "parked": int(parked_at is not None),
            "exits": len(self._pids) - 1,
            "allowed_exits": _MAX_EXITS if self.kind in KILLING else 0,
            "slowest_park_s": round(((parked_at or datetime.now(UTC)) - self._put_at).total_seconds(), 3),
            "bystanders": _BYSTANDERS,
            "applied": applied,
            "service": self._service,
        }

    def _wait_until_parked(self, target: Target, connection: psycopg.Connection) -> datetime | None:
        query = "SELECT parked_at FROM inbox_parked WHERE message_key = %s AND state = 'parked'"
        until = time.monotonic() + PARKED_WITHIN_S
        while time.monotonic() < until:
            self._count_exits(target)
            if (row := connection.execute(query, (self._key,)).fetchone()) is not None:
                parked_at: datetime = row[0]
                return parked_at
            time.sleep(_POLL_S)
        return None

    def _wait_until_applied(self, connection: psycopg.Connection) -> int:
        """Return how many of the valid events the service has applied in time."""
        query = "SELECT count(*) FROM inbox_cursor WHERE source = %s AND aggregate = ANY(%s)"
        until = time.monotonic() + PARKED_WITHIN_S
        applied = 0
        while applied < _BYSTANDERS and time.monotonic() < until:
            row = connection.execute(query, (SOURCE, self._bystanders)).fetchone()
            applied = int(row[0]) if row else 0
            time.sleep(_POLL_S)
        return applied

    def _count_exits(self, target: Target) -> None:
        """Count the service's exits by recording each new pid.

        No pid is missed, because a process runs for a second before it can exit.
        """
        pid = target.pid(self._service)
        if pid and pid != self._pids[-1]:
            self._pids.append(pid)


def list_message_faults() -> list[Fault]:
    """Return each kind of poison message once."""
    return [Poisoned(kind) for kind in KINDS]


def _publish(target: Target, queue: str, messages: list[RawMessage]) -> None:
    """Publish messages directly to a queue, in order and confirmed. Raises: BROKER_ERRORS."""
    connection = connect(target.servers.broker.url("operator"))
    try:
        channel = open_channel(connection)
        for each in messages:
            message = amqp.Message(each.body, application_headers=each.headers, delivery_mode=PERSISTENT)
            channel.basic_publish_confirm(
                message, exchange="", routing_key=queue, mandatory=True, confirm_timeout=_CONFIRM_S
            )
    finally:
        connection.collect()
