"""The encrypted names of each place's staff, which registry publishes."""

from alembic import op

revision = "0087"
down_revision = "0086"


def upgrade() -> None:
    op.execute("CREATE TABLE local_staff (code text PRIMARY KEY, sealed_names text NOT NULL)")
