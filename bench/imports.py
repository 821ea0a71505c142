"""`python -m bench.imports`: imports the persons of a town over HTTP, and measures time and memory.

A file of a tenth of the rows comes first, to show how the memory of each process grows with the file.
"""

import csv
import io
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import closing
from datetime import date, timedelta
from pathlib import Path
from typing import NamedTuple

import click
import sqlalchemy as sa

from chassis.data.engine import Database
from demo.http_client import Client
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.runtime.startup import Startup, delete_data
from ops.runtime.status import components
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers
from services.registry.demo import PASSWORD
from services.registry.residents.people.id_number import check_digit

PERSONS, GOAL_S = 22_000, 30.0
# 22,000 persons live in 10,000 households.
SIZES = (3, 2, 2, 2, 2)
FOLDER = REPOSITORY / "var" / "bench-import"
COMMUNITY = "c01"
HEADING = ("户编码", "与户主关系", "姓名", "身份证号", "电话", "户籍地址")
_RELATIONS = ("户主", "配偶", "子女")
_MEASURED = ("registry", "gateway")
_LOOK_S = 0.25
_RESET_PEAK = "5"
_HOUSEHOLDS = sa.text(
    "INSERT INTO place (code, tier, parent, name_zh, name_en, valid_from, fictional, emitted) "
    "SELECT 'bench-' || number, 'household', :parent, '测试户', 'household', '2012-01-01', true, 0 "
    "FROM generate_series(CAST(:first AS integer), CAST(:last AS integer)) AS number ON CONFLICT DO NOTHING"
)


class Import(NamedTuple):
    """The measurements of one import: its duration in seconds, and each process's peak memory in MB."""

    rows: int
    seconds: float
    peak_mb: Mapping[str, int]


@click.command()
@click.option("--persons", default=PERSONS, show_default=True, help="How many the long file has.")
def main(persons: int) -> None:
    """Import persons, two or three in each household."""
    # Whoever has been imported once would be known.
    delete_data(Cell(FOLDER))
    cell, display = Cell(FOLDER), Display()
    try:
        Startup(cell, display, mode="demo").run()
        found = [measure(cell, persons // 10, first=0), measure(cell, persons, first=persons)]
    finally:
        Supervisor(cell).shut_down(STOP_STAGES)
    rows = [
        (f"{each.rows:,}", f"{each.seconds:.1f}", *(f"{each.peak_mb[name]}" for name in _MEASURED))
        for each in found
    ]
    display.table(
        f"Imports (goal: {GOAL_S:.0f} s)", ("rows", "s", *(f"{each} MB" for each in _MEASURED)), rows
    )
    sys.exit(0 if found[-1].seconds < GOAL_S else 1)


def measure(cell: Cell, persons: int, *, first: int) -> Import:
    """Import new persons in new households, which are numbered from `first`."""
    with (
        closing(Database(Servers(cell).databases.url("registry"))) as database,
        database.engine.begin() as connection,
    ):
        given = {"parent": f"{COMMUNITY}-g01", "first": first, "last": first + persons // 2}
        connection.execute(_HOUSEHOLDS, given)
    content = make_import_file(persons, first=first)
    pids = [(each.name, each.pid) for each in components(cell) if each.pid and each.name in _MEASURED]
    processes = {name: _pids_with_children(pid) for name, pid in pids}
    for each in (pid for family in processes.values() for pid in family):
        Path(f"/proc/{each}/clear_refs").write_text(_RESET_PEAK, encoding="ascii")
    with closing(Client(LOOPBACK, cell.ports["gateway"], retry_for_s=30)) as client:
        login = {"login": f"clerk-{COMMUNITY}", "password": PASSWORD}
        client.token = str(client.post("/api/v1/sessions", login)["token"])
        begun = time.monotonic()
        job = client.upload("/api/v1/people/import-jobs", "persons.csv", content, kind="persons")
        while (view := client.get(f"/api/v1/people/import-jobs/{job['import_id']}"))["state"] in (
            "queued",
            "checking",
            "writing",
        ):
            time.sleep(_LOOK_S)
    seconds = time.monotonic() - begun
    if view["new"] != persons:
        sys.exit(f"{view['new']} of {persons} persons were imported: {view['state']}, {view['faults'][:3]}")
    return Import(
        persons, seconds, {name: max(map(_peak_memory_mb, family)) for name, family in processes.items()}
    )


def make_import_file(persons: int, *, first: int) -> bytes:
    """Return a file of invented persons, with identity numbers that belong to nobody."""
    stream = io.StringIO()
    table = csv.writer(stream)
    table.writerow(HEADING)
    table.writerows(_person_rows(persons, first=first))
    return stream.getvalue().encode("gb18030")


def _person_rows(persons: int, *, first: int) -> Iterator[tuple[str, ...]]:
    household, member = first, 0
    for number in range(first, first + persons):
        born = date(1940, 1, 1) + timedelta(days=number % 25_000)
        digits = f"99{number // 25_000 % 10_000:04d}{born:%Y%m%d}{number // 250_000_000:03d}"
        name = f"{'王李张刘陈'[number % 5]}{chr(0x4E00 + number % 5_000)}{chr(0x4E00 + number * 7 % 5_000)}"
        yield (
            f"bench-{household}",
            _RELATIONS[member],
            name,
            digits + check_digit(digits),
            f"120{number:08d}",
            f"测试小区{household}号",
        )
        member += 1
        if member == SIZES[household % len(SIZES)]:
            household, member = household + 1, 0


def _pids_with_children(pid: int) -> list[int]:
    children = Path(f"/proc/{pid}/task/{pid}/children").read_text(encoding="ascii").split()
    return [pid, *map(int, children)]


def _peak_memory_mb(pid: int) -> int:
    lines = Path(f"/proc/{pid}/status").read_text(encoding="ascii").splitlines()
    return next(int(line.split()[1]) // 1024 for line in lines if line.startswith("VmHWM"))


if __name__ == "__main__":
    main(prog_name="python -m bench.imports")
