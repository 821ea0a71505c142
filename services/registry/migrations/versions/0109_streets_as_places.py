"""Streets and towns are a level of the tree of places."""

from alembic import op

revision = "0109"
down_revision = "0108"

# The rows have passed a stricter check, so none is scanned.
TIERS = """
ALTER TABLE place DROP CONSTRAINT place_tier, ADD CONSTRAINT place_tier
    CHECK (tier IN ('district', 'street', 'community', 'grid', 'building', 'doorway', 'household')) NOT VALID
"""


def upgrade() -> None:
    """Allow the tier."""
    op.execute(TIERS)
