"""The civic record: a log of the steps of topics, hearings and assemblies in PostgreSQL."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.data.table_store import TableJournal

metadata = sa.MetaData()

civic_record = sa.Table(
    "civic_record",
    metadata,
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("about", sa.UUID, nullable=False),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("step", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("role", sa.Text, nullable=False),
    sa.Column("by", sa.UUID, nullable=False),
    sa.Index("civic_record_of", "about", "position"),
)


class RecordEntry(NamedTuple):
    """One step: its topic, hearing or assembly, the new state, and who took it in which role."""

    about: UUID
    at: datetime
    step: str
    state: str
    role: str
    by: UUID


class Record(TableJournal[RecordEntry], table=civic_record):
    """The append-only log of steps."""
