"""One connection to the broker, which consumes the department's queue and publishes to the replies exchange.

No queue or exchange is declared. One thread uses the connection, and a second thread sends heartbeats while a
handler works, so a lock protects the socket.
"""

import contextlib
import ssl
import threading
import time
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote, urlsplit

import amqp
from amqp.exceptions import AccessRefused, AMQPError, PreconditionFailed

from qiaotou_department.errors import LinkLost, NotAllowed
from qiaotou_department.messages import CONTENT_TYPE, Message
from qiaotou_department.settings import Settings

REPLIES = "qiaotou.replies"
IO_TIMEOUT_S = 10
# After this many heartbeats without a frame the connection is considered dead.
SILENT_HEARTBEATS = 2.5
BROKEN = (AMQPError, OSError, EOFError, AttributeError)  # a collected connection has None in its fields
FORBIDDEN = (AccessRefused, PreconditionFailed)
# What the broker says when an order was held for longer than its consumer_timeout, or given back since.
EXPIRED = ("timed out", "unknown delivery tag")
# From RabbitMQ 4.3, the first counts only rejections and lost connections, and the second every delivery.
COUNTS = ("x-delivery-count", "x-acquired-count")


@dataclass(frozen=True)
class Delivery:
    """A message from the department's queue; `attempts` counts its earlier deliveries."""

    tag: int
    body: bytes
    attempts: int = 0


class Link:
    """An open connection to the broker.

    Every method raises LinkLost if the connection breaks, and NotAllowed if the broker denies access.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._arrived: deque[Delivery] = deque()
        self._consumer = ""
        self._unsettled: int | None = None  # the consumer's last message, by its tag
        self._returned: list[str] = []
        self._lock = threading.Lock()
        self._closed = threading.Event()
        with _translated_errors():
            self._connection = _connect(settings)
            self._channel = amqp.Channel(self._connection, auto_decode=False)
            self._channel.open()
            self._channel.events["basic_return"].add(self._on_returned_message)
        self._active_at, self._frames = time.monotonic(), -1
        threading.Thread(target=self._send_heartbeats, name="heartbeat", daemon=True).start()

    def consume(self) -> None:
        """Start consuming with a prefetch of one, because the broker counts every delivery as an attempt."""
        with self._locked():
            self._channel.basic_qos(0, 1, False)  # noqa: FBT003 amqp's signature
            # If the broker deletes the queue, py-amqp raises at the next read.
            self._consumer = self._channel.basic_consume(self._settings.queue, callback=self._on_delivery)
        self._unsettled = None

    def next(self, timeout_s: float) -> Delivery | None:
        """Return the next message, even if earlier ones are unacknowledged; None after the timeout."""
        if not self._arrived:
            if self._unsettled is not None:
                # The consumer gets no more before this message is settled, so another one takes its place.
                with self._locked():
                    self._channel.basic_cancel(self._consumer)
                self.consume()
            self._drain_events(timeout_s)
        return self._arrived.popleft() if self._arrived else None

    def publish(self, message: Message) -> None:
        """Publish with the department's key and name, and wait for the broker's confirm."""
        timeout_s = self._settings.publish_timeout_s
        outgoing = amqp.Message(
            message.body,
            content_type=CONTENT_TYPE,
            delivery_mode=2,
            message_id=str(message.id),
            type=message.type,
            user_id=self._settings.user,
            application_headers={"ordering-key": message.ordering_key},
        )
        with self._locked():
            self._channel.basic_publish_confirm(
                outgoing,
                exchange=REPLIES,
                routing_key=self._settings.department,
                mandatory=True,
                timeout=timeout_s,
                confirm_timeout=timeout_s,
            )
        if self._returned:
            raise NotAllowed(f"nobody takes our replies: {self._returned.pop()}")

    def ack(self, delivery: Delivery) -> None:
        """Acknowledge a message."""
        with self._locked():
            self._channel.basic_ack(delivery.tag)
        self._mark_settled(delivery)

    def give_back(self, delivery: Delivery, *, requeue: bool) -> None:
        """Reject a message: back into the queue with `requeue`, otherwise into the dead-letter queue."""
        with self._locked():
            self._channel.basic_reject(delivery.tag, requeue)
        self._mark_settled(delivery)

    def close(self) -> None:
        """Close the connection; unacknowledged messages will be delivered again."""
        self._closed.set()
        with contextlib.suppress(*BROKEN), self._lock:
            self._connection.close()
        self._connection.collect()

    def _mark_settled(self, delivery: Delivery) -> None:
        if self._unsettled == delivery.tag:
            self._unsettled = None

    # Callbacks of py-amqp.

    def _on_delivery(self, message: Any) -> None:
        headers = message.properties.get("application_headers") or {}
        attempts = max(int(headers.get(name, 0)) for name in COUNTS)
        self._arrived.append(Delivery(message.delivery_tag, bytes(message.body), attempts))
        self._unsettled = message.delivery_tag

    def _on_returned_message(self, error: Exception, *_: object) -> None:
        self._returned.append(str(error))

    # Timeouts and heartbeats.

    def _drain_events(self, timeout_s: float) -> None:
        try:
            with self._locked():
                self._connection.drain_events(timeout=timeout_s)
        except _TimedOut:
            self._check_heartbeat_timeout()
        else:
            self._active_at = time.monotonic()

    def _check_heartbeat_timeout(self) -> None:
        frames, now = self._connection.bytes_recv, time.monotonic()
        if frames != self._frames:
            self._frames, self._active_at = frames, now
        elif now - self._active_at > SILENT_HEARTBEATS * self._settings.heartbeat_s:
            raise LinkLost("the broker has been silent")

    def resume(self) -> None:
        """Reset the heartbeat timeout after a handler, because nothing was read while the handler ran."""
        self._active_at = time.monotonic()

    def _send_heartbeats(self) -> None:
        while not self._closed.wait(self._settings.heartbeat_s / 3):
            with contextlib.suppress(*BROKEN), self._lock:
                self._connection.send_heartbeat()

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Lock the connection, and translate py-amqp's exceptions."""
        with self._lock, _translated_errors():
            yield


class _TimedOut(LinkLost):
    """No frame arrived in time, which is normal while the queue is empty."""


@contextlib.contextmanager
def _translated_errors() -> Iterator[None]:
    """Translate py-amqp's exceptions into LinkLost and NotAllowed."""
    try:
        yield
    except FORBIDDEN as error:
        if any(words in str(error) for words in EXPIRED):
            raise LinkLost(str(error)) from error
        raise NotAllowed(str(error)) from error
    except TimeoutError as error:
        raise _TimedOut("the broker gave no answer in time") from error
    except BROKEN as error:
        raise LinkLost(f"{type(error).__name__}: {error}") from error


def _tls_options(host: str | None, authorities: str) -> dict[str, object]:
    # py-amqp creates its own context, which checks the host name only with these arguments.
    if authorities:
        return {"server_hostname": host, "context": {"cadata": authorities, "check_hostname": True}}
    return {"server_hostname": host, "cert_reqs": ssl.CERT_REQUIRED}


def _connect(settings: Settings) -> Any:
    parts = urlsplit(settings.amqp_uri)
    secure = parts.scheme == "amqps"
    connection = amqp.Connection(
        host=f"{parts.hostname}:{parts.port or (5671 if secure else 5672)}",
        userid=settings.user,
        password=unquote(parts.password or ""),
        login_method="PLAIN",
        virtual_host=unquote(parts.path[1:]) or "/",
        ssl=_tls_options(parts.hostname, settings.broker_ca) if secure else False,
        heartbeat=settings.heartbeat_s,
        connect_timeout=IO_TIMEOUT_S,
        read_timeout=IO_TIMEOUT_S,
        write_timeout=IO_TIMEOUT_S,
    )
    try:
        connection.connect()
    except BaseException:
        connection.collect()
        raise
    return connection
