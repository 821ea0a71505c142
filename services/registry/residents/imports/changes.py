"""Corrections that an imported file makes to persons on record. Pure."""

from collections.abc import Collection
from typing import NamedTuple

import msgspec

from contracts.registry.views.facts import PersonFacts
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.newcomer import Newcomer
from services.registry.residents.people.correction import Earlier, adjust_to_death, collect_replaced_values
from services.registry.residents.people.facts import get_known_facts
from services.registry.residents.people.identity import RegisteredPerson
from services.registry.residents.people.person import Person, Residence, find_faults, merge_details

_CONTACT = frozenset({"emergency_name", "emergency_phone"})


class Change(NamedTuple):
    """A corrected person and residence, with the values that they replace."""

    person: Person
    before: Residence
    residence: Residence
    earlier: Earlier


def build_correction(each: Newcomer, found: RegisteredPerson, faults: Faults) -> Change | None:
    """Return the correction that a row makes to a person on record, or None; record any faults.

    Values that the row omits are left unchanged.
    """
    assert found.latest is not None, "whoever lives somewhere has a residence"
    person = merge_details(found.person, each.person)
    relation = each.relation if each.has_relation else found.latest.relation
    residence = adjust_to_death(
        msgspec.structs.replace(found.latest, household=each.household, relation=relation),
        found.latest,
        died=found.person.died_on,
        dies=person.died_on,
    )
    earlier = collect_replaced_values(found.person, person) | collect_replaced_values(found.latest, residence)
    if not earlier:
        return None
    # Each cell is valid by itself; the number on record and another birthday are not.
    for column, code in find_faults(person, demo=True, today=person.birthday.max).items():
        faults.add(each.row, column, code)
    return Change(person, found.latest, residence, earlier)


def build_completion(each: Newcomer, found: RegisteredPerson, once_known: Collection[str]) -> Change | None:
    """Return the change that adds a row's facts to a resident's record, or None if the row adds nothing.

    A fact is skipped if the record already has it, or if it was once removed from the record (`once_known`).
    """
    known = get_known_facts(found.person.facts)
    erased = set(once_known) - known.keys()
    if erased & _CONTACT:
        erased |= _CONTACT
    stated = {
        field: value for field, value in get_known_facts(each.person.facts).items() if field not in erased
    }
    if any(stated.get(field) != known[field] for field in known.keys() & _CONTACT):
        # One contact's name must not get another's phone.
        stated = {field: value for field, value in stated.items() if field not in _CONTACT}
    if found.latest is None or stated.keys() <= known.keys():
        return None
    person = msgspec.structs.replace(found.person, facts=PersonFacts(**stated | known))
    return Change(person, found.latest, found.latest, collect_replaced_values(found.person, person))
