"""Reads rows of persons. Pure."""

from datetime import date
from typing import NamedTuple
from uuid import UUID

from chassis.tables.errors import Unreadable
from chassis.tables.reader import Line
from chassis.tables.values import normalise_code, normalise_name, normalise_phone, parse_day
from contracts.registry.views.people import IdKind, Relation
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.facts import parse_facts
from services.registry.residents.imports.relations import parse_relation
from services.registry.residents.people import id_number as numbers
from services.registry.residents.people.person import Person, find_faults

_NOBODY = UUID(int=0)


class Newcomer(NamedTuple):
    """A person and their household as a row gives them; `since` is None if the row has no date."""

    row: int
    person: Person
    household: str
    relation: Relation
    since: date | None
    has_relation: bool = True
    has_unclear_date: bool = False

    def may_be(self, relation: Relation) -> bool:
        """Return whether the row states this relation to the head of household, or states no relation."""
        return not self.has_relation or self.relation is relation

    @property
    def known_by(self) -> str:
        """The column that identifies the person."""
        return "name" if self.person.id_number is None else "id_number"


def parse_newcomer(line: Line, faults: Faults, *, demo: bool, today: date) -> Newcomer:
    """Parse a row into a person and their household, recording any faults."""
    faults.check(line)
    household = faults.read_required(line, "household", normalise_code)
    name = faults.read_required(line, "name", normalise_name)
    relation = faults.read(line, "relation", parse_relation, "not_one_of_these")
    kind = faults.read_id_kind(line, "id_kind")
    number = faults.read_id_number(line, "id_number", kind)
    # Also a number that is refused because it belongs to nobody contains a birthday.
    is_valid = number is not None and numbers.find_fault(number, demo=True, today=today) is None
    birthday = _parse_birthday(line, faults, number if is_valid else None)
    since = _parse_day_or_none(line, "since")
    if is_unclear := since is None and "since" in line.cells:
        faults.warn(line.number, "since", "date_left_out")
    died_on = faults.read(line, "died_on", parse_day, "not_a_date")
    phone = faults.read(line, "phone", normalise_phone, "not_a_phone")
    if number is None and phone is None and birthday is None and not faults.has_fault(line.number):
        faults.add(line.number, "id_number", "number_or_phone")
    if (
        birthday is None
        and (number is None or kind is not IdKind.IDENTITY_CARD)
        and not faults.has_fault(line.number)
    ):
        faults.add(line.number, "birthday", "required")
    facts, unread = parse_facts(line, demo=demo)
    for column in unread:
        faults.warn(line.number, column, "fact_left_out")
    person = Person(
        person_id=_NOBODY,
        name=name,
        # A placeholder for a missing birthday; the row is faulty and will not be stored.
        birthday=birthday or today,
        id_number=number,
        id_kind=kind,
        phone=phone,
        address=line.text("address"),
        died_on=died_on,
        facts=facts,
    )
    if not faults.has_fault(line.number):
        for column, code in find_faults(person, demo=demo, today=today).items():
            faults.add(line.number, column, code)
        if since is not None and since < person.birthday:
            faults.add(line.number, "since", "before_birth")
    return Newcomer(
        line.number, person, household, relation or Relation.OTHER, since, relation is not None, is_unclear
    )


def _parse_birthday(line: Line, faults: Faults, number: str | None) -> date | None:
    """Return the birthday from its column, or else from the row's identity number if that is valid."""
    if number is None:
        return faults.read(line, "birthday", parse_day, "not_a_date")
    return _parse_day_or_none(line, "birthday") or numbers.extract_birthday(number)


def _parse_day_or_none(line: Line, column: str) -> date | None:
    try:
        return parse_day(text) if (text := line.text(column)) else None
    except Unreadable:
        return None
