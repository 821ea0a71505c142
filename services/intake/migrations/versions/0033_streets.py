"""The street office to which a community belongs."""

from alembic import op

from chassis.data import online

revision = "0033"
down_revision = "0032"
branch_labels = None
depends_on = None


def upgrade() -> None:
    online.add_column(op, "places", "street", "text")


def downgrade() -> None:
    op.execute("ALTER TABLE places DROP street")
