"""`./qiaotou demo` at a small scale, while each process is killed once: no figure differs from its plan."""

import json
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import psycopg
import pytest

from demo.plans.plan import plan_half_year
from demo.plans.slots import BEGIN, END
from demo.plans.volumes import REFORMED
from ops.cell import Cell
from ops.runtime.supervision import Supervisor
from services.registry.places import reference_data
from tests.support.cells import RunningCell, own_cell

ROOT = Path(__file__).resolve().parents[2]
SEED, SCALE = 7, 0.05
KILLED = (
    "gateway",
    "intake",
    "relay",
    "dispatch",
    "rabbitmq",
    "notify",
    "governance",
    "postgres",
    "registry",
)


class Killer(threading.Thread):
    """Kills one process after the other, spread over the half-year."""

    def __init__(self, folder: Path) -> None:
        super().__init__(daemon=True)
        self.killed: list[str] = []
        self._folder = folder

    @property
    def _cell(self) -> Cell:
        """Return the cell as it is now: the demo makes it anew."""
        return Cell(self._folder)

    def run(self) -> None:
        # The last process to start is the gateway. Whoever looks earlier may disturb the start.
        while not self._has_gateway():
            time.sleep(1)
        running = RunningCell(self._cell)
        begin = datetime(BEGIN.year, BEGIN.month, BEGIN.day, tzinfo=UTC)
        pause = (END - BEGIN) / (len(KILLED) + 1)
        for number, name in enumerate(KILLED, start=1):
            while _now(running) < begin + number * pause:
                time.sleep(1)
            running.kill(name)
            self.killed.append(name)

    def _has_gateway(self) -> bool:
        gateway = Supervisor(self._cell).processes().get("gateway")
        return gateway is not None and gateway.pid != 0


def _now(cell: RunningCell) -> datetime:
    """Return the time of the demo; a time before it while there is none, or no database to ask."""
    before = datetime.min.replace(tzinfo=UTC)
    try:
        with psycopg.connect(cell.database("intake")) as connection:
            (now,) = connection.execute("SELECT cell_now()").fetchone()
    except psycopg.Error:
        return before
    return now if now.year == BEGIN.year else before


@pytest.fixture
def cell() -> Iterator[Cell]:
    with own_cell("demo-kills") as cell:
        yield cell


def test_a_half_year_in_which_every_process_was_killed_is_as_planned_and_confirmed(cell: Cell) -> None:
    killer = Killer(cell.folder)
    killer.start()
    found = _demo(cell)
    assert tuple(killer.killed) == KILLED
    planned = plan_half_year(SEED, SCALE, reference_data.read()).totals(REFORMED)
    assert (found["reported"], found["closed"], found["open"]) == (58, 56, 2)
    assert (found["reported"], found["closed"]) == (planned.reported, planned.closed)
    assert found["disputes"] == [planned.disputes_closed, planned.disputes]
    assert (found["teams"], found["diaries"]) == (13, 50)
    assert found["as_planned"]
    assert found["verified"]["findings"] == []
    assert found["verified"]["holds"]
    assert found["verified"]["agrees_with_api"]


def _demo(cell: Cell) -> dict[str, Any]:
    ran = subprocess.run(
        [
            *(sys.executable, "-W", "ignore", "-m", "demo", "--json"),
            *("--seed", str(SEED), "--scale", str(SCALE), "--cell", str(cell.folder)),
        ],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
        timeout=1500,
    )
    assert ran.returncode == 0, f"{ran.stdout}\n{ran.stderr}"
    found: dict[str, Any] = json.loads(ran.stdout.splitlines()[-1])
    return found
