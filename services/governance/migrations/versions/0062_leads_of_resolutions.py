"""The department that a resolution of the joint conference names. Earlier ones named none."""

from alembic import op

revision = "0062"
down_revision = "0061"


def upgrade() -> None:
    op.execute("ALTER TABLE certification ADD COLUMN IF NOT EXISTS lead text")
