"""Publishing figures and cases as files that anyone can verify."""

import json
from datetime import date
from pathlib import Path
from typing import Any

import psycopg

from ops.cell import Cell
from ops.program import run_module
from ops.runtime.processes import build_environment
from ops.servers.servers import Servers


def publish(cell: Cell, *, since: date, until: date, folder: Path) -> dict[str, Any]:
    """Publish the cases reported in a period into a new folder.

    Returns each file's hash and number of lines, and the public `key`. Raises: OperatorError, and
    OperationalError if the database does not answer.
    """
    environment = build_environment(cell, Servers(cell), "intake", mode=cell.mode)
    psycopg.connect(environment["QIAOTOU_DATABASE_URL"]).close()
    days = ("--from", since.isoformat(), "--to", until.isoformat())
    printed = run_module(
        ("services.intake.publish", *days, "--out", str(folder.resolve())),
        environment,
    )
    written: dict[str, Any] = json.loads(printed.splitlines()[-1])
    return written
