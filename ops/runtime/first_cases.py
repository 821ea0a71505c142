"""The first cases of a demo cell: without them a newcomer would see empty lists."""

import os
from pathlib import Path

import psycopg

from ops.cell import GATEWAY_HOST, Cell
from ops.errors import OperatorError
from ops.program import CELL_VARIABLE, run_module
from ops.runtime.display import Display
from ops.servers.servers import Servers

_ANY = "SELECT EXISTS (SELECT FROM cases)"


def marker(cell: Cell) -> Path:
    """Return the marker file that exists while the first cases are being simulated."""
    return cell.folder / "first-cases"


def has_cases(cell: Cell) -> bool:
    """Return whether anything has been reported in a running cell."""
    with psycopg.connect(Servers(cell).databases.url("intake")) as connection:
        row = connection.execute(_ANY).fetchone()
    return bool(row and row[0])


def add(cell: Cell, display: Display) -> None:
    """Simulate about fifty cases over the last few days in an empty demo cell."""
    interrupted = marker(cell).exists()
    if has_cases(cell) and not interrupted:
        return
    log = cell.logs / "first-cases.log"
    title = "Setting the clock back to real time" if interrupted else "Adding fifty cases of the last days"
    told = {CELL_VARIABLE: str(cell.folder), GATEWAY_HOST: os.environ.get(GATEWAY_HOST, "")}
    try:
        with display.stage(title):
            run_module(("demo.first_cases", str(cell.folder)), told, log=log)
    except OperatorError:
        display.warning(f"That failed; {log} says why. Everything else works.")
