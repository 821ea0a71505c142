"""Looks up the places and accounts that commitments and diary entries refer to."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.vocabulary import Name
from services.registry.care.rounds.commitment import Home

_HOME = sa.text("""
SELECT place_above(code, 'community') AS community, place_above(code, 'grid') AS grid FROM place
WHERE code = :code AND (tier = 'household' OR tier = 'grid')
""")
_GRIDS_OF = sa.text("SELECT code FROM place WHERE parent = :community AND tier = 'grid'")
_ADDRESSES = sa.text("SELECT code, name_zh, name_en FROM place WHERE code = ANY(:codes)")
_NAMES = sa.text("SELECT account_id, display_name FROM account WHERE account_id = ANY(:ids)")


def find_home(connection: Connection, code: str) -> Home | None:
    """Return the community and grid of a household or a grid, or None if there is no such place."""
    row = connection.execute(_HOME, {"code": code}).one_or_none()
    if row is None or row.grid is None:
        return None
    return Home(community=row.community, grid=row.grid, household=None if code == row.grid else code)


def list_grids(connection: Connection, community: str) -> tuple[str, ...]:
    """Return the grids of a community."""
    return tuple(connection.execute(_GRIDS_OF, {"community": community}).scalars())


def load_addresses(connection: Connection, codes: set[str | None]) -> dict[str | None, Name]:
    """Return the names of places by code."""
    rows = connection.execute(_ADDRESSES, {"codes": [each for each in codes if each is not None]})
    return {row.code: Name(zh=row.name_zh, en=row.name_en) for row in rows}


def load_account_names(connection: Connection, accounts: set[UUID]) -> dict[UUID, str]:
    """Return the display names of accounts by id."""
    return {row[0]: row[1] for row in connection.execute(_NAMES, {"ids": list(accounts)})}
