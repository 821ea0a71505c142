"""Exports can leave out the tab after codes."""

from alembic import op

from chassis.data import online

revision = "0027"
down_revision = "0026"
branch_labels = None
depends_on = None


def upgrade() -> None:
    online.add_column(op, "case_export", "plain_codes", "boolean")


def downgrade() -> None:
    op.execute("ALTER TABLE case_export DROP COLUMN plain_codes")
