"""gunicorn's worker for the gateway: threads that answer requests, and do not wait for slow clients.

The main thread accepts connections. The others wait together for connections on which something arrives, and
whoever receives the end of a request answers it, so that no request changes its thread. Requests that cannot
be parsed are answered with a problem document as well.
"""

import contextlib
import errno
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
from gateway.http.errors import CONTENT_TYPE, document, report
from gateway.media.inspection import LARGEST_BYTES
from gateway.server.connection import Connection
from gateway.server.paced_socket import has_arrived
from gateway.server.postponing import POSTPONED_S

log = structlog.get_logger()

# Errors in headers of an answer, which are not the client's fault.
_SERVER_FAULTS = (InvalidResponseHeader, InvalidResponseHeaderName)
_CLIENT_HAS_GONE = (errno.EPIPE, errno.ECONNRESET, errno.ENOTCONN)
# The time limit for a head and a short body: twice what a connection needs that loses four packets in a row.
HEAD_S = 20.0
# The limit for a head and a short body.
_MOST_HELD_BYTES = 64 * 1024
# A client reads the answer only after it has sent its body, so the rest of the body is received and
# discarded.
LINGER_S = 10.0
_MOST_DRAINED_BYTES = LARGEST_BYTES
# The time limit for every client that the worker waits for while it stops.
_STOPPING_S = 2.0
# How often time limits are checked at least, and how often the worker looks whether connections have ended.
_CHECK_S, _OFTEN_S = 1.0, 0.05
# After an event, the poller ignores a connection until the thread that got the event lets it wait again.
_READABLE = select.EPOLLIN | select.EPOLLONESHOT
_WRITABLE = select.EPOLLOUT | select.EPOLLONESHOT


class Worker(BaseWorker):  # type: ignore[misc]
    """A worker whose error answers are problem documents, and whose log has no addresses and queries."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._connections: set[Connection] = set()
        # Connections that no thread uses, by descriptor. Whoever removes one goes on with it.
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
                check_at = self._check_limits()
        for listener in self.sockets:
            listener.close()
        until = time.monotonic() + self.cfg.graceful_timeout
        while self._connections and time.monotonic() < until:
            self.notify()
            self._check_limits()
            time.sleep(_OFTEN_S)

    def is_parent_alive(self) -> bool:
        """Stop like after SIGTERM if the master has died, so that a new master can use the port."""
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
            util.write_nonblock(client, raw_problem(code))

    def _accept(self, wait_s: float) -> None:
        """Accept a connection, or return after this time or a signal."""
        is_full = len(self._connections) >= self.cfg.worker_connections
        signals, *_ = self.PIPE
        waited_for, wait_s = ([signals], _OFTEN_S) if is_full else (self.wait_fds, wait_s)
        for ready in select.select(waited_for, [], [], wait_s)[0]:
            if ready == signals:
                os.read(signals, 1024)
                continue
            # Another worker may have accepted it, or the client may have closed it.
            with contextlib.suppress(BlockingIOError, ConnectionError):
                accepted, client = ready.accept()
                self._welcome(Connection(self.cfg, accepted, client, ready.getsockname()))

    def _welcome(self, connection: Connection) -> None:
        connection.go_on = self._receive
        connection.until = time.monotonic() + HEAD_S
        self._connections.add(connection)
        self._waiting[connection.descriptor] = connection
        self._poller.register(connection.descriptor, _READABLE)

    def _check_limits(self) -> float:
        """Wake a thread for each connection whose time has come; return when to check again."""
        now = time.monotonic()
        next_at = now + _CHECK_S
        for descriptor, seen in list(self._waiting.items()):
            if not self.alive:
                seen.until = min(seen.until, now + _STOPPING_S)
            if seen.until > now:
                next_at = min(next_at, seen.until)
            elif (connection := self._waiting.pop(descriptor, None)) is not None:
                self._wake(connection)
        return next_at

    def _wake(self, connection: Connection) -> None:
        """Have a thread go on with a connection although nothing has arrived."""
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
        self._waiting[connection.descriptor] = connection
        self._poller.modify(connection.descriptor, event)

    def _serve(self) -> None:
        """Go on with one connection after the other."""
        while True:
            for descriptor, _ in self._poller.poll(maxevents=1):
                connection = self._waiting.pop(descriptor, None)
                if connection is None:
                    continue
                try:
                    connection.go_on(connection)
                except Exception as error:  # noqa: BLE001 - the thread has to serve others
                    report("http.failed", error)
                    self._close(connection)

    def _receive(self, connection: Connection) -> None:
        """Receive a part of a request, and answer it once enough has arrived."""
        piece = connection.receive()
        if piece is None:
            self._wait(connection)
        elif not piece and connection.has_timed_out:
            self._close(connection)
        else:
            if not connection.held:
                connection.until = time.monotonic() + HEAD_S
            connection.held += piece
            self._answer_all(connection, has_ended=not piece)

    def _answer_all(self, connection: Connection, *, has_ended: bool = False) -> None:
        """Answer the requests that have arrived, and wait for the next one unless the client has ended."""
        while has_arrived(connection.held) or (has_ended and connection.held):
            if not self._answer(connection):
                return
            connection.until = time.monotonic() + (HEAD_S if connection.held else self.cfg.keepalive)
        if has_ended:
            self._close(connection)
        elif len(connection.held) > _MOST_HELD_BYTES:
            error = LimitRequestHeaders("no end of the head")
            self.handle_error(None, connection.sock, connection.client, error)
            self._close_after_answer(connection)
        else:
            self._wait(connection)

    def _answer(self, connection: Connection) -> bool:
        """Answer a request; return whether the connection can take another one now."""
        sock = connection.sock
        try:
            if not sock.was_postponed:
                connection.parse()
            if connection.answer(self.wsgi, is_last=not self.alive or self._is_crowded()):
                return True
        except (StopIteration, NoMoreData):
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
            if error.errno not in _CLIENT_HAS_GONE:
                report("http.failed", error)
        except Exception as error:  # noqa: BLE001 - what the parser refuses; the application answers its own
            self.handle_error(None, sock, connection.client, error)
        self._close_after_answer(connection)
        return False

    def _is_crowded(self) -> bool:
        """Return whether connections are closed after their answer, so that others can be accepted."""
        return bool(len(self._connections) > self.cfg.worker_connections - self.cfg.threads)

    def _postpone(self, connection: Connection) -> None:
        """Answer a request later. Until then nothing is received."""
        connection.go_on = self._answer_postponed
        connection.until = time.monotonic() + POSTPONED_S
        self._waiting[connection.descriptor] = connection

    def _answer_postponed(self, connection: Connection) -> None:
        """Call the application again, which now answers."""
        connection.go_on = self._receive
        connection.sock.is_postponed, connection.sock.was_postponed = False, True
        is_kept = self._answer(connection)
        connection.sock.was_postponed = False
        if is_kept:
            connection.until = time.monotonic() + (HEAD_S if connection.held else self.cfg.keepalive)
            self._answer_all(connection)

    def _close_after_answer(self, connection: Connection) -> None:
        """Close a connection for sending, and let the poller wait for what still arrives, to discard it.

        If a socket is closed with unread data, the client can lose the answer (RFC 9112, 9.6).
        """
        try:
            connection.sock.shutdown(socket.SHUT_WR)
        except OSError:
            self._close(connection)
            return
        connection.go_on = self._drain
        connection.until = time.monotonic() + LINGER_S
        self._wait(connection)

    def _drain(self, connection: Connection) -> None:
        piece = connection.receive()
        connection.drained_bytes += len(piece or b"")
        if piece == b"" or connection.is_overdue() or connection.drained_bytes > _MOST_DRAINED_BYTES:
            self._close(connection)
        else:
            self._wait(connection)

    def _close(self, connection: Connection) -> None:
        # If another process has the connection too, closing the descriptor does not end its registration.
        with contextlib.suppress(OSError):
            self._poller.unregister(connection.descriptor)
        connection.sock.close()
        self._connections.discard(connection)


def raw_problem(code: str) -> bytes:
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
