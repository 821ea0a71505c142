"""Persons and where they live. Pure."""

from datetime import date, timedelta
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.tables.values import is_phone
from contracts.registry.views.facts import PersonFacts
from contracts.registry.views.people import UNKNOWN_BIRTHDAY, IdKind, Relation
from services.registry.residents.people import documents
from services.registry.residents.people import id_number as numbers
from services.registry.residents.people.errors import InvalidPerson, MovedBefore, ReasonMissing
from services.registry.residents.people.facts import FACTS, NO_FACTS, get_known_facts
from services.wording import is_printable_line

MAX_NAME_LENGTH, MAX_ADDRESS_LENGTH = 64, 200
MIN_REASON_LENGTH, MAX_REASON_LENGTH = 5, 200


class Person(msgspec.Struct, frozen=True, kw_only=True):
    """A person. `person_id` is also the id of their account."""

    person_id: UUID
    name: str
    birthday: date
    id_number: str | None = None
    phone: str | None = None
    address: str | None = None
    died_on: date | None = None
    id_kind: IdKind = IdKind.IDENTITY_CARD
    facts: PersonFacts = NO_FACTS


class Residence(msgspec.Struct, frozen=True, kw_only=True):
    """Where a person lives, from `valid_from` up to, not including, `valid_to`; `household` is a place."""

    person_id: UUID
    household: str
    relation: Relation
    valid_from: date
    valid_to: date | None = None


class Resident(msgspec.Struct, frozen=True, kw_only=True):
    """A person and their current residence, if any.

    `left` is the date on which the person last moved out of a household.
    """

    person: Person
    residence: Residence | None = None
    left: date | None = None


class Household(NamedTuple):
    """A household 户 as a place, and its community."""

    code: str
    valid_from: date
    valid_to: date | None
    community: str

    def exists_on(self, day: date) -> bool:
        """Return whether the household exists on `day`."""
        return self.valid_from <= day and self.has_not_ended_by(day)

    def has_not_ended_by(self, day: date) -> bool:
        """Return whether the household has not ended by `day`.

        Its start is ignored, because a home may be older than its record.
        """
        return self.valid_to is None or day < self.valid_to


def merge_details(person: Person, update: Person) -> Person:
    """Return a person on record with the fields that `update` sets; the others are unchanged."""
    said_now = {name: value for name, value in msgspec.structs.asdict(update).items() if value is not None}
    if update.id_number is None:
        del said_now["id_kind"]
    said_now[FACTS] = msgspec.structs.replace(person.facts, **get_known_facts(update.facts))
    return msgspec.structs.replace(person, **said_now | {"person_id": person.person_id})


def check_person(person: Person, *, demo: bool, today: date, before: Person | None = None) -> None:
    """Check a person's data. The birthday may be missing only if it was already missing in `before`.

    Raises: InvalidPerson.
    """
    faults = find_faults(person, demo=demo, today=today)
    is_unknown = before is not None and before.birthday == person.birthday == UNKNOWN_BIRTHDAY
    if is_unknown and (person.id_number is None or person.id_kind is not IdKind.IDENTITY_CARD):
        del faults["birthday"]
    if faults:
        raise InvalidPerson(faults)


def find_faults(person: Person, *, demo: bool, today: date) -> dict[str, str]:
    """Return a code word for each invalid field, for clients to translate."""
    number, kind = person.id_number, person.id_kind
    found = {
        "name": None if is_printable_line(person.name, MAX_NAME_LENGTH) else "length",
        "birthday": _find_birthday_fault(person, today=today),
        "died_on": _find_death_fault(person, today=today),
        "id_number": None if number is None else documents.find_fault(kind, number, demo=demo, today=today),
        "phone": None if person.phone is None or is_phone(person.phone, demo=demo) else "not_a_phone",
        "address": None
        if person.address is None or is_printable_line(person.address, MAX_ADDRESS_LENGTH)
        else "length",
    }
    return {field: fault for field, fault in found.items() if fault is not None}


def _find_death_fault(person: Person, *, today: date) -> str | None:
    is_possible = person.died_on is None or person.birthday <= person.died_on <= today
    return None if is_possible else "out_of_range"


def _find_birthday_fault(person: Person, *, today: date) -> str | None:
    if person.birthday == UNKNOWN_BIRTHDAY:
        return "required"
    if not date(1880, 1, 1) <= person.birthday <= today:
        return "out_of_range"
    number = person.id_number
    if number is None or numbers.find_fault(number, demo=True, today=today) is not None:
        return None
    return None if numbers.extract_birthday(number) == person.birthday else "differs_from_id_number"


def move(resident: Resident, *, to: str | None, relation: Relation, on: date, today: date) -> list[Residence]:
    """搬家: return the residences that a move changes: the old one, if any, and the new one, if any.

    `to` is None for a person who leaves the district. A residence lasts at least a day, so on its first day
    the new one takes its place.

    Raises: MovedBefore; InvalidPerson if an owner moves in without a birthday, which is needed to decide
    whether they may vote.
    """
    if to is not None and resident.person.birthday == UNKNOWN_BIRTHDAY:
        raise InvalidPerson({"birthday": "required"})
    before = resident.residence
    back_before = resident.left is not None and on < resident.left
    if on > today or back_before or (before is not None and on < before.valid_from):
        raise MovedBefore
    is_replaced = before is not None and to is not None and on == before.valid_from
    ended = [] if before is None or is_replaced else [end_residence(before, on)]
    if to is None:
        return ended
    person_id = resident.person.person_id
    return [*ended, Residence(person_id=person_id, household=to, relation=relation, valid_from=on)]


def end_residence(residence: Residence, on: date) -> Residence:
    """Return a residence that ends on a day, but lasts at least one day."""
    return msgspec.structs.replace(residence, valid_to=max(on, residence.valid_from + timedelta(days=1)))


def validate_reason(text: str) -> str:
    """Validate and return the stated reason for seeing personal data. Raises: ReasonMissing."""
    reason = text.strip()
    if len(reason) < MIN_REASON_LENGTH or not is_printable_line(reason, MAX_REASON_LENGTH):
        raise ReasonMissing
    return reason
