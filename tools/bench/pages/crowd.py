"""Open pages that send what the web client sends, over HTTP/1.1 and TLS."""

import http.client
import random
import selectors
import socket
import ssl
import threading
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from http import HTTPStatus

from gateway.live.streams import LIFETIME_S, SHORTEST_LIFETIME_S
from ops.ports import LOOPBACK

# What a resident's home page and a clerk's to-do list read.
_ME, _INCIDENTS, _UNREAD = "/me", "/incidents/public?place={grid}", "/messages?everything=true&limit=1"
_HOME = (
    *(_ME, _INCIDENTS, _UNREAD, "/announcements", "/cases?mine=true&limit=20", "/me/offices"),
    *("/me/votes?limit=20", "/me/elections", "/watches", "/hearings?community={community}"),
)
_DESK = (_ME, _UNREAD, "/desks/todos?limit=50")
# The mean intervals of a page that has been open for a while.
_RENEWAL_S = (SHORTEST_LIFETIME_S + LIFETIME_S) / 2
_INCIDENTS_S, _DESK_POLL_S, _PHONE_POLL_S = 80.0, 60.0, 480.0
_DEBOUNCE_S, _TICK_S, _TIMEOUT_S = 0.4, 0.05, 30.0
_OPENING_AT_ONCE, _ACTIVE_AT_ONCE = 8, 200


@dataclass(eq=False)
class Page:
    """Somebody's page, which connects from `address`."""

    token: str
    address: str
    community: str
    grid: str | None
    is_desk: bool
    stream: ssl.SSLSocket | None = None
    is_busy: bool = False


class Crowd:
    """Holds the streams of pages, and makes their requests.

    Streams are renewed at the rate of pages that were opened long ago, not five minutes from now.
    """

    def __init__(self, port: int, tls: ssl.SSLContext) -> None:
        self._port, self._tls = port, tls
        self._pages: list[Page] = []
        self._selector = selectors.DefaultSelector()
        self._lock = threading.Lock()
        # Connections for the reads of desks (True) and of phones, with the time of their last use.
        self._idle: dict[bool, list[tuple[float, http.client.HTTPSConnection]]] = {True: [], False: []}
        self._counts: Counter[str] = Counter()

    def count_streams(self, *, of_desks: bool = False) -> int:
        """Return how many pages have a stream."""
        return sum(page.stream is not None for page in self._pages if page.is_desk or not of_desks)

    def open(self, pages: Sequence[Page]) -> None:
        """Let more pages ask for a stream."""
        self._pages += pages
        with ThreadPoolExecutor(_OPENING_AT_ONCE) as pool:
            list(pool.map(self._connect, pages))

    def run(self, seconds: float) -> Counter[str]:
        """Be active for a while; count `requests`, those that `failed`, and streams that were `lost`."""
        self._counts = Counter()
        phones = [page for page in self._pages if not page.is_desk]
        desks = [page for page in self._pages if page.is_desk]
        routines = [
            ([page for page in self._pages if page.stream], _RENEWAL_S, self._renew),
            (phones, _INCIDENTS_S, self._read_incidents),
            ([page for page in phones if not page.stream], _PHONE_POLL_S, self._poll),
            ([page for page in desks if not page.stream], _DESK_POLL_S, self._poll),
        ]
        began = time.monotonic()
        due = [
            (at, page, action)
            for pages, every_s, action in routines
            for page in pages
            if (at := random.uniform(0, every_s)) < seconds
        ]
        due.sort(key=lambda each: -each[0])
        with ThreadPoolExecutor(_ACTIVE_AT_ONCE) as pool:
            tasks = []
            while (elapsed := time.monotonic() - began) < seconds:
                while due and due[-1][0] <= elapsed:
                    _, page, action = due.pop()
                    tasks.append(pool.submit(action, page))
                tasks += [pool.submit(self._follow_change, page) for page in self._receive()]
                time.sleep(_TICK_S)
            for task in tasks:
                task.result()
        return self._counts

    def close(self) -> None:
        """Close all streams."""
        for page in self._pages:
            self._disconnect(page)
        for _, connection in self._idle[True] + self._idle[False]:
            connection.close()
        self._selector.close()

    def _receive(self) -> list[Page]:
        """Read the streams, and return the pages that have to read again."""
        changed, ended = [], []
        with self._lock:
            for key, _ in self._selector.select(0):
                page = key.data
                try:
                    data = page.stream.recv(2**16)
                except ssl.SSLWantReadError:
                    continue
                except OSError:
                    data = b""
                if not data:
                    ended.append(page)
                elif b"data:" in data and not page.is_busy:
                    page.is_busy = True
                    changed.append(page)
        for page in ended:
            self._count("lost")
            self._disconnect(page)
        return changed

    def _follow_change(self, page: Page) -> None:
        time.sleep(_DEBOUNCE_S)
        page.is_busy = False
        self._read(page, (_DESK if page.is_desk else _HOME)[1:])

    def _renew(self, page: Page) -> None:
        self._disconnect(page)
        self._connect(page)
        self._read(page, _DESK if page.is_desk else [_ME])

    def _read_incidents(self, page: Page) -> None:
        self._read(page, [_INCIDENTS])

    def _poll(self, page: Page) -> None:
        self._connect(page)
        self._read(page, _DESK if page.is_desk else _HOME)

    def _connect(self, page: Page) -> None:
        """Ask for a stream. The page stays without one if it is refused."""
        request = f"GET /api/v1/changes HTTP/1.1\r\nHost: {LOOPBACK}\r\nAuthorization: Bearer {page.token}"
        try:
            plain = socket.create_connection((LOOPBACK, self._port), _TIMEOUT_S, (page.address, 0))
            plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            stream = self._tls.wrap_socket(plain, server_hostname=LOOPBACK)
        except OSError:
            return
        try:
            stream.sendall(f"{request}\r\n\r\n".encode())
            is_open = stream.recv(4096).startswith(b"HTTP/1.1 200")
        except OSError:
            is_open = False
        if not is_open:
            stream.close()
            return
        stream.settimeout(0)
        with self._lock:
            page.stream = stream
            self._selector.register(stream, selectors.EVENT_READ, page)

    def _disconnect(self, page: Page) -> None:
        with self._lock:
            if page.stream is not None:
                self._selector.unregister(page.stream)
                page.stream.close()
                page.stream = None

    def _read(self, page: Page, paths: Sequence[str]) -> None:
        connection = self._borrow_connection(page)
        headers = {"Authorization": f"Bearer {page.token}", "Accept-Encoding": "gzip"}
        for path in paths:
            self._count("requests")
            try:
                address = path.format(community=page.community, grid=page.grid)
                connection.request("GET", f"/api/v1{address}", None, headers)
                with connection.getresponse() as response:
                    response.read()
            except OSError, http.client.HTTPException:
                self._count("failed")
                connection.close()
            else:
                if response.status != HTTPStatus.OK:
                    self._count("failed")
        self._idle[page.is_desk].append((time.monotonic(), connection))

    def _borrow_connection(self, page: Page) -> http.client.HTTPSConnection:
        """Return a connection for reads. A browser needs no handshake for them: HTTP/2 has the stream's."""
        try:
            used_at, connection = self._idle[page.is_desk].pop()
        except IndexError:
            source = (page.address, 0)
            return http.client.HTTPSConnection(
                LOOPBACK, self._port, timeout=_TIMEOUT_S, source_address=source, context=self._tls
            )
        if time.monotonic() - used_at > _TIMEOUT_S:
            # The proxy may have closed it. The next request connects again.
            connection.close()
        return connection

    def _count(self, what: str) -> None:
        with self._lock:
            self._counts[what] += 1
