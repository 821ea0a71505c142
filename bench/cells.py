"""The cell of a benchmark."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager

from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.runtime.startup import Startup
from ops.runtime.supervision import Supervisor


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
