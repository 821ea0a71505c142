"""A place says whether it has moved. A stored building has, if it has left a case behind."""

from alembic import op

revision = "0093"
down_revision = "0092"


def upgrade() -> None:
    op.execute("ALTER TABLE places ADD IF NOT EXISTS has_moved boolean NOT NULL DEFAULT false")
    op.execute("CREATE INDEX IF NOT EXISTS moved_places ON places (code) WHERE has_moved")
    op.execute("""
        UPDATE places SET has_moved = true FROM cases
        WHERE places.code = coalesce(building ->> 'code', watch_building) AND parent <> grid
    """)
