"""Votes of some places, and votes that are counted automatically."""

from alembic import op

revision = "0028"
down_revision = "0027"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE vote ADD COLUMN IF NOT EXISTS places text[] NOT NULL DEFAULT '{}'")
    op.execute("ALTER TABLE vote ADD COLUMN IF NOT EXISTS automatic boolean NOT NULL DEFAULT false")


def downgrade() -> None:
    op.execute("ALTER TABLE vote DROP COLUMN places")
    op.execute("ALTER TABLE vote DROP COLUMN automatic")
