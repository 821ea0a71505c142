"""A client socket that limits how long a thread waits for a slow client.

Slow clients wait with the poller, which can hold thousands of connections. A thread only waits for a client
that sends or reads at a minimum rate.
"""

import errno
import re
import socket
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Any

# The longest time that a thread waits for more data, for example of a phone that has lost its connection.
SILENCE_S = 30.0
# The minimum rate is below that of a 2G phone: 100 MB take three and a half hours.
PACE_BYTES_PER_S = 8 * 1024
# Bodies up to this size are received by the poller, together with the head of the request.
SHORT_BODY_BYTES = 16 * 1024
_END = b"\r\n\r\n"
_LENGTH = re.compile(rb"\r\ncontent-length:[ \t]*([0-9]{1,9})[ \t]*\r\n", re.IGNORECASE)
_EXPECT = re.compile(rb"\r\nexpect:", re.IGNORECASE)


def has_arrived(buffered: bytes) -> bool:
    """Return whether the head of a request has arrived, with its body if that is short.

    The head is not validated; gunicorn's parser does that.
    """
    end = buffered.find(_END)
    if end < 0:
        return False
    length = _LENGTH.search(buffered, 0, end + 2)
    if length is None or _EXPECT.search(buffered, 0, end):
        return True
    wanted = int(length[1])
    return wanted > SHORT_BODY_BYTES or len(buffered) - end - len(_END) >= wanted


class PacedSocket(socket.socket):
    """A client socket with a time budget, which is used up while the socket waits.

    Each transferred byte adds back the time that a byte takes at the minimum rate, up to the initial budget.
    So a client that sends single bytes cannot occupy a thread.

    Raises: TimeoutError if the budget is used up.
    """

    def __init__(self, accepted: socket.socket) -> None:
        super().__init__(accepted.family, accepted.type, accepted.proto, fileno=accepted.detach())
        # Closes the connection after the answer to the present request.
        self.close_after_answer: Callable[[], object] = lambda: None
        # The application sets these instead of answering: see `live/passing.py` and `postponing.py`.
        self.is_passed_on = self.is_postponed = self.was_postponed = False
        self.wait_at_most(SILENCE_S)

    def wait_at_most(self, seconds: float) -> None:
        """Set the time budget. With 0 only data that has already arrived is read."""
        self._most = self._left = seconds

    def recv(self, size: int, flags: int = 0, /) -> bytes:
        """Receive data."""
        came: bytes = self._transfer(super().recv, size, flags)
        self._restore(len(came))
        return came

    def send(self, data: Any, flags: int = 0, /) -> int:
        """Send data, possibly a part of it."""
        went: int = self._transfer(super().send, data, flags)
        self._restore(went)
        return went

    def sendall(self, data: Any, flags: int = 0, /) -> None:
        """Send all data in parts, so that a client that reads slowly but steadily gets all of it."""
        left = memoryview(data)
        while left:
            left = left[self.send(left, flags) :]

    def _transfer(self, transfer: Callable[[Any, int], Any], what: Any, flags: int) -> Any:
        """Send or receive, first without blocking and then within the time budget."""
        if self.gettimeout() is None:
            # Most often there is no need to wait.
            with suppress(BlockingIOError):
                return transfer(what, flags | socket.MSG_DONTWAIT)
        with self._waiting():
            return transfer(what, flags)

    @contextmanager
    def _waiting(self) -> Iterator[None]:
        """Limit a blocking call to the remaining time budget, and deduct the time that it takes."""
        timeout = self.gettimeout()
        started = time.monotonic()
        self.settimeout(self._left if timeout is None else min(timeout, self._left))
        try:
            yield
        except (TimeoutError, BlockingIOError) as error:
            # With EPIPE, gunicorn logs no stack trace.
            raise TimeoutError(errno.EPIPE, "the client is too slow") from error
        finally:
            self._left = max(0.0, self._left - (time.monotonic() - started))
            self.settimeout(timeout)

    def _restore(self, amount: int) -> None:
        """Add to the time budget the time that `amount` bytes take at the minimum rate."""
        self._left = min(self._most, self._left + amount / PACE_BYTES_PER_S)
