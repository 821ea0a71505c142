"""The weights of the assessment, and frozen months."""

from alembic import op

revision = "0103"
down_revision = "0102"


def upgrade() -> None:
    op.execute("""
        CREATE TABLE assessment_weights (
            command_id uuid PRIMARY KEY, saved_at timestamptz NOT NULL, saved_by uuid NOT NULL, weights jsonb
        )
    """)
    op.execute("""
        CREATE TABLE frozen_month (
            month date PRIMARY KEY, is_frozen boolean NOT NULL, steps jsonb NOT NULL, bulletin jsonb NOT NULL
        )
    """)
