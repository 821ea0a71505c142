"""Reads the cells of a list, decrypting only what its columns need."""

import re
from collections.abc import Collection, Sequence

import sqlalchemy as sa
from msgspec.structs import asdict
from sqlalchemy import Connection

from chassis.yielding import iter_yielding
from contracts.registry.views.lists import ListColumn, ResidentListRow
from services.registry.residents.lists.selection import SelectedPerson, sex_by_number
from services.registry.residents.people.sealed import SEALED, decrypt_column
from services.registry.residents.people.settings import person_settings

_PERSONS = sa.text("""
SELECT person_id, name, birthday, id_number, CASE WHEN id_number IS NOT NULL THEN id_kind END AS id_kind,
       phone, address, relation, valid_from AS since
FROM person JOIN residence USING (person_id) WHERE person_id = ANY(:ids) AND valid_to IS NULL
""")
_PLACES = sa.text("""
WITH RECURSIVE above AS (
    SELECT code, parent, tier, name_zh, name_en FROM place WHERE code = ANY(:households)
    UNION SELECT p.code, p.parent, p.tier, p.name_zh, p.name_en FROM place p JOIN above a ON p.code = a.parent
)
SELECT code, parent, tier, CASE WHEN :in_chinese THEN name_zh ELSE name_en END AS name FROM above
""")
_NUMBER = re.compile(r"[0-9]+")


def read_rows(
    connection: Connection,
    people: Sequence[SelectedPerson],
    columns: Sequence[ListColumn],
    *,
    in_chinese: bool,
) -> tuple[ResidentListRow, ...]:
    """Return a row for each person, by grid and address."""
    homes = _name_homes(connection, {each.household for each in people}, in_chinese=in_chinese)
    order = {code: _NUMBER.sub(lambda n: n[0].zfill(6), home["household"]) for code, home in homes.items()}
    found = connection.execute(_PERSONS, {"ids": [each.person_id for each in people]}).mappings()
    records = {row["person_id"]: row for row in iter_yielding(found)}
    # Somebody may have left or been deleted since the selection.
    present = (each for each in people if each.person_id in records)
    return tuple(
        _make_row(each, records[each.person_id], homes[each.household], columns)
        for each in iter_yielding(sorted(present, key=lambda each: (each.grid, order[each.household])))
    )


def _name_homes(
    connection: Connection, households: Collection[str], *, in_chinese: bool
) -> dict[str, dict[str, str]]:
    """Return the parts of each household's address, by column."""
    rows = connection.execute(_PLACES, {"households": list(households), "in_chinese": in_chinese})
    places = {row.code: row for row in rows}
    homes = {}
    for household in iter_yielding(households):
        code, names = household, {"building": "", "doorway": ""}
        while code in places:
            names[places[code].tier] = places[code].name
            code = places[code].parent
        homes[household] = names | {
            "door": names["household"].removeprefix(names["doorway"]).lstrip(", "),
            "doorway": names["doorway"].removeprefix(names["building"]).lstrip(", "),
        }
    return homes


def _make_row(
    person: SelectedPerson, record: sa.RowMapping, home: dict[str, str], columns: Sequence[ListColumn]
) -> ResidentListRow:
    values = {**record, **home, **asdict(person.facts), "age": person.age}
    for column in SEALED:
        if column in columns:
            values[column] = decrypt_column(record[column], person.person_id, column, person_settings().vault)
    if ListColumn.SEX in columns and person.facts.sex is None:
        values["sex"] = sex_by_number(record["id_number"], person.person_id)
    return ResidentListRow(
        person_id=person.person_id, cells=tuple(_as_text(values[each]) for each in columns)
    )


def _as_text(value: object) -> str:
    if value is None:
        return ""
    return str(value).lower() if isinstance(value, bool) else str(value)
