"""Stores background imports and their progress."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from contracts.registry.views.imports import ImportState
from services.registry.residents.imports import repository
from services.registry.residents.imports.job import Job, Progress

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

jobs = sa.Table(
    "import_job",
    metadata,
    sa.Column("import_id", sa.UUID, primary_key=True),
    sa.Column("principal", JSONB, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("correct", sa.Boolean, nullable=False),
    sa.Column("skip_faulty", sa.Boolean, nullable=False),
    sa.Column("dry_run", sa.Boolean, nullable=False),
    sa.Column("language", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("requested_at", _TIME, nullable=False),
    sa.Column("expires_at", _TIME, nullable=False),
    sa.Column("rows", sa.Integer, nullable=False),
    sa.Column("faulty", sa.Integer, nullable=False),
    sa.Column("present_rows", JSONB, nullable=False),
    sa.Column("choice", JSONB, nullable=False),
    sa.Column("grid", sa.Text),
    sa.Column("estates", JSONB, nullable=False),
    sa.Column("answers", JSONB, nullable=False),
    sa.Column("excerpts", BYTEA),
    sa.Column("report", JSONB),
    sa.Column("content", BYTEA),
    sa.Column("result", BYTEA),
)

# Two simultaneous requests of one account are counted one after the other.
_LOCK_ACCOUNT = sa.text("SELECT pg_advisory_xact_lock(hashtext('import ' || :account))")
_COUNT_UNFINISHED = sa.text(
    "SELECT count(*) FROM import_job WHERE principal->>'subject' = :account AND content IS NOT NULL"
)
_NEXT = "WHERE content IS NOT NULL ORDER BY requested_at LIMIT 1 FOR UPDATE SKIP LOCKED"
_ONE = (
    "WHERE import_id = %(import_id)s AND principal->>'subject' = %(account)s "
    "AND (content IS NOT NULL OR expires_at > cell_now())"
)
_PROGRESS = sa.text("SELECT tries, state, handled FROM import_progress WHERE import_id = :import_id")
_COUNT_ATTEMPT = sa.text(
    "INSERT INTO import_progress (import_id, tries, state, handled) VALUES (:import_id, 1, 'checking', 0) "
    "ON CONFLICT (import_id) DO UPDATE "
    "SET tries = import_progress.tries + 1, state = 'checking', handled = 0 RETURNING tries"
)
_SAVE_PROGRESS = sa.text(
    "UPDATE import_progress SET state = :state, handled = :handled WHERE import_id = :import_id"
)
_DELETE_EXPIRED = sa.text(
    "WITH gone AS (DELETE FROM import_job WHERE expires_at <= cell_now() AND content IS NULL "
    "RETURNING import_id) "
    "DELETE FROM import_progress USING gone WHERE import_progress.import_id = gone.import_id"
)


class Jobs(TableStore[UUID, Job], table=jobs, upsert=True):
    """Imports by id."""

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Job:
        """Convert a row to an import."""
        return msgspec.convert(row, Job)


def count_unfinished(connection: Connection, account: str) -> int:
    """Count an account's unfinished imports, locking it against adding another concurrently."""
    connection.execute(_LOCK_ACCOUNT, {"account": account})
    return int(connection.scalar(_COUNT_UNFINISHED, {"account": account}))


def claim_next(connection: Connection) -> Job | None:
    """Lock and return the oldest queued import; None if there is none, or if any import is running."""
    if not repository.try_lock_imports(connection):
        return None
    return next(iter(Jobs.read(connection, _NEXT, {})), None)


def find_job(connection: Connection, import_id: UUID, account: str) -> Job | None:
    """Return an account's import, or None."""
    return next(iter(Jobs.read(connection, _ONE, {"import_id": import_id, "account": account})), None)


def load_progress(connection: Connection, import_id: UUID) -> Progress:
    """Return the progress of an import."""
    row = connection.execute(_PROGRESS, {"import_id": import_id}).mappings().first()
    return Progress() if row is None else msgspec.convert(row, Progress)


def count_attempt(connection: Connection, job: Job) -> int:
    """Count a new attempt at an import and reset its progress; return the number of attempts."""
    return int(connection.execute(_COUNT_ATTEMPT, {"import_id": job.import_id}).scalar_one())


def save_progress(database: Database, import_id: UUID, state: ImportState, handled: int) -> None:
    """Save an import's progress in a separate transaction."""
    params = {"import_id": import_id, "state": state.value, "handled": handled}
    with database.autocommitting() as connection:
        connection.execute(_SAVE_PROGRESS, params)


def delete_expired(database: Database) -> None:
    """Delete the imports that ended more than a day ago, with their results."""
    with database.engine.begin() as connection:
        connection.execute(_DELETE_EXPIRED)
