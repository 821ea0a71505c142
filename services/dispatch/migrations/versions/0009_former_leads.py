"""The departments that have led a case in its cycle, with their deadlines."""

from alembic import op

revision = "0009"
down_revision = "0008"
branch_labels = None
depends_on = None


def upgrade() -> None:
    # A constant default rewrites no row.
    op.execute(
        "ALTER TABLE work_order_case ADD COLUMN IF NOT EXISTS former_leads jsonb NOT NULL DEFAULT '[]'"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE work_order_case DROP COLUMN former_leads")
