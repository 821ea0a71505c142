"""Stores the jobs that load files of reference data."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.principal import Principal
from contracts.registry.views.reference import ReferenceJobView
from contracts.retention import get_period

KEPT_FOR = get_period("registry", "reference_job")

metadata = sa.MetaData()

jobs = sa.Table(
    "reference_job",
    metadata,
    sa.Column("job_id", sa.UUID, primary_key=True),
    sa.Column("principal", JSONB, nullable=False),
    sa.Column("requested_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("expires_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("tries", sa.Integer, nullable=False),
    sa.Column("view", JSONB, nullable=False),
    sa.Column("content", BYTEA),
)

_TRY_LOCK = sa.text("SELECT pg_try_advisory_xact_lock(hashtext('reference jobs'))")
_NEXT = "WHERE content IS NOT NULL ORDER BY requested_at, job_id LIMIT 1"
_WAITING = sa.text("SELECT count(*) FROM reference_job WHERE content IS NOT NULL")
_VIEW = sa.text("SELECT view FROM reference_job WHERE job_id = :job_id AND principal->>'subject' = :account")
_COUNT_ATTEMPT = sa.text("UPDATE reference_job SET tries = tries + 1 WHERE job_id = :job_id RETURNING tries")
_SAVE_PROGRESS = sa.text("UPDATE reference_job SET view = CAST(:view AS jsonb) WHERE job_id = :job_id")
_DELETE_EXPIRED = sa.text("DELETE FROM reference_job WHERE expires_at <= cell_now() AND content IS NULL")


class Job(msgspec.Struct, frozen=True, kw_only=True):
    """A queued file and its outcome. `content` is the encrypted `LoadReference`, until it has run."""

    job_id: UUID
    principal: Principal
    requested_at: datetime
    expires_at: datetime
    view: ReferenceJobView
    content: bytes | None
    tries: int = 0


class Jobs(TableStore[UUID, Job], table=jobs, upsert=True):
    """Jobs by id."""

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Job:
        """Convert a row to a job."""
        return msgspec.convert(row, Job)


def claim_next(connection: Connection) -> Job | None:
    """Claim and return the oldest waiting job, unless another process is running a job.

    The claim lasts until the transaction ends. The job's row is not locked, so that progress can be written
    to it.
    """
    return next(iter(Jobs.read(connection, _NEXT, {})), None) if connection.scalar(_TRY_LOCK) else None


def count_waiting(connection: Connection) -> int:
    """Count the jobs that have not ended."""
    return int(connection.scalar(_WAITING))


def find_view(connection: Connection, job_id: UUID, account: str) -> ReferenceJobView | None:
    """Return the view of an account's job, or None."""
    found = connection.scalar(_VIEW, {"job_id": job_id, "account": account})
    return None if found is None else msgspec.convert(found, ReferenceJobView)


def count_attempt(connection: Connection, job: Job) -> int:
    """Count a new attempt at a job; return the number of attempts."""
    return int(connection.execute(_COUNT_ATTEMPT, {"job_id": job.job_id}).scalar_one())


def save_progress(database: Database, view: ReferenceJobView) -> None:
    """Save a job's progress, in a transaction of its own."""
    with database.autocommitting() as connection:
        connection.execute(
            _SAVE_PROGRESS, {"job_id": view.job_id, "view": msgspec.json.encode(view).decode()}
        )


def delete_expired(database: Database) -> None:
    """Delete the jobs that ended more than a day ago."""
    with database.engine.begin() as connection:
        connection.execute(_DELETE_EXPIRED)
