"""How many people the roll calls have not reached in each grid, and since when."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from services.registry.care.canvasses.canvass import ROLL_CALL_LIMIT
from services.registry.care.canvasses.repository import IS_REMAINING, LISTED_AT, canvasses, parts, targets
from services.registry.places.organisation.models import places

_building, _grid = places.alias("building"), places.alias("grid")
_BY_GRID = (
    sa.select(canvasses.c.canvass_id, _grid.c.parent, _grid.c.code)
    .add_columns(sa.func.count(), sa.func.min(LISTED_AT), canvasses.c.reminded_at)
    .add_columns(sa.func.count().filter(targets.c.is_not_home))
    .join_from(canvasses, targets, targets.c.canvass_id == canvasses.c.canvass_id)
    .join(parts, (parts.c.canvass_id == targets.c.canvass_id) & (parts.c.building == targets.c.building))
    .join(_building, _building.c.code == targets.c.building)
    .join(_grid, _grid.c.code == _building.c.parent)
    .where(canvasses.c.incident_id.is_not(None), parts.c.ended_at.is_(None), IS_REMAINING)
    .group_by(canvasses.c.canvass_id, _grid.c.parent, _grid.c.code)
)


class Unreached(NamedTuple):
    """The people of one grid who are still to be visited; the first was listed at the time `since`."""

    canvass_id: UUID
    community: str
    grid: str
    people: int
    since: datetime
    reminded_at: datetime | None
    not_home: int

    @property
    def due_at(self) -> datetime:
        """When the first of them is overdue."""
        return self.since + ROLL_CALL_LIMIT


WHILE_ANY = sa.select(sa.func.cell_now()).where(_BY_GRID.exists())


def list_by_grid(connection: Connection, *, listed_after: datetime | None = None) -> list[Unreached]:
    """Return the unreached people of the running roll calls, whether or not their incidents have ended."""
    query = _BY_GRID if listed_after is None else _BY_GRID.where(listed_after < LISTED_AT)
    return [Unreached(*row) for row in connection.execute(query)]
