"""Searches a community's persons by name, phone or identity number."""

from collections.abc import Iterable
from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.folding import SEPARATORS, fold_name, fold_text
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid
from chassis.tables.errors import Unreadable
from chassis.tables.values import normalise_phone
from contracts.registry.queries.people import FindPersons
from contracts.registry.views.people import PersonPage
from contracts.vocabulary import Role
from services.registry.places.organisation.repository import PlaceStore
from services.registry.residents.people import reads
from services.registry.residents.people.authority import require_managed_community
from services.registry.residents.people.documents import normalise_number
from services.registry.residents.people.homes import find_households
from services.registry.residents.people.lookup import log_lookup
from services.registry.residents.people.matches import MIN_NAME_LENGTH, find_by_name_and_number
from services.registry.residents.people.queries import build_person_view
from services.registry.residents.people.settings import get_person_settings

MAX_RESULTS = 50


def find_persons(database: Database, principal: Principal, query: FindPersons) -> PersonPage:
    """Return the persons who match a name, a phone or an identity number; a clerk gets their names, logged.

    Raises: Forbidden, Invalid.
    """
    community = require_managed_community(principal)
    is_clerk = principal.has(Role.CLERK)
    terms = {name: text for name in ("name", "phone", "id_number") if (text := getattr(query, name))}
    if len(terms) != 1:
        raise Invalid("a name, a phone or an identity number", field="name")
    ((column, typed),) = terms.items()
    text = fold_text(typed).strip(SEPARATORS)
    homes = find_households(database, community, query.address) if query.address else None
    with database.reading() as connection:
        found = (
            _find_by_name(connection, community, text)
            if column == "name"
            else _find_by_number(connection, column, text)
        )
        if homes is not None:
            found = (each for each in found if _find_household(connection, each) in homes)
        rows = [
            reads.find_person(connection, each) for each in _filter_by_community(connection, found, community)
        ]
        people = [build_person_view(row, with_name=is_clerk) for row in rows if row is not None]
        places = PlaceStore.find(connection, {each.household for each in people if each.household})
    if is_clerk:
        with database.engine.begin() as connection:
            log_lookup(connection, principal, [each.person_id for each in people])
    names = {code: each.value.name for code, each in places.items()}
    items = tuple(replace(each, home=names.get(each.household or "", UNSET)) for each in people)
    return PersonPage(items=items, next_cursor=None)


def _find_household(connection: Connection, person_id: UUID) -> str | None:
    row = reads.find_person(connection, person_id)
    return None if row is None else build_person_view(row).household


def _find_by_number(connection: Connection, column: str, text: str) -> Iterable[UUID]:
    try:
        number = normalise_phone(text) if column == "phone" else normalise_number(text)
    except Unreadable as error:
        raise Invalid("one number", field=column) from error
    return reads.find_by_number(
        connection, get_person_settings().vault.list_person_indexes(number, column=column)
    )


def _find_by_name(connection: Connection, community: str, text: str) -> Iterable[UUID]:
    if len(fold_name(text)) < MIN_NAME_LENGTH:
        raise Invalid(f"at least {MIN_NAME_LENGTH} characters", field="name")
    found = find_by_name_and_number(connection, [community], text)
    return (*found.best, *found.others)


def _filter_by_community(connection: Connection, found: Iterable[UUID], community: str) -> list[UUID]:
    """Return the first fifty of these persons who belong to the community."""
    own: list[UUID] = []
    for person_id in found:
        if len(own) < MAX_RESULTS and reads.find_person_community(connection, person_id) == community:
            own.append(person_id)
    return own


QUERIES = (answer(FindPersons, find_persons),)
