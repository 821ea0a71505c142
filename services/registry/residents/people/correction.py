"""Corrections of mistakes in a person's record. Pure."""

from datetime import date, timedelta
from typing import Any
from uuid import UUID

import msgspec

from contracts.registry.commands.people import CorrectPerson
from contracts.registry.views.people import UNKNOWN_BIRTHDAY, IdKind
from services.registry.residents.people import masking
from services.registry.residents.people.documents import normalise_number
from services.registry.residents.people.facts import FACTS, encode_facts
from services.registry.residents.people.person import Person, Residence

_OF_PERSON = ("name", "birthday", "id_number", "phone", "address", "died_on")
_OF_RESIDENCE = {"household": "household", "relation": "relation", "since": "valid_from"}
_MASKS = {
    "name": masking.mask_name,
    "id_number": masking.mask_id_number,
    "phone": masking.mask_phone,
    "address": masking.mask_address,
    FACTS: lambda _: "****",
}

Earlier = dict[str, str | None]


class Correction(msgspec.Struct, frozen=True, kw_only=True):
    """A record of a correction: the values that it replaced, its author and its reason."""

    correction_id: UUID
    person_id: UUID
    corrected_by: str
    reason: str
    earlier: Earlier


def apply_to_person(person: Person, command: CorrectPerson) -> Person:
    """Return a person with a command's corrections applied."""
    said = {name: getattr(command, name) for name in _OF_PERSON if getattr(command, name) is not None}
    if command.id_number is not None:
        said["id_number"] = normalise_number(command.id_number)
        said["id_kind"] = command.id_kind or IdKind.IDENTITY_CARD
    return msgspec.structs.replace(person, **said | dict.fromkeys(map(str, command.remove)))


def apply_to_residence(
    latest: Residence, command: CorrectPerson, *, died: date | None, dies: date | None
) -> Residence:
    """Return the latest residence with a command's corrections applied.

    `died` is the date of death before the correction, and `dies` is the date after it. The end of the
    residence is adjusted to match.
    """
    said = {name: getattr(command, field) for field, name in _OF_RESIDENCE.items()}
    after = msgspec.structs.replace(latest, **{name: each for name, each in said.items() if each is not None})
    return adjust_to_death(after, latest, died=died, dies=dies)


def adjust_to_death(
    after: Residence, latest: Residence, *, died: date | None, dies: date | None
) -> Residence:
    """Return a corrected residence with its end adjusted to a corrected date of death."""
    had_ended_so = died is not None and latest.valid_to == _compute_valid_to(latest, died)
    if died == dies or (latest.valid_to is not None and not had_ended_so):
        return after
    return msgspec.structs.replace(after, valid_to=None if dies is None else _compute_valid_to(after, dies))


def collect_replaced_values(before: Person | Residence, after: Person | Residence) -> Earlier:
    """Return the old values of the fields that differ."""
    names = _OF_PERSON if isinstance(before, Person) else _OF_RESIDENCE.values()
    found = {name: getattr(before, name) for name in names if getattr(before, name) != getattr(after, name)}
    if isinstance(before, Person) and isinstance(after, Person) and before.facts != after.facts:
        # All of them together, so that the record's length does not reveal which has changed.
        found[FACTS] = encode_facts(before.facts)
    return {name: None if value in {None, UNKNOWN_BIRTHDAY} else str(value) for name, value in found.items()}


def mask_value(field: str, value: str | None) -> str | None:
    """Mask a replaced value; a birthday is reduced to its year."""
    if value is None or field == "birthday":
        return value and value[:4]
    mask: Any = _MASKS.get(field, str)
    return str(mask(value))


def _compute_valid_to(residence: Residence, died_on: date) -> date:
    """Return the `valid_to` of a residence that is ended by death."""
    return max(died_on, residence.valid_from + timedelta(days=1))
