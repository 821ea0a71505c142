"""A message can say that the place of a danger is unconfirmed."""

from alembic import op

revision = "0022"
down_revision = "0021"


def upgrade() -> None:
    op.execute("ALTER TABLE case_subject ADD IF NOT EXISTS place_unconfirmed boolean NOT NULL DEFAULT false")
