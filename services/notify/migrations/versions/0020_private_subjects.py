"""Whether a case is private. It is unknown for earlier cases, which residents' messages then do not name."""

from alembic import op

revision = "0020"
down_revision = "0019"


def upgrade() -> None:
    """Add the column, and mark the complaints that only their category has marked."""
    op.execute("ALTER TABLE case_subject ADD IF NOT EXISTS private boolean")
    op.execute(
        "UPDATE case_subject SET confidential = true WHERE confidential IS NOT true AND case_id IN ("
        "SELECT case_id FROM message JOIN category ON code = message.category "
        """WHERE is_complaint OR earlier @> '[{"is_complaint": true}]')"""
    )
    op.execute("ALTER TABLE category DROP is_complaint")
