"""`./qiaotou bench roster`: an operator checks and imports a roster by address, while others sign in.

A roster of a tenth of the rows comes first, to show how the CPU time grows with the file. The long one
is then undone, which must take no longer than importing it, without its check, did.
"""

import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from threading import Event
from typing import Any

import msgspec

from demo.http_client import Client
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.runtime.status import list_components
from services.registry.demo import OPERATOR, PASSWORD
from services.registry.residents.imports.job import MAX_ROWS
from tools.bench import cpu
from tools.bench.benchmark import Options, Row
from tools.bench.cells import run_new_cell
from tools.bench.generated.roster import make_roster

PERSONS = 20_000
GOAL_S, GOAL_GROWTH, GOAL_SIGN_IN_S = 30.0, 12.0, 1.0
GOAL_UNDO_RATIO = 1.0
_JOBS = "/api/v1/people/import-jobs"
_LOOK_S, _BETWEEN_SIGN_INS_S = 0.25, 0.5
_WARM_UP = 100
# The processes that read and store the file.
_IMPORTING_PROCESSES = ("registry", "postgres")


class Import(msgspec.Struct, frozen=True, kw_only=True):
    """One roster, checked and then imported: how long that took, and the CPU of registry and PostgreSQL."""

    persons: int
    seconds: float
    cpu_s: float
    # The import alone, without the check.
    import_s: float = 0.0
    import_ids: tuple[str, ...] = ()


class RosterFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The imports of a short and a long roster, and of a third one during which somebody keeps signing in.

    `undo_s` is how long it took to undo the long one.
    """

    short: Import
    long: Import
    with_sign_ins: Import
    slowest_sign_in_s: float
    undo_s: float

    @property
    def undo_ratio(self) -> float:
        """How many times as long as importing the long roster it takes to undo it."""
        return self.undo_s / self.long.import_s

    @property
    def growth(self) -> float:
        """How many times the CPU of the short roster the long one takes."""
        return self.long.cpu_s / self.short.cpu_s

    @property
    def meets_goals(self) -> bool:
        """Whether the import is quick and linear, lets people sign in, and is quickly undone."""
        imports = (self.short, self.long, self.with_sign_ins)
        is_quick = all(each.seconds <= GOAL_S for each in imports if each.persons <= PERSONS)
        return (
            is_quick
            and self.undo_ratio <= GOAL_UNDO_RATIO
            and self.growth <= GOAL_GROWTH
            and self.slowest_sign_in_s < GOAL_SIGN_IN_S
        )


def measure(cell: Cell, persons: int) -> RosterFigures:
    """Import rosters of new persons in new flats, two in each."""
    apart = (persons // _WARM_UP + 1) * _WARM_UP
    _import(cell, _WARM_UP, first=0)
    short, long = _import(cell, persons // 10, first=apart), _import(cell, persons, first=2 * apart)
    undo_s = _undo(cell, long)
    # Hashing passwords takes CPU too, so it is kept out of the comparison.
    done = Event()
    with ThreadPoolExecutor(1) as pool:
        slowest = pool.submit(_time_slowest_sign_in, cell, done)
        try:
            busy = _import(cell, min(persons, PERSONS), first=3 * apart)
        finally:
            done.set()
    return RosterFigures(
        short=short, long=long, with_sign_ins=busy, slowest_sign_in_s=slowest.result(), undo_s=undo_s
    )


def run(options: Options) -> Iterator[Row]:
    """Measure the imports in a new cell."""
    with run_new_cell("roster", options.display) as cell, options.display.stage("Rosters are imported"):
        found = measure(cell, options.persons or PERSONS)
    yield Row(
        f"a roster of {found.long.persons:,} persons in new flats, checked and imported",
        f"{found.long.seconds:.1f} s, {found.long.cpu_s:.1f} s of CPU, "
        f"{found.growth:.1f} times that of a tenth; slowest sign-in {found.slowest_sign_in_s:.1f} s; "
        f"undone in {found.undo_ratio:.2f} of the import's time",
        not found.meets_goals,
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
    """Check and import a roster of persons numbered from `first`, in files of at most `MAX_ROWS` rows."""
    pids = {
        each.name: each.pid
        for each in list_components(cell)
        if each.pid and each.name.startswith(_IMPORTING_PROCESSES)
    }
    with _open_client(cell) as client:
        client.token = _sign_in(client, OPERATOR)
        sizes = {at: min(MAX_ROWS, persons - at) for at in range(0, persons, MAX_ROWS)}
        files = [
            (make_roster(size, _fetch_grids(client), first=first + at), size) for at, size in sizes.items()
        ]
        before, begun = cpu.measure_seconds(pids), time.monotonic()
        ids, import_s = [], 0.0
        for content, size in files:
            _run_job(client, content, size, dry_run="true")
            checked = time.monotonic()
            ids.append(_run_job(client, content, size, dry_run="false"))
            import_s += time.monotonic() - checked
        seconds, after = time.monotonic() - begun, cpu.measure_seconds(pids)
    cpu_s = sum(after[name] - before[name] for name in pids)
    return Import(persons=persons, seconds=seconds, cpu_s=cpu_s, import_s=import_s, import_ids=tuple(ids))


def _undo(cell: Cell, done: Import) -> float:
    """Undo a roster's imports, newest first, and return the seconds that it took."""
    with _open_client(cell) as client:
        client.token = _sign_in(client, OPERATOR)
        begun, removed = time.monotonic(), 0
        for import_id in reversed(done.import_ids):
            client.upload(_JOBS, None, b"", kind="persons", undoes=import_id)
            while (undo := _fetch_undo(client, import_id))["state"] == "queued":
                time.sleep(_LOOK_S)
            removed += undo["counts"]["removed"] if undo["counts"] else 0
    if removed != done.persons:
        raise OperatorError(f"{removed} of {done.persons} persons were removed")
    return time.monotonic() - begun


def _fetch_undo(client: Client, import_id: str) -> Any:
    """Return the latest attempt to undo an import."""
    # The list is cheaper: a request for one import would compute its preview each time.
    (found,) = (each for each in client.get(_JOBS)["items"] if each["import_id"] == import_id)
    return found["undos"][-1]


def _fetch_grids(client: Client) -> Sequence[tuple[str, str]]:
    """Return every grid as a pair of names: its community's and its own."""
    communities, grids = (
        client.get(f"/api/v1/reference/places?tier={tier}")["items"] for tier in ("community", "grid")
    )
    names = {each["code"]: each["name_zh"] for each in communities}
    return [(names[each["parent"]], each["name_zh"]) for each in grids]


def _run_job(client: Client, content: bytes, persons: int, *, dry_run: str) -> str:
    """Upload a roster, wait for its job, and return the job's id.

    Raises: OperatorError unless all persons are new, with a new home for every two of them.
    """
    job = client.upload(_JOBS, "roster.csv", content, kind="persons", dry_run=dry_run)
    while (view := client.get(f"{_JOBS}/{job['import_id']}"))["state"] in {"queued", "checking", "writing"}:
        time.sleep(_LOOK_S)
    if view["new"] != persons or view["new_places"]["homes"] != (persons + 1) // 2:
        raise OperatorError(
            f"{view['new']} of {persons} persons are new: {view['state']}, {view['faults'][:3]}"
        )
    return str(job["import_id"])
