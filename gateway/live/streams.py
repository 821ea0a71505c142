"""Streams of server-sent events. One thread serves thousands of open pages.

The gateway passes connections on after authentication, so that its threads do not wait. A stream costs
little, but a page answers each event with requests, and a break by reading everything again. So neither
thousands of residents' pages nor hundreds of desks are ever made to do that together (ADR 0025).
"""

import heapq
import itertools
import os
import random
import selectors
import socket
import time
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import msgspec

from chassis.principal import Principal
from gateway.live.changes import (
    AccountChange,
    AnyChange,
    Change,
    NewMessage,
    News,
    concerns,
    encode_change,
    may_be_withheld,
)
from gateway.live.open_streams import MAX_STREAMS, OpenStreams, Stream
from gateway.live.pacing import AT_ONCE, DESKS_AT_ONCE, DESKS_PER_S, PAGES_PER_S, Pacer
from gateway.live.recent import RecentChanges

# A stream ends at a random age in this range. Reconnecting checks its session again.
SHORTEST_LIFETIME_S, LIFETIME_S = 240.0, 300.0
_HEARTBEAT_S = 20.0
# A page with more unread data is disconnected; it connects again.
_MAX_UNREAD_BYTES = 64 * 1024
_MAX_HANDOFF_BYTES = 8 * 1024
_HEARTBEAT = b":\n\n"
_RETRY, _RETRY_MS = b"retry: %d\n\n", 3000
_ENDING = b"event: ending\nid: %b\ndata: {}\n\n"
# An event id that no replay can start from.
_BEHIND = "0"
_READ_AGAIN = encode_change(NewMessage(recipients=frozenset()))
_HEAD = b"""HTTP/1.1 200 OK\r
Content-Type: text/event-stream\r
Cache-Control: no-store\r
X-Content-Type-Options: nosniff\r
X-Accel-Buffering: no\r
Connection: close\r
\r
"""
_random = random.SystemRandom()


class StreamHandoff(msgspec.Struct, frozen=True):
    """The data that the gateway sends along with a connection that it hands over."""

    principal: Principal
    # Whether the page wants the overview as well, which the gateway has allowed.
    overview: bool = False
    # The response if there is no room.
    refusal: bytes = b""
    last_event_id: str = ""


class Streams:
    """Accepts connections from the gateway at `address`, and sends changes to their recipients."""

    def __init__(
        self,
        address: Path,
        *,
        capacity: int = MAX_STREAMS,
        overview_wanted: Callable[[], None] = lambda: None,
        refused: Callable[[], None] = lambda: None,
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self._monotonic = monotonic
        self._overview_wanted = overview_wanted
        self._refused = refused
        self._selector = selectors.DefaultSelector()
        self._open = OpenStreams(capacity)
        self._recent = RecentChanges()
        self._phones: Pacer[Stream] = Pacer(at_once=AT_ONCE, per_s=PAGES_PER_S, now=monotonic())
        self._desks: Pacer[Stream] = Pacer(at_once=DESKS_AT_ONCE, per_s=DESKS_PER_S, now=monotonic())
        # A heap of the times at which each stream gets its next heartbeat, or ends.
        self._due: list[tuple[float, int, Stream]] = []
        self._numbers = itertools.count()
        self._changes: deque[AnyChange] = deque()
        self._overviews: deque[bytes] = deque(maxlen=1)
        self._woken, self._waker = os.pipe()
        address.unlink(missing_ok=True)
        self._arrivals = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self._arrivals.bind(str(address))
        self._arrivals.settimeout(0)
        self._selector.register(self._arrivals, selectors.EVENT_READ)
        self._selector.register(self._woken, selectors.EVENT_READ)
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
        return next((each.principal for each in self._open.list_cockpits()), None)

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
            until_due_s = self._due[0][0] - self._monotonic() if self._due else 1.0
            self.turn(min(until_due_s, 1 / PAGES_PER_S if self._phones or self._desks else 1.0))
        self.close()

    def close(self) -> None:
        """Close all connections and the socket for new ones."""
        for stream in self._open:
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
        for pacer in (self._phones, self._desks):
            for stream, paced in pacer.take_due(now=self._monotonic()):
                self._send(stream, paced)
        self._expire_and_heartbeat()

    def _accept(self) -> None:
        """Accept the connections that the gateway has passed on, a few at a time so that changes go on."""
        with suppress(BlockingIOError):
            for _ in range(AT_ONCE):
                handoff, passed, _, _ = socket.recv_fds(self._arrivals, _MAX_HANDOFF_BYTES, 1)
                for descriptor in passed:
                    decoded = msgspec.json.decode(handoff, type=StreamHandoff)
                    self._answer(socket.socket(fileno=descriptor), decoded)

    def _answer(self, connection: socket.socket, handoff: StreamHandoff) -> None:
        """Begin a stream, or send a refusal. Merely disconnecting would make the browser retry at once."""
        connection.settimeout(0)
        now = self._monotonic()
        until = now + _random.uniform(SHORTEST_LIFETIME_S, LIFETIME_S)
        stream = Stream(connection, handoff.principal, overview=handoff.overview, until=until)
        if not self._open.add(stream):
            self._refused()
            with connection, suppress(OSError):
                connection.send(handoff.refusal)
            return
        self._selector.register(connection, selectors.EVENT_READ, stream)
        self._schedule(stream, now)
        self._send(stream, _HEAD + _RETRY % self._choose_retry_ms(stream))
        if handoff.last_event_id:
            self._catch_up(stream, handoff.last_event_id)
        if stream.overview:
            self._overview_wanted()

    def _choose_retry_ms(self, stream: Stream) -> int:
        """Return how long a page waits after a break. A restart breaks all streams at the same moment."""
        crowd = max(0, len(self._open) - AT_ONCE) if stream.is_resident else 0
        return _RETRY_MS + int(_random.uniform(0, crowd / PAGES_PER_S) * 1000)

    def _catch_up(self, stream: Stream, event_id: str) -> None:
        """Send what a page has missed since its last stream ended."""
        missed = self._recent.list_after(event_id)
        if missed is None:
            self._phones.add(stream, _READ_AGAIN)
        for change in missed or ():
            self._tell(stream, change)

    def _send_change(self, change: AnyChange) -> None:
        if not isinstance(change, AccountChange):
            self._recent.add(change, now=self._monotonic())
        for stream in self._open.find_candidates(change):
            if not isinstance(change, AccountChange):
                self._tell(stream, change)
            elif change.outdates(stream.principal):
                self._end(stream)

    def _tell(self, stream: Stream, change: News) -> None:
        """Send a change if it concerns a page. Changes that go to many pages are rate-limited."""
        if not concerns(stream.principal, change):
            return
        if stream.is_resident and not isinstance(change, Change):
            self._phones.add(stream, encode_change(change))
        elif isinstance(change, Change) and may_be_withheld(stream.principal, change):
            self._send(stream, _READ_AGAIN)
        elif stream.is_resident or stream.is_responder or isinstance(change, NewMessage):
            self._send(stream, encode_change(change))
        else:
            self._desks.add(stream, encode_change(change))

    def _send_overview(self, overview: bytes) -> None:
        for stream in self._open.list_cockpits():
            # Who has not read the last one gets a later one.
            if not stream.unread:
                self._send(stream, overview)

    def _send(self, stream: Stream, data: bytes) -> None:
        """Buffer data for a stream and try to send it; close the stream if its client is too far behind."""
        if stream not in self._open:
            return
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

    def _schedule(self, stream: Stream, now: float) -> None:
        heapq.heappush(self._due, (min(now + _HEARTBEAT_S, stream.until), next(self._numbers), stream))

    def _expire_and_heartbeat(self) -> None:
        """End old streams, and send heartbeats to the others, which detect broken connections."""
        now = self._monotonic()
        while self._due and self._due[0][0] <= now:
            *_, stream = heapq.heappop(self._due)
            if stream.until <= now:
                self._expire(stream)
            elif stream in self._open:
                self._send(stream, _HEARTBEAT)
                self._schedule(stream, now)

    def _expire(self, stream: Stream) -> None:
        """End an old stream. A resident's page gets an event id, so that it can resume without a reload."""
        if stream.is_resident:
            event_id = _BEHIND if self._phones.drop(stream) else self._recent.last_id
            self._send(stream, _ENDING % event_id.encode())
        self._end(stream)

    def _end(self, stream: Stream) -> None:
        """Close a stream whose page should come back soon."""
        self._send(stream, _RETRY % _RETRY_MS)
        self._close_stream(stream)

    def _close_stream(self, stream: Stream) -> None:
        """Close a stream and stop tracking it."""
        self._phones.drop(stream)
        self._desks.drop(stream)
        if stream in self._open:
            self._open.remove(stream)
            self._selector.unregister(stream.connection)
            stream.connection.close()
