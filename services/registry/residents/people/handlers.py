"""Command handlers that register and move persons. They publish no events about persons."""

from datetime import date

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.refusal import Conflict
from contracts.envelope import uuid7
from contracts.registry.commands.people import MovePerson, RegisterPerson
from contracts.registry.views.people import IdKind, PersonReceipt, Relation
from contracts.registry.views.sessions import SignOutCause
from services.registry.residents.people import reads, repository
from services.registry.residents.people.authority import require_managed_community
from services.registry.residents.people.correction import Correction
from services.registry.residents.people.documents import normalise_number
from services.registry.residents.people.errors import (
    HeadKnown,
    MovedBefore,
    PersonKnown,
    UnknownHousehold,
    UnknownPerson,
)
from services.registry.residents.people.identity import DoubtfulPerson, RegisteredPerson
from services.registry.residents.people.persistence import queue_account_review, save_person
from services.registry.residents.people.person import (
    Person,
    Residence,
    Resident,
    check_person,
    merge_details,
    move,
)
from services.registry.residents.people.repository import EndedResidences, PersonStore, ResidenceStore
from services.registry.residents.people.settings import get_person_settings

_SAME_DAY = "入住当天搬家 moved on the day of arrival"


def get_today(uow: UnitOfWork) -> date:
    """Return today's date on the cell clock."""
    return to_local_day(uow.now)


def register_person(message: RegisterPerson, uow: UnitOfWork) -> PersonReceipt:
    """登记居民: register a resident; a returning one keeps their id.

    Raises: Forbidden, Conflict, InvalidPerson, UnknownHousehold, HeadKnown, PersonKnown, MovedBefore.
    """
    community = require_managed_community(uow.principal)
    person = Person(
        person_id=message.person_id,
        name=message.name,
        birthday=message.birthday,
        id_number=message.id_number and normalise_number(message.id_number),
        id_kind=message.id_kind or IdKind.IDENTITY_CARD,
        phone=message.phone,
        address=message.address,
    )
    if reads.was_deleted(uow.connection, person.person_id):
        raise Conflict(person_id=str(person.person_id))
    check_person(person, demo=get_person_settings().demo, today=get_today(uow))
    check_household(uow, message.household, community, message.since, born=person.birthday)
    _check_head(uow, message.household, message.relation)
    known = _find_former_resident(person, message.household, uow)
    if known is not None:
        person = merge_details(known.person, person)
        if known.latest is not None and message.since < (known.latest.valid_to or date.max):
            raise MovedBefore
    residence = Residence(
        person_id=person.person_id,
        household=message.household,
        relation=message.relation,
        valid_from=message.since,
    )
    save_person(person, uow)
    uow.store(ResidenceStore).put(person.person_id, residence)
    return PersonReceipt(person_id=person.person_id, household=residence.household)


def _find_former_resident(person: Person, household: str, uow: UnitOfWork) -> RegisteredPerson | None:
    """Return the matching former resident, or None for a new person.

    Raises: PersonKnown.
    """
    try:
        known = repository.load_register(uow.connection, [person], [household]).find(person, household)
    except DoubtfulPerson as doubt:
        raise PersonKnown("somebody like this is already on record", field=doubt.column) from doubt
    if known is None and uow.store(PersonStore).get(person.person_id) is None:
        return None
    if known is None or known.household is not None or known.person.died_on is not None:
        raise PersonKnown("this person is already on record")
    return known


def move_person(message: MovePerson, uow: UnitOfWork) -> PersonReceipt:
    """搬家: record that a person has moved.

    Raises: Forbidden, UnknownPerson, UnknownHousehold, HeadKnown, MovedBefore.
    """
    community = require_managed_community(uow.principal)
    person = uow.store(PersonStore).get(message.person_id)
    if person is None or reads.find_person_community(uow.connection, message.person_id) != community:
        raise UnknownPerson
    if person.died_on is not None:
        raise MovedBefore("this person has died")
    if message.household is not None:
        check_household(uow, message.household, None, message.on, born=person.birthday)
        _check_head(uow, message.household, message.relation)
    resident = Resident(
        person=person,
        residence=uow.store(ResidenceStore).get(message.person_id),
        left=repository.find_move_out_date(uow.connection, message.person_id),
    )
    for residence in move(
        resident, to=message.household, relation=message.relation, on=message.on, today=get_today(uow)
    ):
        if residence.valid_to is None:
            uow.store(ResidenceStore).put(message.person_id, residence)
        else:
            uow.store(EndedResidences).append(residence)
    before = resident.residence
    if before is not None and before.valid_from == message.on and message.household is not None:
        _record_replaced_residence(before, uow)
    leaves = message.household is None and resident.residence is not None
    queue_account_review(message.person_id, uow, cause=SignOutCause.LEFT if leaves else None)
    return PersonReceipt(person_id=message.person_id, household=message.household)


def _record_replaced_residence(replaced: Residence, uow: UnitOfWork) -> None:
    correction = Correction(
        correction_id=uuid7(),
        person_id=replaced.person_id,
        corrected_by=uow.principal.subject,
        reason=_SAME_DAY,
        earlier={"household": replaced.household, "relation": replaced.relation.value},
    )
    uow.store(repository.Corrections).append(correction)


def check_household(uow: UnitOfWork, code: str, community: str | None, on: date, *, born: date) -> None:
    """Check that somebody can live in a household from a day on, and that it is in `community` if given.

    The day may be before the household was put on record.
    """
    found = repository.load_households(uow.connection, [code]).get(code)
    if found is None or community not in (None, found.community):
        raise UnknownHousehold(household=code)
    if not found.exists_on(on) and not born <= on < found.valid_from <= get_today(uow):
        raise UnknownHousehold(household=code)
    if on > get_today(uow):
        raise UnknownHousehold("a residence cannot begin in the future", household=code)


def _check_head(uow: UnitOfWork, code: str, relation: Relation) -> None:
    if relation is Relation.HEAD and repository.find_heads(uow.connection, [code]):
        raise HeadKnown(household=code)
