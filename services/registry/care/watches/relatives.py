"""A watch's relative is the person's emergency contact on the register.

A contact who is a resident also takes part in the watch, and can report an absence.
"""

from collections.abc import Sequence
from hashlib import sha256
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Invalid
from chassis.yielding import iter_yielding
from contracts.registry.commands.watches import AgreeWatch
from contracts.registry.events import WatchRole
from contracts.registry.views.facts import MAX_CONTACT_NAME_LENGTH
from contracts.registry.views.watches import WatchContact
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.watch import get_terms
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.errors import InvalidPerson
from services.registry.residents.people.fact_handlers import change_facts
from services.registry.residents.people.person import Person
from services.registry.residents.people.reads import find_phone_holders
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.people.settings import get_person_settings
from services.wording import is_printable_line

_IS_RUNNING = commitments.c.alarm_at.is_not(None)
_DEAD_HOLDERS = sa.text(
    "SELECT person_id FROM person WHERE phone_index = ANY(:indexes) AND died_on IS NOT NULL"
)


def enter_relative(command: AgreeWatch, uow: UnitOfWork) -> None:
    """Make the relative whom a new watch names the person's emergency contact.

    Raises: Invalid, InvalidPerson.
    """
    name, typed = (command.kin_name or "").strip(), (command.kin_phone or "").strip()
    if not typed:
        if name:
            raise Invalid(
                "enter the relative's phone number as well, or leave the name empty", field="kin_phone"
            )
        return
    if name and not is_printable_line(name, MAX_CONTACT_NAME_LENGTH):
        raise InvalidPerson({"kin_name": "length"})
    try:
        phone = parse_phone(typed, demo=get_person_settings().demo)
    except Invalid as error:
        raise InvalidPerson({"kin_phone": "not_a_phone"}) from error
    person = uow.store(PersonStore).get(command.person_id)
    if person is not None and (name or phone != person.facts.emergency_phone):
        # A resident's name is not looked up: the worker could learn whose number any number is.
        change_facts(person.person_id, uow, emergency_phone=phone, emergency_name=name or None)


def follow_register(watch: Commitment, uow: UnitOfWork) -> Commitment:
    """Return a watch whose relatives are the residents with the person's emergency number.

    Nothing changes while the number stays the same, so a relative who has left the watch stays out.
    """
    person = uow.store(PersonStore).get(watch.person_id) if watch.person_id else None
    terms = get_terms(watch)
    if person is None or terms.contact_digest == (digest := _digest_contact(watch, person)):
        return watch
    phone = person.facts.emergency_phone
    holders = find_phone_holders(uow.connection, b"".join(_list_indexes(phone))) if phone else {}
    relatives = set(holders) - {person.person_id, *terms.neighbours}
    return replace(
        watch,
        helpers=tuple(sorted(set(watch.helpers).difference(terms.relatives) | relatives)),
        watch=replace(terms, relatives=tuple(sorted(relatives)), contact_digest=digest),
    )


def apply_emergency_contact(person_id: UUID, uow: UnitOfWork) -> None:
    """Give the watch over a person their new emergency contact."""
    query = sa.select(commitments.c.commitment_id).where(_IS_RUNNING, commitments.c.person_id == person_id)
    store = uow.store(Commitments)
    for watch in map(store.get, uow.connection.scalars(query).all()):
        if watch is not None:
            store.put(watch.commitment_id, follow_register(watch, uow))


def match_with_register(database: Database) -> None:
    """Update the watches whose person's emergency number has changed, as by an import.

    If a watch has never been compared with the register, its relative becomes the emergency contact there.
    """
    with database.reading() as connection:
        watches = Commitments.fetch(connection, Commitments.select().where(_IS_RUNNING))
        persons = PersonStore.find(connection, (each.person_id for each in watches if each.person_id))
    for each in iter_yielding(watches):
        person = persons.get(each.person_id) if each.person_id else None
        if person is not None and get_terms(each).contact_digest != _digest_contact(each, person):
            with database.writing(Context.for_system()) as uow:
                _match_watch(each.commitment_id, person.person_id, uow)


def _match_watch(commitment_id: UUID, person_id: UUID, uow: UnitOfWork) -> None:
    person, watch = uow.store(PersonStore).get(person_id), uow.store(Commitments).get(commitment_id)
    if person is None or watch is None:
        return
    if get_terms(watch).contact_digest is None and person.facts.emergency_phone is None:
        ids = set(watch.helpers) - {person_id, *get_terms(watch).neighbours}
        found = PersonStore.find(uow.connection, ids).values()
        if living := sorted((each.name, each.phone) for each in found if each.phone and not each.died_on):
            name, phone = living[0]
            # A contact without a number may be somebody else, whose name must not be lost.
            known = person.facts.emergency_name or name[:MAX_CONTACT_NAME_LENGTH]
            if name in known:
                change_facts(person_id, uow, emergency_name=known, emergency_phone=phone)
    apply_emergency_contact(person_id, uow)


def find_emergency_contact(
    connection: Connection, watch: Commitment, *, listed: Sequence[Person]
) -> WatchContact | None:
    """Return the watched person's emergency contact, unless they are among the `listed` or have died."""
    person = next((each for each in listed if each.person_id == watch.person_id), None)
    if person is None or (phone := person.facts.emergency_phone) is None:
        return None
    name = person.facts.emergency_name or ""
    if any(each.phone == phone and (each is not person or not name) for each in listed):
        return None
    dead = PersonStore.find(connection, connection.scalars(_DEAD_HOLDERS, {"indexes": _list_indexes(phone)}))
    if any(not name or each.name in name for each in dead.values()):
        return None
    return WatchContact(role=WatchRole.RELATIVE, name=name, phone=phone)


def _list_indexes(phone: str) -> list[bytes]:
    return list(get_person_settings().vault.list_person_indexes(phone, column="phone"))


def _digest_contact(watch: Commitment, person: Person) -> str:
    return sha256(f"{watch.commitment_id} {person.facts.emergency_phone}".encode()).hexdigest()[:16]
