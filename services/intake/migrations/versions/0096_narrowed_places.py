"""A case keeps the wider place within which its lead has narrowed it."""

from alembic import op

revision = "0096"
down_revision = "0095"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD IF NOT EXISTS narrowed_from text")
