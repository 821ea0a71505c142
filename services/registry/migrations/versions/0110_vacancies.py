"""The vacancies as they were last published. A timer fills the table at the next start."""

from alembic import op

revision = "0110"
down_revision = "0109"


def upgrade() -> None:
    op.execute("""
        CREATE TABLE vacancies (
            code text PRIMARY KEY, grids jsonb NOT NULL, windows jsonb NOT NULL, units jsonb NOT NULL,
            roles jsonb NOT NULL, emitted integer NOT NULL
        )
    """)
