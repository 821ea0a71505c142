"""Reads the cells of a list, decrypting only what its columns need."""

import re
from collections.abc import Collection, Sequence
from uuid import UUID

import sqlalchemy as sa
from msgspec import UNSET, UnsetType
from msgspec.structs import asdict
from sqlalchemy import Connection

from chassis.yielding import iter_yielding
from contracts.registry.views.lists import ListColumn, ReportedDeparture, ResidentListRow
from contracts.registry.views.updates import UpdateKind
from services.registry.residents.people.sealed import SEALED, decrypt_column
from services.registry.residents.people.selection import SelectedPerson, read_sex_from_number
from services.registry.residents.people.settings import get_person_settings
from services.registry.updates.repository import RegisterUpdates

_PERSONS = sa.text("""
SELECT person_id, name, birthday, id_number, CASE WHEN id_number IS NOT NULL THEN id_kind END AS id_kind,
       phone, address, relation,
       -- The first day of the home stands in for a date that nobody gave.
       nullif(valid_from, (SELECT home.valid_from FROM place home WHERE home.code = household)) AS since
FROM person JOIN residence USING (person_id) WHERE person_id = ANY(:ids) AND valid_to IS NULL
""")
_PLACES = sa.text("""
WITH RECURSIVE above AS (
    SELECT code, parent, tier, name_zh, name_en FROM place WHERE code = ANY(:households)
    UNION SELECT p.code, p.parent, p.tier, p.name_zh, p.name_en
    FROM place p JOIN above a ON p.code = a.parent
)
SELECT code, parent, tier, CASE WHEN :in_chinese THEN name_zh ELSE name_en END AS name FROM above
""")
_WAITING = "WHERE settled_at IS NULL AND building IN (SELECT code FROM place WHERE parent = ANY(%(grids)s))"
_NUMBER = re.compile(r"[0-9]+")


def read_rows(
    connection: Connection,
    people: Sequence[SelectedPerson],
    columns: Sequence[ListColumn],
    *,
    approved: Collection[UUID] = (),
    in_chinese: bool,
) -> tuple[ResidentListRow, ...]:
    """Return a row for each person, by grid and address."""
    homes = _load_addresses(connection, {each.household for each in people}, in_chinese=in_chinese)
    order = {code: _NUMBER.sub(lambda n: n[0].zfill(6), home["household"]) for code, home in homes.items()}
    found = connection.execute(_PERSONS, {"ids": [each.person_id for each in people]}).mappings()
    records = {row["person_id"]: row for row in iter_yielding(found)}
    reported = _find_reported_departures(connection, people)
    # Somebody may have left or been deleted since the selection.
    present = (each for each in sorted(people) if each.person_id in records)
    return tuple(
        _make_row(
            each,
            records[each.person_id],
            homes[each.household] | {"approved": _format_cell(each.person_id in approved)},
            columns,
            reported.get(each.person_id, UNSET),
        )
        for each in iter_yielding(sorted(present, key=lambda each: (each.grid, order[each.household])))
    )


def _find_reported_departures(
    connection: Connection, people: Sequence[SelectedPerson]
) -> dict[UUID, ReportedDeparture]:
    """Return the reported but unconfirmed departures, by person.

    If a person has several, a death is preferred to a move, and a move to a report that the flat is empty.
    """
    updates = RegisterUpdates.read(connection, _WAITING, {"grids": list({each.grid for each in people})})
    waiting = [each.content.details for each in updates]
    empty = {each.household for each in waiting if each.kind is UpdateKind.VACANCY}
    reported = {each.person_id: ReportedDeparture.VACANCY for each in people if each.household in empty}
    reported |= {member: ReportedDeparture.MOVE_OUT for each in waiting for member in each.members}
    for kind in (UpdateKind.MOVE_OUT, UpdateKind.DEATH):
        reported |= {
            each.person_id: ReportedDeparture(kind)
            for each in waiting
            if each.kind is kind and each.person_id
        }
    return reported


def _load_addresses(
    connection: Connection, households: Collection[str], *, in_chinese: bool
) -> dict[str, dict[str, str]]:
    """Return the parts of each household's address, by column."""
    rows = connection.execute(_PLACES, {"households": list(households), "in_chinese": in_chinese})
    places = {row.code: row for row in rows}
    homes = {}
    for household in iter_yielding(households):
        code, names = household, {"building": "", "doorway": "", "street": ""}
        while code in places:
            names[places[code].tier] = places[code].name
            code = places[code].parent
        homes[household] = names | {
            "door": names["household"].removeprefix(names["doorway"]).lstrip(", "),
            "doorway": names["doorway"].removeprefix(names["building"]).lstrip(", "),
        }
    return homes


def _make_row(
    person: SelectedPerson,
    record: sa.RowMapping,
    home: dict[str, str],
    columns: Sequence[ListColumn],
    reported: ReportedDeparture | UnsetType,
) -> ResidentListRow:
    values = {**record, **home, **asdict(person.facts), "age": person.age}
    for column in SEALED:
        if column in columns:
            values[column] = decrypt_column(
                record[column], person.person_id, column, get_person_settings().vault
            )
    if ListColumn.SEX in columns and person.facts.sex is None:
        values["sex"] = read_sex_from_number(record["id_number"], person.person_id)
    return ResidentListRow(
        person_id=person.person_id,
        cells=tuple(_format_cell(values[each]) for each in columns),
        reported=reported,
    )


def _format_cell(value: object) -> str:
    if value is None:
        return ""
    return str(value).lower() if isinstance(value, bool) else str(value)
