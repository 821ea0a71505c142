"""Late envelopes in PostgreSQL. Declined ones stay on record too."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, TIMESTAMP

from chassis.data.table_store import TableStore
from services.governance.vote.late_papers.batch import Batch
from services.governance.vote.models import metadata

late_papers = sa.Table(
    "late_papers",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("vote_id", sa.UUID, sa.ForeignKey("vote.id"), nullable=False),
    sa.Column("entitlement_ids", ARRAY(sa.UUID), nullable=False),
    sa.Column("reason", sa.Text, nullable=False),
    sa.Column("after_opening", sa.Boolean, nullable=False),
    sa.Column("registered_by", sa.UUID, nullable=False),
    sa.Column("registered_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("stage", sa.Text, nullable=False),
    sa.Column("decided_by", sa.UUID),
    sa.Column("decided_at", TIMESTAMP(timezone=True)),
    sa.Index("late_papers_of", "vote_id"),
)

_OF_VOTE = "WHERE vote_id = %(vote_id)s ORDER BY registered_at, id"


class Batches(TableStore[UUID, Batch], table=late_papers, lock="UPDATE"):
    """The late envelopes of one unit of work, locked."""


def list_batches(connection: sa.Connection, vote_id: UUID) -> list[Batch]:
    """Return the late envelopes of a vote, oldest first."""
    return Batches.read(connection, _OF_VOTE, {"vote_id": vote_id})
