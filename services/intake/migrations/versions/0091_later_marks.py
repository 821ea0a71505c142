"""Changes of confidentiality are noted, so that a restore can repeat them."""

from alembic import op

revision = "0091"
down_revision = "0090"


def upgrade() -> None:
    op.execute(
        """CREATE TABLE later_mark (
            position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            at timestamptz NOT NULL DEFAULT clock_timestamp(),
            case_id uuid NOT NULL,
            role text
        )"""
    )
