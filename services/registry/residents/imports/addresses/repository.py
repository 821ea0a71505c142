"""Reads the places that addresses are compared with, and stores new ones."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import date
from typing import Any

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Unavailable
from chassis.yielding import YieldingList, iter_yielding
from contracts.registry.events import Tier
from services.registry.places.organisation.community import Group
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import (
    Communities,
    PlaceStore,
    list_areas,
    lock_definitions,
)
from services.registry.residents.imports.addresses.areas import Areas
from services.registry.residents.imports.addresses.directory import Directory, Site

_BATCH_SIZE = 1000
_PAGE = 5000
_SITES = sa.text("""
SELECT code, tier, coalesce(parent, '') AS parent, name_zh, name_en, valid_from, valid_to IS NOT NULL AS ends,
       valid_from <= :today AND (valid_to IS NULL OR :today < valid_to) AS stands
FROM place WHERE code > :after ORDER BY code LIMIT :limit
""")
_SCHEDULED = sa.text(
    "SELECT code, definition->>'valid_to' IS NOT NULL FROM reference_version "
    "WHERE kind = 'place' AND number IS NULL"
)
_REMOVED = sa.text("SELECT code FROM removed_place")
_ENDING = sa.text("SELECT code FROM place WHERE code = ANY(:codes) AND valid_to IS NOT NULL")
_KNOWN = sa.text("SELECT code FROM place WHERE code = ANY(:codes)")
_DWELLINGS = sa.text(
    "SELECT place, min(code) FROM property_unit "
    "WHERE place = ANY(:codes) AND use = 'dwelling' AND valid_to IS NULL GROUP BY place"
)
_GROUPS = sa.text("""
SELECT doorway.parent, min(group_code) FROM place doorway JOIN place home ON home.parent = doorway.code
JOIN grouped_household ON household = home.code JOIN resident_group g ON g.code = group_code
WHERE doorway.parent = ANY(:codes) AND g.valid_to IS NULL GROUP BY doorway.parent
""")


def load_directory(connection: Connection, today: date) -> Directory:
    """Load the places of the district, a page at a time, so that other work goes on meanwhile."""
    scheduled = connection.execute(_SCHEDULED).all()
    closing = {code for code, closes in scheduled if closes}
    sites = YieldingList[Site]()
    taken = [code for code, _ in scheduled]
    after = ""
    # Other services may still have cases at a building that was removed, so its code is not given again.
    taken += connection.scalars(_REMOVED)
    while rows := connection.execute(_SITES, {"today": today, "after": after, "limit": _PAGE}).all():
        sites += (Site._make((*row[:6], row.ends or row.code in closing)) for row in rows if row.stands)
        taken += (row.code for row in rows)
        after = rows[-1].code
    return Directory(Areas(list_areas(connection, today)), sites, taken, today=today)


def filter_known_codes(connection: Connection, codes: Collection[str]) -> set[str]:
    """Return the codes that belong to existing places."""
    return set(connection.scalars(_KNOWN, {"codes": [code for code in codes if "\0" not in code]}))


def find_dwellings(connection: Connection, homes: Collection[str]) -> dict[str, str]:
    """Return the code of the dwelling on record for each of these homes that has one."""
    return {row[0]: row[1] for row in connection.execute(_DWELLINGS, {"codes": list(homes)})}


def save(directory: Directory, uow: UnitOfWork, pace: Callable[[Iterable[Any]], Iterable[Any]]) -> None:
    """Store the added places, and publish the buildings.

    Raises: Unavailable if the places have changed since they were read. The next attempt reads them again.
    """
    lock_definitions(uow.connection)
    store = uow.store(PlaceStore)
    added = directory.added
    for start in range(0, len(added), _BATCH_SIZE):
        store.prefetch(each.code for each in added[start : start + _BATCH_SIZE])
    if any(store.get(each.code) for each in iter_yielding(added)) or _has_closing_parent(
        uow.connection, added
    ):
        raise Unavailable("the places have just changed; try again")
    for each in pace(added):
        place = Place(
            code=each.code,
            tier=Tier(each.tier),
            parent=each.parent,
            name_zh=each.name_zh,
            name_en=each.name_en,
            fictional=False,
            valid_from=each.valid_from,
        )
        store.define(place.code, place, place.to_event(), subject=f"place:{place.code}")
    _join_groups(directory, uow)


def _has_closing_parent(connection: Connection, added: Sequence[Site]) -> bool:
    parents = {each.parent for each in added} - {each.code for each in added}
    scheduled = {code for code, closes in connection.execute(_SCHEDULED) if closes}
    return bool(parents & scheduled or connection.execute(_ENDING, {"codes": list(parents)}).first())


def _join_groups(directory: Directory, uow: UnitOfWork) -> None:
    """Put each new home into the resident group 居民小组 of its building, creating the group if necessary."""
    homes = defaultdict[Site, list[str]](list)
    for each in iter_yielding(directory.added):
        if each.tier == Tier.HOUSEHOLD:
            homes[directory.find_ancestor(each, Tier.BUILDING)].append(each.code)
    rows = uow.connection.execute(_GROUPS, {"codes": [each.code for each in homes]})
    groups = {row[0]: row[1] for row in rows}
    for building, codes in homes.items():
        group = Group(
            code=groups.get(building.code, f"{building.code}-rg"),
            community=directory.find_community(building),
            name_zh=f"{building.name_zh}居民小组",
            name_en=f"{building.name_en}: residents",
            valid_from=building.valid_from,
            households=tuple(codes),
        )
        uow.store(Communities).append(group)
