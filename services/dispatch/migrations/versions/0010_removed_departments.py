"""Whether a department is removed, and whether it works in the browser alone."""

from alembic import op

revision = "0010"
down_revision = "0009"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute(
        "ALTER TABLE department ADD COLUMN IF NOT EXISTS removed boolean NOT NULL DEFAULT false, "
        "ADD COLUMN IF NOT EXISTS browser_only boolean NOT NULL DEFAULT false"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE department DROP COLUMN removed, DROP COLUMN browser_only")
