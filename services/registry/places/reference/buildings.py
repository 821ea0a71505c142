"""Renames and removes a building, together with its doorways, homes and resident group."""

from collections.abc import Mapping, Sequence
from datetime import date

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place

_IS_USED = sa.text("""
SELECT EXISTS (SELECT FROM residence WHERE household = ANY(:codes) AND (valid_to IS NULL OR :day < valid_to))
    OR EXISTS (SELECT FROM property_unit WHERE place = ANY(:codes) AND (valid_to IS NULL OR :day < valid_to))
""")
# An import founds a group for each building that it adds. A group lasts at least a day.
_END_GROUP = sa.text("""
UPDATE resident_group g SET valid_to = greatest(:day, valid_from + 1)
WHERE code = :building || '-rg' AND valid_to IS NULL
  AND NOT EXISTS (SELECT FROM grouped_household WHERE group_code = g.code AND household <> ALL(:codes))
""")
_RENAME_GROUP = sa.text("""
UPDATE resident_group SET name_zh = replace(name_zh, :was_zh, :zh), name_en = replace(name_en, :was_en, :en)
WHERE code = :building || '-rg'
""")


def list_parts(building: Place, places: Mapping[str, Place], on: date) -> list[Place]:
    """Return the doorways and homes that a building has on a day."""
    standing = [each for each in places.values() if each.exists_on(on)]
    doorways = {each.code: each for each in standing if each.parent == building.code}
    return [*doorways.values(), *(each for each in standing if each.parent in doorways)]


def rename_parts(before: Place, after: Place, parts: Sequence[Place]) -> list[Place]:
    """Rename the doorways and homes whose names begin with a building's old name, and return them."""

    def renamed(name: str, was: str, now: str) -> str:
        return now + name.removeprefix(was) if name.startswith(was) else name

    return [
        replace(
            each,
            name_zh=renamed(each.name_zh, before.name_zh, after.name_zh),
            name_en=renamed(each.name_en, before.name_en, after.name_en),
        )
        for each in parts
    ]


def rename_group(connection: Connection, before: Place, after: Place) -> None:
    """Rename the resident group that is named after a building."""
    names = {"was_zh": before.name_zh, "zh": after.name_zh, "was_en": before.name_en, "en": after.name_en}
    connection.execute(_RENAME_GROUP, {"building": before.code, **names})


def vacate(connection: Connection, building: Place, parts: Sequence[Place], on: date) -> None:
    """End the resident group of a building that is being removed.

    Raises: ReferenceDataError if anybody lives in the building, or it has property on record.
    """
    params = {"codes": [each.code for each in (building, *parts)], "day": on}
    if connection.scalar(_IS_USED, params):
        raise ReferenceDataError(building.name_zh, "has_residents")
    connection.execute(_END_GROUP, {"building": building.code, **params})
