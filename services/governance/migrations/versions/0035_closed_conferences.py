"""Whom a joint conference concerns, what was noted on it, and its closing."""

from alembic import op

from chassis.data import online

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None


def upgrade() -> None:
    online.add_column(op, "meeting", "venue", "text NOT NULL DEFAULT ''")
    online.add_column(op, "meeting", "communities", "jsonb NOT NULL DEFAULT '[]'")
    online.add_column(op, "meeting", "notes", "jsonb NOT NULL DEFAULT '[]'")
    online.add_column(op, "meeting", "closed_at", "timestamptz")
    online.add_column(op, "meeting", "deferred", "integer NOT NULL DEFAULT 0")


def downgrade() -> None:
    op.execute(
        "ALTER TABLE meeting DROP COLUMN venue, DROP COLUMN communities, DROP COLUMN notes, "
        "DROP COLUMN closed_at, DROP COLUMN deferred"
    )
