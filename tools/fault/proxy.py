"""A TCP proxy between a process and its server that simulates the faults of a network link."""

import contextlib
import socket
import struct
import time
from collections import deque
from collections.abc import Iterable, Iterator
from functools import partial
from urllib.parse import urlsplit, urlunsplit

from ops.ports import LOOPBACK, pick_free
from tools.fault.event_loop import READABLE, WRITABLE, EventLoop

_RESET = struct.pack("ii", 1, 0)
_MAX_HELD_BYTES = 2**20
_READ_BYTES = 2**16


class _Pipe:
    """One direction of a connection. `chunks` has the bytes that wait, each with the time when it is due."""

    def __init__(self, source: socket.socket, sink: socket.socket) -> None:
        self.source, self.sink = source, sink
        self.chunks: deque[tuple[float, bytes]] = deque()
        self.held_bytes = 0
        self.is_over = False  # its source has closed the connection
        self.is_cut = False  # its sink has been closed already, and receives nothing more
        self.is_blocked = False  # the buffer of its sink is full

    def put(self, data: bytes, due: float) -> None:
        """Queue bytes to be written at the time `due`, unless the pipe is cut."""
        if not self.is_cut:
            self.chunks.append((due, data))
            self.held_bytes += len(data)

    def write(self) -> None:
        """Write the queued bytes that are due. Raises: OSError."""
        self.is_blocked = False
        while self.chunks and self.chunks[0][0] <= time.monotonic():
            due, data = self.chunks.popleft()
            try:
                written = self.sink.send(data)
            except BlockingIOError:
                written = 0
            self.held_bytes -= written
            if written < len(data):
                self.chunks.appendleft((due, data[written:]))
                self.is_blocked = True
                return

    def cut(self) -> None:
        """Discard the queued bytes and all later ones."""
        self.is_cut = True
        self.chunks.clear()
        self.held_bytes = 0


class _Connection:
    """A client, its server, and the two pipes between them."""

    def __init__(self, near: socket.socket, far: socket.socket) -> None:
        self.ends = (near, far)
        self.up, self.down = _Pipe(near, far), _Pipe(far, near)
        self.pipes = (self.up, self.down)
        self.is_stalled = False

    def close(self, *, reset: bool = False) -> None:
        for end in self.ends:
            if reset:
                end.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, _RESET)
            end.close()


class Proxy:
    """A TCP proxy that forwards bytes in the thread of an event loop, and injects network faults.

    `black_hole` holds back all bytes; connections stay open, and new connections are accepted but get no
    data. `stall_on` and `stall_after` hold back the bytes of a single connection permanently. `delay` delays
    every byte. `reset` resets all connections. `half_close` closes them towards the client. `refuse` resets
    them and accepts no new connections. `restore` ends these faults.
    """

    def __init__(self, target_url: str, loop: EventLoop | None = None, *, taken: Iterable[int] = ()) -> None:
        self._target = urlsplit(target_url)
        self.port = pick_free(taken)
        self.connections = 0
        self._open: list[_Connection] = []
        self._listener: socket.socket | None = None
        self._is_holding = False
        self._delay_s = 0.0
        self._pattern = b""
        self._budget: int | None = None
        self._loop, self._owns_loop = loop or EventLoop(), loop is None
        self._loop.run(self._listen)

    @property
    def url(self) -> str:
        """The target's URL through this proxy."""
        user = self._target.netloc.rpartition("@")[0]
        return urlunsplit(self._target._replace(netloc=f"{user}@{LOOPBACK}:{self.port}"))

    def black_hole(self) -> None:
        """Hold back all bytes."""
        self._loop.run(lambda: self._set_holding(holding=True))

    def stall_on(self, pattern: bytes) -> None:
        """Stall the next connection whose client sends these bytes."""
        self._pattern = pattern

    def stall_after(self, count: int) -> None:
        """Forward `count` more bytes from the server, then stall the connection that exceeds this count."""
        self._budget = count

    def delay(self, seconds: float) -> None:
        """Delay every byte, in each direction."""
        self._delay_s = seconds

    def reset(self) -> None:
        """Reset every connection, as a restarted router does."""
        self._loop.run(self._reset)

    def half_close(self) -> None:
        """Close every connection towards its client, and leave it open towards the server."""
        self._loop.run(self._half_close)

    def refuse(self) -> None:
        """Reset every connection and accept no new ones."""
        self._loop.run(self._stop_listening)
        self._loop.run(self._reset)

    def restore(self) -> None:
        """End every fault; bytes that were held back are sent first."""
        self._delay_s, self._pattern, self._budget = 0.0, b"", None
        self._loop.run(lambda: self._set_holding(holding=False))
        self._loop.run(self._listen)

    def close(self) -> None:
        """Close the proxy and all connections."""
        self.refuse()
        if self._owns_loop:
            self._loop.close()

    def _listen(self) -> None:
        if self._listener is None:
            self._listener = socket.create_server((LOOPBACK, self.port))
            self._listener.settimeout(0)
            self._loop.watch(self._listener, READABLE, lambda _event: self._accept())

    def _stop_listening(self) -> None:
        if self._listener is not None:
            self._loop.unwatch(self._listener)
            self._listener.close()
            self._listener = None

    def _set_holding(self, *, holding: bool) -> None:
        self._is_holding = holding
        for each in tuple(self._open):
            self._flush(each)

    def _reset(self) -> None:
        for each in tuple(self._open):
            self._drop_connection(each, reset=True)

    def _half_close(self) -> None:
        for each in tuple(self._open):
            with contextlib.suppress(OSError):
                each.down.cut()
                each.down.sink.shutdown(socket.SHUT_WR)

    def _drop_connection(self, each: _Connection, *, reset: bool = False) -> None:
        self._open.remove(each)
        for end in each.ends:
            self._loop.unwatch(end)
        each.close(reset=reset)

    def _accept(self) -> None:
        assert self._listener is not None
        try:
            near, _ = self._listener.accept()
        except BlockingIOError:
            return
        self.connections += 1
        far = socket.socket()
        for end in (near, far):
            end.settimeout(0)
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        # If nothing listens there, the first event of this socket reports it.
        far.connect_ex((self._target.hostname or LOOPBACK, self._target.port or 0))
        self._open.append(_Connection(near, far))
        self._watch(self._open[-1])

    def _watch(self, each: _Connection) -> None:
        """Register the socket events that a connection waits for; none while its bytes are held back."""
        for source_of, sink_of in (each.pipes, each.pipes[::-1]):
            if self._is_holding or each.is_stalled:
                self._loop.unwatch(source_of.source)
                continue
            mask = 0 if source_of.is_over or source_of.held_bytes > _MAX_HELD_BYTES else READABLE
            mask |= WRITABLE if sink_of.is_blocked else 0
            self._loop.watch(source_of.source, mask, partial(self._handle_socket_event, each, source_of))

    def _handle_socket_event(self, each: _Connection, pipe: _Pipe, event: int) -> None:
        """Handle an event on the socket that `pipe` reads from and the opposite pipe writes to."""
        try:
            is_readable_or_broken = event & ~WRITABLE
            if is_readable_or_broken:
                if pipe.is_over:
                    # After its end a socket is not watched for reading, so this is an error or a hang-up.
                    raise ConnectionResetError
                self._read(each, pipe)
        except OSError:
            self._drop_connection(each)
            return
        if event & WRITABLE or pipe.chunks or pipe.is_over or each.is_stalled:
            self._flush(each)

    def _read(self, each: _Connection, pipe: _Pipe) -> None:
        try:
            data = pipe.source.recv(_READ_BYTES)
        except BlockingIOError:
            return
        if not data:
            pipe.is_over = True
            return
        if pipe is each.up and self._pattern and self._pattern in data:
            self._pattern, each.is_stalled = b"", True
            return
        if pipe is each.down and self._budget is not None:
            data = self._apply_byte_budget(each, data)
        pipe.put(data, time.monotonic() + self._delay_s)
        if not (self._delay_s or pipe.is_blocked):
            pipe.write()

    def _apply_byte_budget(self, each: _Connection, data: bytes) -> bytes:
        """Return the bytes that `stall_after` still allows; stall the connection if more arrived."""
        budget = self._budget or 0
        if len(data) > budget:
            self._budget, each.is_stalled = None, True
            return data[:budget]
        self._budget = budget - len(data)
        return data

    def _flush(self, each: _Connection) -> None:
        """Write what is due, schedule the rest, and close the connection if it has ended."""
        if each not in self._open:
            return
        if not (self._is_holding or each.is_stalled):
            try:
                for pipe in each.pipes:
                    pipe.write()
                    if pipe.chunks and not pipe.is_blocked:
                        self._loop.call_at(pipe.chunks[0][0], pipe.sink, lambda: self._flush(each))
            except OSError:
                self._drop_connection(each)
                return
            if any(pipe.is_over and not pipe.chunks for pipe in each.pipes):
                self._drop_connection(each)
                return
        self._watch(each)


@contextlib.contextmanager
def run_proxy(target_url: str) -> Iterator[Proxy]:
    """Run a proxy, and close it afterwards."""
    proxy = Proxy(target_url)
    try:
        yield proxy
    finally:
        proxy.close()
