"""Query handlers for persons: masked by default, or revealed with a logged reason."""

import re
from typing import Any
from uuid import UUID

from msgspec import UNSET

from chassis.context import Context
from chassis.data.engine import Database
from chassis.folding import fold_name
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, Invalid, MalformedCursor, NotFound
from contracts.registry.queries.people import (
    FindCaller,
    GetPerson,
    ListCallers,
    ListPersons,
    ListReveals,
    RevealPerson,
    RevealPhone,
)
from contracts.registry.views.people import (
    UNKNOWN_BIRTHDAY,
    CallerFound,
    PersonPage,
    PersonRevealed,
    PersonView,
    PhoneRevealed,
    Revealable,
    RevealPage,
)
from contracts.vocabulary import Role
from services.registry import metrics
from services.registry.places.organisation.repository import find_home_grid
from services.registry.residents.people import caller_handlers as callers
from services.registry.residents.people import caller_repository, masking, reads, repository
from services.registry.residents.people.authority import may_view, require_managed_community
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.caller_repository import find_callers
from services.registry.residents.people.errors import NoPhone, SeveralPersons, UnknownPerson
from services.registry.residents.people.person import validate_reason
from services.registry.residents.people.reads import find_phone_holders
from services.registry.residents.people.reasons import names_case
from services.registry.residents.people.sealed import decrypt_person
from services.registry.residents.people.settings import get_person_settings

MAX_PERSONS, MAX_REVEALS = 100, 100
_CURSOR = re.compile(r"([A-Za-z0-9-]{1,32})~([0-9a-f-]{36})")
_FIRST = ("", UUID(int=0))


def get_person(database: Database, principal: Principal, query: GetPerson) -> PersonView:
    """Return a person's masked data. Raises: Forbidden, UnknownPerson."""
    with database.reading() as connection:
        if not may_view(principal, reads.find_person_community(connection, query.person_id)):
            raise UnknownPerson
        row = reads.find_person(connection, query.person_id)
    if row is None:
        raise UnknownPerson
    return build_person_view(row)


def list_persons(database: Database, principal: Principal, query: ListPersons) -> PersonPage:
    """Return a page of the persons who live at a place, masked.

    Raises: Forbidden, NotFound, MalformedCursor.
    """
    place, limit = query.place, query.limit
    if not 1 <= limit <= MAX_PERSONS:
        raise Invalid(f"1 to {MAX_PERSONS}", field="limit")
    after = _FIRST if query.cursor is None else _parse_cursor(query.cursor)
    with database.reading() as connection:
        community = reads.find_place_community(connection, place)
        if not may_view(principal, community) or community is None:
            raise NotFound
        rows = reads.list_page(connection, place, after=after, limit=limit + 1)
    items = tuple(build_person_view(row) for row in rows[:limit])
    further = len(rows) > limit
    return PersonPage(
        items=items, next_cursor=f"{items[-1].household}~{items[-1].person_id}" if further else None
    )


def reveal(database: Database, context: Context, query: RevealPerson) -> PersonRevealed:
    """Return a person's unmasked fields, and log the disclosure with its reason.

    Raises: Forbidden, UnknownPerson, ReasonMissing, Invalid.
    """
    principal, person_id = context.require_principal(), query.person_id
    is_for_confidential = _is_for_confidential_case(principal, query)
    community = None if is_for_confidential else require_managed_community(principal)
    wanted = sorted(set(query.fields))
    if not wanted:
        raise Invalid("at least one", field="fields")
    why = validate_reason(query.reason)
    with database.writing(context) as uow:
        row = reads.find_person(uow.connection, person_id)
        if row is None:
            return callers.reveal(uow, query, why)
        if not is_for_confidential and reads.find_person_community(uow.connection, person_id) != community:
            raise UnknownPerson
        repository.log_reveal(
            uow.connection,
            person_id=person_id,
            revealed_to=principal.subject,
            fields=wanted,
            reason=why,
            confidential=is_for_confidential,
        )
    metrics.REVEALS.inc()
    found = decrypt_person(row, get_person_settings().vault)
    known: dict[str, Any] = {each: getattr(found, each) for each in wanted}
    # The placeholder for an unknown birthday is left out.
    return PersonRevealed(person_id=person_id, **{k: v for k, v in known.items() if v != UNKNOWN_BIRTHDAY})


def reveal_phone(database: Database, context: Context, query: RevealPhone) -> PhoneRevealed:
    """Return a reporter's phone number to the staff handling their case, and log the disclosure.

    For a recorded caller who is not on the register, the name that they gave is returned too. The gateway has
    already checked with dispatch and intake that the user may see these details.

    Raises: Forbidden, NoPhone.
    """
    principal = context.require_principal()
    record: dict[str, Any] = {
        "revealed_to": principal.subject,
        "reason": _describe_call_reason(principal, query),
    }
    with database.writing(context) as uow:
        row = reads.find_person(uow.connection, query.person_id)
        found = (
            callers.find_unexpired_caller(uow, query.person_id)
            if row is None
            else decrypt_person(row, get_person_settings().vault)
        )
        phone = (found.phone if found else None) or query.stated_phone
        if phone is None:
            raise NoPhone
        name = found.name if found and row is None else None
        record["fields"] = [Revealable.NAME, Revealable.PHONE] if name else [Revealable.PHONE]
        if row is None:
            caller_repository.log_reveal(uow.connection, caller_id=query.person_id, **record)
        else:
            repository.log_reveal(
                uow.connection, person_id=query.person_id, confidential=query.confidential, **record
            )
    metrics.REVEALS.inc()
    stated_phone = None if query.stated_phone == phone else query.stated_phone
    return PhoneRevealed(phone=phone, stated_phone=stated_phone, name=name or UNSET)


def _describe_call_reason(principal: Principal, query: RevealPhone) -> str:
    """Return the reason that is logged for the disclosure of a phone number. Raises: Forbidden."""
    if query.danger and principal.has(Role.DISPATCHER, Role.GRID_WORKER):
        return f"生命危险案件 {query.number}"
    if query.question and principal.has(Role.DISPATCHER, Role.HOTLINE, Role.CLERK):
        return f"请上报人补充 {query.number}"
    if query.outcome and principal.has(Role.DISPATCHER, Role.HOTLINE, Role.CLERK):
        return f"回访 {query.number}"
    if query.correction and principal.has(Role.HOTLINE, Role.CLERK):
        return "更正当场答复"
    if query.ticket and principal.has(Role.HOTLINE):
        return f"答复12345工单 {query.number}"
    if principal.department is None:
        raise Forbidden
    return f"办理工单 {query.number}（{principal.department}）"


def _is_for_confidential_case(principal: Principal, query: RevealPerson) -> bool:
    """Return whether the district centre asks only for the name and phone of a confidential case's reporter.

    The centre needs them for its return visit.
    """
    return (
        query.confidential
        and principal.has(Role.DISPATCHER, Role.INSPECTOR)
        and {*query.fields} <= {Revealable.NAME, Revealable.PHONE}
    )


def find_caller(database: Database, principal: Principal, query: FindCaller) -> CallerFound:
    """Find a resident or owner by phone number, for hotline staff and clerks.

    If several people share the number, the query must also give the name.

    Raises: Forbidden, Invalid, UnknownPerson, SeveralPersons.
    """
    if not principal.has(Role.HOTLINE, Role.CLERK):
        raise Forbidden
    phone = parse_phone(query.phone, demo=True)
    vault = get_person_settings().vault
    with database.reading() as connection:
        found = [
            decrypt_person(reads.find_person(connection, each), vault)
            for each in find_phone_holders(
                connection, b"".join(vault.list_person_indexes(phone, column="phone"))
            )
        ]
        if len(found) > 1 and query.name is None:
            raise SeveralPersons
        named = [
            each for each in found if query.name is None or fold_name(each.name) == fold_name(query.name)
        ]
        if not named:
            raise UnknownPerson
        grid = find_home_grid(connection, named[0].person_id)
    return CallerFound(account_id=named[0].person_id, name=masking.mask_name(named[0].name), grid=grid)


def list_callers(database: Database, principal: Principal, query: ListCallers) -> tuple[UUID, ...]:
    """Return the ids of the residents and noted callers who have a phone number. Raises: Forbidden."""
    if not principal.has(Role.HOTLINE, Role.CLERK):
        raise Forbidden
    try:
        phone = parse_phone(query.phone, demo=True)
    except Invalid:
        return ()
    indexes = b"".join(get_person_settings().vault.list_person_indexes(phone, column="phone"))
    with database.reading() as connection:
        return (*find_phone_holders(connection, indexes), *find_callers(connection, phone=phone, name=None))


def list_reveals(database: Database, principal: Principal, query: ListReveals) -> RevealPage:
    """Return the log of disclosures of a person's data. Raises: Forbidden, UnknownPerson."""
    with database.reading() as connection:
        if not may_view(principal, reads.find_person_community(connection, query.person_id)):
            raise UnknownPerson
        audits = principal.has(Role.INSPECTOR)
        found = reads.list_reveals(connection, query.person_id, limit=MAX_REVEALS, confidential=audits)
    return RevealPage(items=tuple(each for each in found if audits or not names_case(each.reason)))


def _parse_cursor(cursor: str) -> tuple[str, UUID]:
    found = _CURSOR.fullmatch(cursor)
    try:
        if found is None:
            raise MalformedCursor
        return found[1], UUID(found[2])
    except ValueError as error:
        raise MalformedCursor from error


def build_person_view(row: Any, *, with_name: bool = False) -> PersonView:
    """Convert a row to a person's masked view. Whoever asks for the full name must log that."""
    found = decrypt_person(row, get_person_settings().vault)
    return PersonView(
        person_id=found.person_id,
        name=found.name if with_name else masking.mask_name(found.name),
        born_in=found.birthday.year,
        id_number=masking.mask_id_number(found.id_number),
        phone=masking.mask_phone(found.phone),
        address=masking.mask_address(found.address),
        household=row["household"],
        relation=row["relation"],
        since=row["since"],
        since_assumed=row["since"] is not None and row["since"] == row["home_since"],
        died_on=found.died_on,
        id_kind=found.id_kind,
    )


QUERIES = (
    answer(GetPerson, get_person),
    answer(ListPersons, list_persons),
    answer_in_context(RevealPerson, reveal),
    answer_in_context(RevealPhone, reveal_phone),
    answer(ListReveals, list_reveals),
    answer(FindCaller, find_caller),
    answer(ListCallers, list_callers),
)
