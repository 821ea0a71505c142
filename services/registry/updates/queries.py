"""Lists the updates to the register for a grid's workers and its service centre."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.engine import Database
from chassis.data.sql import (
    Condition,
    equals_any,
)
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid
from contracts.changes import PersonStatus
from contracts.registry.queries.updates import ListRegisterUpdates
from contracts.registry.views.updates import (
    NewcomerMatch,
    RegisterUpdatePage,
    RegisterUpdateView,
    UpdateDetails,
    UpdateKind,
)
from contracts.vocabulary import Role
from services.registry.care.rounds import residents
from services.registry.care.rounds.authority import find_carer, require_carer
from services.registry.care.rounds.lookups import find_home, load_account_names, load_addresses
from services.registry.care.rounds.queries import MAX_PAGE_SIZE, list_own_grids
from services.registry.places.organisation.models import places
from services.registry.residents.people import masking
from services.registry.residents.people.facts import FACTS
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.property.buildings import find_building
from services.registry.updates.matching import Matches, find_matches
from services.registry.updates.repository import RegisterUpdates
from services.registry.updates.update import RegisterUpdate

_update = RegisterUpdates.table.c
_LAST_HOME = sa.text("""
SELECT household, valid_to IS NOT NULL FROM residence WHERE person_id = :person_id
ORDER BY valid_to DESC NULLS FIRST LIMIT 1
""")
_STATUS = sa.text("""
SELECT CASE WHEN died_on IS NOT NULL THEN 'deceased' ELSE 'moved_away' END FROM person
WHERE person_id = :person_id
AND NOT EXISTS (SELECT FROM residence WHERE person_id = :person_id AND valid_to IS NULL)
""")
_MAX_OFFSET = 1_000_000


class Cursor(NamedTuple):
    """How many updates the earlier pages had."""

    offset: int


CURSORS = Cursors(Cursor)


def list_updates(database: Database, principal: Principal, query: ListRegisterUpdates) -> RegisterUpdatePage:
    """Return the updates of the caller's grids. Raises: Forbidden, Invalid, MalformedCursor."""
    require_carer(principal)
    if not 1 <= query.limit <= MAX_PAGE_SIZE:
        raise Invalid(f"1 to {MAX_PAGE_SIZE}", field="limit")
    offset = min(abs((CURSORS.decode(query.cursor) or Cursor(0)).offset), _MAX_OFFSET)
    with database.reading() as connection:
        select = (
            RegisterUpdates.select()
            .where(_is_in_grids(list_own_grids(connection, principal)))
            .order_by(_update.settled_at.desc().nulls_first(), _update.submitted_at, _update.update_id)
        )
        if query.update_id is not None:
            select = select.where(_update.update_id == query.update_id)
        if query.household is None:
            found = RegisterUpdates.fetch(connection, select.limit(query.limit + 1).offset(offset))
        else:
            found = _list_of_household(connection, select, query.household)[offset:][: query.limit + 1]
        updates, further = CURSORS.page(found, query.limit, lambda _: Cursor(offset + query.limit))
        to_decide = {
            each.update_id: find_matches(connection, each.content.details)
            for each in updates
            if each.settled_at is None and principal.has(Role.CLERK)
        }
        items = _build_views(connection, principal, updates, to_decide)
    _log_access(database, principal, items)
    return RegisterUpdatePage(items=items, next_cursor=further)


def _list_of_household(
    connection: Connection, select: sa.Select[Any], household: str
) -> list[RegisterUpdate]:
    """Return the updates of one household. Only the building is stored unencrypted."""
    found = RegisterUpdates.fetch(
        connection, select.where(_update.building == find_building(connection, household))
    )
    return [each for each in found if each.content.details.household == household]


def _is_in_grids(grids: Collection[str]) -> Condition:
    return _update.building.in_(sa.select(places.c.code).where(equals_any(places.c.parent, grids)))


def _build_views(
    connection: Connection,
    principal: Principal,
    updates: Sequence[RegisterUpdate],
    to_decide: Mapping[UUID, Matches],
) -> tuple[RegisterUpdateView, ...]:
    """Build the views of updates. Personal details are masked, except for the updates in `to_decide`."""
    details = [each.content.details for each in updates]
    addresses = load_addresses(
        connection, {code for each in details for code in (each.household, each.destination)}
    )
    members = PersonStore.find(connection, {member for each in details for member in each.members})
    names = load_account_names(
        connection, {by for each in updates for by in (each.submitted_by, each.settled_by) if by}
    )
    return tuple(
        RegisterUpdateView(
            update_id=each.update_id,
            state=each.state,
            details=each.content.details
            if each.update_id in to_decide
            else _mask_details(each.content.details),
            original=_mask_details(each.content.original) if each.content.original else None,
            address=addresses.get(each.content.details.household),
            matches=tuple(
                _build_match_view(connection, principal, person)
                for person in to_decide.get(each.update_id, Matches()).persons
            ),
            needs_choice=to_decide.get(each.update_id, Matches()).needs_choice,
            submitted_by=names.get(each.submitted_by, ""),
            submitted_at=each.submitted_at,
            due_at=each.due_at,
            settled_by=names.get(each.settled_by) if each.settled_by else None,
            settled_at=each.settled_at,
            reason=each.content.reason,
            member_names=tuple(members[key].name for key in each.content.details.members if key in members),
            destination=addresses.get(each.content.details.destination),
            former_address=each.content.replaced.address if each.content.replaced else None,
            is_question=each.is_question,
            person_status=_find_status(connection, each),
        )
        for each in updates
    )


def _find_status(connection: Connection, update: RegisterUpdate) -> PersonStatus | None:
    """Return whether the person of a waiting update has died or left; None if they have not."""
    if update.settled_at or update.person_id is None or update.content.details.kind is UpdateKind.INHERITANCE:
        return None
    status = connection.scalar(_STATUS, {"person_id": update.person_id})
    return None if status is None else PersonStatus(status)


def _build_match_view(connection: Connection, principal: Principal, person: Person) -> NewcomerMatch:
    """Build the view of a person who may be the newcomer.

    The address and the phone are left out unless the caller looks after the person's last home.
    """
    last = connection.execute(_LAST_HOME, {"person_id": person.person_id}).first()
    home = None if last is None else find_home(connection, last[0])
    view = NewcomerMatch(
        person_id=person.person_id, address=None, has_left=bool(last and last[1]), phone=None
    )
    if home is None or not find_carer(principal, community=home.community, grid=home.grid):
        return view
    address = load_addresses(connection, {home.household}).get(home.household)
    return replace(view, address=address, phone=person.phone and masking.mask_phone(person.phone))


def _log_access(database: Database, principal: Principal, views: Sequence[RegisterUpdateView]) -> None:
    """Log the caller's access to every person whom the updates may concern.

    The log also lists the identity and phone numbers that were shown unmasked.
    """
    seen: dict[tuple[str, ...], set[UUID]] = {}
    for view in views:
        unmasked = ("id_number", "phone") if view.settled_at is None and principal.has(Role.CLERK) else ()
        shows_needs = view.details.needs or (view.original and view.original.needs)
        facts = (FACTS,) if shows_needs else ()
        fields = ("home_notes", *facts, *(each for each in unmasked if getattr(view.details, each)))
        ids = (view.details.person_id, *view.details.members, *(each.person_id for each in view.matches))
        seen.setdefault(fields, set()).update(each for each in ids if each)
    for shown, persons in seen.items():
        residents.log_access(database, principal, (), persons=persons, fields=shown)


def _mask_details(details: UpdateDetails) -> UpdateDetails:
    return replace(
        details,
        phone=details.phone and masking.mask_phone(details.phone),
        id_number=details.id_number and masking.mask_id_number(details.id_number),
        owners=tuple(
            replace(each, id_number=each.id_number and masking.mask_id_number(each.id_number))
            for each in details.owners
        ),
    )


QUERIES = (answer(ListRegisterUpdates, list_updates),)
