"""What is told of persons: behind masks, or revealed with a reason that is put on record."""

import re
from typing import Any
from uuid import UUID

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, Invalid, MalformedCursor, NotFound
from contracts.registry.queries.people import FindCaller, GetPerson, ListPersons, ListReveals, RevealPerson
from contracts.registry.views.people import (
    CallerFound,
    PersonPage,
    PersonRevealed,
    PersonView,
    Revealable,
    RevealPage,
)
from contracts.vocabulary import Role
from services.registry import metrics
from services.registry.places.organisation.repository import home_grid_of
from services.registry.residents.people import caller_handlers as callers
from services.registry.residents.people import masking, reads, repository
from services.registry.residents.people.authority import kept_community, sees
from services.registry.residents.people.caller import typed_phone
from services.registry.residents.people.errors import SeveralPersons, UnknownPerson
from services.registry.residents.people.person import fit_reason
from services.registry.residents.people.reads import holders
from services.registry.residents.people.sealed import person_of
from services.registry.residents.people.settings import person_settings
from services.registry.tables.values import name_of

MOST_PERSONS, MOST_REVEALS = 100, 100
_CURSOR = re.compile(r"([A-Za-z0-9-]{1,32})~([0-9a-f-]{36})")
_FIRST = ("", UUID(int=0))


def person(database: Database, principal: Principal, query: GetPerson) -> PersonView:
    """Return a person behind masks. Raises: Forbidden, UnknownPerson."""
    with database.reading() as connection:
        if not sees(principal, reads.community_of(connection, query.person_id)):
            raise UnknownPerson
        row = reads.person(connection, query.person_id)
    if row is None:
        raise UnknownPerson
    return view_of(row)


def list_persons(database: Database, principal: Principal, query: ListPersons) -> PersonPage:
    """Return the persons who live at a place, behind masks. Raises: Forbidden, NotFound, MalformedCursor."""
    place, limit = query.place, query.limit
    if not 1 <= limit <= MOST_PERSONS:
        raise Invalid(f"1 to {MOST_PERSONS}", field="limit")
    after = _FIRST if query.cursor is None else _after(query.cursor)
    with database.reading() as connection:
        community = reads.community_of_place(connection, place)
        if not sees(principal, community) or community is None:
            raise NotFound
        rows = reads.page(connection, place, after=after, limit=limit + 1)
    items = tuple(view_of(row) for row in rows[:limit])
    further = len(rows) > limit
    return PersonPage(
        items=items, next_cursor=f"{items[-1].household}~{items[-1].person_id}" if further else None
    )


def reveal(database: Database, context: Context, query: RevealPerson) -> PersonRevealed:
    """Return what a mask hides, and put on record who was told, and why.

    Raises: Forbidden, UnknownPerson, ReasonMissing, Invalid.
    """
    principal, person_id = context.required(), query.person_id
    is_for_confidential = _calls_confidential_reporter(principal, query)
    community = None if is_for_confidential else kept_community(principal)
    wanted = sorted(set(query.fields))
    if not wanted:
        raise Invalid("at least one", field="fields")
    why = fit_reason(query.reason)
    with database.writing(context) as uow:
        row = reads.person(uow.connection, person_id)
        if row is None:
            return callers.reveal(uow, query, why)
        if not is_for_confidential and reads.community_of(uow.connection, person_id) != community:
            raise UnknownPerson
        repository.note_reveal(
            uow.connection,
            person_id=person_id,
            revealed_to=principal.subject,
            fields=wanted,
            reason=why,
            confidential=is_for_confidential,
        )
    # Only what is on record is told.
    metrics.REVEALS.inc()
    found = person_of(row, person_settings().vault)
    return PersonRevealed(person_id=person_id, **{field: getattr(found, field) for field in wanted})


def _calls_confidential_reporter(principal: Principal, query: RevealPerson) -> bool:
    """Return whether a dispatcher asks whom to call about a confidential case; intake has named them."""
    return (
        query.confidential
        and principal.has(Role.DISPATCHER)
        and {*query.fields} <= {Revealable.NAME, Revealable.PHONE}
    )


def find_caller(database: Database, principal: Principal, query: FindCaller) -> CallerFound:
    """Return the resident or owner with a phone number to whoever reports for callers.

    Where several people share it, their name says who calls. Raises: Forbidden, Invalid, UnknownPerson,
    SeveralPersons.
    """
    if not principal.has(Role.HOTLINE, Role.CLERK):
        raise Forbidden
    phone, vault = typed_phone(query.phone, demo=True), person_settings().vault
    with database.reading() as connection:
        found = [
            person_of(reads.person(connection, each), vault)
            for each in holders(connection, b"".join(vault.person_indexes(phone, column="phone")))
        ]
        if len(found) > 1 and query.name is None:
            raise SeveralPersons
        named = [each for each in found if query.name is None or name_of(each.name) == name_of(query.name)]
        if not named:
            raise UnknownPerson
        grid = home_grid_of(connection, named[0].person_id)
    return CallerFound(account_id=named[0].person_id, name=masking.name(named[0].name), grid=grid)


def reveals(database: Database, principal: Principal, query: ListReveals) -> RevealPage:
    """Return who was told what of a person. Raises: Forbidden, UnknownPerson."""
    with database.reading() as connection:
        if not sees(principal, reads.community_of(connection, query.person_id)):
            raise UnknownPerson
        audits = principal.has(Role.INSPECTOR)
        return RevealPage(
            items=reads.reveals(connection, query.person_id, limit=MOST_REVEALS, confidential=audits)
        )


def _after(cursor: str) -> tuple[str, UUID]:
    found = _CURSOR.fullmatch(cursor)
    try:
        if found is None:
            raise MalformedCursor
        return found[1], UUID(found[2])
    except ValueError as error:
        raise MalformedCursor from error


def view_of(row: Any) -> PersonView:
    """Return a person behind masks."""
    found = person_of(row, person_settings().vault)
    return PersonView(
        person_id=found.person_id,
        name=masking.name(found.name),
        born_in=found.birthday.year,
        id_number=masking.id_number(found.id_number),
        phone=masking.phone(found.phone),
        address=masking.address(found.address),
        household=row["household"],
        relation=row["relation"],
        since=row["since"],
        died_on=found.died_on,
    )


QUERIES = (
    answer(GetPerson, person),
    answer(ListPersons, list_persons),
    answer_in_context(RevealPerson, reveal),
    answer(ListReveals, reveals),
    answer(FindCaller, find_caller),
)
