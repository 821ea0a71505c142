"""Work items, and copies of reported cases, in PostgreSQL."""

from collections.abc import Collection
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.data.table_store import TableStore
from services.governance.decided_work.work import WorkItem

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

work_item = sa.Table(
    "work_item",
    metadata,
    sa.Column("case_id", sa.UUID, primary_key=True),
    sa.Column("resolution_id", sa.UUID, nullable=False, unique=True),
    sa.Column("origin", sa.Text, nullable=False),
    sa.Column("origin_id", sa.UUID, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("category", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("owner_id", sa.UUID, nullable=False),
    sa.Column("due_on", sa.Date),
    sa.Column("certified_at", _TIME, nullable=False),
    sa.Column("number", sa.Text),
    sa.Column("case_state", sa.Text),
    sa.Column("moved_at", _TIME),
    sa.Column("meaning", sa.Integer, nullable=False, server_default="1"),
    sa.Index("work_item_of", "origin_id", "certified_at"),
    sa.Index("work_item_newest", sa.text("certified_at DESC"), sa.text("case_id DESC")),
)

reported_case = sa.Table(
    "reported_case",
    metadata,
    sa.Column("case_id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("reporter_id", sa.UUID),
)


class WorkItems(TableStore[UUID, WorkItem], table=work_item, lock="UPDATE"):
    """The work items of one unit of work by case, locked."""

    def list_for_decision(self, origin_id: UUID) -> list[WorkItem]:
        """Return the work items of one decision, without this unit of work's changes."""
        clause = "WHERE origin_id = %(origin)s ORDER BY case_id"
        return self.read(self.connection, clause, {"origin": origin_id})

    def list_for_decisions(self, origins: Collection[UUID]) -> list[WorkItem]:
        """Return the work items of several decisions, unlocked and with this unit of work's changes."""
        stored = self.read(self.connection, "WHERE origin_id = ANY(%(origins)s)", {"origins": list(origins)})
        items = {each.case_id: each for each in stored} | self._kept | self._staged
        return [each for each in items.values() if each.origin_id in origins]


class ReportedCase(msgspec.Struct, frozen=True):
    """A case that a topic can be based on; `reporter_id` is None if it is anonymous."""

    case_id: UUID
    community: str
    reporter_id: UUID | None


class ReportedCases(TableStore[UUID, ReportedCase], table=reported_case, upsert=True):
    """The cases that intake has reported."""
