"""Stored events lose their approvals, which are all sent to registry again, encrypted."""

from alembic import op

revision = "0089"
down_revision = "0088"


def upgrade() -> None:
    op.execute(
        "UPDATE outbox SET body = convert_to((convert_from(body, 'UTF8')::jsonb #- '{data,approval}')::text, "
        "'UTF8') WHERE type = 'intake.approval.changed.v1'"
    )
    op.execute("UPDATE approval_feed SET pending = true")
