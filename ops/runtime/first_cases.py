"""The first cases of a demo cell: without them a newcomer would see empty lists."""

import os
from contextlib import closing
from pathlib import Path

import sqlalchemy as sa

from chassis.data import clock
from chassis.data.engine import Database
from ops.cell import GATEWAY_HOST, Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.program import CELL_VARIABLE, run_module
from ops.runtime.display import Display
from ops.servers.servers import Servers

# A busy machine can exceed a time limit of a database or the broker.
_ATTEMPTS = 3
_ANY = sa.text("SELECT EXISTS (SELECT FROM cases)")


def request(cell: Cell) -> None:
    """Request sample data by creating its journal, unless the demo cell has cases or a moved clock."""
    if cell.samples_journal.exists():
        return
    with (
        closing(Database(Servers(cell).databases.url("intake"), pool_size=1)) as intake,
        intake.reading() as connection,
    ):
        if not (connection.scalar(_ANY) or clock.read_offset(connection)):
            replace_private(cell.samples_journal, "{}")


def load(cell: Cell, display: Display) -> None:
    """Load the demo's past cases if they were requested and are not complete. Raises: OperatorError."""
    _run("demo.first_cases", cell.samples_journal, cell, display, title="Adding sample data")


def load_present(cell: Cell, display: Display) -> None:
    """Load the rest of the sample data, for which no visitor has to wait. Raises: OperatorError."""
    _run("demo.present", cell.present_journal, cell, display, title="The demo is open; adding today's data")


def _run(module: str, journal: Path, cell: Cell, display: Display, *, title: str) -> None:
    """Run a loader until it has deleted its journal."""
    log = cell.logs / f"{journal.name}.log"
    environment = {CELL_VARIABLE: str(cell.folder), GATEWAY_HOST: os.environ.get(GATEWAY_HOST, "")}
    for left in reversed(range(_ATTEMPTS)):
        if not journal.exists():
            return
        try:
            with display.stage(title):
                run_module((module, str(cell.folder)), environment, log=log)
        except OperatorError as error:
            if not journal.exists():
                display.warning(f"That failed; {log} says why. Everything else works.")
            elif not left:
                raise OperatorError(
                    f"The sample data is not complete; {log} says why. The cell is still running: "
                    "repeat the command to continue."
                ) from error
