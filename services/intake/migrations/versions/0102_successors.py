"""The heir of a place that has ended."""

from alembic import op

revision = "0102"
down_revision = "0101"


def upgrade() -> None:
    op.execute("ALTER TABLE places ADD successor text")
