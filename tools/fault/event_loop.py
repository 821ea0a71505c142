"""One thread that waits for many sockets."""

import contextlib
import queue
import select
import socket
import threading
import time
from collections.abc import Callable

READABLE, WRITABLE = select.EPOLLIN, select.EPOLLOUT
_CALL_S = 5.0


class EventLoop:
    """One thread that waits for the sockets of one or several proxies."""

    def __init__(self) -> None:
        self._poll = select.epoll()
        self._handlers: dict[int, Callable[[int], None]] = {}
        self._timers: dict[int, tuple[float, Callable[[], None]]] = {}
        self._calls: queue.SimpleQueue[tuple[Callable[[], None], threading.Event]] = queue.SimpleQueue()
        # Another thread sends a byte through this pair to make the loop run the queued calls.
        self._wake_up, self._woken = socket.socketpair()
        self._is_closed = False
        self.watch(self._woken, READABLE, lambda _event: self._run_calls())
        self._thread = threading.Thread(target=self._run, name="proxy", daemon=True)
        self._thread.start()

    def watch(self, end: socket.socket, mask: int, handler: Callable[[int], None]) -> None:
        """Call `handler` with each event of this socket."""
        descriptor = end.fileno()
        if descriptor in self._handlers:
            self._poll.modify(descriptor, mask)
        else:
            self._poll.register(descriptor, mask)
        self._handlers[descriptor] = handler

    def unwatch(self, end: socket.socket) -> None:
        """Stop watching a socket."""
        if self._handlers.pop(end.fileno(), None) is not None:
            self._poll.unregister(end.fileno())

    def call_at(self, due: float, end: socket.socket, call: Callable[[], None]) -> None:
        """Schedule `call` for the time `due` (monotonic seconds), replacing the socket's earlier timer."""
        self._timers[id(end)] = (due, call)

    def run(self, call: Callable[[], None]) -> None:
        """Run a function in the loop's thread, and wait until it returns. Raises: TimeoutError."""
        done = threading.Event()
        self._calls.put((call, done))
        self._wake_up.send(b"!")
        if not done.wait(_CALL_S):
            raise TimeoutError("the proxy's loop did not answer")

    def close(self) -> None:
        """End the thread."""
        self.run(self._mark_closed)
        self._thread.join(_CALL_S)
        for each in (self._wake_up, self._woken, self._poll):
            each.close()

    def _mark_closed(self) -> None:
        self._is_closed = True

    def _run(self) -> None:
        while not self._is_closed:
            for descriptor, event in self._poll.poll(self._compute_timeout_s()):
                if (handler := self._handlers.get(descriptor)) is not None:
                    handler(event)
            if self._timers:
                self._run_timers()

    def _compute_timeout_s(self) -> float | None:
        """Return the seconds until the next timer is due; None if there is no timer."""
        if not self._timers:
            return None
        return max(0.0, min(due for due, _ in self._timers.values()) - time.monotonic())

    def _run_timers(self) -> None:
        now = time.monotonic()
        for key, (due, call) in list(self._timers.items()):
            if due <= now:
                del self._timers[key]
                call()

    def _run_calls(self) -> None:
        self._woken.recv(4096)
        with contextlib.suppress(queue.Empty):
            while True:
                call, done = self._calls.get_nowait()
                call()
                done.set()
