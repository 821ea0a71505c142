"""One connection with one channel that several threads can write to."""

import threading
import time
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

import amqp
import kombu

from chassis.bus.connection import SILENCE_S, connect, open_channel
from chassis.bus.inbound import Inbound
from chassis.bus.rpc import SEVERAL_REPLIES, join_replies
from contracts.naming import RPC_REPLY_EXCHANGES, name_rpc_reply_exchange

TRANSIENT, PERSISTENT = 1, 2


class SilentLinkError(ConnectionError):
    """Nothing has been received for too long, not even a heartbeat."""


class Link:
    """A connection and its channel. One thread reads; writes are serialised."""

    def __init__(self, uri: str) -> None:
        self._connection = connect(uri)
        self._user = urlsplit(uri).username or ""
        self._write_lock = threading.Lock()
        self._frames = -1
        self._last_frame_at = time.monotonic()
        self.channel = open_channel(self._connection)
        self._producer = kombu.Producer(self.channel, auto_declare=False)

    def consume(self, queue: str, on_message: Callable[[Inbound], None], *, no_ack: bool = False) -> str:
        """Start a consumer on an existing queue and return its tag. Never declares a queue."""

        def received(message: Any) -> None:
            on_message(_to_inbound(message, queue))

        tag = f"{queue}:{time.monotonic_ns()}"
        self.channel.basic_consume(queue, consumer_tag=tag, no_ack=no_ack, callback=received)
        return tag

    def consume_replies(self, on_reply: Callable[[Inbound], None]) -> str:
        """Consume from a new queue that only this connection can read; return its address for `reply_to`."""
        exchange = name_rpc_reply_exchange(self._user)
        queue = self.channel.queue_declare(exclusive=True, arguments={"x-queue-type": "classic"}).queue
        self.channel.queue_bind(queue, exchange, routing_key=queue)
        self.consume(queue, on_reply, no_ack=True)
        return f"{exchange}/{queue}"

    def queue_exists(self, queue: str) -> bool:
        """Return whether a queue exists.

        The check uses a separate channel, because the broker closes the channel if the queue is missing.
        """
        with self._write_lock:
            channel = open_channel(self._connection)
            exists = True
            try:
                kombu.Queue(queue, channel=channel).queue_declare(passive=True)
            except amqp.NotFound:
                exists = False
            except amqp.AccessRefused:
                # RabbitMQ 4.2.6 and 4.3.0 ask for the right to declare, which no service has.
                exists = _can_consume(channel, queue)
            # Needed in both cases: py-amqp reopens a channel that the broker has closed before it raises.
            channel.close()
        return exists

    def drain(self, timeout_s: float) -> bool:
        """Read until one AMQP method has been handled; return False on time-out.

        py-amqp's `drain_events` restarts its time-out after each heartbeat, so a time-out longer than the
        heartbeat interval would never expire.
        """
        until = time.monotonic() + timeout_s
        try:
            while not self._connection.blocking_read(timeout_s):
                timeout_s = max(0.0, until - time.monotonic())
        except TimeoutError:
            self._check_silence()
            return False
        self._last_frame_at = time.monotonic()
        return True

    def resume(self) -> None:
        """Restart the silence timer after the reading thread was busy elsewhere."""
        self._last_frame_at = time.monotonic()

    def publish(
        self,
        body: bytes,
        *,
        exchange: str,
        routing_key: str,
        content_type: str,
        delivery_mode: int,
        mandatory: bool = False,
        headers: Mapping[str, Any] | None = None,
        **properties: Any,
    ) -> None:
        """Write one message, without retries. Confirms, returns or replies show whether it arrived.

        `properties` are those of `kombu.Producer.publish`; `expiration` is in seconds.
        """
        with self._write_lock:
            self._producer.publish(
                body,
                exchange=exchange,
                routing_key=routing_key,
                content_type=content_type,
                delivery_mode=delivery_mode,
                mandatory=mandatory,
                headers=dict(headers or {}),
                priority=None,
                **properties,
            )

    def reply(self, message: Inbound, body: bytes) -> None:
        """Send the reply to a request, unless it has no reply address."""
        if message.reply_to:
            self._send_reply(message.reply_to, body, message.correlation_id or "")

    def reply_to_all(self, messages: Sequence[Inbound], bodies: Sequence[bytes]) -> None:
        """Reply to several requests, with one message per caller if the caller supports that."""
        by_address: dict[str, dict[str, bytes]] = defaultdict(dict)
        for message, body in zip(messages, bodies, strict=True):
            if message.reply_to and message.correlation_id and message.headers.get(SEVERAL_REPLIES):
                by_address[message.reply_to][message.correlation_id] = body
            else:
                self.reply(message, body)
        for address, replies in by_address.items():
            if len(replies) == 1:
                ((correlation_id, body),) = replies.items()
                self._send_reply(address, body, correlation_id)
            else:
                self._send_reply(address, join_replies(replies), "")

    def _send_reply(self, address: str, body: bytes, correlation_id: str) -> None:
        exchange, _, key = address.partition("/")
        # For any other exchange the broker would close the channel, and then deliver the request again.
        if exchange in RPC_REPLY_EXCHANGES:
            message = amqp.Message(body, content_type="application/json", correlation_id=correlation_id)
            with self._write_lock:
                self.channel.basic_publish(message, exchange, key)

    def ack(self, delivery_tag: int, *, multiple: bool = False) -> None:
        """Acknowledge one message or, with `multiple`, all messages up to this delivery tag."""
        with self._write_lock:
            self.channel.basic_ack(delivery_tag, multiple=multiple)

    def cancel(self, tag: str) -> None:
        """Cancel a consumer without waiting for the broker. Messages in transit still arrive."""
        with self._write_lock:
            self.channel.request_cancel(tag)

    def is_cancelled(self, tag: str) -> bool:
        """Return whether the broker has confirmed that a consumer is cancelled."""
        return tag in self.channel.cancelled

    def send_heartbeat(self) -> None:
        """Send a heartbeat."""
        with self._write_lock:
            self._connection.send_heartbeat()

    def close(self) -> None:
        """Close the connection gracefully."""
        with self._write_lock:
            self._connection.close()

    def drop(self) -> None:
        """Close the socket without the closing handshake, which could block on a dead connection."""
        self._connection.collect()

    def _check_silence(self) -> None:
        frames = self._connection.bytes_recv
        now = time.monotonic()
        if frames != self._frames:
            self._frames, self._last_frame_at = frames, now
        elif now - self._last_frame_at > SILENCE_S:
            raise SilentLinkError("nothing received from the broker")


def _to_inbound(message: Any, queue: str) -> Inbound:
    properties = message.properties
    body = message.body
    return Inbound(
        body=body.encode() if isinstance(body, str) else bytes(body),
        queue=queue,
        routing_key=message.delivery_info["routing_key"],
        headers=properties.get("application_headers") or {},
        delivery_tag=message.delivery_tag,
        redelivered=bool(message.delivery_info.get("redelivered")),
        message_id=properties.get("message_id"),
        correlation_id=properties.get("correlation_id"),
        reply_to=properties.get("reply_to"),
        user_id=properties.get("user_id"),
    )


def _can_consume(channel: amqp.Channel, queue: str) -> bool:
    """Return whether a queue exists, by consuming from it. Closing the channel requeues any delivery."""
    channel.basic_qos(0, 1, a_global=False)
    try:
        channel.basic_consume(queue, callback=lambda _message: None)
    except amqp.NotFound:
        return False
    return True
