"""Whether a department is removed."""

from alembic import op

revision = "0026"
down_revision = "0025"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE department ADD COLUMN IF NOT EXISTS removed boolean NOT NULL DEFAULT false")


def downgrade() -> None:
    op.execute("ALTER TABLE department DROP COLUMN removed")
