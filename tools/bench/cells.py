"""The cell of a benchmark."""

from collections.abc import Iterator
from contextlib import contextmanager

from ops.cell import REPOSITORY, Cell
from ops.program import run_module
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES, build_environment
from ops.runtime.startup import Startup, delete_data
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers


@contextmanager
def run_cell(cell: Cell, display: Display) -> Iterator[None]:
    """Start a demo cell without cases, and stop it afterwards. Raises: OperatorError."""
    try:
        Startup(cell, display, mode="demo").run()
        yield
    finally:
        Supervisor(cell).shut_down(STOP_STAGES)


@contextmanager
def run_new_cell(name: str, display: Display) -> Iterator[Cell]:
    """Start a benchmark's own cell, and delete its data afterwards. Raises: OperatorError."""
    folder = REPOSITORY / "var" / f"bench-{name}"
    delete_data(Cell(folder))
    cell = Cell(folder)
    try:
        with run_cell(cell, display):
            yield cell
    finally:
        delete_data(cell)


def add_residents(cell: Cell, display: Display, *, persons: int, in_community: int) -> None:
    """Add invented residents to a running cell that has none of them yet. Raises: OperatorError."""
    with display.stage(f"{persons:,} residents are written"):
        settings = build_environment(cell, Servers(cell), "registry", mode=cell.mode)
        run_module(("tools.bench.register.seed", str(persons), str(in_community)), settings)
