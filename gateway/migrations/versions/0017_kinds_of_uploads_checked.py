"""Check the kinds of all uploads, which locks nobody out."""

from alembic import op

revision = "0017"
down_revision = "0016"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("ALTER TABLE uploads VALIDATE CONSTRAINT uploads_kind")


def downgrade() -> None:
    """Do nothing: the constraint stays."""
