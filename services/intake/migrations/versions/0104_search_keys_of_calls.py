"""A key in the search index for the cases that the hotline took."""

from alembic import op

revision = "0104"
down_revision = "0103"


def upgrade() -> None:
    op.execute("""
        UPDATE case_words SET keys = keys || 'reported_by:hotline'::text FROM cases
        WHERE cases.case_id = case_words.case_id AND cases.reported_by = 'hotline'
    """)
