"""Whether a department is removed."""

from alembic import op

revision = "0032"
down_revision = "0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE departments ADD COLUMN IF NOT EXISTS removed boolean NOT NULL DEFAULT false")


def downgrade() -> None:
    op.execute("ALTER TABLE departments DROP COLUMN removed")
