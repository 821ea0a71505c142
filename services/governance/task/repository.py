"""Tasks in PostgreSQL: the only SQL that changes them."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.table_store import TableStore
from services.governance.task.task import Task

metadata = sa.MetaData()

committee_task = sa.Table(
    "committee_task",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("department", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("item", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("due_on", sa.Date, nullable=False),
    sa.Column("funding_fen", sa.BigInteger, nullable=False),
    sa.Column("proposed_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("proposed_by", sa.UUID, nullable=False),
    sa.Column("funding_on", sa.Date),
    sa.Column("paused", sa.Boolean, nullable=False),
    sa.Column("done_at", TIMESTAMP(timezone=True)),
    sa.Column("reports", JSONB, nullable=False, server_default=sa.text("'[]'")),
    sa.Column("disputes", JSONB, nullable=False, server_default=sa.text("'[]'")),
    sa.Column("disputed_at", TIMESTAMP(timezone=True)),
    sa.Column("withdrawn_at", TIMESTAMP(timezone=True)),
    sa.Column("request", JSONB),
    sa.Column("canvass_id", sa.UUID),
    sa.Column("releases", JSONB, nullable=False, server_default=sa.text("'[]'")),
    sa.Index("committee_task_newest", sa.text("proposed_at DESC"), sa.text("id DESC")),
)

_REFERRED = """
WHERE disputes <> '[]' AND EXISTS (
    SELECT FROM jsonb_to_recordset(disputes) AS dispute (meeting_id uuid)
    WHERE meeting_id = ANY(%(ids)s::uuid[]))
ORDER BY proposed_at, id
"""


class Tasks(TableStore[UUID, Task], table=committee_task):
    """The tasks, protected by the lock on the ledger."""

    def list_for_meeting(self, meeting_id: UUID) -> list[Task]:
        """Return the tasks that were referred to a meeting, with this unit of work's changes."""
        found = {each.id: each for each in list_for_meetings(self.connection, [meeting_id])}
        # Tasks that this unit of work has changed but not yet written replace their stored versions.
        tasks = (found | self._kept | self._staged).values()
        return [task for task in tasks if any(each.meeting_id == meeting_id for each in task.disputes)]


def list_for_meetings(connection: sa.Connection, meeting_ids: Collection[UUID]) -> list[Task]:
    """Return the tasks that were referred to any of these meetings, oldest first."""
    return Tasks.read(connection, _REFERRED, {"ids": list(meeting_ids)})
