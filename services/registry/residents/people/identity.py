"""Finds whom a row or a form means among the persons on record. Pure.

People are known by their identity number, or by name and birthday within a household. A phone alone says
nothing: families share one, and numbers are passed on.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

from services.registry.residents.people.person import Person, Residence
from services.registry.tables.values import name_of


class Known(NamedTuple):
    """A person on record with their latest residence and all households; owners need not have one."""

    person: Person
    latest: Residence | None = None
    homes: frozenset[str] = frozenset()

    @property
    def household(self) -> str | None:
        """Where the person lives now."""
        return self.latest.household if self.latest is not None and self.latest.valid_to is None else None


class DoubtfulPerson(ValueError):  # noqa: N818 - a question to whoever wrote it down
    """It may be somebody on record or not; `column` is what does not fit, `code` says why.

    A `namesake` is meant if the number, the birthday or the name on record is wrong.
    """

    def __init__(self, column: str, code: str, namesake: Known | None = None) -> None:
        super().__init__(code)
        self.column, self.code, self.namesake = column, code, namesake


class Register:
    """The persons on record, by what they are known by."""

    def __init__(self, known: Iterable[Known]) -> None:
        self._by_number: dict[str, Known] = {}
        self._by_home: dict[tuple[str, str], list[Known]] = defaultdict(list)
        self._by_phone: dict[tuple[str, str], list[Known]] = defaultdict(list)
        self._by_age: dict[tuple[str, date], list[Known]] = defaultdict(list)
        for each in known:
            self.add(each)

    def add(self, known: Known) -> None:
        """Add a person."""
        person, name = known.person, name_of(known.person.name)
        if person.id_number is not None:
            self._by_number[person.id_number] = known
        if person.phone is not None:
            self._by_phone[person.phone, name].append(known)
        for household in known.homes:
            self._by_home[household, name].append(known)
        if known.household is not None:
            self._by_age[known.household, person.birthday].append(known)

    def at_home(self, household: str, name: str) -> Sequence[Known]:
        """Return who has ever lived in a household under a name."""
        return self._by_home.get((household, name_of(name)), ())

    def of_age(self, household: str, birthday: date) -> Sequence[Known]:
        """Return who lives in a household and was born on a day."""
        return self._by_age.get((household, birthday), ())

    def households(self) -> set[str]:
        """Return where these persons live."""
        return {household for household, _ in self._by_age}

    def find(self, person: Person, household: str) -> Known | None:
        """Return who this is, or None for somebody new. Raises: DoubtfulPerson."""
        name = name_of(person.name)
        if person.id_number is not None and person.id_number in self._by_number:
            found = self._by_number[person.id_number]
            if name_of(found.person.name) != name:
                raise DoubtfulPerson("id_number", "of_another_name", found)
            return found
        at_home = self._by_home.get((household, name), [])
        for each in (*at_home, *self._by_phone.get((person.phone or "", name), ())):
            if each.person.birthday == person.birthday:
                return _of_one_number(person, each)
        for each in at_home:
            if each.household == household and None in (person.id_number, each.person.id_number):
                raise DoubtfulPerson("birthday", "on_record_otherwise", each)
        return None


def _of_one_number(person: Person, known: Known) -> Known:
    """Return a namesake of the same age, who cannot have another identity number. Raises: DoubtfulPerson."""
    if None not in (person.id_number, known.person.id_number):
        raise DoubtfulPerson("id_number", "on_record_otherwise", known)
    return known
