"""The estate that each case names. The next grouping fills the table."""

from alembic import op

revision = "0097"
down_revision = "0096"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE IF NOT EXISTS case_estate "
        "(case_id uuid PRIMARY KEY, code text NOT NULL, name text NOT NULL, town text)"
    )
