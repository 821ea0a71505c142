"""The copy of a cell's databases that an upgrade can return to, on the cell's own PostgreSQL.

It lasts only while no work is accepted, so it never holds a ballot or a person that the databases lack.
Databases change their names in one transaction, so an interrupted step leaves a whole set under each name.
"""

import shutil
from contextlib import suppress
from pathlib import Path

import psycopg
from psycopg.errors import UndefinedTable
from psycopg.sql import SQL, Identifier

from ops.cell import DATABASES, SERVICES
from ops.errors import OperatorError
from ops.servers.databases import Databases

_COPIES = {service: f"before_upgrade_{service}" for service in DATABASES}
_DISCARDED = {service: f"discarded_{service}" for service in DATABASES}
# The template and the old name must be free of sessions; this waits up to ten seconds for each to end.
_DISCONNECT = "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = ANY(%s)"


def check_room(databases: Databases, data: Path) -> None:
    """Check the room for the copy, and for migrations that rewrite tables. Raises: OperatorError."""
    needed = 2 * sum(map(databases.size, DATABASES))
    if shutil.disk_usage(data).free < needed:
        raise OperatorError(f"Migrating needs {needed // 2**20} MB free in {data}. Make room, and try again.")


def create(databases: Databases) -> None:
    """Copy the databases, unless an interrupted upgrade has copied them and begun to migrate."""
    with databases.connect() as connection:
        # The server may still be running a migration of an upgrade that was killed.
        connection.execute(_DISCONNECT, (list(map(databases.name, DATABASES)),))
        if any(_is_migrated_since_copy(databases, each) for each in _find(connection, _COPIES)):
            return
        # The earlier version can still open the databases, and may have accepted work since that copy.
        discard(databases)
        for service in DATABASES:
            connection.execute(_DISCONNECT, ([databases.name(service)],))
            databases.copy(databases.name(service), _COPIES[service], owner=service)


def restore(databases: Databases) -> None:
    """Replace each database by its copy, if it has one, and delete the replaced databases."""
    with databases.connect() as connection:
        copied = _find(connection, _COPIES)
        # A copy lacks the grants of its template.
        for each in copied.intersection(SERVICES):
            databases.admit_relay(_COPIES[each])
        renames = [(databases.name(each), _DISCARDED[each]) for each in copied]
        _rename(connection, [*renames, *((_COPIES[each], databases.name(each)) for each in copied)])
    discard(databases)


def discard(databases: Databases) -> None:
    """Delete the copies, and whatever an interrupted upgrade has left."""
    with databases.connect() as connection:
        for each in _find(connection, _DISCARDED):
            databases.drop(_DISCARDED[each])
        copied = _find(connection, _COPIES)
        # Rename them all at once first, so that an interruption leaves no partial set of copies.
        _rename(connection, [(_COPIES[each], _DISCARDED[each]) for each in copied])
    for each in copied:
        databases.drop(_DISCARDED[each])


def _is_migrated_since_copy(databases: Databases, service: str) -> bool:
    return _read_revision(databases, databases.name(service)) != _read_revision(databases, _COPIES[service])


def _read_revision(databases: Databases, name: str) -> tuple[object, ...] | None:
    """Return the row that names a database's latest migration, or None if it has never been migrated."""
    with databases.connect(name) as connection, suppress(UndefinedTable):
        return connection.execute("SELECT version_num FROM alembic_version").fetchone()
    return None


def _find(connection: psycopg.Connection, names: dict[str, str]) -> set[str]:
    """Return the services whose database in `names` exists."""
    existing = {name for (name,) in connection.execute("SELECT datname FROM pg_database")}
    return {service for service, name in names.items() if name in existing}


def _rename(connection: psycopg.Connection, renames: list[tuple[str, str]]) -> None:
    connection.execute(_DISCONNECT, ([old for old, _ in renames],))
    with connection.transaction():
        for old, new in renames:
            connection.execute(SQL("ALTER DATABASE {} RENAME TO {}").format(Identifier(old), Identifier(new)))
