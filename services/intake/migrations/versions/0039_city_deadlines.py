"""The changes of the city's deadlines."""

from alembic import op

revision = "0039"
down_revision = "0038"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE city_ticket ADD COLUMN IF NOT EXISTS changes jsonb NOT NULL DEFAULT '[]'")


def downgrade() -> None:
    op.execute("ALTER TABLE city_ticket DROP COLUMN changes")
