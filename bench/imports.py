"""`./qiaotou bench --roster`: an operator checks and imports a roster by address, while others sign in.

A roster of a tenth of the rows comes first, to show how the CPU time grows with the file.
"""

import sys
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from threading import Event

import msgspec

from bench import cpu
from bench.generated.roster import make_roster
from demo.http_client import Client
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from ops.runtime.status import list_components
from services.registry.demo import OPERATOR, PASSWORD
from services.registry.residents.imports.job import MAX_ROWS

PERSONS = 20_000
GOAL_S, GOAL_GROWTH, GOAL_SIGN_IN_S = 30.0, 12.0, 1.0
_JOBS = "/api/v1/people/import-jobs"
_LOOK_S, _BETWEEN_SIGN_INS_S = 0.25, 0.5
_WARM_UP = 100
# The processes that read and store the file.
_WORKING = ("registry", "postgres")


class Import(msgspec.Struct, frozen=True, kw_only=True):
    """One roster, checked and then imported: how long that took, and the CPU of registry and PostgreSQL."""

    persons: int
    seconds: float
    cpu_s: float


class RosterFigures(msgspec.Struct, frozen=True, kw_only=True):
    """A short and a long roster on their own, and another one during which somebody signs in."""

    short: Import
    long: Import
    with_sign_ins: Import
    slowest_sign_in_s: float

    @property
    def growth(self) -> float:
        """How many times the CPU of the short roster the long one takes."""
        return self.long.cpu_s / self.short.cpu_s

    @property
    def meets_goals(self) -> bool:
        """Whether the import is quick and linear, and lets people sign in."""
        imports = (self.short, self.long, self.with_sign_ins)
        is_quick = all(each.seconds <= GOAL_S for each in imports if each.persons <= PERSONS)
        return is_quick and self.growth <= GOAL_GROWTH and self.slowest_sign_in_s < GOAL_SIGN_IN_S


def measure(cell: Cell, persons: int) -> RosterFigures:
    """Import rosters of new persons in new flats, two in each."""
    apart = (persons // _WARM_UP + 1) * _WARM_UP
    _import(cell, _WARM_UP, first=0)
    short, long = _import(cell, persons // 10, first=apart), _import(cell, persons, first=2 * apart)
    # Hashing passwords takes CPU too, so it is kept out of the comparison.
    done = Event()
    with ThreadPoolExecutor(1) as pool:
        slowest = pool.submit(_time_slowest_sign_in, cell, done)
        try:
            busy = _import(cell, min(persons, PERSONS), first=3 * apart)
        finally:
            done.set()
    return RosterFigures(short=short, long=long, with_sign_ins=busy, slowest_sign_in_s=slowest.result())


def show(figures: RosterFigures) -> None:
    """Print the figures beside their goals."""
    rows = [
        (f"{each.persons:,}", f"{each.seconds:.1f}", f"{each.cpu_s:.1f}", remark)
        for each, remark in (
            (figures.short, ""),
            (figures.long, f"{figures.growth:.1f} times the CPU (goal: {GOAL_GROWTH:.0f})"),
            (
                figures.with_sign_ins,
                f"slowest sign-in {figures.slowest_sign_in_s:.2f} s (goal: {GOAL_SIGN_IN_S:.0f})",
            ),
        )
    ]
    Display().table(
        f"Checked and imported (goal: {GOAL_S:.0f} s for {PERSONS:,})", ("persons", "s", "CPU s", ""), rows
    )


def _open_client(cell: Cell) -> closing[Client]:
    return closing(Client(LOOPBACK, cell.ports["gateway"], retry_for_s=30))


def _sign_in(client: Client, login: str) -> str:
    return str(client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})["token"])


def _time_slowest_sign_in(cell: Cell, done: Event) -> float:
    slowest = 0.0
    with _open_client(cell) as client:
        while not done.wait(_BETWEEN_SIGN_INS_S):
            begun = time.monotonic()
            _sign_in(client, "clerk-c01")
            slowest = max(slowest, time.monotonic() - begun)
    return slowest


def _import(cell: Cell, persons: int, *, first: int) -> Import:
    pids = {
        each.name: each.pid for each in list_components(cell) if each.pid and each.name.startswith(_WORKING)
    }
    with _open_client(cell) as client:
        client.token = _sign_in(client, OPERATOR)
        sizes = {at: min(MAX_ROWS, persons - at) for at in range(0, persons, MAX_ROWS)}
        files = [
            (make_roster(size, _fetch_grids(client), first=first + at), size) for at, size in sizes.items()
        ]
        before, begun = cpu.measure_seconds(pids), time.monotonic()
        for content, size in files:
            for dry_run in ("true", "false"):
                _run_job(client, content, size, dry_run=dry_run)
        seconds, after = time.monotonic() - begun, cpu.measure_seconds(pids)
    return Import(persons=persons, seconds=seconds, cpu_s=sum(after[name] - before[name] for name in pids))


def _fetch_grids(client: Client) -> Sequence[tuple[str, str]]:
    communities, grids = (
        client.get(f"/api/v1/reference/places?tier={tier}")["items"] for tier in ("community", "grid")
    )
    names = {each["code"]: each["name_zh"] for each in communities}
    return [(names[each["parent"]], each["name_zh"]) for each in grids]


def _run_job(client: Client, content: bytes, persons: int, *, dry_run: str) -> None:
    job = client.upload(_JOBS, "roster.csv", content, kind="persons", dry_run=dry_run)
    while (view := client.get(f"{_JOBS}/{job['import_id']}"))["state"] in {"queued", "checking", "writing"}:
        time.sleep(_LOOK_S)
    if view["new"] != persons or view["new_places"]["homes"] != (persons + 1) // 2:
        sys.exit(f"{view['new']} of {persons} persons are new: {view['state']}, {view['faults'][:3]}")
