"""An order knows whether the place of its danger is unconfirmed."""

from alembic import op

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    op.execute("ALTER TABLE work_order ADD IF NOT EXISTS place_unconfirmed boolean NOT NULL DEFAULT false")
