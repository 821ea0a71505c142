"""When a recall passed from its committee to the district."""

from alembic import op

revision = "0061"
down_revision = "0060"


def upgrade() -> None:
    op.execute("ALTER TABLE vote ADD COLUMN IF NOT EXISTS district_leads_since timestamptz")
