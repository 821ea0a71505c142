"""`python -m demo.first_cases FOLDER`: fills a new demo cell with the cases of the last few days."""

import sys
from datetime import UTC, datetime
from pathlib import Path

from demo import first_decisions
from demo.community_life import community_life
from demo.plans.last_days import last_days
from demo.runner import ProgressCallbacks
from demo.runs import running_plan
from ops.admin import clock as cell_clock
from ops.cell import Cell
from ops.runtime.first_cases import has_cases, marker
from services.registry.places import reference_data


def main(folder: Path) -> None:
    """Run the plan on the cell clock, then reset the clock to real time.

    After an interrupted run, only the clock is set. Raises: OperatorError, RefusedError.
    """
    cell = Cell(folder)
    clock = cell_clock.of(cell)
    was_interrupted = marker(cell).exists()
    if not was_interrupted and (has_cases(cell) or clock.read().ahead):
        return
    marker(cell).touch()
    try:
        if not was_interrupted:
            _simulate_last_days(cell)
    finally:
        clock.reset()
        marker(cell).unlink()


def _simulate_last_days(cell: Cell) -> None:
    now, clock = datetime.now(UTC), cell_clock.of(cell)
    plan = last_days(now, reference_data.read())
    slots = list(plan.slots)[plan.cases[0].report_slot :]
    with running_plan(cell, plan, ProgressCallbacks(lambda _: None, lambda *_: None)) as runner:
        begun = min(now - first_decisions.BEGUN_BEFORE, slots[0].at)
        clock.set(begun, backwards=True)
        first_decisions.add(cell, begun=begun, now=now)
        clock.set(slots[0].at)
        runner.run(slots)
    with community_life(cell) as life:
        life.begin()


if __name__ == "__main__":
    main(Path(sys.argv[1]))
