"""`./qiaotou bench tickets`: the hotline checks and imports the city's tickets, while others report.

A file of a tenth of the rows comes first, to show how the cost grows with the file.
"""

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from threading import Event

import msgspec

from chassis.local_time import to_local_day
from demo.http_client import Client
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.runtime.status import list_components
from services.registry.demo import HOME_GRID, PASSWORD
from tools.bench import cpu
from tools.bench.benchmark import Options, Row
from tools.bench.cells import run_new_cell
from tools.bench.generated.tickets import make_tickets, make_workbook

TICKETS, GOAL_GROWTH, GOAL_REPORT_S = 2_000, 12.0, 2.0
_API = "/api/v1"
_WARM_UP, _TIMEOUT_S, _BETWEEN_REPORTS_S = 50, 180.0, 0.5


class Import(msgspec.Struct, frozen=True, kw_only=True):
    """One file, checked and then imported: how long that took, and the CPU of all the cell's processes."""

    tickets: int
    seconds: float
    cpu_s: float


class TicketFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The imports of a short and a long file, and the slowest report of a case during a third import."""

    short: Import
    long: Import
    slowest_report_s: float

    @property
    def growth(self) -> float:
        """How many times the CPU of the short file the long one takes."""
        return self.long.cpu_s / self.short.cpu_s

    @property
    def meets_goals(self) -> bool:
        """Whether the import is linear, and lets others report."""
        return self.growth <= GOAL_GROWTH and self.slowest_report_s < GOAL_REPORT_S


def measure(cell: Cell) -> TicketFigures:
    """Import files of new tickets, half of which name a community."""
    _import(cell, _WARM_UP, prefix="A")
    short, long = _import(cell, TICKETS // 10, prefix="B"), _import(cell, TICKETS, prefix="C")
    done = Event()
    with ThreadPoolExecutor(1) as pool:
        slowest = pool.submit(_time_slowest_report, cell, done)
        try:
            _import(cell, TICKETS, prefix="D")
        finally:
            done.set()
    return TicketFigures(short=short, long=long, slowest_report_s=slowest.result())


def run(options: Options) -> Iterator[Row]:
    """Measure the imports in a new cell."""
    with run_new_cell("tickets", options.display) as cell, options.display.stage("Tickets are imported"):
        found = measure(cell)
    yield Row(
        f"{found.long.tickets:,} of the city's tickets, checked and imported",
        f"{found.long.seconds:.1f} s, {found.long.cpu_s:.1f} s of CPU, "
        f"{found.growth:.1f} times that of a tenth; slowest report {found.slowest_report_s:.1f} s",
        not found.meets_goals,
    )


def _sign_in(cell: Cell) -> closing[Client]:
    client = Client(LOOPBACK, cell.ports["gateway"], retry_for_s=30, timeout_s=_TIMEOUT_S)
    client.token = client.post(f"{_API}/sessions", {"login": "hotline", "password": PASSWORD})["token"]
    return closing(client)


def _time_slowest_report(cell: Cell, done: Event) -> float:
    slowest, report = 0.0, {"grid": HOME_GRID, "text": "路灯不亮，请维修。", "channel": "hotline"}
    with _sign_in(cell) as client:
        while not done.wait(_BETWEEN_REPORTS_S):
            begun = time.monotonic()
            client.post(f"{_API}/cases", report | {"occurred_at": datetime.now(UTC).isoformat()})
            slowest = max(slowest, time.monotonic() - begun)
    return slowest


def _import(cell: Cell, tickets: int, *, prefix: str) -> Import:
    """Check and import a file of new tickets, whose numbers start with `prefix`. Raises: OperatorError.

    Every second ticket has no address. One upload may import only a part, so it is repeated until none is
    left.
    """
    pids = {each.name: each.pid for each in list_components(cell) if each.pid}
    path = f"{_API}/city-tickets/imports"
    imported, left = 0, tickets
    with _sign_in(cell) as client:
        communities = client.get(f"{_API}/reference/places?tier=community")["items"]
        addresses = [address for each in communities for address in (each["name_zh"], "")]
        rows = make_tickets(tickets, addresses, prefix=prefix, day=to_local_day(datetime.now(UTC)))
        content = make_workbook(rows)
        before, begun = cpu.measure_seconds(pids), time.monotonic()
        client.upload(path, "12345.xlsx", content, dry_run="true")
        while left:
            report = client.upload(path, "12345.xlsx", content)
            imported, left = imported + report["new"], report["left"]
        seconds, after = time.monotonic() - begun, cpu.measure_seconds(pids)
    if imported != tickets:
        raise OperatorError(f"{imported} of {tickets} tickets went in: {report['faults'][:3]}")
    return Import(tickets=tickets, seconds=seconds, cpu_s=sum(after[name] - before[name] for name in pids))
