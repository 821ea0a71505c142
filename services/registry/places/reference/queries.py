"""Query handlers that list, preview and export changes to reference data."""

from collections.abc import Sequence

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, NotFound
from contracts.envelope import uuid7
from contracts.registry.commands.reference import LoadYear
from contracts.registry.events import Tier
from contracts.registry.queries.reference import (
    CheckYear,
    ExportCommunities,
    ExportReference,
    ListReferenceChanges,
)
from contracts.registry.views.reference import CalendarView, ReferenceChanges, ReferenceKind, ReferenceTable
from contracts.vocabulary import Role
from services.registry.places.organisation.repository import (
    list_all_categories,
    list_all_departments,
    list_areas,
    list_places_on,
)
from services.registry.places.organisation.version import Definition, list_version_changes
from services.registry.places.organisation.version_repository import find_last_number, list_versions
from services.registry.places.reference import communities, handlers
from services.registry.places.reference.tables import format_csv

# The numbered parts of buildings; their register is that of the flats.
_NOT_LISTED = (Tier.DOORWAY, Tier.HOUSEHOLD)


def list_changes(database: Database, principal: Principal, _query: ListReferenceChanges) -> ReferenceChanges:
    """Return all changes to the reference data. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    with database.reading() as connection:
        found = list_versions(connection)
    return ReferenceChanges(version=find_last_number(found), items=tuple(list_version_changes(found)))


def check_year(database: Database, context: Context, query: CheckYear) -> CalendarView:
    """Return the calendar year that a table contains. Raises: Forbidden, InvalidReference."""
    command = LoadYear(command_id=uuid7(), content=query.content)
    with database.transaction(context) as uow:
        return handlers.load_year(command, uow)


def export_reference(database: Database, principal: Principal, query: ExportReference) -> ReferenceTable:
    """Return the current items of a kind as CSV. Raises: Forbidden, NotFound."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    with database.reading() as connection:
        return ReferenceTable(content=format_csv(query.kind, _load_current_items(connection, query.kind)))


def export_communities(database: Database, principal: Principal, _query: ExportCommunities) -> ReferenceTable:
    """Return the current streets, communities and grids by name as CSV. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    with database.reading() as connection:
        places = list_areas(connection)
    return ReferenceTable(content=communities.format_csv(places))


def _load_current_items(connection: Connection, kind: ReferenceKind) -> Sequence[Definition]:
    match kind:
        case ReferenceKind.CATEGORY:
            return list_all_categories(connection)
        case ReferenceKind.DEPARTMENT:
            return list_all_departments(connection)
        case ReferenceKind.PLACE:
            places = list_places_on(connection, None, parent=None, tier=None, ended=True)
            return [each for each in places if each.tier not in _NOT_LISTED]
        case ReferenceKind.WORKING_HOURS:
            raise NotFound


QUERIES = (
    answer(ListReferenceChanges, list_changes),
    answer(ExportReference, export_reference),
    answer(ExportCommunities, export_communities),
    answer_in_context(CheckYear, check_year),
)
