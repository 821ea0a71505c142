"""Residents' sessions ask the register once whether their phone is shared."""

from alembic import op

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    op.execute(
        """UPDATE sessions SET revision = -1
        WHERE roles = '["resident"]' AND appointments = '[]' AND scope ->> 'guest' IS NULL"""
    )
