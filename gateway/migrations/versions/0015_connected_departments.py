"""The departments whose software has connected at least once."""

from alembic import op

revision = "0015"
down_revision = "0014"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("CREATE TABLE IF NOT EXISTS connected_departments (code text PRIMARY KEY)")


def downgrade() -> None:
    op.execute("DROP TABLE connected_departments")
