"""Whose instruction 批示 a supervision is."""

from alembic import op

revision = "0027"
down_revision = "0026"


def upgrade() -> None:
    op.execute("ALTER TABLE supervision ADD instructed_by text NOT NULL DEFAULT ''")
