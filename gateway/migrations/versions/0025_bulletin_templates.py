"""The district's own templates of the bulletin."""

from alembic import op

revision = "0025"
down_revision = "0024"

BULLETIN_TEMPLATES = """
CREATE TABLE IF NOT EXISTS bulletin_templates (
    template_id bigserial PRIMARY KEY,
    chosen_at timestamptz NOT NULL,
    account_id text NOT NULL,
    content bytea
)
"""


def upgrade() -> None:
    op.execute(BULLETIN_TEMPLATES)
