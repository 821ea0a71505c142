"""Copies invented residents straight into registry's tables; it runs with registry's environment."""

import sys
from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from itertools import chain
from random import Random
from typing import Any

import psycopg
from psycopg import sql

from chassis.config import Settings
from contracts.registry.views.facts import Hukou, PersonFacts, Sex
from services.registry.places import reference_data
from services.registry.residents.people.id_number import compute_check_digit
from services.registry.residents.people.person import Person
from services.registry.residents.people.sealed import encrypt_person
from services.registry.residents.people.settings import get_person_settings
from tools.bench.generated.residents import Home, Residents, derive_person_id, make_name, make_phone

_SINCE, _FIRST_BIRTHDAY, _DAYS = date(2018, 1, 1), date(1935, 1, 1), 32_003
_TIERS = ("building", "doorway", "household")

Row = dict[str, Any]


def seed(connection: psycopg.Connection, *, persons: int, in_community: int) -> None:
    """Add residents, two in each flat: some in the measured community, the rest in all others."""
    homes = Residents(reference_data.read(), persons=persons, in_community=in_community).homes
    # Scatters the community's rows over the tables, as years of changes would.
    numbers = Random(0).sample(range(persons), persons)
    places = {row["code"]: row for home in dict.fromkeys(homes) for row in _iter_place_rows(home)}
    _copy(connection, "place", iter(places.values()))
    _copy(connection, "person", _iter_person_rows(numbers))
    usual = {"relation": "other", "valid_from": _SINCE}
    residences = (
        {"person_id": derive_person_id(each), "household": homes[each].household.code, **usual}
        for each in numbers
    )
    _copy(connection, "residence", residences)


def _iter_place_rows(home: Home) -> Iterator[Row]:
    """Yield the rows of the table `place` for a home's building, doorway and household."""
    parent = home.grid
    for tier, (code, name) in zip(_TIERS, (home.building, home.doorway, home.household), strict=True):
        named = {"code": code, "tier": tier, "parent": parent, "name_zh": name, "name_en": name}
        yield {**named, "fictional": True, "valid_from": _SINCE, "emitted": int(tier == "building")}
        parent = code


def _iter_person_rows(numbers: Iterable[int]) -> Iterator[Row]:
    """Yield the encrypted rows of these residents.

    Everything follows from a resident's number; the divisors only spread birthdays and facts over the people.
    """
    vault = get_person_settings().vault
    for number in numbers:
        born = _FIRST_BIRTHDAY + timedelta(days=number * 101 % _DAYS)
        digits = f"999700{born:%Y%m%d}{number // _DAYS:03d}"
        facts = PersonFacts(
            sex=(Sex.MALE, Sex.FEMALE, None)[number % 3],
            hukou=Hukou.LOCAL if number % 5 else Hukou.ELSEWHERE,
            lives_alone=number % 7 == 0,
            has_disability=number % 43 == 0,
        )
        person = Person(
            person_id=derive_person_id(number),
            name=make_name(number),
            birthday=born,
            id_number=digits + compute_check_digit(digits),
            phone=make_phone(number),
            address=f"示例路{number}号",
            facts=facts,
        )
        yield encrypt_person(person, vault)


def _copy(connection: psycopg.Connection, table: str, rows: Iterator[Row]) -> None:
    first = next(rows)
    columns = sql.SQL(", ").join(map(sql.Identifier, first))
    statement = sql.SQL("COPY {} ({}) FROM STDIN").format(sql.Identifier(table), columns)
    with connection.cursor().copy(statement) as copy:
        for row in chain([first], rows):
            copy.write_row(tuple(row.values()))


if __name__ == "__main__":
    with psycopg.connect(Settings.from_env().database_url.replace("+psycopg", "")) as registry:
        registry.execute("SET statement_timeout = 0; SET idle_in_transaction_session_timeout = 0")
        seed(registry, persons=int(sys.argv[1]), in_community=int(sys.argv[2]))
        registry.commit()
        # Otherwise autovacuum would do this during the measurement.
        registry.autocommit = True
        registry.execute("VACUUM ANALYZE place, person, residence")
