"""The places for which cases count after reorganisations. It grants no access, and changes no case."""

import json
from collections.abc import Mapping
from datetime import date
from functools import lru_cache
from types import MappingProxyType
from typing import NamedTuple

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.sql import Condition, Expression
from services.intake.reference.changes import GridChange, find_community_on

# Gives a row of `cases` its `home_grid` and `home_community`, if its building has gone to another grid.
WITH_HOMES = """
LEFT JOIN (
    SELECT code AS house, parent AS home_grid FROM places WHERE tier = 'building' AND has_moved
) AS homes ON house = coalesce(building ->> 'code', watch_building) AND home_grid <> grid
LEFT JOIN (SELECT code AS home, parent AS home_community FROM places) AS above ON home = home_grid
"""
# The community for which such a row counts. It needs `Regrouping.params`. If there is nothing to regroup, a
# statement that is planned for them reads only `community`, and drops the join.
COUNTED_COMMUNITY = """CASE WHEN CAST(:regrouped AS jsonb) IS NULL THEN community
ELSE coalesce(CAST(:regrouped AS jsonb) ->> coalesce(home_grid, grid), home_community, community) END"""
# One short row, which is also the key of the cache. Only reorganisations and cuts need the grids.
_HISTORY = sa.text("""
SELECT CAST(json_agg(grid_change ORDER BY day, grid) AS text), CASE WHEN count(*) > 0 OR :is_cut THEN (
    SELECT CAST(json_object_agg(code, parent) AS text) FROM places WHERE tier = 'grid'
) END, EXISTS (SELECT FROM places WHERE has_moved), (
    SELECT json_object_agg(place.code, place.parent) FROM places AS place
    JOIN places AS street ON street.code = place.parent WHERE street.tier = 'street'
) FROM grid_change
""")
_IN_COMMUNITY = sa.text(f"SELECT case_id FROM cases {WITH_HOMES} WHERE {COUNTED_COMMUNITY} = :counted_for")  # noqa: S608


class Regrouping(NamedTuple):
    """Maps the places that cases were reported in to the places that they count for.

    `redrawn` are the communities that have gained or lost grids. `communities` maps each of their grids to
    the community that it counts for. It also has the communities' own codes as keys, because a case without a
    grid carries that code as its grid. `successors` maps each grid that has ended to the one that took over.
    `has_moves` is true if any place, such as a building, has ever been moved to another parent. `streets`
    maps each community to its present street.
    """

    redrawn: frozenset[str]
    communities: Mapping[str, str]
    successors: Mapping[str, str]
    has_moves: bool = False
    streets: Mapping[str, str] = MappingProxyType({})

    @property
    def params(self) -> dict[str, str | None]:
        """The parameter of `COUNTED_COMMUNITY`."""
        return {"regrouped": json.dumps(self.communities) if self.communities or self.has_moves else None}

    def list_grids(self, community: str) -> list[str]:
        """Return the grids that count for a redrawn community."""
        return [grid for grid, above in self.communities.items() if above == community]

    def build_community(self, grid: Expression, community: Expression) -> Expression:
        """Return the SQL for the community for which a row of the figures counts."""
        return _look_up(self.communities, grid, otherwise=community)

    def build_street(self, grid: Expression, community: Expression) -> Expression:
        """Return the SQL for the street for which a row counts; a community without one stands for itself."""
        counted = self.build_community(grid, community)
        return _look_up(self.streets, counted, otherwise=counted)

    def build_grid(self, grid: Expression) -> Expression:
        """Return the SQL for the grid for which a row of the figures counts."""
        return _look_up(self.successors, grid, otherwise=grid)

    def counts_for(self, case_id: Expression, community: str) -> Condition:
        """Return the condition that a case counts for a community."""
        found = _IN_COMMUNITY.bindparams(counted_for=community, **self.params)
        return case_id.in_(found.columns(sa.column("case_id")))


def _look_up(codes: Mapping[str, str], key: Expression, *, otherwise: Expression) -> Expression:
    """Return the SQL for `codes.get(key, otherwise)`."""
    if not codes:
        return otherwise
    return sa.func.coalesce(sa.literal(codes, JSONB).op("->>", return_type=sa.Text)(key), otherwise)


def load_regrouping(connection: Connection, *, on: date | None = None) -> Regrouping:
    """Return the mapping by which cases count for today's places, after all reorganisations.

    With `on`, cases count for the places of that day instead: every grid keeps its own code, and counts for
    the community that it had then.
    """
    changes, parents, has_moves, streets = connection.execute(_HISTORY, {"is_cut": on is not None}).one()
    return _regroup(changes or "[]", parents or "{}", on)._replace(has_moves=has_moves, streets=streets or {})


@lru_cache(maxsize=8)
def _regroup(changes_json: str, parents_json: str, on: date | None) -> Regrouping:
    """Build a regrouping from the JSON of the grid changes and of each grid's community.

    The arguments are JSON text so that they can be the key of the cache. `load_regrouping` explains `on`.
    """
    changes = msgspec.json.decode(changes_json, type=list[GridChange])
    parent_of = msgspec.json.decode(parents_json, type=dict[str, str])
    communities: dict[str, str] = {}
    successors: dict[str, str] = {}
    for grid, parent in parent_of.items():
        # `date.max` applies all changes. The community is None if no change has touched the grid.
        successor, community = find_community_on(grid, on or date.max, changes)
        communities[grid] = community or parent_of.get(successor, parent)
        if successor != grid:
            successors[grid] = successor
    redrawn = frozenset(code for each in changes for code in (each.community_before, each.community_after))
    if on is not None:
        # For a given day, every community is treated as redrawn.
        redrawn = redrawn.union(parent_of.values())
    # A case without a grid has its community's code as its grid.
    without_grid = {code: _find_heir(code, changes, communities) for code in redrawn}
    if on is not None:
        return Regrouping(redrawn, communities | without_grid, {})
    of_redrawn = {grid: community for grid, community in communities.items() if community in redrawn}
    return Regrouping(redrawn, of_redrawn | without_grid, successors)


def _find_heir(code: str, changes: list[GridChange], communities: Mapping[str, str]) -> str:
    """Return the community under which the cases of community `code` count if they have no grid.

    That is `code` itself, unless one other community has taken over all its grids. After a split, nobody
    knows in which part the cases lay.
    """
    if code in communities.values():
        return code
    heirs = {
        communities.get(each.grid, code)
        for each in changes
        if code in (each.community_before, each.community_after)
    }
    return heirs.pop() if len(heirs) == 1 else code
