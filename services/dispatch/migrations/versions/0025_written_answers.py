"""Written answers, a copy of the vacancies, and an index that finds which departments have software."""

from alembic import op

revision = "0025"
down_revision = "0024"


def upgrade() -> None:
    op.execute("ALTER TABLE work_order ADD written boolean NOT NULL DEFAULT false")
    op.execute("""
        CREATE INDEX work_order_timeline_by_software ON work_order_timeline (by)
        WHERE step IN ('sign', 'complete_part') AND NOT detail ? 'account'
    """)
    op.execute("""
        CREATE TABLE vacancies (
            code text PRIMARY KEY, grids jsonb NOT NULL, windows jsonb NOT NULL, units jsonb NOT NULL,
            roles jsonb NOT NULL
        )
    """)
