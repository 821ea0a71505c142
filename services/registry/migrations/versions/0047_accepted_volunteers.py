"""A team has a leader, who accepts its members. Nobody has accepted those who joined before."""

from alembic import op

from chassis.data import online

revision = "0047"
down_revision = "0046"
branch_labels = None
depends_on = None

COLUMNS = {"accepted_by": "uuid", "accepted_at": "timestamptz", "leads": "boolean NOT NULL DEFAULT false"}


def upgrade() -> None:
    for column, kind in COLUMNS.items():
        online.add_column(op, "team_member", column, kind)


def downgrade() -> None:
    for column in COLUMNS:
        op.execute(f"ALTER TABLE team_member DROP COLUMN {column}")
