"""The queue of changes marks an undone move, and a commitment remembers the home that it came from."""

from alembic import op

revision = "0108"
down_revision = "0107"


def upgrade() -> None:
    op.execute("ALTER TABLE person_change ADD COLUMN IF NOT EXISTS is_undone boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE commitment ADD COLUMN IF NOT EXISTS came_from text")
