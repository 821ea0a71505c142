"""An election says whether it fills the committee or the seats of representatives."""

from alembic import op

revision = "0030"
down_revision = "0029"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column."""
    op.execute("ALTER TABLE vote ADD COLUMN IF NOT EXISTS office text")


def downgrade() -> None:
    """Drop the column."""
    op.execute("ALTER TABLE vote DROP COLUMN IF EXISTS office")
