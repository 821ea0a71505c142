"""How a case was urged, and which of its photos anybody may see."""

from alembic import op

from chassis.data import online

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None


def upgrade() -> None:
    online.add_column(op, "cases", "urging", "jsonb")
    online.add_column(op, "cases", "released_picture", "uuid")


def downgrade() -> None:
    op.execute("ALTER TABLE cases DROP urging, DROP released_picture")
