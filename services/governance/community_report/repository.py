"""The drafts and the posted reports of communities in PostgreSQL."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, TIMESTAMP

from chassis.data.table_store import TableStore
from contracts.governance.views.community_reports import CommunityReport
from services.governance.community_report.report import DraftText

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

report_text = sa.Table(
    "community_report_text",
    metadata,
    sa.Column("community", sa.Text, primary_key=True),
    sa.Column("year", sa.Integer, primary_key=True),
    sa.Column("quarter", sa.Integer, primary_key=True),
    sa.Column("subject", sa.Text, primary_key=True),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("saved_at", _TIME, nullable=False, server_default=sa.func.now()),
)
report = sa.Table(
    "community_report",
    metadata,
    sa.Column("report_id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("covers", ARRAY(sa.Text), nullable=False),
    sa.Column("year", sa.Integer, nullable=False),
    sa.Column("quarter", sa.Integer, nullable=False),
    sa.Column("content", JSONB, nullable=False),
    sa.Column("posted_at", _TIME, nullable=False),
    sa.Column("posted_until", _TIME, nullable=False),
    sa.Column("withdrawal_reason", sa.Text),
)


class DraftTexts(TableStore[tuple[str, int, int, str], DraftText], table=report_text, upsert=True):
    """The texts of drafts by community, year, quarter and section."""


class Reports(TableStore[UUID, CommunityReport], table=report, lock="UPDATE"):
    """The posted reports, locked."""
