"""Outlines in PostgreSQL."""

from collections.abc import Iterable

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.clock import cell_now
from chassis.data.sql import equals_any, inline
from chassis.data.table_store import TableStore
from chassis.local_time import to_local_day
from contracts.registry.views.outlines import Position
from services.registry.places.organisation.models import places
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore
from services.registry.places.outlines.outline import Outline
from services.registry.places.outlines.succession import draw_present
from services.registry.sql import TODAY, is_valid_on

metadata = sa.MetaData()

outlines = sa.Table(
    "place_outline",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("polygons", JSONB, nullable=False),
    sa.Column("fictional", sa.Boolean, nullable=False),
)

_OF_TODAY = (
    sa.select(outlines)
    .join(places, places.c.code == outlines.c.code)
    .where(is_valid_on(places, TODAY))
    .order_by(outlines.c.code)
)
_UNITS = "WHERE tier IN ('street', 'community', 'grid') ORDER BY code"
_OUTLINED = """
WHERE tier IN ('street', 'community', 'grid')
AND (valid_to IS NULL OR (cell_now() AT TIME ZONE 'Asia/Shanghai')::date < valid_to) ORDER BY code
"""
_POSITIONS = sa.text("""
SELECT DISTINCT fictional, round(x::numeric, 2)::float8 AS x, round(y::numeric, 2)::float8 AS y FROM (
    SELECT fictional, longitude_deg AS x, latitude_deg AS y FROM place
    WHERE longitude_deg IS NOT NULL AND latitude_deg IS NOT NULL AND valid_to IS NULL
    AND code NOT IN (SELECT unnest(CAST(:without AS text[])))
    UNION ALL
    SELECT place_outline.fictional, (polygons #>> '{0,0,0,0}')::float8, (polygons #>> '{0,0,0,1}')::float8
    FROM place_outline JOIN place USING (code) WHERE valid_to IS NULL
) AS positions
""")


class OutlineStore(TableStore[str, Outline], table=outlines, upsert=True):
    """Outlines by the code of their place."""


def list_current_outlines(connection: Connection) -> list[Outline]:
    """Return the outlines of today's places, including the areas that they have taken over."""
    known = {each.value.code: each.value for each in PlaceStore.read(connection, _UNITS, {})}
    return draw_present(
        OutlineStore.fetch(connection, sa.select(outlines)), known, to_local_day(cell_now(connection))
    )


def list_grid_outlines(connection: Connection, codes: list[str] | None = None) -> list[Outline]:
    """Return the outlines of today's grids by code: of all, or of those that are named."""
    query = _OF_TODAY.where(places.c.tier == inline("grid"))
    if codes is not None:
        query = query.where(equals_any(outlines.c.code, codes))
    return OutlineStore.fetch(connection, query)


def load_outlinable_places(connection: Connection) -> dict[str, Place]:
    """Return the communities and grids that have not ended, by code; some may begin later."""
    return {each.value.code: each.value for each in PlaceStore.read(connection, _OUTLINED, {})}


def list_known_positions(connection: Connection, *, without: Iterable[str] = ()) -> tuple[Position, ...]:
    """Return the positions of the district's places, rounded to about a kilometre.

    Fictional places count only if there are no others. The places in `without` contribute only their
    outlines.
    """
    rows = connection.execute(_POSITIONS, {"without": list(without)}).all()
    real = [row for row in rows if not row.fictional]
    return tuple((row.x, row.y) for row in real or rows)
