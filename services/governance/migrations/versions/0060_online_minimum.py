"""A vote says how many online ballots it needs beside its boxes, and whose were destroyed."""

from alembic import op

revision = "0060"
down_revision = "0059"


def upgrade() -> None:
    """Online voting that has been announced goes on under its notice, which has no minimum."""
    op.execute(
        "ALTER TABLE vote ADD IF NOT EXISTS min_online_ballots integer NOT NULL DEFAULT 10, "
        "ADD IF NOT EXISTS destroyed uuid[]"
    )
    op.execute("UPDATE vote SET min_online_ballots = 0 WHERE online_until IS NOT NULL")
