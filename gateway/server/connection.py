"""A client's HTTP connection: buffers its input, and serves its requests with gunicorn's parser."""

import socket
import time
from collections.abc import Callable, Iterable
from typing import Any

from gunicorn.http import get_parser, wsgi

from gateway.http.errors import log_exception
from gateway.server.paced_socket import SILENCE_S, PacedSocket

_RECEIVE_BYTES = 64 * 1024
# The rest of a body that is discarded after the answer, so that the connection can be kept.
_MAX_UNREAD_BYTES = 64 * 1024

Application = Callable[[dict[str, Any], Any], Iterable[bytes]]


class Connection:
    """A client's connection, used by one thread at a time.

    `on_ready` is called when data has arrived, or when `deadline` (monotonic seconds) has passed.
    """

    def __init__(self, cfg: Any, accepted: socket.socket, client: Any, server: Any) -> None:
        self.sock = PacedSocket(accepted)
        self.descriptor = self.sock.fileno()
        self.client = client
        self.on_ready: Callable[[Connection], None] = lambda _: None
        self.deadline = 0.0
        self.has_timed_out = False
        # The bytes of the next request that have arrived so far.
        self.buffer = b""
        self.drained_bytes = 0
        self.request: Any = None
        self._cfg = cfg
        self._server = server
        self._parser = get_parser(cfg, self.sock, client)

    def is_overdue(self) -> bool:
        """Return whether the time limit has passed."""
        return self.deadline <= time.monotonic()

    def receive(self) -> bytes | None:
        """Return the available data: None if there is none yet, empty at the end of the stream."""
        self.sock.wait_at_most(0)
        try:
            return self.sock.recv(_RECEIVE_BYTES)
        except TimeoutError:
            return None
        except OSError:
            return b""

    def parse(self) -> None:
        """Parse the buffered request. Raises: StopIteration, gunicorn's errors."""
        # The parser must not wait for more data.
        self.sock.wait_at_most(0)
        self._parser.unreader.unread(self.buffer)
        self.buffer = b""
        self.request = next(self._parser)

    def answer(self, application: Application, *, is_last: bool) -> bool:
        """Run the application and send its response; return whether the connection can be reused."""
        self.sock.close_after_answer = self.request.force_close
        self.sock.wait_at_most(SILENCE_S)
        response, environ = wsgi.create(self.request, self.sock, self.client, self._server, self._cfg)
        environ["wsgi.multithread"] = True
        if is_last:
            response.force_close()
        response.sock = _CoalescingSocket(self.sock)
        try:
            _write_response(application(environ, response.start_response), response)
        except OSError:
            raise
        except Exception as error:
            if not response.headers_sent:
                raise
            log_exception("http.interrupted", error)
            return False
        return not response.should_close() and self._finish_request()

    def _finish_request(self) -> bool:
        """Discard the unread body and buffer the data after it; return whether the body was complete.

        Only data that has arrived is read, so that no thread waits for the rest of a body.
        """
        self.sock.wait_at_most(0)
        if not self._parser.finish_body(max_bytes=_MAX_UNREAD_BYTES):
            return False
        self.buffer = self._parser.unreader.take_buffered()
        return True


class _CoalescingSocket:
    """Sends the response headers together with the first body chunk, so a short response is one packet."""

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
        """Send the headers if no body has followed them."""
        if not self._has_begun:
            self._sock.sendall(self._head)


def _write_response(body: Iterable[bytes], response: Any) -> None:
    try:
        for chunk in body:
            response.write(chunk)
        response.close()
        response.sock.end()
    finally:
        if hasattr(body, "close"):
            body.close()
