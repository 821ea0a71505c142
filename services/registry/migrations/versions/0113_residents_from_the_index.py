"""Indexes by which the places of a tier, and the residents of a home, are found without reading a table."""

from alembic import op

revision = "0113"
down_revision = "0112"


def upgrade() -> None:
    op.execute("CREATE INDEX place_of_tier ON place (tier, parent, valid_to)")
    op.execute("DROP INDEX residence_of_household")
    op.execute("CREATE INDEX residence_of_household ON residence (household) INCLUDE (person_id, valid_to)")
