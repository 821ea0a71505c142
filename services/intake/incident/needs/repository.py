"""Help requests in PostgreSQL. They are kept beside their reports, so no view of a case can show them."""

from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.store import Change, Store
from chassis.data.table_store import TableStore
from contracts.intake.views.needs import HelpDecision
from services.intake.case.model.tables import metadata

_TIME = TIMESTAMP(timezone=True)
_LAST_CALL = sa.text("SELECT max(called_at) FROM help_request WHERE due_at IS NOT NULL")

help_requests = sa.Table(
    "help_request",
    metadata,
    sa.Column("case_id", sa.UUID, primary_key=True),
    sa.Column("incident_id", sa.UUID),
    sa.Column("said_yes", sa.Boolean, nullable=False),
    sa.Column("is_on_roll_call", sa.Boolean, nullable=False),
    sa.Column("raised_at", _TIME, nullable=False),
    sa.Column("due_at", _TIME),
    sa.Column("called_at", _TIME),
    sa.Column("decisions", JSONB, nullable=False),
)


class HelpRequest(msgspec.Struct, frozen=True, kw_only=True):
    """A report which says that somebody at home needs help.

    It waits for a dispatcher while it has a `due_at`. `called_at` is when it last woke the dispatchers.
    """

    case_id: UUID
    incident_id: UUID | None = None
    said_yes: bool = False
    is_on_roll_call: bool = False
    raised_at: datetime
    due_at: datetime | None = None
    called_at: datetime | None = None
    decisions: tuple[HelpDecision, ...] = ()


class HelpRequests(TableStore[UUID, HelpRequest], table=help_requests, upsert=True):
    """Help requests by the id of their case, whose lock protects them."""


class LastCall(Store[str, datetime]):
    """The time at which a waiting request last alerted the dispatchers, stored under one `KEY`."""

    KEY = "last"

    def load_many(self, keys: list[str]) -> dict[str, datetime]:
        """Read the time, if there is one."""
        called_at = self.connection.scalar(_LAST_CALL)
        return {} if called_at is None else dict.fromkeys(keys, called_at)

    def save_many(self, changes: list[Change[str, datetime]]) -> None:
        """Write nothing: each request stores its own time."""
