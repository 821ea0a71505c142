"""Ready-made replies in PostgreSQL."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import TIMESTAMP
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data.table_store import TableStore
from services.intake.reply.reply import Reply

MAX_REPLIES = 200
metadata = sa.MetaData()

replies = sa.Table(
    "ready_reply",
    metadata,
    sa.Column("reply_id", ID, primary_key=True),
    sa.Column("owner", ID),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("written_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("dropped", sa.Boolean, nullable=False),
)

_KNOWN_TO = (
    "WHERE (owner = %(account_id)s OR owner IS NULL) AND NOT dropped "
    "ORDER BY owner IS NULL, written_at, reply_id LIMIT %(limit)s"
)


class Replies(TableStore[UUID, Reply], table=replies, lock="UPDATE"):
    """Ready-made replies by id."""


def load_replies(connection: Connection, account_id: UUID) -> Sequence[Reply]:
    """Return an account's own replies, then the shared ones, oldest first."""
    return Replies.read(connection, _KNOWN_TO, {"account_id": account_id, "limit": MAX_REPLIES})
