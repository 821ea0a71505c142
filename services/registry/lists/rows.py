"""Reads the cells of a list, decrypting only what its columns need."""

import re
from collections.abc import Collection, Sequence
from typing import Any
from uuid import UUID

from msgspec import UNSET, UnsetType
from msgspec.structs import asdict
from sqlalchemy import Connection

from chassis.data import direct
from chassis.yielding import iter_yielding
from contracts.registry.views.lists import ListColumn, ReportedDeparture, ResidentListRow
from contracts.registry.views.updates import UpdateKind
from services.registry.residents.people.sealed import SEALED, decrypt_column
from services.registry.residents.people.selection import SelectedPerson, read_sex_from_number
from services.registry.residents.people.settings import get_person_settings
from services.registry.updates.repository import RegisterUpdates

# OFFSET 0 keeps the planner to the indexes: it would otherwise scan the whole district.
_PERSONS = """
SELECT person_id, name, birthday, id_number, CASE WHEN id_number IS NOT NULL THEN id_kind END AS id_kind,
       phone, address, relation,
       -- The first day of the home stands in for a date that nobody gave.
       CASE WHEN %(with_since)s
           THEN nullif(valid_from, (SELECT home.valid_from FROM place home WHERE home.code = household))
       END AS since
FROM person p, LATERAL (
    SELECT household, relation, valid_from FROM residence
    WHERE person_id = p.person_id AND valid_to IS NULL OFFSET 0
) r
WHERE person_id = ANY(%(ids)s)
"""
_PLACES = """
WITH RECURSIVE above AS (
    SELECT unnest(CAST(%(households)s AS text[])) AS parent, NULL AS code, NULL AS tier, NULL AS name
    UNION
    SELECT p.* FROM above, LATERAL (
        SELECT parent, code, tier, CASE WHEN %(in_chinese)s THEN name_zh ELSE name_en END
        FROM place WHERE code = above.parent OFFSET 0
    ) p
)
SELECT code, parent, tier, name FROM above WHERE code IS NOT NULL
"""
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
    params = {"ids": [each.person_id for each in people], "with_since": ListColumn.SINCE in columns}
    records = {each["person_id"]: each for each in direct.records(connection, _PERSONS, params)}
    reported = _find_reported_departures(connection, people)
    # Somebody may have left or been deleted since the selection.
    present = (each for each in sorted(people) if each.person_id in records)
    return tuple(
        _make_row(
            each,
            records[each.person_id] | homes[each.household] | {"approved": each.person_id in approved},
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
    rows = direct.rows(connection, _PLACES, {"households": list(households), "in_chinese": in_chinese})
    places = {code: (parent, tier, name) for code, parent, tier, name in rows}
    homes = {}
    for household in iter_yielding(households):
        code, names = household, {"building": "", "doorway": "", "street": ""}
        while code in places:
            code, tier, name = places[code]
            names[tier] = name
        homes[household] = names | {
            "door": names["household"].removeprefix(names["doorway"]).lstrip(", "),
            "doorway": names["doorway"].removeprefix(names["building"]).lstrip(", "),
        }
    return homes


def _make_row(
    person: SelectedPerson,
    record: dict[str, Any],
    columns: Sequence[ListColumn],
    reported: ReportedDeparture | UnsetType,
) -> ResidentListRow:
    values = {**record, **asdict(person.facts), "age": person.age}
    key = str(person.person_id)
    vault = get_person_settings().vault
    for column in SEALED:
        if column in columns:
            values[column] = decrypt_column(record[column], key, column, vault)
    if ListColumn.SEX in columns and person.facts.sex is None:
        values["sex"] = read_sex_from_number(record["id_number"], key)
    return ResidentListRow(
        person_id=person.person_id,
        cells=tuple(_format_cell(values[each]) for each in columns),
        reported=reported,
    )


def _format_cell(value: object) -> str:
    if value is None:
        return ""
    return str(value).lower() if isinstance(value, bool) else str(value)
