"""The parts of the product that the district does not use."""

from alembic import op

revision = "0094"
down_revision = "0093"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute(
        "ALTER TABLE district_profile ADD COLUMN IF NOT EXISTS unused_parts jsonb NOT NULL DEFAULT '[]'"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE district_profile DROP COLUMN unused_parts")
