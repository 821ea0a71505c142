"""Copies invented residents straight into registry's tables; it runs with registry's environment."""

import sys
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from itertools import chain
from random import Random
from typing import Any
from uuid import UUID, uuid4

import psycopg
from psycopg import sql

from chassis.config import Settings
from contracts.registry.views.facts import Hukou, PersonFacts, Sex
from services.registry.residents.people.id_number import compute_check_digit
from services.registry.residents.people.person import Person
from services.registry.residents.people.sealed import encrypt_person
from services.registry.residents.people.settings import get_person_settings

# The demo has no residents there.
COMMUNITY = "c01"
_IN_A_BUILDING, _IN_A_DOORWAY, _IN_A_FLAT = 100, 20, 2
_SINCE, _FIRST_BIRTHDAY, _DAYS = date(2024, 1, 1), date(1935, 1, 1), 32_003
_GRIDS = "SELECT code FROM place WHERE tier = 'grid' AND (parent = %s) = %s ORDER BY code"

Row = dict[str, Any]


def seed(connection: psycopg.Connection, *, persons: int, in_community: int) -> None:
    """Add residents, two in each flat: some in the measured community, the rest in all others."""
    own, others = (
        [row[0] for row in connection.execute(_GRIDS, (COMMUNITY, each))] for each in (True, False)
    )
    places: dict[str, Row] = {}
    homes = [_add_home(number, own if number < in_community else others, places) for number in range(persons)]
    # Scatters the community's rows over the tables, as years of changes would.
    Random(0).shuffle(homes)
    ids = [uuid4() for _ in homes]
    _copy(connection, "place", iter(places.values()))
    _copy(connection, "person", _iter_person_rows(ids))
    residences = (
        {"person_id": person_id, "household": home, "relation": "other", "valid_from": _SINCE}
        for person_id, home in zip(ids, homes, strict=True)
    )
    _copy(connection, "residence", residences)


def _add_home(number: int, grids: Sequence[str], places: dict[str, Row]) -> str:
    building, in_building = divmod(number, _IN_A_BUILDING)
    doorway, in_doorway = divmod(in_building, _IN_A_DOORWAY)
    door = f"{in_doorway // _IN_A_FLAT + 1}01"
    code, name = grids[building % len(grids)], "示例花园"
    for tier, suffix, words in (
        ("building", f"b{building}", f"{building + 1}号楼"),
        ("doorway", f"d{doorway + 1}", f"{doorway + 1}单元"),
        ("household", f"h{door}", door),
    ):
        parent, code, name = code, f"{code}-{suffix}", name + words
        named = {"code": code, "tier": tier, "parent": parent, "name_zh": name, "name_en": name}
        places[code] = {**named, "fictional": True, "valid_from": _SINCE, "emitted": int(tier == "building")}
    return code


def _iter_person_rows(ids: Iterable[UUID]) -> Iterator[Row]:
    vault = get_person_settings().vault
    for number, person_id in enumerate(ids):
        born = _FIRST_BIRTHDAY + timedelta(days=number * 101 % _DAYS)
        digits = f"999700{born:%Y%m%d}{number // _DAYS:03d}"
        facts = PersonFacts(
            sex=(Sex.MALE, Sex.FEMALE, None)[number % 3],
            hukou=Hukou.LOCAL if number % 5 else Hukou.ELSEWHERE,
            lives_alone=number % 7 == 0,
            has_disability=number % 43 == 0,
        )
        person = Person(
            person_id=person_id,
            name=f"王{chr(0x4E00 + number % 5_000)}{chr(0x4E00 + number % 4_999)}",
            birthday=born,
            id_number=digits + compute_check_digit(digits),
            phone=f"1209{number:07d}",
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
