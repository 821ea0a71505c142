"""A slow network between a browser and a server on this machine.

The browser's own throttling leaves out the service worker and the opening of connections. Here, all of them
share one line.
"""

import asyncio
import socket
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress

from ops.ports import LOOPBACK

_PACKET_BYTES = 1460


class _Direction:
    """One direction of a line. It carries one packet at a time, and is busy until the time `_free_at`."""

    def __init__(self, *, kbit_per_s: float, delay_s: float) -> None:
        self._bytes_per_s = kbit_per_s * 1000 / 8
        self._delay_s = delay_s
        self._free_at = 0.0

    async def carry(self, source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
        """Pass on what one connection sends, until it ends."""
        loop = asyncio.get_running_loop()
        with suppress(ConnectionError):
            while packet := await source.read(_PACKET_BYTES):
                starts_at = max(self._free_at, loop.time())
                self._free_at = starts_at + len(packet) / self._bytes_per_s
                loop.call_at(self._free_at + self._delay_s, _deliver, packet, target)
                # A connection queues one packet at a time, so that connections take turns.
                await asyncio.sleep(starts_at - loop.time())
        # The last packets must arrive before the connection is closed.
        await asyncio.sleep(max(0, self._free_at - loop.time()) + 2 * self._delay_s)
        target.close()


def _deliver(packet: bytes, target: asyncio.StreamWriter) -> None:
    if not target.is_closing():
        target.write(packet)


@contextmanager
def open_slow_line(port: int, *, kbit_per_s: float, round_trip_s: float) -> Iterator[int]:
    """Yield a port that leads to `port` at this speed each way. A new connection costs one round trip."""
    up, down = (_Direction(kbit_per_s=kbit_per_s, delay_s=round_trip_s / 2) for _ in range(2))

    async def connect(from_browser: asyncio.StreamReader, to_browser: asyncio.StreamWriter) -> None:
        with closing(to_browser):
            await asyncio.sleep(round_trip_s)
            # Nagle's algorithm would hold small packets back.
            to_browser.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            from_server, to_server = await asyncio.open_connection(LOOPBACK, port)
            with closing(to_server):
                await asyncio.gather(up.carry(from_browser, to_server), down.carry(from_server, to_browser))

    has_ended = threading.Event()

    async def serve(listener: socket.socket) -> None:
        server = await asyncio.start_server(connect, sock=listener)
        with closing(server):
            await asyncio.to_thread(has_ended.wait)

    # Playwright runs an event loop of its own in the calling thread.
    with socket.create_server((LOOPBACK, 0)) as listener, ThreadPoolExecutor(1) as thread:
        serving = thread.submit(asyncio.run, serve(listener))
        try:
            yield listener.getsockname()[1]
        finally:
            has_ended.set()
            serving.result()
