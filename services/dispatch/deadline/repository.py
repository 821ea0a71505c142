"""Deadlines and timers in PostgreSQL."""

from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.data import bulk, direct
from chassis.data.store import Journal
from chassis.data.table_store import TableJournal
from services.dispatch.deadline.deadline import Deadline
from services.dispatch.deadline.timers import Timer

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

# An append-only ledger: a trigger rejects every UPDATE and DELETE.
deadline = sa.Table(
    "deadline",
    metadata,
    # In order for each case, whose work order is locked at the time. Do not use it as a cursor.
    sa.Column("seq", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("case_id", sa.UUID, nullable=False),
    sa.Column("cycle", sa.Integer, nullable=False),
    sa.Column("party", sa.Text, nullable=False),
    sa.Column("order_id", sa.UUID, nullable=False),
    sa.Column("due_at", _TIME, nullable=False),
    sa.Column("reason", sa.Text, nullable=False),
    sa.Column("calendar_version", sa.Text, nullable=False),
    sa.Column("provisional", sa.Boolean, nullable=False),
    sa.Column("granted_at", _TIME, nullable=False),
    sa.Index("deadline_of_case", "case_id", "seq"),
)

# The next actions for each order, rewritten whenever the order changes.
due = sa.Table(
    "due",
    metadata,
    sa.Column("order_id", sa.UUID, primary_key=True),
    sa.Column("party", sa.Text, primary_key=True),
    sa.Column("kind", sa.Text, primary_key=True),
    sa.Column("at", _TIME, nullable=False),
    sa.Index("due_next", "at"),
)

_CLEAR = "DELETE FROM due WHERE order_id = ANY(%(orders)s)"


class Ledger(TableJournal[Deadline], table=deadline):
    """The append-only ledger of the deadlines granted to departments."""


class Schedule(NamedTuple):
    """All pending timers of one order."""

    order_id: UUID
    timers: tuple[Timer, ...]


class Timetable(Journal[Schedule]):
    """The pending timers, by order."""

    flush_order: ClassVar[int] = 20

    def write_many(self, rows: list[Schedule]) -> None:
        """Replace each order's timers with its latest schedule."""
        newest = dict(rows)
        direct.execute(self.connection, _CLEAR, {"orders": list(newest)})
        falling = [
            {"order_id": order_id, **timer._asdict()} for order_id, all_ in newest.items() for timer in all_
        ]
        bulk.insert(self.connection, due, falling)
