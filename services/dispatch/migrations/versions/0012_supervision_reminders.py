"""The latest reminder of each supervision."""

from alembic import op

revision = "0012"
down_revision = "0011"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE supervision ADD COLUMN IF NOT EXISTS reminded text")


def downgrade() -> None:
    op.execute("ALTER TABLE supervision DROP COLUMN reminded")
