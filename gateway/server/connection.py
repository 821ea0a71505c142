"""A client's connection: what has arrived on it, and the answers to its requests."""

import socket
import time
from collections.abc import Callable, Iterable
from typing import Any

from gunicorn.http import get_parser, wsgi

from gateway.http.errors import report
from gateway.server.paced_socket import SILENCE_S, PacedSocket

_PIECE_BYTES = 64 * 1024
# The rest of a body that is discarded after the answer, so that the connection can be kept.
_MOST_UNREAD_BYTES = 64 * 1024

Application = Callable[[dict[str, Any], Any], Iterable[bytes]]


class Connection:
    """A client's connection, which one thread uses at a time.

    `go_on` is called when something has arrived, or when the time `until` (monotonic seconds) has come.
    """

    def __init__(self, cfg: Any, accepted: socket.socket, client: Any, server: Any) -> None:
        self.sock = PacedSocket(accepted)
        self.descriptor = self.sock.fileno()
        self.client = client
        self.go_on: Callable[[Connection], None] = lambda _: None
        self.until = 0.0
        self.has_timed_out = False
        # What has arrived of the next request.
        self.held = b""
        self.drained_bytes = 0
        self.request: Any = None
        self._cfg = cfg
        self._server = server
        self._parser = get_parser(cfg, self.sock, client)

    def is_overdue(self) -> bool:
        """Return whether the time limit has passed."""
        return self.until <= time.monotonic()

    def receive(self) -> bytes | None:
        """Return the data that has arrived, None if there is none, and no bytes if the client has ended."""
        self.sock.wait_at_most(0)
        try:
            return self.sock.recv(_PIECE_BYTES)
        except TimeoutError:
            return None
        except OSError:
            return b""

    def parse(self) -> None:
        """Parse the request that has arrived. Raises: StopIteration, gunicorn's errors."""
        # The parser must not wait for more data.
        self.sock.wait_at_most(0)
        self._parser.unreader.unread(self.held)
        self.held = b""
        self.request = next(self._parser)

    def answer(self, application: Application, *, is_last: bool) -> bool:
        """Answer the request; return whether the connection can take another one."""
        self.sock.close_after_answer = self.request.force_close
        self.sock.wait_at_most(SILENCE_S)
        response, environ = wsgi.create(self.request, self.sock, self.client, self._server, self._cfg)
        environ["wsgi.multithread"] = True
        if is_last:
            response.force_close()
        response.sock = _JoinedStart(self.sock)
        try:
            _write(application(environ, response.start_response), response)
        except OSError:
            raise
        except Exception as error:
            if not response.headers_sent:
                raise
            report("http.interrupted", error)
            return False
        return not response.should_close() and self._has_whole_request()

    def _has_whole_request(self) -> bool:
        """Discard what the application has not read, and take over what follows it.

        Only data that has arrived is read, so that no thread waits for the rest of a body.
        """
        self.sock.wait_at_most(0)
        if not self._parser.finish_body(max_bytes=_MOST_UNREAD_BYTES):
            return False
        self.held = self._parser.unreader.take_buffered()
        return True


class _JoinedStart:
    """Sends the head of an answer together with the start of the body: one packet for a short answer."""

    def __init__(self, sock: PacedSocket) -> None:
        self._sock = sock
        self._head = b""
        self._has_begun = False

    def sendall(self, data: bytes) -> None:
        if self._has_begun:
            self._sock.sendall(data)
        elif self._head:
            self._has_begun = True
            self._sock.sendall(self._head + data)
        else:
            self._head = data

    def end(self) -> None:
        """Send the head of an answer without a body."""
        if not self._has_begun:
            self._sock.sendall(self._head)


def _write(body: Iterable[bytes], response: Any) -> None:
    try:
        for piece in body:
            response.write(piece)
        response.close()
        response.sock.end()
    finally:
        if hasattr(body, "close"):
            body.close()
