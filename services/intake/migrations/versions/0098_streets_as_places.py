"""A street is a place, and no longer a label of its communities."""

from alembic import op

revision = "0098"
down_revision = "0097"


def upgrade() -> None:
    """Drop the label. Registry's migration publishes the streets, and the places and remits that change."""
    op.execute("ALTER TABLE places DROP COLUMN IF EXISTS street, ADD IF NOT EXISTS street_name text")
