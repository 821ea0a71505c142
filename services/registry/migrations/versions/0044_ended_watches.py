"""The watches that have ended lately are listed."""

from alembic import op

from chassis.data import online

revision = "0044"
down_revision = "0043"
branch_labels = None
depends_on = None


def upgrade() -> None:
    online.build_index(op, "commitment_ended_watch", "commitment (ended_at) WHERE kind = 'watch'")


def downgrade() -> None:
    op.execute("DROP INDEX commitment_ended_watch")
