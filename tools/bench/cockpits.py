"""`python -m tools.bench.cockpits`: measures the CPU cost of open cockpits at one report per second."""

import selectors
import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path

import click
from rich.console import Console

from demo.http_client import Client
from ops.cell import DEFAULT_FOLDER, Cell
from ops.ports import LOOPBACK
from ops.runtime.status import list_components
from services.registry.demo import PASSWORD
from tools.bench import cpu
from tools.bench.participants import make_photo

SECONDS, SETTLING_S = 10, 3.0
# The machine's speed changes by more than the cockpits cost, so turns without and with them alternate.
_TURNS = (False, True, True, False) * 2
WORKER, GRID, CATEGORY = "worker-c01-g01", "c01-g01", "0202"
_REQUEST = (
    "GET /api/v1/changes?overview=true HTTP/1.1\r\n"
    f"Host: {LOOPBACK}\r\nAuthorization: Bearer {{token}}\r\nAccept: text/event-stream\r\n\r\n"
)


class Pages:
    """Simulated cockpit pages, each a connection that reads the cockpit's updates."""

    def __init__(self) -> None:
        self._selector = selectors.DefaultSelector()
        self.overviews = 0

    def open(self, port: int, token: str) -> None:
        """Open one more connection."""
        connection = socket.create_connection((LOOPBACK, port))
        connection.sendall(_REQUEST.format(token=token).encode())
        connection.setblocking(False)  # noqa: FBT003 - its only form
        self._selector.register(connection, selectors.EVENT_READ)

    def read_for(self, seconds: float) -> None:
        """Read and count updates for `seconds`."""
        until = time.monotonic() + seconds
        while (left := until - time.monotonic()) > 0:
            for key, _ in self._selector.select(left):
                self.overviews += key.fileobj.recv(2**16).count(b"event: overview")  # type: ignore[union-attr]

    def close(self) -> None:
        """Disconnect all."""
        for key in list(self._selector.get_map().values()):
            key.fileobj.close()  # type: ignore[union-attr]
        self._selector.close()


@contextmanager
def open_cockpits(port: int, number: int) -> Iterator[Pages]:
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
            yield pages
        finally:
            ended.set()
            thread.join()


@click.command()
@click.option("--cell", "folder", default=DEFAULT_FOLDER, type=click.Path(path_type=Path), help="Its folder.")
@click.option("--pages", "number", default=500, help="How many cockpits are open.")
def main(folder: Path, number: int) -> None:
    """Measure a running demo cell, alternating between no open cockpits and many."""
    cell = Cell(folder)
    pids = {each.name: each.pid for each in list_components(cell) if each.pid}
    port = cell.ports["gateway"]
    spent: dict[bool, list[float]] = {False: [], True: []}
    overviews = 0
    with closing(Client(LOOPBACK, port)) as client:
        report, inspector = _make_reporter(client), _sign_in(client, "inspector")
        for is_watched in _TURNS:
            with closing(Pages()) as pages:
                for _ in range(number * is_watched):
                    pages.open(port, inspector)
                pages.read_for(SETTLING_S)
                pages.overviews = 0
                with _record_cpu(pids, spent[is_watched]):
                    for _ in range(SECONDS):
                        report()
                        pages.read_for(1.0)
                overviews += pages.overviews
    watched_s = SECONDS * len(spent[True])
    share = (sum(spent[True]) - sum(spent[False])) / watched_s
    Console(highlight=False).print(
        f"{number} open cockpits cost [bold]{share:.1%} of a core[/bold]; "
        f"each got {overviews / number:.0f} overviews in {watched_s} s"
    )


@contextmanager
def _record_cpu(pids: dict[str, int], spent: list[float]) -> Iterator[None]:
    """Append to `spent` the CPU seconds that the cell uses within the `with` block."""
    before = sum(cpu.measure_seconds(pids).values()) - cpu.measure_seconds({})["load"]
    yield
    spent.append(sum(cpu.measure_seconds(pids).values()) - cpu.measure_seconds({})["load"] - before)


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


if __name__ == "__main__":
    main()
