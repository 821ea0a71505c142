"""The buildings that have changed their grid or community, until their open records have followed."""

from typing import ClassVar

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.store import Journal
from services.registry.hooks import BuildingTransfer

_NOTE = """
INSERT INTO moved_building (building, grid, community)
SELECT building.code, grid.code, grid.parent
FROM place building JOIN place grid ON grid.code = building.parent
WHERE building.tier = 'building' AND (building.code = ANY(%(codes)s) OR grid.code = ANY(%(codes)s))
ON CONFLICT DO NOTHING
"""
_ANY = sa.text("SELECT EXISTS (SELECT FROM moved_building)")
_TAKE = sa.text("""
WITH taken AS (DELETE FROM moved_building RETURNING building, grid, community)
SELECT building, taken.grid AS grid_before, taken.community AS community_before,
    present.code AS grid, present.parent AS community
FROM taken JOIN place ON place.code = building JOIN place present ON present.code = place.parent
WHERE (taken.grid, taken.community) <> (present.code, present.parent) ORDER BY building
""")


class MovedPlaces(Journal[str]):
    """The codes of buildings and grids that get another parent."""

    # Before the places are written, so that their former parents can still be read.
    flush_order: ClassVar[int] = -1

    def write_many(self, rows: list[str]) -> None:
        """Note the former grid and community of each of their buildings."""
        direct.execute(self.connection, _NOTE, {"codes": rows})


def has_transfers(connection: Connection) -> bool:
    """Return whether any building has moved, and its open records have not followed yet."""
    return bool(connection.scalar(_ANY))


def take_transfers(connection: Connection) -> list[BuildingTransfer]:
    """Empty the queue of moved buildings, and return those that have not been moved back."""
    return [BuildingTransfer(**row) for row in connection.execute(_TAKE).mappings()]
