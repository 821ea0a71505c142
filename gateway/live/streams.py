"""Streams of server-sent events. One thread serves thousands of open pages.

The gateway passes connections on after authentication, so that its threads do not wait.
"""

import os
import selectors
import socket
import time
from collections import deque
from collections.abc import Callable
from pathlib import Path

import msgspec

from chassis.principal import Principal
from gateway.live.changes import AccountChange, AnyChange, concerns, encode_change

# After this time a page has to connect again, which checks its session.
LIFETIME_S = 300.0
_HEARTBEAT_S = 20.0
# A page with more unread data is disconnected; it connects again.
_MAX_UNREAD_BYTES = 64 * 1024
_MAX_STREAMS = 10_000
_MAX_HANDOFF_BYTES = 8 * 1024
_HEARTBEAT = b":\n\n"


class StreamHandoff(msgspec.Struct, frozen=True):
    """The data that the gateway sends along with a connection that it hands over."""

    principal: Principal
    # Whether the page wants the overview as well, which the gateway has allowed.
    overview: bool = False


class Stream:
    """The connection of an open page."""

    def __init__(self, connection: socket.socket, handoff: StreamHandoff, *, now: float) -> None:
        self.connection = connection
        self.principal = handoff.principal
        self.overview = handoff.overview
        self.until = now + LIFETIME_S
        self.unread = bytearray()


class Streams:
    """Accepts connections from the gateway at `address`, and sends changes to their recipients."""

    def __init__(
        self,
        address: Path,
        *,
        overview_wanted: Callable[[], None] = lambda: None,
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self._monotonic = monotonic
        self._overview_wanted = overview_wanted
        self._selector = selectors.DefaultSelector()
        self._open: dict[int, Stream] = {}
        self._changes: deque[AnyChange] = deque()
        self._overviews: deque[bytes] = deque(maxlen=1)
        self._woken, self._waker = os.pipe()
        address.unlink(missing_ok=True)
        self._arrivals = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self._arrivals.bind(str(address))
        self._arrivals.settimeout(0)
        self._selector.register(self._arrivals, selectors.EVENT_READ)
        self._selector.register(self._woken, selectors.EVENT_READ)
        self._beaten = monotonic()
        self.running = True

    def __len__(self) -> int:
        """The number of open pages."""
        return len(self._open)

    def broadcast(self, changes: list[AnyChange]) -> None:
        """Send changes to their recipients. Thread-safe."""
        self._changes.extend(changes)
        os.write(self._waker, b"!")

    def watcher(self) -> Principal | None:
        """Return the principal of any one overview subscriber. Thread-safe."""
        return next((each.principal for each in list(self._open.values()) if each.overview), None)

    def show(self, overview: bytes) -> None:
        """Send the overview event to all of its subscribers. Thread-safe."""
        self._overviews.append(overview)
        os.write(self._waker, b"!")

    def stop(self) -> None:
        """End all streams. Pages connect again by themselves."""
        self.running = False
        os.write(self._waker, b"!")

    def run(self) -> None:
        """Serve until stopped."""
        while self.running:
            self.turn(1.0)
        self.close()

    def close(self) -> None:
        """Close all connections and the socket for new ones."""
        for stream in list(self._open.values()):
            self._close_stream(stream)
        self._selector.close()
        self._arrivals.close()
        os.close(self._woken)
        os.close(self._waker)

    def turn(self, timeout_s: float) -> None:
        """Run one iteration of the event loop, waiting at most `timeout_s` for socket events."""
        for key, events in self._selector.select(timeout_s):
            if key.fileobj is self._arrivals:
                self._accept()
            elif key.fileobj == self._woken:
                os.read(self._woken, 4096)
            elif events & selectors.EVENT_READ:
                self._read(key.data)
            else:
                self._write(key.data)
        while self._changes:
            self._send_change(self._changes.popleft())
        while self._overviews:
            self._send_overview(self._overviews.popleft())
        self._expire_and_heartbeat()

    def _accept(self) -> None:
        handoff, passed, _, _ = socket.recv_fds(self._arrivals, _MAX_HANDOFF_BYTES, 1)
        for descriptor in passed:
            connection = socket.socket(fileno=descriptor)
            if len(self._open) >= _MAX_STREAMS:
                connection.close()
                continue
            connection.settimeout(0)
            stream = Stream(connection, _decode_handoff(handoff), now=self._monotonic())
            self._open[descriptor] = stream
            self._selector.register(connection, selectors.EVENT_READ, stream)
            if stream.overview:
                self._overview_wanted()

    def _send_change(self, change: AnyChange) -> None:
        if isinstance(change, AccountChange):
            for stream in [each for each in self._open.values() if change.outdates(each.principal)]:
                self._close_stream(stream)
            return
        event = encode_change(change)
        for stream in list(self._open.values()):
            if concerns(stream.principal, change):
                self._send(stream, event)

    def _send_overview(self, overview: bytes) -> None:
        for stream in list(self._open.values()):
            # Who has not read the last one gets a later one.
            if stream.overview and not stream.unread:
                self._send(stream, overview)

    def _send(self, stream: Stream, data: bytes) -> None:
        """Buffer data for a stream and try to send it; close the stream if its client is too far behind."""
        stream.unread += data
        if len(stream.unread) > _MAX_UNREAD_BYTES:
            self._close_stream(stream)
        else:
            self._write(stream)

    def _write(self, stream: Stream) -> None:
        """Write as much of a stream's buffer as its socket accepts without blocking."""
        try:
            sent = stream.connection.send(stream.unread)
        except BlockingIOError:
            sent = 0
        except OSError:
            self._close_stream(stream)
            return
        del stream.unread[:sent]
        wanted = selectors.EVENT_READ | (selectors.EVENT_WRITE if stream.unread else 0)
        self._selector.modify(stream.connection, wanted, stream)

    def _read(self, stream: Stream) -> None:
        """Close the stream if the page has closed the connection. Pages send no data."""
        try:
            ended = not stream.connection.recv(4096)
        except BlockingIOError:
            return
        except OSError:
            ended = True
        if ended:
            self._close_stream(stream)

    def _expire_and_heartbeat(self) -> None:
        """End old streams, and send heartbeats to the others, which detect broken connections."""
        now = self._monotonic()
        if now - self._beaten < _HEARTBEAT_S:
            return
        self._beaten = now
        for stream in list(self._open.values()):
            if stream.until < now:
                self._close_stream(stream)
            else:
                self._send(stream, _HEARTBEAT)

    def _close_stream(self, stream: Stream) -> None:
        """Close a stream and stop tracking it."""
        if self._open.pop(stream.connection.fileno(), None) is not None:
            self._selector.unregister(stream.connection)
            stream.connection.close()


def _decode_handoff(handoff: bytes) -> StreamHandoff:
    try:
        return msgspec.json.decode(handoff, type=StreamHandoff)
    except msgspec.ValidationError:
        # A gateway of 0.1.0, which is replaced after this process, sends the principal alone.
        return StreamHandoff(msgspec.json.decode(handoff, type=Principal))
