"""Outlines in PostgreSQL."""

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.table_store import TableStore
from services.registry.places.outlines.reading import Outline

metadata = sa.MetaData()

outlines = sa.Table(
    "place_outline",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("polygons", JSONB, nullable=False),
    sa.Column("fictional", sa.Boolean, nullable=False),
)

_TODAY = """
JOIN place USING (code)
JOIN (SELECT (cell_now() AT TIME ZONE 'Asia/Shanghai')::date AS day) AS asked
ON valid_from <= day AND (valid_to IS NULL OR day < valid_to)
"""
_OF_TODAY = f"{_TODAY} ORDER BY code"
_OF_GRIDS = (
    f"{_TODAY} WHERE tier = 'grid' AND (%(codes)s::text[] IS NULL OR code = ANY(%(codes)s)) ORDER BY code"
)


class OutlineStore(TableStore[str, Outline], table=outlines, upsert=True):
    """Outlines by the code of their place."""


def outlines_of_today(connection: Connection) -> list[Outline]:
    """Return the outlines of the places that exist today, by code."""
    return OutlineStore.read(connection, _OF_TODAY, {})


def grid_outlines(connection: Connection, codes: list[str] | None = None) -> list[Outline]:
    """Return the outlines of today's grids by code: of all, or of those that are named."""
    return OutlineStore.read(connection, _OF_GRIDS, {"codes": codes})
