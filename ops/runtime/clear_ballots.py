"""Seals the ballots of secret votes that were running under a release up to 0.5.0."""

import psycopg

from ops.cell import Cell
from ops.program import run_module
from ops.runtime.processes import build_environment
from ops.servers.composed import is_composed
from ops.servers.servers import Servers

_SERVICE = "governance"
_NEXT_SEGMENT = "SELECT pg_logical_emit_message(false, 'qiaotou', ''), pg_switch_wal()"


def seal(cell: Cell, servers: Servers, *, mode: str) -> None:
    """Seal the ballots that a migration or a restore has left in the clear, if any. Raises: OperatorError."""
    with psycopg.connect(servers.databases.url(_SERVICE)) as connection:
        if connection.execute("SELECT 1 FROM clear_ballot LIMIT 1").fetchone() is None:
            return
    run_module(("services.governance.upgraded",), build_environment(cell, servers, _SERVICE, mode=mode))
    if servers.postgres is not None or is_composed():
        _overwrite_traces(servers)


def _overwrite_traces(servers: Servers) -> None:
    """Overwrite the clear ballots that PostgreSQL may still hold in its statistics and write-ahead log."""
    with servers.databases.connect(servers.databases.name(_SERVICE)) as connection:
        for statement in ("VACUUM (FULL) pg_statistic", _NEXT_SEGMENT, "CHECKPOINT"):
            connection.execute(statement)
        # Old log files are reused without being cleared. Moving on to the next file fills the rest of the
        # current one with zeros, so move on once for each file.
        for _ in connection.execute("SELECT name FROM pg_ls_waldir()").fetchall():
            connection.execute(_NEXT_SEGMENT)
