"""Background load: open cockpits, and one report per second."""

import selectors
import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime

from demo.http_client import Client
from ops.ports import LOOPBACK
from services.registry.demo import PASSWORD
from tools.bench.participants import make_photo

WORKER, GRID, CATEGORY = "worker-c01-g01", "c01-g01", "0202"
_REQUEST = (
    "GET /api/v1/changes?overview=true HTTP/1.1\r\n"
    f"Host: {LOOPBACK}\r\nAuthorization: Bearer {{token}}\r\nAccept: text/event-stream\r\n\r\n"
)


class Pages:
    """Simulated cockpit pages, each a connection that reads the cockpit's updates."""

    def __init__(self) -> None:
        self._selector = selectors.DefaultSelector()

    def open(self, port: int, token: str) -> None:
        """Open one more connection."""
        connection = socket.create_connection((LOOPBACK, port))
        connection.sendall(_REQUEST.format(token=token).encode())
        connection.setblocking(False)  # noqa: FBT003 - its only form
        self._selector.register(connection, selectors.EVENT_READ)

    def read_for(self, seconds: float) -> None:
        """Read updates for `seconds`."""
        until = time.monotonic() + seconds
        while (left := until - time.monotonic()) > 0:
            for key, _ in self._selector.select(left):
                key.fileobj.recv(2**16)  # type: ignore[union-attr]

    def close(self) -> None:
        """Disconnect all."""
        for key in list(self._selector.get_map().values()):
            key.fileobj.close()  # type: ignore[union-attr]
        self._selector.close()


@contextmanager
def open_cockpits(port: int, number: int) -> Iterator[None]:
    """Keep `number` cockpits open, and report a case every second, until the block ends."""
    ended = threading.Event()
    with ExitStack() as stack:
        client = stack.enter_context(closing(Client(LOOPBACK, port)))
        pages = stack.enter_context(closing(Pages()))
        report = _make_reporter(client)
        inspector = _sign_in(client, "inspector")
        for _ in range(number):
            pages.open(port, inspector)

        def work() -> None:
            while not ended.is_set():
                report()
                pages.read_for(1.0)

        thread = threading.Thread(target=work, daemon=True)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()


def _sign_in(client: Client, login: str) -> str:
    return str(client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})["token"])


def _make_reporter(client: Client) -> Callable[[], None]:
    """Upload a photo, and return a function that reports one case with it."""
    worker = _sign_in(client, WORKER)
    photo = client.upload("/api/v1/media", "lamp.jpg", make_photo(), token=worker)["media_id"]

    def report() -> None:
        said = {
            "grid": GRID,
            "category": CATEGORY,
            "text": "路灯不亮, 请维修。",
            "occurred_at": datetime.now(UTC).isoformat(),
            "channel": "app",
            "separate": True,
            "evidence": [photo],
        }
        client.post("/api/v1/cases", said, token=worker)

    return report
