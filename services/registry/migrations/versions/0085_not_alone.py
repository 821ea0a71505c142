"""The departure after which somebody was said not to live alone."""

from alembic import op

revision = "0085"
down_revision = "0084"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE residence ADD COLUMN IF NOT EXISTS not_alone_after date")


def downgrade() -> None:
    op.execute("ALTER TABLE residence DROP COLUMN not_alone_after")
