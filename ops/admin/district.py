"""Names the district of a running cell, and removes the invented places that earlier releases gave it."""

from collections.abc import Iterator
from typing import NamedTuple

import psycopg
from psycopg import sql

from contracts.registry.commands.district import NameDistrict
from contracts.registry.views.district import DistrictView
from ops.admin.service_database import DatabaseUrls, make_operator_context, open_service_database
from ops.cell import SERVICES
from services.registry.places import reference_data
from services.registry.places.district import handlers, invented
from services.registry.places.district.removal import remove_places
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore, lock_definitions

# These define places, copy them or carry messages: a code in them is no sign of use.
_CARRIERS = ("outbox", "inbox", "inbox_cursor", "inbox_attempt")
_DEFINITIONS = {
    "registry": ("place", "removed_place", "community_body", "resident_group", "grouped_household"),
    "intake": ("places",),
    "governance": ("community", "grid"),
    "notify": ("grid",),
}
_TABLES = """
SELECT relname FROM pg_class
WHERE relnamespace = current_schema()::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition
"""
_MENTIONS = sql.SQL(
    "SELECT DISTINCT found[1] FROM {} AS whole, regexp_matches(whole::text, %s, 'g') AS found"
)


class InventedPlaces(NamedTuple):
    """The invented places to remove, and those that are kept because they are in use."""

    removed: list[Place]
    kept: list[Place]


class DistrictAdmin:
    """Changes the district's code and name, and removes invented places. Raises: OperatorError."""

    def __init__(self, databases: DatabaseUrls) -> None:
        self._databases = databases

    def name(self, command: NameDistrict) -> DistrictView:
        """Give the district its code and name."""
        with (
            open_service_database(self._databases, "registry") as database,
            database.writing(make_operator_context()) as uow,
        ):
            return handlers.name_district(command, uow)

    def remove_invented(self, code: str, *, dry_run: bool) -> InventedPlaces:
        """Remove the bundled places that are unused and do not exist in the district `code`."""
        foreign = invented.list_invented_codes(reference_data.read().places, code)
        mentioned = {each for service in SERVICES for each in self._find_mentioned_places(service)}
        with (
            open_service_database(self._databases, "registry") as database,
            database.writing(make_operator_context()) as uow,
        ):
            lock_definitions(uow.connection)
            places = uow.store(PlaceStore).load_all()
            unused = invented.find_unused_places(places, foreign, mentioned)
            if not dry_run:
                remove_places(unused, uow)
        kept = (foreign & places.keys()) - {each.code for each in unused}
        return InventedPlaces(removed=unused, kept=[places[each] for each in sorted(kept)])

    def _find_mentioned_places(self, service: str) -> Iterator[str]:
        """Yield the codes of the bundled places that a service's data mentions.

        Whole rows of every table are read as text, so that no use is missed in a table or column added later.
        """
        with psycopg.connect(self._databases.url(service)) as connection:
            connection.execute("SET LOCAL statement_timeout = 0")
            tables = {row[0] for row in connection.execute(_TABLES)}
            for table in tables.difference(_CARRIERS, _DEFINITIONS.get(service, ())):
                found = connection.execute(_MENTIONS.format(sql.Identifier(table)), (invented.BUNDLED_CODE,))
                yield from (row[0] for row in found)
