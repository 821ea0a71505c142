"""Copies of registry's places, categories and departments in PostgreSQL."""

from collections.abc import Iterable
from datetime import date

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data import direct
from chassis.data.store import Store
from chassis.data.table_store import TableStore, list_columns
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.categories import Purpose
from contracts.procedures import GUIDANCE_CENTRE
from contracts.registry.events import UNKNOWN_PLACE, Tier
from services.intake.reference.changes import GridChange
from services.intake.reference.values import (
    Area,
    Category,
    Department,
    LocalLead,
    Place,
    choose_holder,
    is_code,
)
from services.staff_names import SealedStaff, open_names

metadata = sa.MetaData()

places = sa.Table(
    "places",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("tier", sa.Text, nullable=False),
    sa.Column("parent", sa.Text),
    sa.Column("valid_from", sa.Date, nullable=False),
    sa.Column("valid_to", sa.Date),
    sa.Column("street_name", sa.Text),
    sa.Column("number", sa.Text),
    sa.Column("has_moved", sa.Boolean, nullable=False, server_default=sa.false()),
    sa.Column("successor", sa.Text),
)

local_staff = sa.Table(
    "local_staff",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("sealed_names", sa.Text, nullable=False),
)

categories = sa.Table(
    "categories",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("department", sa.Text, nullable=False),
    sa.Column("urgency", sa.Text, nullable=False),
    sa.Column("valid_from", sa.Date, nullable=False),
    sa.Column("small", sa.Boolean, nullable=False),
    sa.Column("photos", sa.Boolean, nullable=False),
    sa.Column("name", sa.Text, nullable=False),
    sa.Column("valid_to", sa.Date),
    sa.Column("traits", JSONB, nullable=False),
    sa.Column("groups", JSONB, nullable=False, server_default="[]"),
    sa.Column("street_leads", sa.Boolean, nullable=False, server_default="false"),
    sa.Column("earlier_names", JSONB, nullable=False, server_default="[]"),
)

departments = sa.Table(
    "departments",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("removed", sa.Boolean, nullable=False, server_default="false"),
    sa.Column("name", sa.Text, nullable=False, server_default=""),
    sa.Column("remit", JSONB),
    sa.Column("number", sa.Text),
    sa.Column("former", sa.Text, nullable=False, server_default=""),
)

grid_change = sa.Table(
    "grid_change",
    metadata,
    sa.Column("day", sa.Date, primary_key=True),
    sa.Column("grid", sa.Text, primary_key=True),
    sa.Column("successor", sa.Text, nullable=False),
    sa.Column("community_before", sa.Text, nullable=False),
    sa.Column("community_after", sa.Text, nullable=False),
)

# In the order of a place's fields.
_PLACES = (
    "SELECT place.code, place.tier, place.parent, place.valid_from, place.valid_to, "
    "CASE WHEN street.code IS NULL THEN above.parent ELSE street.parent END, "
    "place.street_name, place.number, place.has_moved, place.successor, "
    "own.sealed_names, parents.sealed_names, street.code, streets.sealed_names "
    "FROM places AS place LEFT JOIN places AS above ON above.code = place.parent "
    "LEFT JOIN places AS street ON street.code = above.parent AND street.tier = 'street' "
    "LEFT JOIN local_staff AS own ON own.code = place.code "
    "LEFT JOIN local_staff AS parents ON parents.code = place.parent "
    "LEFT JOIN local_staff AS streets ON streets.code = street.code "
    "WHERE place.code = ANY(%(codes)s)"
)
# A remit has the communities of its streets, and a street of which it has every community.
_REMIT = """
jsonb_set(d.remit, '{places}', (d.remit -> 'places') || (
    SELECT coalesce(jsonb_agg(code), '[]') FROM (
        SELECT code FROM places WHERE tier = 'community' AND d.remit -> 'places' ? parent
        UNION SELECT street.code FROM places AS street JOIN places AS part ON part.parent = street.code
        WHERE street.tier = 'street' AND part.valid_to IS NULL
        GROUP BY street.code HAVING bool_and(d.remit -> 'places' ? part.code)
    ) AS implied
))
"""
_LOCAL_LEADS = f"SELECT code, name, {_REMIT} AS remit FROM departments AS d"  # noqa: S608 - constants
_LEADS_BY_CODE = f"{_LOCAL_LEADS} WHERE code = ANY(%(codes)s) AND remit IS NOT NULL"
_STREET_OFFICES = f"{_LOCAL_LEADS} WHERE remit ->> 'kind' = 'street' AND NOT removed ORDER BY code"
# Of the last five cases of an unassigned category, the commonest lead; of several, the latest.
_LEARNED_LEAD = f"""
CASE WHEN categories.department = '{GUIDANCE_CENTRE}' THEN (
    SELECT lead FROM (
        SELECT c.lead, c.reported_at FROM cases AS c JOIN departments AS d ON d.code = c.lead
        WHERE c.category = categories.code AND c.stated_traits -> 'meaning' = categories.traits -> 'meaning'
        AND NOT d.removed AND d.remit ->> 'kind' IS NULL ORDER BY c.reported_at DESC LIMIT 5
    ) AS latest GROUP BY lead ORDER BY count(*) DESC, max(reported_at) DESC LIMIT 1
) END
"""  # noqa: S608 - a constant
_LEARNED_LEADS = sa.text(f"SELECT code, {_LEARNED_LEAD} FROM categories")  # noqa: S608 - a constant
_CATEGORIES = f"""
SELECT {list_columns(categories)}, (
    SELECT coalesce(jsonb_agg(jsonb_build_object('code', d.code, 'name', d.name, 'remit', {_REMIT})), '[]')
    FROM departments AS d WHERE NOT d.removed
    AND (d.remit -> 'categories' ? categories.code OR d.remit ->> 'kind' = 'street')
) AS local_leads, {_LEARNED_LEAD} AS learned_lead
FROM categories WHERE code = ANY(%(codes)s)
"""  # noqa: S608 - the model's names
_HOLDERS = "WHERE traits -> 'purposes' <> '[]' OR code = ANY(%(codes)s)"
_COUNTS = sa.text(
    "SELECT (SELECT count(*) FROM places), (SELECT count(*) FROM categories), "
    "(SELECT count(*) FROM departments), (SELECT count(*) FROM working_year)"
)
_DISTRICT = sa.text(
    "SELECT code FROM places WHERE tier = 'district' AND valid_to IS NULL "
    "ORDER BY valid_from DESC, code LIMIT 1"
)
_GRID_CODES = sa.text("SELECT code FROM places WHERE tier = 'grid'")
_GRIDS_OF = sa.text("SELECT code FROM places WHERE tier = 'grid' AND parent = :community")
_OWN_NUMBERS = sa.text(
    "SELECT code, number FROM places WHERE number IS NOT NULL "
    "UNION ALL SELECT code, number FROM departments WHERE number IS NOT NULL"
)
_NAMED_BY_CASES = ("category", "grid", "lead")
_OPEN_CASES = sa.text("""
SELECT category, grid, lead, count(*) FROM cases WHERE closed_at IS NULL AND aside_at IS NULL
GROUP BY GROUPING SETS ((), (category), (grid), (lead))
HAVING GROUPING(category, grid, lead) = 7 OR coalesce(category, grid, lead) IS NOT NULL
""")


class PlaceStore(TableStore[str, Place], table=places, upsert=True):
    """Places by code."""

    def load_many(self, keys: list[str]) -> dict[str, Place]:
        """Read places, each with the code of its grandparent and the names of its staff."""
        found = {}
        for *columns, own, parents, street, streets in direct.rows(self.connection, _PLACES, {"codes": keys}):
            code, _, parent, *_ = columns
            sealed = ((code, own), (parent, parents), (street, streets))
            staff = tuple(name for place, names in sealed if names for name in open_names(place, names))
            fields = zip(Place.__struct_fields__, (*columns, staff), strict=True)
            found[code] = msgspec.convert(dict(fields), Place)
        return found


class LocalStaff(TableStore[str, SealedStaff], table=local_staff, upsert=True):
    """The encrypted names of staff by place. `PlaceStore` reads them."""


class CategoryStore(TableStore[str, Category], table=categories, upsert=True):
    """Categories by code."""

    def load_many(self, keys: list[str]) -> dict[str, Category]:
        """Read categories with their local leads."""
        return load_categories_with_leads(self.connection, keys)


class PurposeHolders(Store[str, tuple[Category, ...]]):
    """The categories that have a purpose, under one `KEY`."""

    KEY = "all"

    def load_many(self, keys: list[str]) -> dict[str, tuple[Category, ...]]:
        """Read the categories."""
        return dict.fromkeys(keys, tuple(list_purpose_holders(self.connection)))


class DepartmentStore(TableStore[str, Department], table=departments, upsert=True):
    """Departments by code."""


class LocalLeads(Store[str, LocalLead]):
    """Property companies and street offices by code, each with all the places that it is responsible for."""

    def load_many(self, keys: list[str]) -> dict[str, LocalLead]:
        """Read the companies and offices with these codes."""
        found = direct.values(self.connection, LocalLead, _LEADS_BY_CODE, {"codes": keys})
        return {each.code: each for each in found}


class GridChanges(TableStore[tuple[date, str], GridChange], table=grid_change, upsert=True):
    """The grid changes of reorganisations, by day and grid."""


def load_categories_with_leads(connection: Connection, codes: Iterable[str]) -> dict[str, Category]:
    """Return categories by code, each with its local leads.

    A local lead is a property company or street office that may lead the category's cases in its own area.
    """
    found = direct.values(connection, Category, _CATEGORIES, {"codes": list(codes)})
    return {each.code: each for each in found}


def load_learned_leads(connection: Connection) -> dict[str, str]:
    """Return the commonest lead of the latest cases, for each category that has no department of its own."""
    return {code: lead for code, lead in connection.execute(_LEARNED_LEADS) if lead}


def find_local_lead(uow: UnitOfWork, code: str | None) -> LocalLead | None:
    """Return a department if it is a property company or a street office."""
    found = None if code is None else uow.store(DepartmentStore).get(code)
    if found is None or found.remit is None:
        return None
    return uow.store(LocalLeads).get(found.code)


def load_street_offices(connection: Connection) -> list[LocalLead]:
    """Return the working street offices."""
    return direct.values(connection, LocalLead, _STREET_OFFICES, {})


def load_own_numbers(connection: Connection) -> dict[str, str]:
    """Return the district's own numbers of places and departments, by their codes."""
    return {row.code: row.number for row in connection.execute(_OWN_NUMBERS)}


def load_grid_changes(connection: Connection) -> list[GridChange]:
    """Return all grid changes, earliest first."""
    return GridChanges.read(connection, "ORDER BY day, grid", {})


def find_district_code(connection: Connection) -> str | None:
    """Return the district's code, or None if it has not been set yet."""
    found: str | None = connection.scalar(_DISTRICT)
    return found


def count_mirrored_rows(connection: Connection) -> tuple[int, int, int, int]:
    """Return the numbers of places, categories, departments and years."""
    found = connection.execute(_COUNTS).one()
    return (int(found[0]), int(found[1]), int(found[2]), int(found[3]))


def count_open_cases_by_code(connection: Connection) -> tuple[int, dict[str, dict[str, int]]]:
    """Return the total of open cases, and their counts by category, grid and lead."""
    total = 0
    by_code = {column: dict[str, int]() for column in _NAMED_BY_CASES}
    for *codes, number in connection.execute(_OPEN_CASES):
        named = [(column, code) for column, code in zip(_NAMED_BY_CASES, codes, strict=True) if code]
        for column, code in named:
            by_code[column][code] = number
        if not named:
            total = number
    return total, by_code


def find_grid(uow: UnitOfWork, code: str) -> Area | None:
    """Return a grid that exists today."""
    place = uow.store(PlaceStore).get(code) if is_code(code) else None
    return None if place is None else place.as_grid(to_local_day(uow.now))


def find_area(uow: UnitOfWork, code: str) -> Area | None:
    """Return the area with this code: a grid or a wider place that exists today, or the unknown place.

    For a community that has just one grid, that grid is returned. Any other code gives None.
    """
    place = uow.store(PlaceStore).get(code) if is_code(code) else None
    today = to_local_day(uow.now)
    if place is not None and place.tier is Tier.GRID:
        return place.as_grid(today)
    wider_tiers = {Tier.COMMUNITY, Tier.STREET, Tier.DISTRICT}
    is_wider_place = place is not None and place.tier in wider_tiers and place.exists_on(today)
    if not is_wider_place and code != UNKNOWN_PLACE:
        return None
    children = uow.connection.scalars(_GRIDS_OF, {"community": code}).all() if place else ()
    uow.store(PlaceStore).prefetch(children)
    grids = [grid for each in children if (grid := find_grid(uow, each))]
    if len(grids) == 1:
        return grids[0]
    district = find_district_code(uow.connection)
    if district is None:
        return None
    tier, staff = (place.tier, place.staff) if place else (None, ())
    return Area(code=code, community=code, district=district, tier=tier, staff=staff)


def list_codes_around(uow: UnitOfWork, code: str) -> tuple[str, ...]:
    """Return the code of a place, followed by those of the places above it."""
    place = uow.store(PlaceStore).get(code)
    return (code, *(list_codes_around(uow, place.parent) if place and place.parent else ()))


def list_grids(uow: UnitOfWork) -> list[Area]:
    """Return the grids that exist today, in the order of their codes."""
    found = uow.store(PlaceStore).load_many(list(uow.connection.scalars(_GRID_CODES)))
    return [grid for code in sorted(found) if (grid := found[code].as_grid(to_local_day(uow.now)))]


def find_category(uow: UnitOfWork, code: str | None) -> Category | None:
    """Return a category that is in force today."""
    category = uow.store(CategoryStore).get(code) if code is not None and is_code(code) else None
    return category if category is not None and category.in_force(to_local_day(uow.now)) else None


def find_category_serving(uow: UnitOfWork, purpose: Purpose) -> Category | None:
    """Return the category in force that has a purpose. A batch of messages looks the purposes up once."""
    holders = uow.store(PurposeHolders).get(PurposeHolders.KEY) or ()
    holder = choose_holder(holders, purpose, to_local_day(uow.now))
    return None if holder is None else find_category(uow, holder.code)


def list_purpose_holders(connection: Connection, *, also: Iterable[str] = ()) -> list[Category]:
    """Return the few categories that have a purpose, and those with the codes `also`, without local leads."""
    return CategoryStore.read(connection, _HOLDERS, {"codes": list(also)})


def find_unknown_departments(uow: UnitOfWork, codes: Iterable[str]) -> tuple[str, ...]:
    """Return the codes that match no department, or one that is removed."""
    departments = uow.store(DepartmentStore)
    return tuple(
        code
        for code in codes
        if not is_code(code) or (known := departments.get(code)) is None or known.removed
    )


def filter_valid_codes(*codes: str | None) -> list[str]:
    """Return the codes that are well-formed."""
    return [code for code in codes if code is not None and is_code(code)]
