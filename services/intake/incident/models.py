"""The tables of incidents."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP, UUID

from services.intake.case.model.tables import metadata

_TIME = TIMESTAMP(timezone=True)

incidents = sa.Table(
    "incident",
    metadata,
    sa.Column("incident_id", UUID, primary_key=True),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("title", sa.Text, nullable=False),
    sa.Column("category", sa.Text, nullable=False),
    sa.Column("meaning", sa.Integer, nullable=False, server_default="1"),
    sa.Column("supply", sa.Text, nullable=False),
    sa.Column("lead", sa.Text, nullable=False),
    sa.Column("places", JSONB, nullable=False),
    sa.Column("grids", JSONB, nullable=False),
    sa.Column("communities", JSONB, nullable=False),
    sa.Column("excluded", JSONB, nullable=False),
    sa.Column("urgent", sa.Boolean, nullable=False),
    sa.Column("starts_at", _TIME, nullable=False),
    sa.Column("opened_at", _TIME),
    sa.Column("ended_at", _TIME),
    sa.Column("latest", JSONB),
    sa.Column("reminded_at", _TIME),
    sa.Column("roll_call_at", _TIME),
    sa.Column("progress", JSONB),
    sa.Column("resumed_at", _TIME),
    sa.Column("cycle", sa.Integer, nullable=False, server_default="1"),
    sa.Column("version", sa.Integer, nullable=False),
    sa.Column("emitted", sa.Integer, nullable=False),
)

incident_log = sa.Table(
    "incident_log",
    metadata,
    sa.Column("incident_id", UUID, primary_key=True),
    sa.Column("position", sa.Integer, primary_key=True),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("role", sa.Text, nullable=False),
    sa.Column("actor", UUID),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("estimate", _TIME),
    sa.Column("department", sa.Text),
    sa.Column("restored", JSONB, nullable=False, server_default="[]"),
    sa.Column("resumed", JSONB, nullable=False, server_default="[]"),
)
shared_result = sa.Table(
    "shared_result",
    metadata,
    sa.Column("main_id", UUID, primary_key=True),
    sa.Column("cycle", sa.Integer, primary_key=True),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("actor", UUID),
)
