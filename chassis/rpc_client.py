"""The RPC client of a threaded process: one connection, one queue of replies, a deadline on every call."""

import os
import threading
import time
from collections.abc import Sequence
from contextlib import suppress
from functools import cache
from itertools import count
from typing import Any

import amqp
import msgspec
import structlog
from prometheus_client import Summary

from chassis.bus import rpc
from chassis.bus.circuit_breaker import CircuitBreaker
from chassis.bus.connection import HEARTBEAT_S, LINK_ERRORS
from chassis.bus.inbound import Inbound
from chassis.bus.link import TRANSIENT, Link
from chassis.bus.nodes import split_node_urls
from chassis.context import Context
from chassis.refusal import Field
from contracts import naming
from contracts.rpc import Command, Query, Request

log = structlog.get_logger()

_READ_S = 1.0
DEFAULT_TIMEOUT_S = 5.0
# The timeout of the circuit breaker's trial call, whose caller may already have waited for a thread.
TRIAL_S = 2.5
# A retired connection stays open this long, for late replies and for threads that had just taken it.
_RETIRED_S = 5.0
# A service's own measure misses the time in its queue, which is all that a stalled service adds.
_WAIT_SECONDS = Summary("qiaotou_rpc_wait_seconds", "From a call to its reply or time-out", ["service"])


class RemoteRefusal(Exception):  # noqa: N818 - an answer, not a fault
    """A refusal received from a service, with its public code, detail and fields."""

    def __init__(self, code: str, detail: str = "", fields: dict[str, Field] | None = None) -> None:
        super().__init__(code)
        self.code = code
        self.detail = detail
        self.fields = fields or {}


class ServiceUnavailable(Exception):  # noqa: N818 - named for what the caller tells
    """The request was not delivered: no broker, or no such queue. Nothing was carried out."""


class NoAnswer(Exception):  # noqa: N818 - named for what the caller tells
    """The request was sent, but no reply arrived in time. Retry it with the same command id."""


# Replies return on the caller's own connection, so a counter is enough for correlation ids.
_numbers = count()

# msgspec crashes if several threads are the first to decode one type.
_decoder_lock = threading.Lock()


@cache
def _build_decoder(request: type[Request[Any]]) -> msgspec.json.Decoder[Any]:
    return msgspec.json.Decoder(request.answer_type())


def _get_decoder(request: type[Request[Any]]) -> msgspec.json.Decoder[Any]:
    with _decoder_lock:
        return _build_decoder(request)


def _decode[T](request: Request[T], body: bytes) -> T | RemoteRefusal:
    reply = rpc.decode_reply(body)
    if reply.error is None:
        decoder: msgspec.json.Decoder[T] = _get_decoder(type(request))
        return decoder.decode(reply.result)
    problem = reply.error.problem
    if problem is None:
        return RemoteRefusal("internal", reply.error.exc_type)
    return RemoteRefusal(problem.code, problem.detail, problem.fields)


def _require_result[T](outcome: T | RemoteRefusal) -> T:
    if isinstance(outcome, RemoteRefusal):
        raise outcome
    return outcome


class _Call:
    """One call in flight."""

    __slots__ = ("_pending", "body", "error")

    def __init__(self) -> None:
        # An event is three times as expensive: it makes two locks and a queue.
        self._pending = threading.Lock()
        self._pending.acquire()
        self.body = b""
        self.error: Exception | None = None

    def settle(self, body: bytes = b"", error: Exception | None = None) -> None:
        """Complete the call with a reply or an error, and wake the waiting thread."""
        self.body, self.error = body, error
        # A reply and the end of the connection can coincide.
        with suppress(RuntimeError):
            self._pending.release()

    def wait(self, seconds: float) -> bytes:
        if not self._pending.acquire(timeout=seconds):
            raise NoAnswer
        if self.error is not None:
            raise self.error
        return self.body


class _Session:
    """One broker connection, with its reader thread and its pending calls."""

    def __init__(self, uri: str, breaker: CircuitBreaker) -> None:
        self.link = Link(uri)
        self.calls: dict[str, _Call] = {}
        self._breaker = breaker
        self.alive = True
        self.retired_at: float | None = None
        self.link.channel.events["basic_return"].add(self._on_return)
        try:
            self.reply_to = self.link.consume_replies(self._on_reply)
        except BaseException:
            self.link.drop()
            raise
        threading.Thread(target=self._read_replies, name="rpc-replies", daemon=True).start()

    def end(self, error: Exception) -> None:
        """Abandon the connection, and fail every pending call with `error`."""
        self.alive = False
        calls, self.calls = self.calls, {}
        for call in list(calls.values()):
            call.settle(error=error)

    def retire(self) -> None:
        """Take no new calls on this connection, and close it once its pending calls have ended."""
        self.retired_at = self.retired_at or time.monotonic()

    def _is_needed(self) -> bool:
        is_spent = self.retired_at is not None and time.monotonic() - self.retired_at > _RETIRED_S
        return self.alive and (bool(self.calls) or not is_spent)

    def _read_replies(self) -> None:
        """Read replies and send heartbeats until the connection ends, and then fail the pending calls."""
        heartbeat_at = time.monotonic()
        try:
            while self._is_needed():
                self.link.drain(_READ_S)
                if time.monotonic() - heartbeat_at > HEARTBEAT_S / 2.5:
                    self.link.send_heartbeat()
                    heartbeat_at = time.monotonic()
        except LINK_ERRORS as error:
            log.warning("rpc.connection_lost", error=type(error).__name__)
        finally:
            self.end(NoAnswer())
            self.link.drop()

    def _on_reply(self, message: Inbound) -> None:
        if message.correlation_id:
            self._settle(message.correlation_id, message.body)
            return
        try:
            replies = rpc.split_replies(message.body)
        except msgspec.MsgspecError:
            log.warning("rpc.unreadable_replies")
            return
        for correlation_id, body in replies.items():
            self._settle(correlation_id, body)

    def _settle(self, correlation_id: str, body: bytes) -> None:
        """Pass a reply to its pending call, or tell the circuit breaker that the reply came late."""
        call = self.calls.pop(correlation_id, None)
        if call is not None:
            call.settle(body)
        else:
            self._breaker.record_late_answer()

    def _on_return(self, _error: Exception, _exchange: str, _key: str, message: amqp.Message) -> None:
        call = self.calls.pop(message.properties.get("correlation_id") or "", None)
        if call is not None:
            call.settle(error=ServiceUnavailable("no queue takes this request"))


class _ConnectionAttempt:
    """One attempt to connect. It runs in its own thread, because it may outlast the caller's timeout."""

    def __init__(self, uri: str, breaker: CircuitBreaker) -> None:
        self.pid = os.getpid()
        self.session: _Session | None = None
        self._ended = threading.Event()
        threading.Thread(target=self._run, args=(uri, breaker), name="rpc-connect", daemon=True).start()

    def needs_retry(self) -> bool:
        """Return whether the connection failed, was lost or retired, or belongs to the parent of a fork."""
        ended = self._ended.is_set()
        session = self.session
        lost = ended and (session is None or not session.alive or session.retired_at is not None)
        return lost or self.pid != os.getpid()

    def wait(self, seconds: float) -> _Session:
        """Return the connection. Raises: ServiceUnavailable."""
        if not self._ended.wait(seconds) or self.session is None:
            raise ServiceUnavailable("the broker is away")
        return self.session

    def _run(self, uri: str, breaker: CircuitBreaker) -> None:
        try:
            self.session = _Session(uri, breaker)
        except LINK_ERRORS as error:
            log.warning("rpc.not_connected", error=type(error).__name__)
        finally:
            self._ended.set()


class RpcClient:
    """A thread-safe client for calling services. It connects on first use, and again after a fork."""

    def __init__(self, amqp_uri: str) -> None:
        self._uri = amqp_uri
        self._is_cluster = len(split_node_urls(amqp_uri)) > 1
        self._attempt_lock = threading.Lock()
        self._breaker = CircuitBreaker()
        self._attempt: _ConnectionAttempt | None = None

    def call[T](self, command: Command[T], *, context: Context, timeout_s: float = DEFAULT_TIMEOUT_S) -> T:
        """Send a command and return its result. Raises: RemoteRefusal, ServiceUnavailable, NoAnswer."""
        return _require_result(*self.call_all([command], context=context, timeout_s=timeout_s))

    def call_all[T](
        self, commands: Sequence[Command[T]], *, context: Context, timeout_s: float = DEFAULT_TIMEOUT_S
    ) -> list[T | RemoteRefusal]:
        """Send commands to one service before awaiting any, so that they can share a transaction.

        They must not depend on each other. Raises: ServiceUnavailable, NoAnswer.
        """
        messages = [
            (naming.name_command_key(each.service, each.method), rpc.encode_request(command=each))
            for each in commands
        ]
        replies = self._send_through_breaker(commands[0].service, messages, context, timeout_s)
        return list(map(_decode, commands, replies, strict=True))

    def query[T](self, query: Query[T], *, context: Context, timeout_s: float = DEFAULT_TIMEOUT_S) -> T:
        """Return the answer to a query. Raises: RemoteRefusal, ServiceUnavailable, NoAnswer."""
        key = naming.name_query_key(query.service, query.method)
        message = (key, rpc.encode_arguments(query))
        (reply,) = self._send_through_breaker(query.service, [message], context, timeout_s)
        return _require_result(_decode(query, reply))

    def connected(self) -> bool:
        """Return whether the broker is reachable, connecting first if necessary."""
        try:
            return self._get_session(DEFAULT_TIMEOUT_S).alive
        except ServiceUnavailable:
            return False

    def close(self) -> None:
        """Close the connection; pending calls fail with NoAnswer."""
        if self._attempt is not None and self._attempt.session is not None:
            self._attempt.session.end(NoAnswer())

    def _send_through_breaker(
        self, service: str, messages: Sequence[tuple[str, bytes]], context: Context, timeout_s: float
    ) -> list[bytes]:
        permit = self._breaker.begin(service)
        if permit is None:
            raise ServiceUnavailable("it does not answer, and somebody is trying already")
        answered = False
        started = time.monotonic()
        try:
            replies = self._send(messages, context, min(timeout_s, TRIAL_S) if permit.is_trial else timeout_s)
            answered = True
        except NoAnswer:
            if permit.is_trial:
                self._leave_stale_connection()
            raise
        finally:
            self._breaker.end(service, permit, answered=answered)
            _WAIT_SECONDS.labels(service).observe(time.monotonic() - started)
        return replies

    def _leave_stale_connection(self) -> None:
        """In a cluster, use a new connection from now on.

        A channel that was opened while a node went silent can keep sending requests to that node, although
        their queue has a new leader. Requests are not confirmed, so missing replies are the only sign.
        """
        if self._is_cluster and self._attempt is not None and self._attempt.session is not None:
            self._attempt.session.retire()

    def _send(self, messages: Sequence[tuple[str, bytes]], context: Context, timeout_s: float) -> list[bytes]:
        """Publish requests, each with its routing key, and wait for the bodies of the replies."""
        until = time.monotonic() + timeout_s
        if context.deadline is None:
            context = msgspec.structs.replace(context, deadline=time.time() + timeout_s)
        else:
            until = min(until, time.monotonic() + context.deadline - time.time())
        session = self._get_session(until - time.monotonic())
        calls = {f"{next(_numbers):x}": _Call() for _ in messages}
        session.calls.update(calls)
        try:
            for correlation_id, (key, body) in zip(calls, messages, strict=True):
                session.link.publish(
                    body,
                    exchange=naming.RPC_EXCHANGE,
                    routing_key=key,
                    mandatory=True,
                    headers={**context.to_headers(), rpc.SEVERAL_REPLIES: True},
                    content_type="application/json",
                    delivery_mode=TRANSIENT,
                    # The broker drops an expired request, so it is never carried out minutes later.
                    expiration=max(0.001, until - time.monotonic()),
                    reply_to=session.reply_to,
                    correlation_id=correlation_id,
                )
        except LINK_ERRORS as error:
            session.end(NoAnswer())
            if correlation_id != next(iter(calls)):
                # The earlier requests may have been delivered.
                raise NoAnswer from error
            raise ServiceUnavailable("the broker is away") from error
        try:
            return [each.wait(max(0.0, until - time.monotonic())) for each in calls.values()]
        finally:
            for correlation_id in calls:
                session.calls.pop(correlation_id, None)

    def _get_session(self, seconds: float) -> _Session:
        """Return the broker connection, connecting first if necessary. Raises: ServiceUnavailable."""
        if seconds <= 0:
            raise ServiceUnavailable("there is no time left")
        attempt = self._attempt
        if attempt is None or attempt.needs_retry():
            with self._attempt_lock:
                attempt = self._attempt
                if attempt is None or attempt.needs_retry():
                    attempt = self._attempt = _ConnectionAttempt(self._uri, self._breaker)
        return attempt.wait(seconds)
