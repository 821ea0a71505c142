"""Corrections of persons on record by a file. Pure."""

from typing import NamedTuple

import msgspec

from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.newcomer import Newcomer
from services.registry.residents.people.correction import Earlier, ended_by_death, replaced
from services.registry.residents.people.identity import Known
from services.registry.residents.people.person import Person, Residence, faults_of, renewed


class Change(NamedTuple):
    """A person and their residence as they should have been written down, and what that replaces."""

    person: Person
    before: Residence
    residence: Residence
    earlier: Earlier


def change_of(each: Newcomer, found: Known, faults: Faults) -> Change | None:
    """Return what a row corrects about somebody on record, or None. Faults are recorded.

    What the row leaves out stays.
    """
    assert found.latest is not None, "whoever lives somewhere has a residence"
    person = renewed(found.person, each.person)
    residence = ended_by_death(
        msgspec.structs.replace(found.latest, household=each.household, relation=each.relation),
        found.latest,
        died=found.person.died_on,
        dies=person.died_on,
    )
    earlier = replaced(found.person, person) | replaced(found.latest, residence)
    if not earlier:
        return None
    # Each cell is valid by itself; the number on record and another birthday are not.
    for column, code in faults_of(person, demo=True, today=person.birthday.max).items():
        faults.add(each.row, column, code)
    return Change(person, found.latest, residence, earlier)
