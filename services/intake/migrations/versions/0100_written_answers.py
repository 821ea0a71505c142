"""The choice of a written answer, and a copy of the vacancies."""

from alembic import op

revision = "0100"
down_revision = "0099"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD asks_written boolean")
    op.execute("""
        CREATE TABLE vacancies (
            code text PRIMARY KEY, grids jsonb NOT NULL, windows jsonb NOT NULL, units jsonb NOT NULL,
            roles jsonb NOT NULL
        )
    """)
