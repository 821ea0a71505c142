"""A running dispatch service with two departments: a normal one, and one that misbehaves."""

import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from statistics import median
from typing import Any, NamedTuple
from uuid import UUID, uuid4

import amqp

from chassis.context import Context
from chassis.data.engine import Database
from chassis.rpc_client import RpcClient
from contracts.department import OrderOffered, ReplyAccepted, SignOrder
from contracts.dispatch.queries import CountReferences
from contracts.envelope import ORDERING_KEY_HEADER
from contracts.naming import EVENTS_EXCHANGE
from contracts.topology import REPLIES, name_department_user
from demo.subscriber import Subscriber
from ops.cell import REPOSITORY
from ops.servers.rabbitmq import RabbitNode
from tests.support.messages import an_event
from tests.support.servers import connect
from tests.unit.dispatch.builders import LEAD, classified

MISBEHAVING = "GAF"
_TIMEOUT_S = 60.0


class ResponseTimes(NamedTuple):
    """The times that a department waits for answers: medians and the worst of several rounds, in seconds."""

    signed: float
    slowest: float
    asked: float

    def __str__(self) -> str:
        return f"signed {self.signed:.3f} s (slowest {self.slowest:.3f}), asked {self.asked:.3f} s"


class DispatchService:
    """Offers orders to departments, and measures how long department LEAD waits for answers."""

    def __init__(self, node: RabbitNode, database: Database) -> None:
        self.node = node
        self.database = database
        self._events: dict[str, threading.Event] = {}
        self._orders: dict[str, str] = {}
        self._lock = threading.Lock()
        self._client = RpcClient(node.url("operator"))
        self._operator = connect(node.url("operator"))
        self._lead = Subscriber(LEAD, node.url(name_department_user(LEAD)), self._handle)
        self._lead.start()

    def close(self) -> None:
        self._lead.stop()
        self._client.close()
        self._operator.collect()

    def offer(self, department: str = LEAD) -> UUID:
        """Publish that a case was classified; return its id."""
        case_id = uuid4()
        event = an_event(classified(case_id=case_id, lead=department), subject=str(case_id), sequence=1)
        message = amqp.Message(event.body, application_headers={ORDERING_KEY_HEADER: str(case_id)})
        # The broker's memory alarm holds up this publisher as long as any other.
        with connect(self.node.url("operator"), timeout_s=_TIMEOUT_S) as connection:
            channel = connection.channel()
            channel.confirm_select()
            channel.basic_publish_confirm(message, exchange=EVENTS_EXCHANGE, routing_key=event.routing_key)
        return case_id

    def measure(self, *, rounds: int = 12) -> ResponseTimes:
        """Measure several orders from offered to signed, and an RPC query after each."""
        signed, asked = [], []
        for _ in range(rounds):
            order_id = self._offered(self.offer())
            begun = time.monotonic()
            message_id = self._lead.publish(SignOrder.type, order_id, {"order_id": order_id})
            self._wait_for(message_id)
            signed.append(time.monotonic() - begun)
            begun = time.monotonic()
            self._query()
            asked.append(time.monotonic() - begun)
        return ResponseTimes(median(signed), max(signed), median(asked))

    @contextmanager
    def during(self, misbehaviour: str) -> Iterator[None]:
        """Run the block while department MISBEHAVING does this."""
        command = (sys.executable, "-W", "ignore", "-m", "tests.support.misbehaving_department", misbehaviour)
        url = self.node.url(name_department_user(MISBEHAVING))
        with subprocess.Popen(
            [*command, url, MISBEHAVING], cwd=REPOSITORY, stdout=subprocess.PIPE
        ) as process:
            try:
                assert process.stdout is not None
                assert process.stdout.readline() == b"started\n"
                yield
                assert process.poll() is None
            finally:
                process.kill()

    @contextmanager
    def software(self, code: str) -> Iterator[None]:
        """Run a department's software that signs every order during the block."""

        def sign(kind: str, data: dict[str, Any]) -> None:
            if kind == OrderOffered.type:
                running.publish(SignOrder.type, data["order_id"], {"order_id": data["order_id"]})

        running = Subscriber(code, self.node.url(name_department_user(code)), sign)
        running.start()
        try:
            yield
        finally:
            running.stop()

    def publish(self, code: str, body: bytes, *, key: str = "", **properties: Any) -> None:
        """Publish a message as a department. Raises: amqp.AMQPError if the broker refuses it."""
        with connect(self.node.url(name_department_user(code))) as connection:
            channel = connection.channel()
            channel.confirm_select()
            channel.basic_publish_confirm(amqp.Message(body, **properties), REPLIES, key or code)

    def depth(self, queue: str) -> int:
        with connect(self.node.url("operator")) as connection:
            return int(connection.channel().queue_declare(queue, passive=True).message_count)

    def empty(self, *queues: str) -> None:
        with connect(self.node.url("operator")) as connection:
            for queue in queues:
                connection.channel().queue_purge(queue)

    def _query(self) -> None:
        context = Context.for_system()
        self._client.query(CountReferences(), context=context, timeout_s=30)

    def _offered(self, case_id: UUID) -> str:
        self._wait_for(str(case_id))
        return self._orders[str(case_id)]

    def _handle(self, kind: str, data: dict[str, Any]) -> None:
        if kind == OrderOffered.type:
            self._orders[data["case_id"]] = data["order_id"]
            self._event(data["case_id"]).set()
        elif kind == ReplyAccepted.type:
            self._event(data["in_reply_to"]).set()

    def _event(self, key: str) -> threading.Event:
        with self._lock:
            return self._events.setdefault(key, threading.Event())

    def _wait_for(self, key: str) -> None:
        assert self._event(key).wait(_TIMEOUT_S), f"no message about {key} within {_TIMEOUT_S} s"
