"""Compares an import's entries with the register, to find what undoing it would do. Writes nothing."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.yielding import iter_yielding
from contracts.registry.events import Tier
from contracts.registry.views.import_undo import KeptReason, UndoCounts
from contracts.registry.views.people import Relation
from services.registry.residents.imports.undo import usage
from services.registry.residents.imports.undo.entry import (
    Entry,
    ImportRecord,
    PersonWritten,
    PlacesWritten,
    UnitWritten,
    VacancyWritten,
)
from services.registry.residents.imports.undo.repository import iter_batches, load_entries, select_for
from services.registry.residents.imports.undo.reversal import Reversal, Standing, reverse
from services.registry.residents.people.person import Person, Residence
from services.registry.residents.people.repository import PersonStore, find_by_id_number, find_heads
from services.registry.residents.people.settings import get_person_settings
from services.registry.residents.property.buildings import BuildingRecords, make_blank_record
from services.registry.residents.property.unit import Ownership

_LATEST_HOMES = sa.text("""
SELECT DISTINCT ON (person_id) person_id, household, relation, valid_from, valid_to FROM residence
WHERE person_id = ANY(:ids) ORDER BY person_id, valid_from DESC
""")
_BUILDINGS_OF_HOMES = sa.text("""
SELECT home.code, doorway.parent FROM place home JOIN place doorway ON doorway.code = home.parent
WHERE home.code = ANY(:ids) AND home.valid_to IS NULL
""")
_OWNERSHIPS = sa.text(
    "SELECT unit_id, person_id, organisation_id, valid_from, valid_to FROM ownership "
    "WHERE unit_id = ANY(:ids)"
)
_OWNED = sa.text("SELECT person_id, unit_id, valid_from FROM ownership WHERE person_id = ANY(:ids)")
_PLACES = sa.text(
    "SELECT code, tier, parent, name_zh FROM place WHERE code = ANY(:ids) OR parent = ANY(:ids)"
)
_RESIDENCES = sa.text("SELECT household, person_id, valid_from FROM residence WHERE household = ANY(:ids)")
_UNITS = sa.text("SELECT place, unit_id FROM property_unit WHERE place = ANY(:ids)")


@dataclass
class UndoPlan:
    """What undoing an import would do. `kept` has the reason for each entry that is not wholly undone."""

    entries: list[Entry]
    standings: dict[UUID, Standing] = field(default_factory=dict)
    persons: dict[UUID, PersonWritten] = field(default_factory=dict)
    reversals: dict[UUID, Reversal] = field(default_factory=dict)
    units: list[UnitWritten] = field(default_factory=list)
    vacancies: list[tuple[str, VacancyWritten]] = field(default_factory=list)
    places: dict[str, Tier] = field(default_factory=dict)
    kept: dict[UUID, KeptReason] = field(default_factory=dict)

    def list_removed(self) -> list[UUID]:
        """Return the persons to remove."""
        return [person_id for person_id, each in self.reversals.items() if each.person is None]

    def list_restored(self) -> list[Person]:
        """Return the persons who stay and whose record changes, as they will be."""
        return [
            each.person
            for person_id, each in self.reversals.items()
            if each.person and (each.restores_home or each.person != self.standings[person_id].person)
        ]

    def count(self) -> UndoCounts:
        """Return the totals."""
        tiers = list(self.places.values())
        return UndoCounts(
            removed=len(self.list_removed()),
            restored=len(self.list_restored()),
            units=len(self.units),
            homes=tiers.count(Tier.HOUSEHOLD),
            buildings=tiers.count(Tier.BUILDING),
            vacancies=len(self.vacancies),
            kept=len(self.kept),
        )


def plan_undo(connection: Connection, record: ImportRecord, buildings: Sequence[str]) -> UndoPlan:
    """Return what undoing an import would do in these buildings. Nothing outside them is touched."""
    plan = UndoPlan(load_entries(connection, record.import_id, buildings))
    on_rolls = usage.list_on_rolls(connection, record.imported_at)
    _plan_units(connection, plan, on_rolls)
    _load_standings(connection, plan, record, on_rolls, set(buildings))
    plan.reversals = {
        key: reverse(plan.persons[key], now) for key, now in iter_yielding(plan.standings.items())
    }
    _avoid_second_heads(connection, plan)
    for entry in plan.entries:
        if entry.person_id in plan.reversals and (reason := plan.reversals[entry.person_id].reason):
            plan.kept[entry.entry_id] = reason
    _plan_places(connection, plan)
    return plan


def _plan_units(connection: Connection, plan: UndoPlan, on_rolls: Collection[UUID]) -> None:
    """Choose the units whose owners are still the imported ones, and have not been called to a vote."""
    written = {each.entry_id: each.content for each in plan.entries if isinstance(each.content, UnitWritten)}
    history = defaultdict[UUID, set[Ownership]](set)
    for row in select_for(connection, _OWNERSHIPS, [each.unit_id for each in written.values()]):
        history[row.unit_id].add(msgspec.convert(row, Ownership, from_attributes=True))
    for entry_id, unit in written.items():
        owners = history[unit.unit_id]
        present = {each for each in owners if each.valid_to is None}
        if present != unit.after or (unit.is_new and owners != present):
            plan.kept[entry_id] = KeptReason.EDITED
        elif not unit.before <= {msgspec.structs.replace(each, valid_to=None) for each in owners}:
            # An earlier owner has been deleted.
            plan.kept[entry_id] = KeptReason.CONFLICT
        elif any(each.owner_id in on_rolls for each in unit.after - unit.before):
            plan.kept[entry_id] = KeptReason.ON_ROLL
        else:
            plan.units.append(unit)


def _load_standings(
    connection: Connection, plan: UndoPlan, record: ImportRecord, on_rolls: Collection[UUID], own: set[str]
) -> None:
    """Load the present record of each person of the import, and what has happened to them since."""
    written = {e.content.person_id: e.content for e in plan.entries if isinstance(e.content, PersonWritten)}
    since, plan.persons = record.imported_at, written
    present = {
        key: each
        for part in iter_batches(written)
        for key, each in PersonStore.find(connection, part).items()
    }
    homes = {
        row.person_id: msgspec.convert(row, Residence, from_attributes=True)
        for row in select_for(connection, _LATEST_HOMES, written)
    }
    codes = {each.household for each in homes.values()}
    codes |= {each.home_before.household for each in written.values() if each.home_before}
    building_of = {row[0]: row[1] for row in select_for(connection, _BUILDINGS_OF_HOMES, codes)}
    uses = _find_uses(connection, plan, [key for key, each in written.items() if each.before is None])
    visited = usage.find_visited_homes(connection, codes, since)
    later = usage.find_in_later_imports(connection, written, record.import_id, since)
    confirmed = usage.find_confirmed_phones(connection, written, since)
    taken = _find_taken_numbers(connection, written.values())
    for person_id, person in present.items():
        each = written[person_id]
        home = homes.get(person_id)
        home_use = None
        if each.home_before is not None:
            home_use = None if building_of.get(each.home_before.household) in own else KeptReason.CONFLICT
        elif each.home_after is not None:
            home_use = KeptReason.ON_ROLL if person_id in on_rolls else visited.get(each.place)
        has_moved = home is not None and home.household != each.place
        plan.standings[person_id] = Standing(
            person,
            home,
            use=KeptReason.LATER_IMPORT if person_id in later else uses.get(person_id),
            home_use=home_use,
            has_later_import=person_id in later,
            is_phone_confirmed=person_id in confirmed,
            is_number_taken=person_id in taken,
            is_elsewhere=has_moved and home is not None and building_of.get(home.household) not in own,
        )


def _find_uses(connection: Connection, plan: UndoPlan, added: list[UUID]) -> dict[UUID, KeptReason]:
    """Return those of the added persons who cannot be removed, with the reason."""
    ending = {(o.person_id, o.unit_id, o.valid_from) for unit in plan.units for o in unit.after - unit.before}
    owners = [row.person_id for row in select_for(connection, _OWNED, added) if tuple(row) not in ending]
    return usage.find_used_persons(connection, added) | dict.fromkeys(owners, KeptReason.OWNS_PROPERTY)


def _find_taken_numbers(connection: Connection, written: Collection[PersonWritten]) -> set[UUID]:
    """Return the persons whose earlier identity number somebody else has by now."""
    vault = get_person_settings().vault
    wanted = {
        index: each.person_id
        for each in written
        if each.before and each.before.id_number and each.before.id_number != each.after.id_number
        for index in vault.list_person_indexes(each.before.id_number, column="id_number")
    }
    holders = find_by_id_number(connection, wanted)
    return {wanted[index] for index, holder in holders.items() if holder != wanted[index]}


def _avoid_second_heads(connection: Connection, plan: UndoPlan) -> None:
    """Do not restore a former head's residence if the household has another head who stays."""
    returning = {
        key: home.household
        for key, each in plan.persons.items()
        if (home := each.home_before) and home.relation is Relation.HEAD and home.valid_to is None
        if key in plan.reversals and plan.reversals[key].restores_home
    }
    heads = find_heads(connection, set(returning.values()))

    def stays(head: UUID | None) -> bool:
        reversal = plan.reversals.get(head) if head else None
        leaves = reversal is not None and (reversal.person is None or reversal.restores_home)
        return head is not None and not leaves

    # Whoever stays in place may be in the way of the next.
    while blocked := [key for key, home in returning.items() if stays(heads.get(home))]:
        for key in blocked:
            del returning[key]
            now = plan.standings[key]._replace(home_use=KeptReason.CONFLICT)
            plan.reversals[key] = reverse(plan.persons[key], now)


def _plan_places(connection: Connection, plan: UndoPlan) -> None:
    """Choose the marks of empty flats to put back, and the added places that nothing will refer to."""
    written = {
        each.entry_id: each.content for each in plan.entries if isinstance(each.content, PlacesWritten)
    }
    names = {code: name for each in written.values() for code, name in each.names.items()}
    occupied = _find_occupied(connection, plan, names)
    used = occupied | _plan_vacancies(connection, plan) | usage.find_used_places(connection, names)
    used |= {each.building for each in plan.entries if each.is_in_case and each.entry_id in written}
    used |= usage.find_buildings_kept_for_canvasses(
        connection, [each.place for each in written.values() if each.place in names]
    )
    places = {row.code: row for row in select_for(connection, _PLACES, names)}
    staying = [code for code, row in places.items() if code in used or names.get(code) != row.name_zh]
    for code in staying:
        _remove_with_ancestors(places, code)
    plan.places = {code: Tier(row.tier) for code, row in places.items()}
    for entry_id, each in written.items():
        if not each.names.keys() <= places.keys():
            plan.kept[entry_id] = KeptReason.IN_USE


def _remove_with_ancestors(places: dict[str, sa.Row[Any]], code: str) -> None:
    """Remove a place and the places above it from `places`."""
    while row := places.pop(code, None):
        code = row.parent


def _find_occupied(connection: Connection, plan: UndoPlan, codes: Collection[str]) -> set[str]:
    """Return those places that a residence or a unit will still refer to."""
    leaving = {
        (home.household, key, home.valid_from)
        for key, each in plan.reversals.items()
        if (home := plan.persons[key].home_after) and (each.person is None or each.restores_home)
    }
    gone = {each.unit_id for each in plan.units if each.is_new}
    return {
        row.household for row in select_for(connection, _RESIDENCES, codes) if tuple(row) not in leaving
    } | {row.place for row in select_for(connection, _UNITS, codes) if row.unit_id not in gone}


def _plan_vacancies(connection: Connection, plan: UndoPlan) -> set[str]:
    """Choose the marks of empty flats to restore; return the flats and buildings that keep a record."""
    ids = {make_blank_record(code).record_id for code in {each.building for each in plan.entries}}
    records = BuildingRecords.find(connection, ids).values()
    marks: dict[str, date | None] = {flat: day for each in records for flat, day in each.vacant.items()}
    lived_in = {
        now.home.household
        for key, now in plan.standings.items()
        if now.home and plan.reversals[key].person and not plan.reversals[key].restores_home
    }
    for entry in plan.entries:
        if not isinstance(mark := entry.content, VacancyWritten):
            continue
        if mark.before is not None and mark.place in lived_in:
            plan.kept[entry.entry_id] = KeptReason.IN_USE
        elif marks.get(mark.place) == mark.after:
            plan.vacancies.append((entry.building, mark))
            marks[mark.place] = mark.before
        elif marks.get(mark.place) != mark.before:
            plan.kept[entry.entry_id] = KeptReason.EDITED
    return {flat for flat, day in marks.items() if day} | {each.building for each in records if each.premises}
