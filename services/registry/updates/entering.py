"""Applies an update to the register through the clerk's own commands, so that all their checks apply."""

from typing import Any
from uuid import UUID, uuid4

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict, Invalid
from contracts.envelope import uuid7
from contracts.registry.commands.facts import SetVacancy
from contracts.registry.commands.people import CorrectPerson, MovePerson, RegisterPerson
from contracts.registry.views.updates import UpdateDetails
from contracts.registry.views.updates import UpdateKind as Kind
from services.registry.residents.moves import handlers as moves
from services.registry.residents.people import reads
from services.registry.residents.people.authority import require_served_community
from services.registry.residents.people.correction_handlers import correct_person
from services.registry.residents.people.fact_handlers import change_facts
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import PersonStore, ResidenceStore
from services.registry.residents.property.buildings import is_vacant, set_vacancy
from services.registry.updates import doors, heads, relocation, transfers
from services.registry.updates.update import ARRIVALS, TRANSFERS, Replaced, build_newcomer, has_movers

_REASON = "居民变动 an update to the register"


def enter(details: UpdateDetails, uow: UnitOfWork, *, known: Person | None) -> tuple[UUID | None, Replaced]:
    """Apply an update to the register; return the person's id and the values that were replaced.

    `known` is the existing record of a person who moves in, if there is one.

    Raises: Invalid, Conflict and others.
    """
    if details.kind is Kind.VACANCY:
        was_vacant = is_vacant(uow.connection, details.household)
        set_vacancy(SetVacancy(command_id=uuid7(), household=details.household, is_vacant=True), uow)
        return None, Replaced(was_vacant=was_vacant)
    if details.kind in ARRIVALS:
        return _enter_arrival(details, known, uow)
    if details.kind is Kind.DOOR_NUMBER:
        return None, doors.correct_number(details, uow)
    if details.kind in (*TRANSFERS, Kind.HOUSEHOLD_MOVE):
        moved = relocation.move_together(details.members, details, uow) if has_movers(details) else Replaced()
        transfer = transfers.transfer(details, uow) if details.kind in TRANSFERS else None
        return details.person_id, replace(moved, transfer=transfer)
    return _enter_for_resident(details, uow)


def _enter_for_resident(details: UpdateDetails, uow: UnitOfWork) -> tuple[UUID, Replaced]:
    person = None if details.person_id is None else uow.store(PersonStore).get(details.person_id)
    home = None if person is None else uow.store(ResidenceStore).get(person.person_id)
    if person is None or home is None or home.household != details.household:
        raise Invalid(
            "this person is not on record here; correct the update or decline it", field="person_id"
        )
    if details.kind is Kind.CARE_NEED:
        earlier = {need.value: getattr(person.facts, need) for need in details.needs}
        change_facts(person.person_id, uow, **dict.fromkeys(earlier, True))
        return person.person_id, Replaced(needs=earlier)
    if details.kind is Kind.NEW_HEAD:
        return person.person_id, heads.name_head(home, uow)
    if details.kind is Kind.MOVE_OUT and details.stays_in_district:
        return person.person_id, relocation.move_together([person.person_id], details, uow)
    if details.kind is Kind.MOVE_OUT:
        moves.move(MovePerson(command_id=uuid7(), person_id=person.person_id, on=details.on), uow)
    elif details.kind is Kind.DEATH:
        _correct(person, uow, died_on=details.on)
    else:
        _correct(person, uow, phone=details.phone)
    return person.person_id, _collect_replaced(person)


def _enter_arrival(details: UpdateDetails, known: Person | None, uow: UnitOfWork) -> tuple[UUID, Replaced]:
    """Register or move a person who moves in or is born; return their id and what was replaced."""
    home = None if known is None else uow.store(ResidenceStore).get(known.person_id)
    replaced = replace(
        Replaced() if known is None else _collect_replaced(known),
        had_home=home is not None,
        former_home=home,
        was_vacant=is_vacant(uow.connection, details.household),
        lone_hosts=moves.list_lone_members(uow.connection, details.household),
    )
    if home is not None and home.household == details.household:
        raise Conflict("this person is on record here already; decline the update")
    if known and reads.find_person_community(uow.connection, known.person_id) == require_served_community(
        uow.principal
    ):
        person_id = _move_within_community(known, details, uow)
    elif home is None:
        person_id = _register(details, uow)
        # A matching name and birthday are not enough to take over a record of another community.
        replaced = replace(replaced, is_new_person=known is None or known.person_id != person_id)
    else:
        raise Conflict("this person is on record in another community; ask it to record the move out first")
    change_facts(person_id, uow, tenure=details.tenure)
    return person_id, replaced


def _move_within_community(person: Person, details: UpdateDetails, uow: UnitOfWork) -> UUID:
    _correct(person, uow, phone=details.phone or None, id_number=details.id_number or None)
    move = MovePerson(
        command_id=uuid7(),
        person_id=person.person_id,
        household=details.household,
        relation=details.relation,
        on=details.on,
    )
    return moves.move(move, uow).person_id


def _register(details: UpdateDetails, uow: UnitOfWork) -> UUID:
    person = build_newcomer(details, uuid4())
    registration = RegisterPerson(
        command_id=uuid7(),
        person_id=person.person_id,
        household=details.household,
        relation=details.relation,
        since=details.on,
        name=person.name,
        birthday=person.birthday,
        id_number=person.id_number,
        phone=person.phone,
    )
    return moves.register(registration, uow).person_id


def _correct(person: Person, uow: UnitOfWork, **changes: Any) -> None:
    correct_person(
        CorrectPerson(command_id=uuid7(), person_id=person.person_id, reason=_REASON, **changes), uow
    )


def _collect_replaced(person: Person) -> Replaced:
    return Replaced(
        phone=person.phone,
        had_id_number=person.id_number is not None,
        tenure=person.facts.tenure,
        lives_alone=person.facts.lives_alone,
    )
