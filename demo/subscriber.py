"""A minimal client for one department: consumes its queue and publishes replies."""

import contextlib
import json
import threading
import time
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any
from uuid import UUID, uuid5

from chassis.bus.connection import LINK_ERRORS
from chassis.bus.inbound import Inbound
from chassis.bus.link import PERSISTENT, Link
from contracts.envelope import CONTENT_TYPE, ORDERING_KEY_HEADER
from contracts.naming import name_department_queue
from contracts.topology import REPLIES, name_department_user

Message = dict[str, Any]
_PREFETCH = 500
_IDLE_S, _BEAT_S, _PAUSE_S = 0.5, 2.0, 0.5


class Subscriber:
    """Consumes a department's queue in a thread, and publishes as that department.

    For each message, in order, `on_event` is called with the whole envelope, and then `on_message` with the
    type and the data. After a lost connection, messages may be repeated.
    """

    def __init__(
        self,
        code: str,
        amqp_uri: str,
        on_message: Callable[[str, Message], None],
        *,
        on_event: Callable[[Message], None] = lambda _event: None,
    ) -> None:
        self.code = code
        self._uri = amqp_uri
        self._on_message = on_message
        self._on_event = on_event
        self._stopping = threading.Event()
        self._link: Link | None = None
        self._last_tag = 0
        self._beaten = 0.0
        self._thread = threading.Thread(target=self._run, name=f"department-{code}", daemon=True)

    def start(self) -> None:
        """Start consuming."""
        self._thread.start()

    def stop(self) -> None:
        """Stop consuming."""
        self._stopping.set()
        self._thread.join(timeout=5)

    def publish(self, kind: str, order_id: str, data: Message) -> str:
        """Publish a message about an order; return the message id, which the answer refers to.

        There is no publisher confirm. The same content always has the same id, so the message can be
        published again until it is answered.
        """
        message_id = self.derive_message_id(kind, order_id, data)
        link = self._link
        if link is None:
            return message_id
        with contextlib.suppress(*LINK_ERRORS):
            link.publish(
                json.dumps(self._make_envelope(kind, message_id, order_id, data)).encode(),
                exchange=REPLIES,
                routing_key=self.code,
                headers={ORDERING_KEY_HEADER: order_id},
                content_type=CONTENT_TYPE,
                delivery_mode=PERSISTENT,
                message_id=message_id,
                user_id=name_department_user(self.code),
            )
        return message_id

    @staticmethod
    def derive_message_id(kind: str, order_id: str, data: Message) -> str:
        """Return the id of a message with this content."""
        return str(uuid5(UUID(order_id), f"{kind} {json.dumps(data, sort_keys=True)}"))

    def _run(self) -> None:
        while not self._stopping.is_set():
            try:
                self._connect_and_consume()
            except LINK_ERRORS:
                self._stopping.wait(_PAUSE_S)

    def _connect_and_consume(self) -> None:
        link = Link(self._uri)
        try:
            link.channel.basic_qos(0, _PREFETCH, a_global=False)
            link.consume(name_department_queue(self.code), self._handle_delivery)
            self._link = link
            while not self._stopping.is_set():
                if link.drain(_IDLE_S):
                    while link.drain(0):
                        pass
                    link.ack(self._last_tag, multiple=True)
                self._send_heartbeat_if_due(link)
        finally:
            self._link = None
            link.drop()

    def _send_heartbeat_if_due(self, link: Link) -> None:
        if time.monotonic() - self._beaten > _BEAT_S:
            self._beaten = time.monotonic()
            link.send_heartbeat()

    def _handle_delivery(self, message: Inbound) -> None:
        self._last_tag = message.delivery_tag
        event = json.loads(message.body)
        self._on_event(event)
        self._on_message(event["type"], event["data"])

    def _make_envelope(self, kind: str, message_id: str, order_id: str, data: Message) -> Message:
        return {
            "specversion": "1.0",
            "id": message_id,
            "source": f"department/{self.code}",
            "type": kind,
            "subject": order_id,
            "time": datetime.now(UTC).isoformat(),
            "datacontenttype": "application/json",
            "sequence": 1,
            "orderingkey": order_id,
            "correlationid": order_id,
            "data": data,
        }
