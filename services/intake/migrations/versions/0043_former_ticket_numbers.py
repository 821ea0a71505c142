"""The numbers that tickets had by mistake."""

from alembic import op

revision = "0043"
down_revision = "0042"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE city_ticket ADD COLUMN IF NOT EXISTS former_numbers jsonb NOT NULL DEFAULT '[]'")


def downgrade() -> None:
    op.execute("ALTER TABLE city_ticket DROP COLUMN former_numbers")
