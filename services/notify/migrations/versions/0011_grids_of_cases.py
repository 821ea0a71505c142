"""The grid and the time by which messages name a case that has no building or no category."""

from alembic import op

from chassis.data import online

revision = "0011"
down_revision = "0010"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("CREATE TABLE IF NOT EXISTS grid (code text PRIMARY KEY, name jsonb NOT NULL)")
    online.add_column(op, "case_subject", "grid", "text")
    online.add_column(op, "case_subject", "reported_at", "timestamptz")


def downgrade() -> None:
    op.execute("ALTER TABLE case_subject DROP COLUMN grid, DROP COLUMN reported_at")
    op.execute("DROP TABLE grid")
