"""A case keeps the place that its words name, until somebody accepts it."""

from alembic import op

revision = "0094"
down_revision = "0093"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD IF NOT EXISTS mention jsonb")
