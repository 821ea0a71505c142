"""Topics and signatures in PostgreSQL."""

from typing import ClassVar
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, TIMESTAMP

from chassis.data.table_store import TableStore
from services.governance.topic.topic import Support, Topic

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

topic = sa.Table(
    "topic",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("subject", sa.Text, nullable=False),
    sa.Column("title", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("raised_by", sa.UUID, nullable=False),
    sa.Column("raised_as", sa.Text, nullable=False),
    sa.Column("raised_at", _TIME, nullable=False),
    sa.Column("hearing_required", sa.Boolean, nullable=False),
    sa.Column("case_id", sa.UUID),
    sa.Column("hearing_id", sa.UUID),
    sa.Column("reason", sa.Text),
    sa.Column("supporters", sa.Integer, nullable=False),
    sa.Column("completed_at", _TIME),
    sa.Column("earlier_titles", ARRAY(sa.Text), nullable=False, server_default="{}"),
    sa.Column("version", sa.BigInteger, nullable=False),
    # Enforced here as well: a topic with a listed subject cannot be decided without a hearing.
    sa.CheckConstraint(
        "state <> 'decided' OR hearing_id IS NOT NULL OR NOT hearing_required", name="topic_heard_first"
    ),
    sa.Index("topic_newest", sa.text("raised_at DESC"), sa.text("id DESC")),
)

topic_support = sa.Table(
    "topic_support",
    metadata,
    sa.Column("topic_id", sa.UUID, sa.ForeignKey("topic.id"), primary_key=True),
    sa.Column("account_id", sa.UUID, primary_key=True),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("stands", sa.Boolean, nullable=False),
)


_UNDER_WAY = sa.text("""
SELECT EXISTS (SELECT 1 FROM hearing WHERE topic_id = :id AND state NOT IN ('archived', 'cancelled'))
    OR EXISTS (
        SELECT 1 FROM vote
        WHERE topic_id = :id AND state NOT IN ('failed_quorum', 'certified', 'rejected', 'voided')
    )
    OR EXISTS (
        SELECT 1 FROM assembly, jsonb_to_recordset(agenda) AS point (topic_id uuid)
        WHERE point.topic_id = :id AND state NOT IN ('certified', 'cancelled')
    )
""")


class Topics(TableStore[UUID, Topic], table=topic, lock="UPDATE"):
    """The topics of one unit of work, locked."""

    flush_order: ClassVar[int] = -2

    def is_under_way(self, topic_id: UUID) -> bool:
        """Return whether a stored hearing, assembly or vote on a topic is not over; drafts count."""
        return bool(self.connection.scalar(_UNDER_WAY, {"id": topic_id}))


class Supports(TableStore[tuple[UUID, UUID], Support], table=topic_support):
    """The signatures by topic and account, protected by the lock on the topic."""

    def list_supporters(self, topic_id: UUID) -> set[UUID]:
        """Return the accounts that currently support a topic, including this unit of work's changes."""
        stored = self.read(self.connection, "WHERE topic_id = %(id)s", {"id": topic_id})
        signatures = {(each.topic_id, each.account_id): each for each in stored} | self._kept
        return {each.account_id for each in signatures.values() if each.topic_id == topic_id and each.stands}
