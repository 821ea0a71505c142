"""The tables of commitments and of the diary."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

commitments = sa.Table(
    "commitment",
    metadata,
    sa.Column("commitment_id", sa.UUID, primary_key=True),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("household", sa.Text),
    sa.Column("about", BYTEA, nullable=False),
    sa.Column("due_on", sa.Date, nullable=False),
    sa.Column("made_by", sa.UUID, nullable=False),
    sa.Column("made_at", _TIME, nullable=False),
    sa.Column("every_days", sa.Integer),
    sa.Column("entry_id", sa.UUID),
    sa.Column("seen_on", sa.Date),
    sa.Column("reason", BYTEA),
    sa.Column("ended_at", _TIME),
    sa.Column("errand", BYTEA),
    sa.Column("person_id", sa.UUID),
    sa.Column("helpers", JSONB, nullable=False),
    sa.Column("watch", BYTEA),
    sa.Column("alarm_at", _TIME),
    sa.Column("case_id", sa.UUID),
    sa.Column("team_id", sa.UUID),
    sa.Column("task", sa.Text),
    sa.Column("organiser", sa.UUID),
    sa.Column("agreement_id", sa.UUID),
    sa.Column("confidential", sa.Boolean, nullable=False),
    sa.Column("came_from", sa.Text),
    sa.Column("moved_on", sa.Date),
    sa.Column("change", sa.Text),
)

entries = sa.Table(
    "diary_entry",
    metadata,
    sa.Column("entry_id", sa.UUID, primary_key=True),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("written_by", sa.UUID, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("household", sa.Text),
    sa.Column("met", sa.Text),
    sa.Column("heard", BYTEA, nullable=False),
    sa.Column("promise", BYTEA),
    sa.Column("promise_by", sa.Date),
    sa.Column("keeps", sa.UUID),
    sa.Column("case_id", sa.UUID),
    sa.Column("corrected_at", _TIME),
    sa.Column("person_id", sa.UUID),
    sa.Column("confidential", sa.Boolean, nullable=False),
    sa.Column("canvass_id", sa.UUID),
    sa.Column("withdrawn_at", _TIME),
    sa.Column("withdrawal_reason", BYTEA),
)

versions = sa.Table(
    "diary_version",
    metadata,
    sa.Column("version_id", sa.UUID, primary_key=True),
    sa.Column("entry_id", sa.UUID, nullable=False),
    sa.Column("heard", BYTEA, nullable=False),
    sa.Column("person_id", sa.UUID),
    sa.Column("confidential", sa.Boolean, nullable=False),
    sa.Column("corrected_at", _TIME, nullable=False),
    sa.Column("corrected_by", sa.UUID, nullable=False),
    sa.Column("household", sa.Text),
    sa.Column("met", sa.Text),
    sa.Column("promise", BYTEA),
    sa.Column("promise_by", sa.Date),
    sa.Column("keeps", sa.UUID),
)
