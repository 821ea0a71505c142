"""`python -m tools.bench.storage`: measures database sizes after pruning, and latencies as the data grows."""

import statistics
import time
from collections.abc import Callable, Sequence
from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import click
import psycopg
from rich.console import Console
from rich.table import Table

from chassis.data.engine import Database
from chassis.pruning import prune
from contracts.streams import STREAMS
from demo.http_client import Client
from ops.cell import DEFAULT_FOLDER, Cell
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.runtime.mode import refuse_production
from ops.servers.servers import Servers
from services.registry.demo import PASSWORD
from services.retention import delete_old
from tools.bench.loop import Loops
from tools.bench.participants import DEPARTMENT, GRIDS, Participants, sign_in_participants

_SIZES = """
SELECT relname, pg_total_relation_size(oid) FROM pg_class
WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace
"""
_CLOSED = "SELECT count(*) FROM cases WHERE state = 'archived'"
_BATCH_SIZE, _IN_FLIGHT = 5000, 384
_WITHIN_S, _RETRY_FOR_S = 36_000.0, 3600.0
# Notify and governance take their events up to four seconds later.
_SETTLED_AFTER_S = 10.0
_REPEATS = 21
_SHOWN_KB = 0.1
_PATHS = {
    "newest cases": "/api/v1/cases",
    "cases to check": f"/api/v1/cases?state=answered&grid={GRIDS[0]}",
    "figures": "/api/v1/figures",
}


class Reading(NamedTuple):
    """One measurement of the stored data.

    `cases` is the number of closed cases. `sizes` has each table's size in KB, with its indexes. `times` are
    in milliseconds.
    """

    cases: int
    sizes: dict[str, float]
    times: dict[str, float]


@click.command()
@click.option("--cell", "folder", default=DEFAULT_FOLDER, type=click.Path(path_type=Path), help="Its folder.")
@click.option(
    "--cases",
    "marks",
    type=int,
    multiple=True,
    default=(3000, 6000),
    show_default=True,
    help="Measure when the cell has so many closed cases; give it several times.",
)
def main(folder: Path, marks: Sequence[int]) -> None:
    """Close cases in a running cell, prune it, and measure the remaining data."""
    cell = Cell(folder)
    refuse_production(cell, "benchmarks, which fill it with invented cases")
    urls = {service: Servers(cell).databases.url(service) for service in STREAMS}
    port = cell.ports["gateway"]
    participants = sign_in_participants(LOOPBACK, port, PASSWORD, read_settings(cell, DEPARTMENT))
    readings: list[Reading] = []
    for mark in sorted(set(marks)):
        while (missing := mark - _count_closed(urls["intake"])) > 0:
            _close_cases(port, participants, min(missing, _BATCH_SIZE))
        time.sleep(_SETTLED_AFTER_S)
        times = _prune_and_time(urls) | _time_requests(port, participants)
        readings.append(Reading(_count_closed(urls["intake"]), _measure_table_sizes_kb(urls), times))
        Console(highlight=False).print(build_table(readings))


def build_table(readings: Sequence[Reading]) -> Table:
    """Return a table with a column for each reading; the slope is the growth per case between readings."""
    shown = Table("closed cases", *(f"{each.cases:,}" for each in readings))
    last = readings[-1]
    for name, size in sorted(last.sizes.items(), key=lambda each: -each[1]):
        if size / last.cases >= _SHOWN_KB:
            shown.add_row(name, *(f"{each.sizes[name] / each.cases:.1f}" for each in readings))
    totals = [(each.cases, sum(each.sizes.values())) for each in readings]
    shown.add_row("KB a case", *(f"{size / cases:.1f}" for cases, size in totals), style="bold")
    slopes = [
        f"{(size - earlier) / (cases - fewer):.1f}" if cases > fewer else ""
        for (fewer, earlier), (cases, size) in pairwise(totals)
    ]
    shown.add_row("slope", "", *slopes, style="bold")
    for name in last.times:
        shown.add_row(f"{name}, ms", *(f"{each.times[name]:.1f}" for each in readings))
    return shown


def _count_closed(url: str) -> int:
    with closing(psycopg.connect(url, autocommit=True)) as connection:
        ((count,),) = connection.execute(_CLOSED)
    return int(count)


def _close_cases(port: int, participants: Participants, cases: int) -> None:
    loops = Loops(LOOPBACK, port, participants, total=cases, in_flight=_IN_FLIGHT, retry_for_s=_RETRY_FOR_S)
    tally = loops.run(within_s=_WITHIN_S)
    if not tally.ended:
        raise click.ClickException(f"No case was closed: {tally.errors[:3]}")


def _prune_and_time(urls: dict[str, str]) -> dict[str, float]:
    """Delete expiring data; return how long the hourly and the nightly job take afterwards."""
    databases = {service: Database(url, source=service, pool_size=1) for service, url in urls.items()}

    def hourly(kept: timedelta) -> None:
        for service in databases:
            prune(service, databases, events_kept=kept, department_messages_kept=kept)

    def nightly() -> None:
        for database in databases.values():
            delete_old(database, now=datetime.now(UTC))

    hourly(timedelta())
    for url in urls.values():
        with closing(psycopg.connect(url, autocommit=True)) as connection:
            # Gives the free space back, which a running cell would fill again.
            connection.execute("VACUUM (FULL, ANALYZE)")
    times = {
        "pruning": _measure_median_ms(partial(hourly, timedelta(days=1))),
        "nightly jobs": _measure_median_ms(nightly),
    }
    for database in databases.values():
        database.close()
    return times


def _time_requests(port: int, participants: Participants) -> dict[str, float]:
    with closing(Client(LOOPBACK, port, participants.archivist, retry_for_s=_RETRY_FOR_S)) as client:
        return {name: _measure_median_ms(partial(client.get, path)) for name, path in _PATHS.items()}


def _measure_median_ms(work: Callable[[], object]) -> float:
    taken = []
    for _ in range(_REPEATS):
        began = time.perf_counter()
        work()
        taken.append(1000 * (time.perf_counter() - began))
    return statistics.median(taken)


def _measure_table_sizes_kb(urls: dict[str, str]) -> dict[str, float]:
    sizes: dict[str, float] = {}
    for service, url in urls.items():
        with closing(psycopg.connect(url, autocommit=True)) as connection:
            sizes.update({f"{service}.{name}": size / 1024 for name, size in connection.execute(_SIZES)})
    return sizes


if __name__ == "__main__":
    main()
