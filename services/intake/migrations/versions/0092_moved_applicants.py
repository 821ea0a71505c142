"""An index of the applications that have followed their applicants and lack the new address."""

from alembic import op

revision = "0092"
down_revision = "0091"


def upgrade() -> None:
    op.execute("""
        CREATE INDEX IF NOT EXISTS cases_of_moved_applicants ON cases (reporter_id)
        WHERE watch_building IS NOT NULL AND proceeding IS NOT NULL AND closed_at IS NULL
    """)
