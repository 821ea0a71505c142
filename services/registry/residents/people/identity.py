"""Matches a row or a form against the persons on record. Pure.

People are identified by their identity number, or by name and birthday within a household. A phone number
alone is not enough: families share one, and numbers are reassigned.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

from chassis.tables.values import normalise_name
from services.registry.residents.people.person import Person, Residence


class RegisteredPerson(NamedTuple):
    """A person on record, with their latest residence (owners may have none) and all their households."""

    person: Person
    latest: Residence | None = None
    homes: frozenset[str] = frozenset()

    @property
    def household(self) -> str | None:
        """Where the person lives now."""
        return self.latest.household if self.latest is not None and self.latest.valid_to is None else None


class DoubtfulPerson(ValueError):  # noqa: N818 - a question to whoever wrote it down
    """An ambiguous match; `column` is the field that differs and `code` the reason.

    `namesake` is the person who would match if their number, birthday or name on record were wrong.
    """

    def __init__(self, column: str, code: str, namesake: RegisteredPerson | None = None) -> None:
        super().__init__(code)
        self.column, self.code, self.namesake = column, code, namesake


class Register:
    """An in-memory index of persons by identity number, household, phone and birthday."""

    def __init__(self, known: Iterable[RegisteredPerson]) -> None:
        self._by_number: dict[str, RegisteredPerson] = {}
        self._by_home: dict[tuple[str, str], list[RegisteredPerson]] = defaultdict(list)
        self._by_phone: dict[tuple[str, str], list[RegisteredPerson]] = defaultdict(list)
        self._by_age: dict[tuple[str, date], list[RegisteredPerson]] = defaultdict(list)
        for each in known:
            self.add(each)

    def add(self, known: RegisteredPerson) -> None:
        """Add a person."""
        person = known.person
        name = normalise_name(known.person.name)
        if person.id_number is not None:
            self._by_number[person.id_number] = known
        if person.phone is not None:
            self._by_phone[person.phone, name].append(known)
        for household in known.homes:
            self._by_home[household, name].append(known)
        if known.household is not None:
            self._by_age[known.household, person.birthday].append(known)

    def find_by_name(self, household: str, name: str) -> Sequence[RegisteredPerson]:
        """Return the persons with this name who have ever lived in a household."""
        return self._by_home.get((household, normalise_name(name)), ())

    def find_by_birthday(self, household: str, birthday: date) -> Sequence[RegisteredPerson]:
        """Return a household's current residents with this birthday."""
        return self._by_age.get((household, birthday), ())

    def list_residents(self) -> list[RegisteredPerson]:
        """Return the indexed persons who have a home now."""
        return [each for found in self._by_age.values() for each in found]

    def list_households(self) -> set[str]:
        """Return the current households of the indexed persons."""
        return {household for household, _ in self._by_age}

    def find(self, person: Person, household: str) -> RegisteredPerson | None:
        """Return the matching person on record, or None for a new person. Raises: DoubtfulPerson."""
        name = normalise_name(person.name)
        if person.id_number is not None and person.id_number in self._by_number:
            found = self._by_number[person.id_number]
            if normalise_name(found.person.name) != name:
                raise DoubtfulPerson("id_number", "of_another_name", found)
            return found
        at_home = self._by_home.get((household, name), [])
        for each in (*at_home, *self._by_phone.get((person.phone or "", name), ())):
            if each.person.birthday == person.birthday:
                return _check_same_number(person, each)
        for each in at_home:
            if each.household == household and None in (person.id_number, each.person.id_number):
                raise DoubtfulPerson("birthday", "on_record_otherwise", each)
        return None


def _check_same_number(person: Person, known: RegisteredPerson) -> RegisteredPerson:
    """Return a match by name and birthday, unless the two have different identity numbers.

    Raises: DoubtfulPerson.
    """
    if None not in (person.id_number, known.person.id_number):
        raise DoubtfulPerson("id_number", "on_record_otherwise", known)
    return known
