"""Places, departments and categories in PostgreSQL: locked when read by code, written by upsert."""

from collections.abc import Collection
from datetime import date
from functools import cached_property
from typing import ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import bulk
from chassis.data.sql import (
    equals_any,
)
from chassis.data.store import Journal
from contracts.registry.events import Tier
from contracts.registry.views.people import BodyView, CommunityView, GroupView
from contracts.vocabulary import Point
from services.distance import compute_bounding_box
from services.registry.definitions import DefinitionStore
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.community import Body, Group
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.models import (
    bodies,
    categories,
    departments,
    grouped_households,
    groups,
    places,
)
from services.registry.places.organisation.place import Place
from services.registry.sql import TODAY, is_valid_on

_ALONE = sa.text("SELECT pg_advisory_xact_lock(20120601)")
_REMOVED = sa.text("SELECT code, emitted FROM removed_place")
_RENAME = "ON CONFLICT (code) DO UPDATE SET name_zh = EXCLUDED.name_zh, name_en = EXCLUDED.name_en"
_AND_ABOVE = """
WHERE code IN (
    WITH RECURSIVE up(code) AS (SELECT %(code)s::text UNION SELECT parent FROM place JOIN up USING (code))
    SELECT code FROM up
)
"""
_HOUSEHOLD_OF = sa.text("SELECT household FROM residence WHERE person_id = :account AND valid_to IS NULL")
_HOME_GRID_OF = sa.text(
    "SELECT place_above(household, 'grid') FROM residence WHERE person_id = :account AND valid_to IS NULL"
)
_BODIES = (
    sa.select(*bodies.c["code", "kind", "name_zh", "name_en", "valid_from"])
    .where(bodies.c.community == sa.bindparam("community"), is_valid_on(bodies, TODAY))
    .order_by(bodies.c.kind)
)
_GROUPS = (
    sa.select(
        *groups.c["code", "name_zh", "name_en"],
        sa.select(sa.func.count())
        .where(grouped_households.c.group_code == groups.c.code)
        .label("households"),
    )
    .where(groups.c.community == sa.bindparam("community"), is_valid_on(groups, TODAY))
    .order_by(groups.c.code)
)


class PlaceStore(DefinitionStore[str, Place], table=places, lock="UPDATE", upsert=True):
    """The district's tree by code."""

    def count_earlier_events(self, key: str) -> int:
        """Return the number of events about a removed place with this code."""
        return self._removed.get(key, 0)

    @cached_property
    def _removed(self) -> dict[str, int]:
        return {row.code: row.emitted for row in self.connection.execute(_REMOVED)}


class DepartmentStore(DefinitionStore[str, Department], table=departments, lock="UPDATE", upsert=True):
    """The departments by code."""


class CategoryStore(DefinitionStore[str, Category], table=categories, lock="UPDATE", upsert=True):
    """The categories of all levels, written after the departments that they refer to."""

    flush_order: ClassVar[int] = 1


class Communities(Journal[Body | Group]):
    """The initial local organisations and resident groups of communities. Existing rows are not changed."""

    def write_many(self, rows: list[Body | Group]) -> None:
        """Insert the local organisations and resident groups, after the places that they belong to."""
        found = [msgspec.structs.asdict(each) for each in rows if isinstance(each, Group)]
        grouped = [
            {"household": household, "group_code": each["code"]}
            for each in found
            for household in each.pop("households")
        ]
        for table, records in (
            (bodies, [msgspec.structs.asdict(each) for each in rows if isinstance(each, Body)]),
            (groups, found),
            (grouped_households, grouped),
        ):
            bulk.insert(self.connection, table, records, on_conflict="ON CONFLICT DO NOTHING")


class Bodies(Journal[Body]):
    """The local organisations of new and changed communities. Each is named after its community."""

    def write_many(self, rows: list[Body]) -> None:
        """Insert or rename the local organisations."""
        latest = {each.code: msgspec.structs.asdict(each) for each in rows}
        bulk.insert(self.connection, bodies, list(latest.values()), on_conflict=_RENAME)


def lock_definitions(connection: Connection) -> None:
    """Take the lock that serialises writes to definitions, until the transaction ends."""
    connection.execute(_ALONE)


def list_places_on(
    connection: Connection,
    day: date | None,
    *,
    parent: str | None,
    tier: Tier | None,
    ended: bool,
    limit: int | None = None,
) -> list[Place]:
    """Return the places that exist on `day` (default: today on the cell clock), ordered by code.

    With `ended`, places that have ended by then are included.
    """
    on = TODAY if day is None else day
    query = PlaceStore.select().where(places.c.valid_from <= on if ended else is_valid_on(places, on))
    if parent is not None:
        query = query.where(places.c.parent == parent)
    if tier is not None:
        query = query.where(places.c.tier == tier.value)
    return [known.value for known in PlaceStore.fetch(connection, query.order_by(places.c.code).limit(limit))]


def list_places_near(connection: Connection, point: Point, metres: float) -> list[Place]:
    """Return the current places whose position is in a square around a point."""
    west, east, south, north = compute_bounding_box(point, metres)
    query = PlaceStore.select().where(
        places.c.latitude_deg.between(south, north),
        places.c.longitude_deg.between(west, east),
        is_valid_on(places, TODAY),
    )
    return [known.value for known in PlaceStore.fetch(connection, query.order_by(places.c.code))]


def select_places_within(codes: Collection[str]) -> sa.CTE:
    """Build a subquery for the `code` of these places and of all places within them, each once."""
    below = sa.select(places.c.code).where(equals_any(places.c.code, codes)).cte("below", recursive=True)
    return below.union(sa.select(places.c.code).where(places.c.parent == below.c.code))


def select_subtree(root: str) -> sa.CTE:
    """Build a subquery for the `code` of one place and of all places within it.

    It is empty for a street, whose office keeps no records of its communities' residents.
    """
    is_root = sa.and_(places.c.code == root, places.c.tier != Tier.STREET.value)
    below = sa.select(places.c.code).where(is_root).cte("below", recursive=True)
    return below.union_all(sa.select(places.c.code).where(places.c.parent == below.c.code))


def list_units(connection: Connection) -> list[Place]:
    """Return the streets and communities, also those that have ended."""
    return [each.value for each in PlaceStore.read(connection, "WHERE tier IN ('street', 'community')", {})]


def list_areas(connection: Connection, day: date | None = None) -> list[Place]:
    """Return the district with the streets, communities and grids that exist on `day`, or today."""
    tiers = (Tier.DISTRICT, Tier.STREET, Tier.COMMUNITY, Tier.GRID)
    return [
        each
        for tier in tiers
        for each in list_places_on(connection, day, parent=None, tier=tier, ended=False)
    ]


def load_with_ancestors(connection: Connection, code: str) -> list[Place]:
    """Return a place and its ancestors in no particular order; empty if the code is unknown."""
    return [known.value for known in PlaceStore.read(connection, _AND_ABOVE, {"code": code})]


def find_home_grid(connection: Connection, account: UUID | None) -> str | None:
    """Return the grid in which a resident lives, None where that is not on record."""
    found: str | None = connection.scalar(_HOME_GRID_OF, {"account": account})
    return found


def list_own_households(connection: Connection, account: UUID | None) -> tuple[str, ...]:
    """Return the household in which a resident lives; none where that is not on record."""
    return tuple(connection.scalars(_HOUSEHOLD_OF, {"account": account}))


def list_all_categories(connection: Connection) -> list[Category]:
    """Return the categories of all levels by code."""
    return [known.value for known in CategoryStore.read(connection, "ORDER BY code", {})]


def load_community(connection: Connection, code: str) -> CommunityView:
    """Return a community's local organisations and resident groups as of today on the cell clock.

    The view is empty if there is no such community.
    """
    params = {"community": code}
    return CommunityView(
        code=code,
        bodies=tuple(
            msgspec.convert(row, BodyView) for row in connection.execute(_BODIES, params).mappings()
        ),
        groups=tuple(
            msgspec.convert(row, GroupView) for row in connection.execute(_GROUPS, params).mappings()
        ),
    )


def list_all_departments(connection: Connection) -> list[Department]:
    """Return the departments by code."""
    return [known.value for known in DepartmentStore.read(connection, "ORDER BY code", {})]
