"""Passes a unit of property to its buyers or heirs, and back again."""

from collections.abc import Mapping, Sequence
from datetime import date
from uuid import UUID, uuid4

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import fold_name
from chassis.refusal import Conflict, Invalid
from contracts.registry.views.facts import HomeTenure
from contracts.registry.views.people import UnitUse
from contracts.registry.views.updates import NewOwner, UpdateDetails, UpdateKind
from services.registry.deleted_persons import Deletion, record_deletion
from services.registry.residents.moves.handlers import list_household_members
from services.registry.residents.people import documents
from services.registry.residents.people.fact_handlers import change_facts
from services.registry.residents.people.persistence import queue_account_review
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import PersonStore, find_by_id_number, load_households
from services.registry.residents.people.sealed import compute_indexes
from services.registry.residents.people.settings import get_person_settings
from services.registry.residents.property import repository
from services.registry.residents.property.unit import (
    Ownership,
    Unit,
    derive_organisation_id,
    derive_unit_id,
    parse_area,
)
from services.registry.updates.update import Transfer
from services.registry.updates.usage import is_owner_in_use

_DECEASED_OWNERS = sa.text("""
SELECT DISTINCT person_id FROM ownership o JOIN property_unit USING (unit_id) JOIN person USING (person_id)
WHERE place = :place AND o.valid_to IS NULL AND died_on IS NOT NULL
""")


def link_deceased_owner(details: UpdateDetails, uow: UnitOfWork) -> UpdateDetails:
    """Link an inheritance to the owner who has died. Raises: Invalid."""
    ids = uow.connection.scalars(_DECEASED_OWNERS, {"place": details.household})
    for each in PersonStore.find(uow.connection, ids).values():
        if each.person_id == details.person_id or fold_name(each.name) == fold_name(details.name):
            return replace(details, person_id=each.person_id, name=each.name)
    raise Invalid("no owner of this name has died; record the death first", field="name")


def transfer(details: UpdateDetails, uow: UnitOfWork) -> Transfer:
    """Enter the new owners. A sale ends all other ownerships, an inheritance only that of the deceased.

    Raises: Invalid, Conflict.
    """
    if not details.owners:
        raise Invalid("enter the name of each new owner", field="owners")
    unit, is_new_unit = _find_or_add_unit(details, uow)
    history = repository.list_ownerships(uow.connection, unit.unit_id)
    if any(details.on < (each.valid_to or each.valid_from) for each in history):
        raise Invalid("the owners on record came later than this day; check the date", field="on")
    present = [each for each in history if each.valid_to is None]
    members = list_household_members(uow.connection, details.household)
    owners = PersonStore.find(uow.connection, [each.person_id for each in present if each.person_id])
    known = {each.person_id: each for each in (*members, *owners.values())}
    named, new_persons = _identify_owners(details, unit.unit_id, known, uow)
    ended = tuple(
        each
        for each in present
        if each.owner_id not in named
        and (details.kind is UpdateKind.SALE or each.owner_id == details.person_id)
    )
    begun = tuple(each for key, each in named.items() if key not in {old.owner_id for old in present})
    if not ended and not begun:
        raise Conflict("these owners are on record already; check the names")
    _write(ended, begun, details.on, uow)
    staying = [each for each in members if each.person_id not in details.members]
    return Transfer(
        unit_id=unit.unit_id,
        on=details.on,
        is_new_unit=is_new_unit,
        ended=ended,
        begun=begun,
        new_persons=new_persons,
        tenures=_update_tenures(staying, ended, begun, uow) if unit.use is UnitUse.DWELLING else {},
    )


def undo_transfer(done: Transfer, uow: UnitOfWork) -> None:
    """Restore the former owners, and remove buyers of whom nothing else is on record. Raises: Conflict."""
    uow.store(repository.UnitStore).get(done.unit_id)
    history = repository.list_ownerships(uow.connection, done.unit_id)
    present = {each.owner_id for each in history if each.valid_to is None}
    is_overtaken = any(done.on < (each.valid_to or each.valid_from) for each in history)
    if is_overtaken or set(done.begun) - set(history) or present & {each.owner_id for each in done.ended}:
        raise Conflict("the owners have changed again since; undo the later change first")
    for each in done.begun:
        uow.store(repository.RemovedOwnerships).append(each)
    for each in done.ended:
        uow.store(repository.Ownerships).append(each)
    if done.is_new_unit:
        uow.store(repository.RemovedUnits).append(done.unit_id)
    for person_id, tenure in done.tenures.items():
        change_facts(person_id, uow, tenure=tenure)
    _review_accounts((*done.ended, *done.begun), uow)
    for person_id in done.new_persons:
        if uow.store(PersonStore).get(person_id) and not is_owner_in_use(uow.connection, person_id):
            record_deletion(Deletion(person_id=person_id, deleted_at=uow.now, callers=()), uow)


def _find_or_add_unit(details: UpdateDetails, uow: UnitOfWork) -> tuple[Unit, bool]:
    """Return the unit that changes hands, and whether it is new."""
    units = repository.lock_units(uow.connection, details.household)
    if units:
        dwellings = [each for each in units if each.use is UnitUse.DWELLING] or units
        meant = [each for each in units if each.unit_id == details.unit_id] if details.unit_id else dwellings
        if len(meant) != 1:
            raise Invalid("choose the property that has changed hands", field="unit_id")
        return meant[0], False
    home = load_households(uow.connection, [details.household]).get(details.household)
    area = parse_area(details.area_m2)
    unit_id = derive_unit_id(details.household)
    if home is None or uow.store(repository.UnitStore).get(unit_id) is not None:
        raise Invalid("choose the property that has changed hands", field="unit_id")
    if area is None:
        raise Invalid("this flat's area is not on record; enter it from the deed", field="area_m2")
    unit = Unit(
        unit_id=unit_id,
        code=home.code,
        place=home.code,
        use=UnitUse.DWELLING,
        area_hundredths_m2=area,
        valid_from=min(details.on, home.valid_from),
    )
    uow.store(repository.UnitStore).put(unit_id, unit)
    return unit, True


def _identify_owners(
    details: UpdateDetails, unit_id: UUID, known: Mapping[UUID, Person], uow: UnitOfWork
) -> tuple[dict[UUID, Ownership], tuple[UUID, ...]]:
    """Return the ownership of each named owner, and the persons who had to be added to the register."""
    numbers = [each.id_number for each in details.owners if each.id_number]
    if len(set(numbers)) < len(numbers):
        raise Invalid("a new owner's number is not valid; check it against the document", field="owners")
    named, added = list[Ownership](), list[UUID]()
    for owner in details.owners:
        if owner.is_organisation:
            key = derive_organisation_id(owner.name)
            uow.store(repository.OrganisationStore).put(key, owner.name)
            named.append(Ownership(unit_id=unit_id, organisation_id=key, valid_from=details.on))
            continue
        person = _find_person(owner, known, uow)
        if person is None:
            person = _build_person(owner)
            uow.store(PersonStore).put(person.person_id, person)
            added.append(person.person_id)
        elif person.died_on is not None:
            raise Invalid("a new owner is on record as deceased; name the heirs instead", field="owners")
        named.append(Ownership(unit_id=unit_id, person_id=person.person_id, valid_from=details.on))
    return {each.owner_id: each for each in named}, tuple(added)


def _find_person(owner: NewOwner, known: Mapping[UUID, Person], uow: UnitOfWork) -> Person | None:
    """Return an owner's record, by their number or else by their name among those `known` at the flat.

    A second record would give them a second vote, so a name alone never adds a person.
    """
    namesakes = [each for each in known.values() if fold_name(each.name) == fold_name(owner.name)]
    if not owner.id_number:
        if len(namesakes) != 1:
            raise Invalid("enter the ID number of each new owner who does not live here", field="owners")
        return namesakes[0]
    indexes = compute_indexes(_build_person(owner), get_person_settings().vault)["id_number"]
    for person_id in find_by_id_number(uow.connection, indexes).values():
        person = uow.store(PersonStore).get(person_id)
        if person is None or fold_name(person.name) != fold_name(owner.name):
            raise Invalid("a new owner's number is on record under another name; check both", field="owners")
        return person
    return next((each for each in namesakes if each.id_number is None), None)


def _build_person(owner: NewOwner) -> Person:
    return Person(
        person_id=uuid4(),
        name=owner.name,
        birthday=documents.extract_birthday(owner.id_kind, owner.id_number),
        id_kind=owner.id_kind,
        id_number=owner.id_number,
    )


def _write(ended: Sequence[Ownership], begun: Sequence[Ownership], on: date, uow: UnitOfWork) -> None:
    for each in ended:
        # An ownership lasts at least a day.
        if each.valid_from == on:
            uow.store(repository.RemovedOwnerships).append(each)
        else:
            uow.store(repository.Ownerships).append(replace(each, valid_to=on))
    for each in begun:
        uow.store(repository.Ownerships).append(each)
    _review_accounts((*ended, *begun), uow)


def _review_accounts(ownerships: Sequence[Ownership], uow: UnitOfWork) -> None:
    for each in ownerships:
        if each.person_id is not None:
            queue_account_review(each.person_id, uow)


def _update_tenures(
    staying: Sequence[Person], ended: Sequence[Ownership], begun: Sequence[Ownership], uow: UnitOfWork
) -> dict[UUID, HomeTenure | None]:
    """Mark the buyers who live in the flat as owners, and unmark the sellers; return the former values."""
    tenures = {each.owner_id: None for each in ended} | {each.owner_id: HomeTenure.OWNER for each in begun}
    changed = [each for each in staying if each.person_id in tenures]
    for each in changed:
        change_facts(each.person_id, uow, tenure=tenures[each.person_id])
    return {each.person_id: each.facts.tenure for each in changed}
