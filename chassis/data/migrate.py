"""Runs a service's alembic migrations, without an ini file and while the service is running."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import resources
from typing import cast

import psycopg.errors
import sqlalchemy as sa
from alembic import command, context
from alembic.config import Config
from alembic.runtime.migration import MigrationContext
from alembic.script import ScriptDirectory
from alembic.script.revision import ResolutionError
from alembic.util import CommandError

from chassis.data.engine import SERVER_KEEPALIVES

# Everything else queues behind a migration that waits for a table, so it gives up early and retries.
LOCK_WAIT_S = 1.0
TIMEOUT_S = 120.0
_MAX_PAUSE_S = 8.0
_TRY_LOCK = sa.text("SELECT pg_try_advisory_lock(:key)")
_LOCK_KEY = 0x51_71_A0


class MigrationBlockedError(Exception):
    """A lock that a migration needs was not released in time."""


class SchemaTooNewError(Exception):
    """The database was migrated by a newer release, whose migrations this one does not have."""


def migrate(url: str, package: str, *, to: str = "head", timeout_s: float = TIMEOUT_S) -> None:
    """Bring the database at `url` to a revision of `package`, e.g. `services.x.migrations`.

    Each migration is a separate transaction; if it does not get a lock within a second, it is rolled back and
    retried. Completed migrations stay in place.

    Raises: MigrationBlockedError after `timeout_s`; SchemaTooNewError.
    """
    config = _build_alembic_config(package)
    config.attributes["url"] = _to_sqlalchemy_url(url)
    until, pause_s = time.monotonic() + timeout_s, LOCK_WAIT_S
    while True:
        try:
            command.upgrade(config, to)
        except sa.exc.OperationalError as error:
            if not isinstance(error.orig, psycopg.errors.LockNotAvailable):
                raise
            if time.monotonic() > until:
                raise MigrationBlockedError(f"{package}: a table that it changes stays locked") from error
        except CommandError as error:
            if isinstance(error.__cause__, ResolutionError):
                raise SchemaTooNewError(str(error)) from error
            raise
        else:
            return
        time.sleep(pause_s)
        pause_s = min(2 * pause_s, _MAX_PAUSE_S)


def list_pending(url: str, package: str) -> list[str]:
    """Return the descriptions of the migrations that the database still needs. Raises: SchemaTooNewError."""
    engine = sa.create_engine(_to_sqlalchemy_url(url), poolclass=sa.NullPool)
    with engine.connect() as connection:
        current = MigrationContext.configure(connection).get_current_revision()
    if current is not None and current not in list_revisions(package):
        raise SchemaTooNewError(current)
    needed = ScriptDirectory.from_config(_build_alembic_config(package)).iterate_revisions(
        "head", current or "base"
    )
    return [each.doc for each in reversed([*needed])]


def list_revisions(package: str) -> set[str]:
    """Return every revision that `package` can migrate from."""
    return {
        each.revision for each in ScriptDirectory.from_config(_build_alembic_config(package)).walk_revisions()
    }


def _to_sqlalchemy_url(url: str) -> str:
    return url.replace("postgresql://", "postgresql+psycopg://", 1)


def _build_alembic_config(package: str) -> Config:
    config = Config()
    config.set_main_option("script_location", str(resources.files(package)))
    return config


def run() -> None:
    """Run migrations for alembic's `env.py`: one migrator at a time, with a short lock time-out."""
    options = f"-c lock_timeout={int(LOCK_WAIT_S * 1000)} {SERVER_KEEPALIVES}"
    engine = sa.create_engine(
        cast("str", context.config.attributes["url"]),
        poolclass=sa.NullPool,
        connect_args={"options": options},
    )
    with _hold_migration_lock(engine), engine.connect() as connection:
        context.configure(connection=connection, transaction_per_migration=True)
        with context.begin_transaction():
            context.run_migrations()


@contextmanager
def _hold_migration_lock(engine: sa.Engine) -> Iterator[None]:
    """Keep other migrators out by an advisory lock that is held outside of a transaction.

    A statement that waits for a lock holds a snapshot, and a concurrent index build waits for every older
    snapshot, so a migrator that waited for the lock and a migrator that builds an index would wait for each
    other.
    """
    with engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
        until = time.monotonic() + TIMEOUT_S
        while not connection.scalar(_TRY_LOCK, {"key": _LOCK_KEY}):
            if time.monotonic() > until:
                raise MigrationBlockedError("another migration is still running")
            time.sleep(0.2)
        yield
