"""Consultations and their answers in PostgreSQL."""

from typing import ClassVar
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.table_store import TableStore
from services.governance.consultation.consultation import Answer, Consultation

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

consultation = sa.Table(
    "consultation",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("topic_id", sa.UUID),
    sa.Column("title", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("places", JSONB, nullable=False),
    sa.Column("options", JSONB, nullable=False),
    sa.Column("asked_at", _TIME, nullable=False),
    sa.Column("closes_at", _TIME, nullable=False),
    sa.Column("reason", sa.Text),
    sa.Column("amendments", JSONB, nullable=False),
    sa.Column("version", sa.BigInteger, nullable=False),
)

consultation_answer = sa.Table(
    "consultation_answer",
    metadata,
    sa.Column("consultation_id", sa.UUID, sa.ForeignKey("consultation.id"), primary_key=True),
    sa.Column("household", sa.Text, primary_key=True),
    sa.Column("grid", sa.Text),
    sa.Column("option", sa.Integer),
    sa.Column("at_door", sa.Boolean, nullable=False),
    sa.Column("by", sa.UUID, nullable=False),
    sa.Column("at", _TIME, nullable=False),
)

_ANY_ANSWER = "WHERE consultation_id = %(id)s AND option IS NOT NULL LIMIT 1"


class Consultations(TableStore[UUID, Consultation], table=consultation, lock="UPDATE"):
    """The consultations of one unit of work, locked."""

    flush_order: ClassVar[int] = -1


class Answers(TableStore[tuple[UUID, str], Answer], table=consultation_answer):
    """The answers by consultation and household, protected by the lock on the consultation."""

    def has_any(self, consultation_id: UUID) -> bool:
        """Return whether any household has answered, in this unit of work or before."""
        is_unsaved = any(key[0] == consultation_id for key in self._kept)
        return is_unsaved or bool(self.read(self.connection, _ANY_ANSWER, {"id": consultation_id}))
