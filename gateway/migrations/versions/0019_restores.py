"""When the cell was restored from a backup."""

from alembic import op

revision = "0019"
down_revision = "0018"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("CREATE TABLE restores (restored_at timestamptz PRIMARY KEY, known_until timestamptz)")


def downgrade() -> None:
    op.execute("DROP TABLE restores")
