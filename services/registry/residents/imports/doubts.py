"""Decides whether a partly matching row is a correction, an error in the file or another person. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from uuid import UUID

from chassis.tables.values import normalise_name
from services.registry.residents.imports.newcomer import Newcomer
from services.registry.residents.people.identity import DoubtfulPerson, Register, RegisteredPerson
from services.registry.residents.people.person import Household


class AmbiguityResolver:
    """Resolves ambiguous matches by looking at the whole file.

    If `correct` is true, rows may correct the persons on record.
    """

    def __init__(
        self,
        rows: Iterable[Newcomer],
        register: Register,
        households: Mapping[str, Household],
        *,
        correct: bool,
    ) -> None:
        self.correct = correct
        self._numbers: dict[tuple[str, str, date], set[str | None]] = defaultdict(set)
        for each in rows:
            listed = each.household, normalise_name(each.person.name), each.person.birthday
            self._numbers[listed].add(each.person.id_number)
        self._names = {(household, name) for household, name, _ in self._numbers}
        self._birthdays = {(household, birthday) for household, _, birthday in self._numbers}
        self._register, self._households = register, households

    def is_correction(self, each: Newcomer, doubt: DoubtfulPerson) -> bool:
        """Return whether a row corrects the identity number, birthday or name of a person on record.

        If the name differs, everything else must match, and neither name may belong to another member of the
        household. Otherwise the identity number may simply have been entered in the wrong row.
        """
        known = doubt.namesake
        if not self.correct or known is None or known.latest is None or known.household != each.household:
            return False
        if doubt.column == "birthday":
            # Another row with the birthday on record may be this person under a new name.
            return (each.household, known.person.birthday) not in self._birthdays
        if doubt.code != "of_another_name":
            return True
        return (
            each.has_relation
            and known.latest.relation is each.relation
            and (each.household, normalise_name(known.person.name)) not in self._names
            and not self._register.find_by_name(each.household, each.person.name)
        )

    def are_different_persons(self, each: Newcomer, doubt: DoubtfulPerson) -> bool:
        """Return whether a row and its namesake on record are two different persons.

        They are if their birthdays differ and the file has a separate row for the namesake in that household.
        """
        known = doubt.namesake
        return doubt.column == "birthday" and known is not None and self._is_listed(known, each.household)

    def corrects_household(self, each: Newcomer, known: RegisteredPerson) -> bool:
        """Return whether a row corrects the household on record, rather than describing a move.

        A correction has the same community and the same start date. A different date means that the person
        has moved.
        """
        if not self.correct or known.latest is None or known.household is None:
            return False
        before = self._households.get(known.household)
        return (
            before is not None
            and each.person.id_number is not None
            and before.community == self._households[each.household].community
            and not each.has_unclear_date
            and each.since in (None, known.latest.valid_from)
            and self._households[each.household].has_not_ended_by(known.latest.valid_from)
        )

    def may_be_renamed(self, each: Newcomer, done: set[UUID]) -> bool:
        """Return whether a new row may be a household member on record under a different name."""
        return any(
            known.person.person_id not in done
            and known.latest is not None
            and each.may_be(known.latest.relation)
            and None in (each.person.id_number, known.person.id_number)
            and not self._is_listed(known, each.household)
            for known in self._register.find_by_birthday(each.household, each.person.birthday)
        )

    def _is_listed(self, known: RegisteredPerson, household: str) -> bool:
        """Return whether the file has a row for this person in a household."""
        person = known.person
        numbers = self._numbers.get((household, normalise_name(person.name), person.birthday), set())
        return bool(numbers) and (
            person.id_number is None or not numbers.isdisjoint({None, person.id_number})
        )
