"""Small hearings in PostgreSQL."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.table_store import TableStore
from services.governance.small_hearing.small_hearing import SmallHearing

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

small_hearing = sa.Table(
    "small_hearing",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("topic_id", sa.UUID),
    sa.Column("title", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("places", JSONB, nullable=False),
    sa.Column("announced_at", _TIME, nullable=False),
    sa.Column("held_at", _TIME, nullable=False),
    sa.Column("venue", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("attended", sa.Integer),
    sa.Column("heard", sa.Text, nullable=False),
    sa.Column("agreement", sa.Text, nullable=False),
    sa.Column("reason", sa.Text),
    sa.Column("amendments", JSONB, nullable=False),
    sa.Column("version", sa.BigInteger, nullable=False),
)


class SmallHearings(TableStore[UUID, SmallHearing], table=small_hearing, lock="UPDATE"):
    """The small hearings of one unit of work, locked."""
