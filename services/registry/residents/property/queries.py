"""The query for property units and their owners; persons' names are masked."""

from collections import defaultdict
from typing import Any
from uuid import UUID

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid, MalformedCursor, NotFound
from contracts.registry.queries.people import ListUnits
from contracts.registry.views.people import OwnerView, UnitPage, UnitView
from services.registry.places.organisation.place import is_code
from services.registry.residents.people import masking
from services.registry.residents.people.authority import may_view
from services.registry.residents.people.reads import find_place_community
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings
from services.registry.residents.property import repository

MAX_UNITS = 100


def list_units(database: Database, principal: Principal, query: ListUnits) -> UnitPage:
    """Return the units of a place with their owners.

    Raises: Forbidden, NotFound, Invalid, MalformedCursor.
    """
    place, cursor, limit = query.place, query.cursor, query.limit
    if not 1 <= limit <= MAX_UNITS:
        raise Invalid(f"1 to {MAX_UNITS}", field="limit")
    if cursor is not None and not is_code(cursor):
        raise MalformedCursor
    with database.reading() as connection:
        community = find_place_community(connection, place)
        if not may_view(principal, community) or community is None:
            raise NotFound
        rows = repository.list_page(connection, place, after=cursor or "", limit=limit + 1)
        owners = repository.list_owners(connection, [row["unit_id"] for row in rows])
    owned: dict[UUID, list[OwnerView]] = defaultdict(list)
    for row in owners:
        owned[row["unit_id"]].append(_build_owner_view(row))
    items = tuple(UnitView(**row, owners=tuple(owned[row["unit_id"]])) for row in rows[:limit])
    return UnitPage(items=items, next_cursor=items[-1].code if len(rows) > limit else None)


def _build_owner_view(row: Any) -> OwnerView:
    """Build the view of an owner. A person's name is masked; an organisation's name is not."""
    organisation = row["organisation"]
    name = organisation or masking.mask_name(
        decrypt_column(row["person"], row["owner_id"], "name", get_person_settings().vault)
    )
    return OwnerView(
        owner_id=row["owner_id"],
        name=name,
        organisation=organisation is not None,
        since=row["valid_from"],
        has_died=row["has_died"],
    )


QUERIES = (answer(ListUnits, list_units),)
