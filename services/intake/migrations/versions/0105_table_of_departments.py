"""The index of the table of cases also has the columns that say whether a department sees a case."""

from alembic import op

revision = "0105"
down_revision = "0104"


def upgrade() -> None:
    op.execute("DROP INDEX cases_for_table")
    op.execute("""
        CREATE INDEX cases_for_table ON cases (reported_at, case_id) INCLUDE (
            accusation, category, reporter_id, reported_by, lead, community, grid, audience, privacy,
            category_procedure, co_handlers, danger, rescue_id, rescue_of
        )
    """)
