"""The district's own number for a department."""

from alembic import op

revision = "0089"
down_revision = "0088"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE department ADD IF NOT EXISTS number text")


def downgrade() -> None:
    op.execute("ALTER TABLE department DROP number")
