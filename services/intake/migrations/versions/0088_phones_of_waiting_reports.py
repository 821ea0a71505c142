"""Earlier reports may be from a shared phone, so a question on a private one in triage must not lapse."""

from alembic import op

revision = "0088"
down_revision = "0087"


def upgrade() -> None:
    op.execute(
        """UPDATE cases SET privacy = privacy || '{"shared_phone": true}'
        WHERE state IN ('reported', 'awaiting_reporter') AND reported_by = 'resident'
        AND reporter_id IS NOT NULL"""
    )
