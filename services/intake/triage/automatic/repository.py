"""The versions of the switch, and what was decided about each report."""

from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import TIMESTAMP
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data.table_store import TableStore
from contracts.intake.views.automatic import AutomaticCase, AutomaticSetting
from services.intake.case.model.case import Case

metadata = sa.MetaData()
settings = sa.Table(
    "automatic_setting",
    metadata,
    sa.Column("version", sa.Integer, primary_key=True),
    sa.Column("enabled", sa.Boolean, nullable=False),
    sa.Column("precision_percent", sa.Integer, nullable=False),
    sa.Column("saved_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("saved_by", ID),
)

_LOCK = sa.text("LOCK TABLE automatic_setting IN SHARE ROW EXCLUSIVE MODE")
_UNDECIDED = sa.text("""
SELECT case_id FROM cases AS c
WHERE closed_at IS NULL AND aside_at IS NULL AND reported_at >= :since AND state = 'reported'
AND proceeding -> 'application' ->> 'to_check' IS DISTINCT FROM 'true'
AND NOT EXISTS (SELECT FROM automatic_decision AS d WHERE d.case_id = c.case_id)
ORDER BY reported_at LIMIT :limit
""")
_RECORD = sa.text("""
INSERT INTO automatic_decision (case_id, at, lead, category) VALUES (:case_id, :at, :lead, :category)
""")
# A correction changes the case's lead only when dispatch has offered the new order; it counts before that.
_DISPATCHED = sa.text("""
SELECT d.case_id, left(c.text, 60) AS excerpt, d.at, d.lead, d.category,
    c.category IS DISTINCT FROM d.category AS recategorised,
    c.returned OR coalesce(c.lead <> d.lead, false) OR EXISTS (
        SELECT FROM case_timeline AS entry
        WHERE entry.case_id = d.case_id AND step = 'correct_category' AND detail ->> 'lead' <> d.lead
    ) AS misdirected
FROM automatic_decision AS d JOIN cases AS c USING (case_id)
WHERE d.lead IS NOT NULL AND c.accusation IS NULL ORDER BY d.at DESC, d.case_id DESC LIMIT :limit
""")


class Settings(TableStore[int, AutomaticSetting], table=settings):
    """The versions of the switch by number."""

    def lock_latest(self) -> AutomaticSetting | None:
        """Return the setting in force, and block other changes and dispatches until the transaction ends."""
        self.connection.execute(_LOCK)
        latest = next(iter(list_latest_settings(self.connection, limit=1)), None)
        # Earlier commands of this batch are not in the table yet.
        while newer := self.get(latest.version + 1 if latest else 1):
            latest = newer
        return latest


def list_latest_settings(connection: Connection, *, limit: int) -> list[AutomaticSetting]:
    """Return versions of the switch, newest first."""
    return Settings.read(connection, "ORDER BY version DESC LIMIT %(limit)s", {"limit": limit})


def list_undecided(connection: Connection, *, since: datetime, limit: int) -> list[UUID]:
    """Return the waiting reports that have not been judged, oldest first."""
    return list(connection.scalars(_UNDECIDED, {"since": since, "limit": limit}))


def record(connection: Connection, case: Case, *, lead: str | None, at: datetime) -> None:
    """Record that a report was judged; without a `lead`, it stays at the desk."""
    connection.execute(
        _RECORD, {"case_id": case.case_id, "at": at, "lead": lead, "category": case.classification.category}
    )


def list_dispatched(connection: Connection, *, limit: int) -> list[AutomaticCase]:
    """Return automatic dispatches with what became of them, newest first."""
    rows = connection.execute(_DISPATCHED, {"limit": limit}).mappings()
    return [msgspec.convert(dict(row), AutomaticCase) for row in rows]
