"""gunicorn's worker for the gateway: threads that answer requests, and do not wait for slow clients.

The main thread accepts connections. The others wait together for connections on which something arrives, and
the thread that receives the end of a request answers it, so no request changes threads. Requests that cannot
be parsed are answered with a problem document as well.
"""

import contextlib
import errno
import faulthandler
import os
import select
import socket
import threading
import time
from typing import Any

import msgspec
import structlog
from gunicorn import util
from gunicorn.http.errors import (
    InvalidResponseHeader,
    InvalidResponseHeaderName,
    LimitRequestHeaders,
    NoMoreData,
    ParseException,
)
from gunicorn.workers.base import Worker as BaseWorker

from contracts.errors import CODES
from gateway.http.errors import CONTENT_TYPE, document, log_exception
from gateway.media.inspection import MAX_UPLOAD_BYTES
from gateway.server.connection import Connection
from gateway.server.paced_socket import has_arrived
from gateway.server.postponing import POSTPONED_S

log = structlog.get_logger()

# Errors in headers of an answer, which are not the client's fault.
_SERVER_FAULTS = (InvalidResponseHeader, InvalidResponseHeaderName)
_DISCONNECT_ERRNOS = (errno.EPIPE, errno.ECONNRESET, errno.ENOTCONN)
# The time limit for a head and a short body: twice what a connection needs that loses four packets in a row.
HEAD_S = 20.0
# The limit for a head and a short body.
_MAX_BUFFERED_BYTES = 64 * 1024
# A client reads the answer only after it has sent its body, so the rest of the body is received and
# discarded.
LINGER_S = 10.0
_MAX_DRAINED_BYTES = MAX_UPLOAD_BYTES
# The time limit for every client that the worker waits for while it stops.
_STOPPING_S = 2.0
# How often time limits are checked at least, and how often the worker polls for closed connections.
_CHECK_S, _POLL_S = 1.0, 0.05
# After an event, the poller ignores a connection until the thread that got the event lets it wait again.
_READABLE = select.EPOLLIN | select.EPOLLONESHOT
_WRITABLE = select.EPOLLOUT | select.EPOLLONESHOT


class Worker(BaseWorker):  # type: ignore[misc]
    """A gunicorn worker that sends errors as problem documents, and logs no addresses or query strings."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._connections: set[Connection] = set()
        # Connections that no thread uses, by descriptor. The thread that removes one owns it.
        self._waiting: dict[int, Connection] = {}

    def run(self) -> None:
        """Accept connections until the worker has to stop, then let the threads finish."""
        self._poller = select.epoll()
        for listener in self.sockets:
            listener.settimeout(0)
        for _ in range(self.cfg.threads):
            threading.Thread(target=self._serve, name="http", daemon=True).start()
        check_at = 0.0
        while self.alive and self.is_parent_alive():
            self.notify()
            self._accept(max(0.0, check_at - time.monotonic()))
            if check_at <= time.monotonic():
                check_at = self._check_deadlines()
        for listener in self.sockets:
            listener.close()
        deadline = time.monotonic() + self.cfg.graceful_timeout
        while self._connections and time.monotonic() < deadline:
            self.notify()
            self._check_deadlines()
            time.sleep(_POLL_S)
        if self._connections:
            log.warning("http.unfinished", connections=len(self._connections))
            # Files and lines of each thread, without values.
            faulthandler.dump_traceback()

    def is_parent_alive(self) -> bool:
        """Return whether to keep running.

        If the master has died, the worker must stop so that a new master can use the port.
        """
        if self.ppid != os.getppid():
            self.alive = False
        return bool(self.alive)

    def handle_error(self, req: Any, client: Any, addr: Any, exc: BaseException) -> None:  # noqa: ARG002
        """Answer an error with a problem document, and log it."""
        code = (
            "malformed_request"
            if isinstance(exc, ParseException) and not isinstance(exc, _SERVER_FAULTS)
            else "internal"
        )
        log.warning("http.unreadable", error=type(exc).__name__, code=code)
        # The client may have closed the connection.
        with contextlib.suppress(OSError):
            util.write_nonblock(client, encode_raw_problem(code))

    def _accept(self, wait_s: float) -> None:
        """Accept pending connections, waiting at most `wait_s` or until a signal arrives."""
        is_full = len(self._connections) >= self.cfg.worker_connections
        signals, *_ = self.PIPE
        descriptors, wait_s = ([signals], _POLL_S) if is_full else (self.wait_fds, wait_s)
        for ready in select.select(descriptors, [], [], wait_s)[0]:
            if ready == signals:
                os.read(signals, 1024)
                continue
            # Another worker may have accepted it, or the client may have closed it.
            with contextlib.suppress(BlockingIOError, ConnectionError):
                accepted, client = ready.accept()
                self._register(Connection(self.cfg, accepted, client, ready.getsockname()))

    def _register(self, connection: Connection) -> None:
        """Start polling a new connection, with a deadline for the head of its first request."""
        connection.on_ready = self._receive
        connection.deadline = time.monotonic() + HEAD_S
        self._connections.add(connection)
        self._waiting[connection.descriptor] = connection
        self._poller.register(connection.descriptor, _READABLE)

    def _check_deadlines(self) -> float:
        """Wake a thread for each connection past its deadline; return when to check again."""
        now = time.monotonic()
        next_at = now + _CHECK_S
        for descriptor, waiting in list(self._waiting.items()):
            if not self.alive:
                waiting.deadline = min(waiting.deadline, now + _STOPPING_S)
            if waiting.deadline > now:
                next_at = min(next_at, waiting.deadline)
            elif (connection := self._waiting.pop(descriptor, None)) is not None:
                self._wake(connection)
        return next_at

    def _wake(self, connection: Connection) -> None:
        """Hand a connection to a thread although no data has arrived."""
        if connection.sock.is_postponed:
            self._wait(connection, _WRITABLE)
            return
        if connection.is_overdue():
            # The thread answers what has arrived meanwhile, and then reads the end.
            connection.has_timed_out = True
            with contextlib.suppress(OSError):
                connection.sock.shutdown(socket.SHUT_RD)
        self._wait(connection)

    def _wait(self, connection: Connection, event: int = _READABLE) -> None:
        """Hand a connection back to the poller until `event` occurs. Does not block."""
        self._waiting[connection.descriptor] = connection
        try:
            self._poller.modify(connection.descriptor, event)
        except OSError:
            # A thread with an earlier event may have taken the connection and closed it already.
            if self._waiting.get(connection.descriptor) is connection:
                raise

    def _serve(self) -> None:
        """Handle ready connections one at a time; the main loop of each thread."""
        while True:
            for descriptor, _ in self._poller.poll(maxevents=1):
                connection = self._waiting.pop(descriptor, None)
                if connection is None:
                    continue
                try:
                    connection.on_ready(connection)
                except Exception as error:  # noqa: BLE001 - the thread has to serve others
                    log_exception("http.failed", error)
                    self._close(connection)

    def _receive(self, connection: Connection) -> None:
        """Receive a part of a request, and answer it once enough has arrived."""
        chunk = connection.receive()
        if chunk is None:
            self._wait(connection)
        elif not chunk and connection.has_timed_out:
            self._close(connection)
        else:
            if not connection.buffer:
                connection.deadline = time.monotonic() + HEAD_S
            connection.buffer += chunk
            self._answer_all(connection, has_ended=not chunk)

    def _answer_all(self, connection: Connection, *, has_ended: bool = False) -> None:
        """Answer all buffered requests, then wait for the next one unless the client has disconnected."""
        while has_arrived(connection.buffer) or (has_ended and connection.buffer):
            if not self._answer(connection):
                return
            connection.deadline = time.monotonic() + (HEAD_S if connection.buffer else self.cfg.keepalive)
        if has_ended:
            self._close(connection)
        elif len(connection.buffer) > _MAX_BUFFERED_BYTES:
            error = LimitRequestHeaders("no end of the head")
            self.handle_error(None, connection.sock, connection.client, error)
            self._close_after_answer(connection)
        else:
            self._wait(connection)

    def _answer(self, connection: Connection) -> bool:
        """Answer one request; return whether the connection is ready for the next."""
        sock = connection.sock
        try:
            if not sock.was_postponed:
                connection.parse()
            if connection.answer(self.wsgi, is_last=not self.alive or self._is_near_limit()):
                return True
        except StopIteration, NoMoreData:
            # The client has ended without a complete request.
            pass
        except OSError as error:
            if sock.is_passed_on:
                # Another process serves this connection now; only this process's descriptor is closed.
                self._close(connection)
                return False
            if sock.is_postponed:
                self._postpone(connection)
                return False
            if error.errno not in _DISCONNECT_ERRNOS:
                log_exception("http.failed", error)
        except Exception as error:  # noqa: BLE001 - what the parser refuses; the application answers its own
            self.handle_error(None, sock, connection.client, error)
        self._close_after_answer(connection)
        return False

    def _is_near_limit(self) -> bool:
        """Return whether the connection limit is so near that keep-alive must be refused."""
        return bool(len(self._connections) > self.cfg.worker_connections - self.cfg.threads)

    def _postpone(self, connection: Connection) -> None:
        """Answer a request later. Until then nothing is received."""
        connection.on_ready = self._answer_postponed
        connection.deadline = time.monotonic() + POSTPONED_S
        self._waiting[connection.descriptor] = connection

    def _answer_postponed(self, connection: Connection) -> None:
        """Run the application again for a postponed request."""
        connection.on_ready = self._receive
        connection.sock.is_postponed, connection.sock.was_postponed = False, True
        is_reusable = self._answer(connection)
        connection.sock.was_postponed = False
        if is_reusable:
            connection.deadline = time.monotonic() + (HEAD_S if connection.buffer else self.cfg.keepalive)
            self._answer_all(connection)

    def _close_after_answer(self, connection: Connection) -> None:
        """Shut down the sending side, then discard incoming data until the client closes.

        If a socket is closed with unread data, the client can lose the response (RFC 9112, 9.6).
        """
        try:
            connection.sock.shutdown(socket.SHUT_WR)
        except OSError:
            self._close(connection)
            return
        connection.on_ready = self._drain
        connection.deadline = time.monotonic() + LINGER_S
        self._wait(connection)

    def _drain(self, connection: Connection) -> None:
        """Discard incoming data; close the connection at its end, at its deadline or after too much data."""
        chunk = connection.receive()
        connection.drained_bytes += len(chunk or b"")
        if chunk == b"" or connection.is_overdue() or connection.drained_bytes > _MAX_DRAINED_BYTES:
            self._close(connection)
        else:
            self._wait(connection)

    def _close(self, connection: Connection) -> None:
        # If another process has the connection too, closing the descriptor does not end its registration.
        with contextlib.suppress(OSError):
            self._poller.unregister(connection.descriptor)
        connection.sock.close()
        self._connections.discard(connection)


def encode_raw_problem(code: str) -> bytes:
    """Return an HTTP response with a problem document, for errors before the application is called."""
    body = msgspec.json.encode(document(code))
    status = CODES[code].status
    head = (
        f"HTTP/1.1 {status} {CODES[code].title}\r\n"
        f"Content-Type: {CONTENT_TYPE}\r\n"
        f"Content-Length: {len(body)}\r\n"
        "Content-Language: zh-CN\r\n"
        "X-Content-Type-Options: nosniff\r\n"
        "Connection: close\r\n\r\n"
    )
    return head.encode("latin-1") + body
