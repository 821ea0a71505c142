"""Searches a community's persons by name, phone or identity number."""

from collections.abc import Iterable, Iterator
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid
from chassis.tables.errors import Unreadable
from chassis.tables.values import normalise_name, normalise_phone
from contracts.registry.queries.people import FindPersons
from contracts.registry.views.people import PersonPage
from services.registry.residents.people import reads
from services.registry.residents.people.authority import managed_community
from services.registry.residents.people.documents import number_of
from services.registry.residents.people.homes import households_at
from services.registry.residents.people.queries import view_of
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import person_settings

MOST = 50
_SHORTEST_NAME = 2


def find_persons(database: Database, principal: Principal, query: FindPersons) -> PersonPage:
    """Return the persons who match a name, a phone or an identity number. Raises: Forbidden, Invalid."""
    community = managed_community(principal)
    given = {name: text for name in ("name", "phone", "id_number") if (text := getattr(query, name))}
    if len(given) != 1:
        raise Invalid("a name, a phone or an identity number", field="name")
    ((column, text),) = given.items()
    homes = households_at(database, community, query.address) if query.address else None
    with database.reading() as connection:
        found = (
            _find_by_name(connection, community, text)
            if column == "name"
            else _find_by_number(connection, column, text)
        )
        if homes is not None:
            found = (each for each in found if _household_of(connection, each) in homes)
        rows = [reads.person(connection, each) for each in _filter_by_community(connection, found, community)]
    return PersonPage(items=tuple(view_of(row) for row in rows if row is not None), next_cursor=None)


def _household_of(connection: Connection, person_id: UUID) -> str | None:
    row = reads.person(connection, person_id)
    return None if row is None else view_of(row).household


def _find_by_number(connection: Connection, column: str, text: str) -> Iterable[UUID]:
    try:
        number = normalise_phone(text) if column == "phone" else number_of(text)
    except Unreadable as error:
        raise Invalid("one number", field=column) from error
    return reads.with_number(connection, person_settings().vault.list_person_indexes(number, column=column))


def _find_by_name(connection: Connection, community: str, text: str) -> Iterator[UUID]:
    """Yield the persons whose name contains `text`, decrypting each name since there is no index."""
    wanted, vault = normalise_name(text), person_settings().vault
    if len(wanted) < _SHORTEST_NAME:
        raise Invalid(f"at least {_SHORTEST_NAME} characters", field="name")
    for person_id, sealed in reads.names(connection, community):
        if wanted in normalise_name(decrypt_column(sealed, person_id, "name", vault)):
            yield person_id


def _filter_by_community(connection: Connection, found: Iterable[UUID], community: str) -> list[UUID]:
    """Return the first fifty of these persons who belong to the community."""
    own: list[UUID] = []
    for person_id in found:
        if len(own) < MOST and reads.community_of(connection, person_id) == community:
            own.append(person_id)
    return own


QUERIES = (answer(FindPersons, find_persons),)
