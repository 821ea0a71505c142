"""`./qiaotou upgrade --dry-run`: what an upgrade would do, and how long its migrations take on a copy."""

import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import psycopg
from psycopg.conninfo import conninfo_to_dict

from chassis.data.migrate import migrate
from ops.cell import DATABASES, Cell
from ops.errors import OperatorError
from ops.program import get_base_environment
from ops.recovery.backup import count_secret_votes
from ops.runtime.display import Display
from ops.servers.databases import Databases, get_migrations_package
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers
from ops.upgrade.rollout import UPGRADE_ORDER

_MIB = 2**20
# libpq reads these variables; other users of the machine see the arguments of every process.
_VARIABLES = {
    "host": "PGHOST",
    "port": "PGPORT",
    "user": "PGUSER",
    "password": "PGPASSWORD",
    "dbname": "PGDATABASE",
    "sslmode": "PGSSLMODE",
}


class MigrationTrial(NamedTuple):
    """A database's pending migrations and their duration; `seconds` is None if they were not run."""

    service: str
    size_bytes: int
    steps: list[str]
    seconds: float | None


def dry_run_migrations(cell: Cell, display: Display) -> list[MigrationTrial]:
    """Migrate a copy of each database that needs it, and change nothing else. Raises: OperatorError."""
    servers = Servers(cell)
    tried = [
        _run_trial(cell, servers, service, steps, display)
        for service, steps in _list_pending_migrations(servers)
    ]
    rows = [
        (
            each.service,
            f"{each.size_bytes / _MIB:.0f} MB",
            "\n".join(each.steps),
            "not tried" if each.seconds is None else f"{each.seconds:.1f} s",
        )
        for each in tried
    ]
    if rows:
        display.table("Migrations", ("database", "size", "what they do", "time"), rows)
    else:
        display.print("No database needs a migration.")
    display.print(
        "Then these processes are replaced, one after the other: "
        f"{', '.join(cell.list_process_names(UPGRADE_ORDER))}."
    )
    return tried


def _list_pending_migrations(servers: Servers) -> list[tuple[str, list[str]]]:
    found = ((service, servers.databases.list_pending(service)) for service in DATABASES)
    return [(service, steps) for service, steps in found if steps]


def _run_trial(
    cell: Cell, servers: Servers, service: str, steps: list[str], display: Display
) -> MigrationTrial:
    size_bytes = servers.databases.size(service)
    if service == "governance" and count_secret_votes(servers):
        display.warning(
            "A secret vote is running: its ballots must not be copied, so governance is not tried."
        )
        return MigrationTrial(service, size_bytes, steps, None)
    # The server may be one that DATABASE_URL names, and pg_dump has to be of its version.
    with psycopg.connect(servers.databases.url(service)) as connection:
        postgres = PostgresServer(cell, major=connection.info.server_version // 10_000)
    with display.stage(f"Migrating a copy of {service}"):
        seconds = try_on_a_copy(servers.databases, service, postgres.tool)
    return MigrationTrial(service, size_bytes, steps, seconds)


def try_on_a_copy(databases: Databases, service: str, program: Callable[[str], Path]) -> float:
    """Copy a database that is in use, migrate the copy, and return the seconds that the migrations took.

    `program` returns the path of a program that comes with PostgreSQL.
    """
    name = f"{databases.name(service)}_copy"
    databases.drop(name)
    url = databases.create_empty(name, owner=service)
    try:
        _copy_database(program, databases.url(service), url)
        began = time.monotonic()
        migrate(url, get_migrations_package(service))
        return time.monotonic() - began
    finally:
        databases.drop(name)


def _copy_database(program: Callable[[str], Path], source: str, target: str) -> None:
    """Copy everything from one database to another, without a file. Raises: OperatorError."""
    read = [str(program("pg_dump")), "--no-password"]
    write = [str(program("psql")), "--no-psqlrc", "--quiet", "--no-password", "--set=ON_ERROR_STOP=1"]
    with (
        subprocess.Popen(read, env=_build_libpq_environment(source), stdout=subprocess.PIPE) as reading,
        subprocess.Popen(
            write,
            env=_build_libpq_environment(target),
            stdin=reading.stdout,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
        ) as writing,
    ):
        if reading.stdout is not None:
            reading.stdout.close()
        _, errors = writing.communicate()
    if reading.returncode or writing.returncode:
        raise OperatorError(f"The database cannot be copied: {errors.decode(errors='replace')[-1500:]}")


def _build_libpq_environment(url: str) -> dict[str, str]:
    known = conninfo_to_dict(url)
    return get_base_environment() | {
        variable: str(known[name]) for name, variable in _VARIABLES.items() if known.get(name)
    }
