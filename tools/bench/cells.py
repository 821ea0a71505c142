"""The cell of a benchmark."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager

from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import run_module
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES, build_environment
from ops.runtime.startup import Startup
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers


@contextmanager
def run_cell(cell: Cell, display: Display) -> Iterator[None]:
    """Start a demo cell without cases, and stop it afterwards."""
    try:
        Startup(cell, display, mode="demo").run()
        yield
    except OperatorError as error:
        sys.exit(str(error))
    finally:
        Supervisor(cell).shut_down(STOP_STAGES)


def add_residents(cell: Cell, display: Display, *, persons: int, in_community: int) -> None:
    """Add invented residents to a running cell that has none of them yet. Raises: OperatorError."""
    with display.stage(f"{persons:,} residents are written"):
        settings = build_environment(cell, Servers(cell), "registry", mode=cell.mode)
        run_module(("tools.bench.register.seed", str(persons), str(in_community)), settings)
