"""The files of confidential and anonymous reports that still have their position and device."""

from alembic import op

revision = "0090"
down_revision = "0089"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE file_to_strip (media_id uuid PRIMARY KEY, due_at timestamptz NOT NULL DEFAULT now())"
    )
