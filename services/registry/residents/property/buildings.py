"""The empty flats, shops and other premises of buildings.

A building has one encrypted row, so that the database does not show which of its flats are empty.
"""

from collections.abc import Mapping
from datetime import date, datetime
from typing import ClassVar
from uuid import NAMESPACE_URL, UUID, uuid5

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import NotFound
from chassis.yielding import iter_yielding
from contracts.registry.commands.facts import RemoveBuildingPremises, SaveBuildingPremises, SetVacancy
from contracts.registry.views.facts import BuildingFacts, BuildingPremises, BuildingReceipt
from services.registry.residents.people.authority import require_served_community
from services.registry.residents.people.models import building_records
from services.registry.residents.people.repository import load_households
from services.registry.residents.people.sealed_store import SealedStore

_BUILDING = sa.text(
    "SELECT place_above(:place, 'building') WHERE place_above(:place, 'community') = :community"
)
_BUILDING_OF = sa.text("SELECT coalesce(place_above(:place, 'building'), '')")
# A building's first change has no row to lock yet.
_LOCK = sa.text("SELECT pg_advisory_xact_lock(hashtextextended('building_record ' || :building, 0))")
_LAST_ARRIVALS = sa.text(
    "SELECT household, max(valid_from) FROM residence WHERE household = ANY(:households) GROUP BY household"
)


class BuildingRecord(msgspec.Struct, frozen=True, kw_only=True):
    """The notes about a building; `vacant` holds the day on which each flat was found empty."""

    record_id: UUID
    building: str
    vacant: dict[str, date] = {}
    premises: tuple[BuildingPremises, ...] = ()
    changed_by: str | None = None
    changed_at: datetime | None = None


class BuildingRecords(SealedStore[UUID, BuildingRecord], table=building_records, lock="UPDATE", upsert=True):
    """The records of buildings."""

    flush_order: ClassVar[int] = 30
    sealed = as_json = ("vacant", "premises")


def make_blank_record(building: str) -> BuildingRecord:
    """Return the record of a building about which nothing is noted."""
    return BuildingRecord(
        record_id=uuid5(NAMESPACE_URL, f"urn:qiaotou:building:{building}"), building=building
    )


def load_building_facts(connection: Connection, building: str) -> BuildingFacts:
    """Return a building's premises, and the flats that were found empty and have had no arrival since."""
    blank = make_blank_record(building)
    record = BuildingRecords.find(connection, [blank.record_id]).get(blank.record_id, blank)
    arrivals = connection.execute(_LAST_ARRIVALS, {"households": list(record.vacant)})
    occupied = {household for household, day in arrivals if day > record.vacant[household]}
    return BuildingFacts(vacant=tuple(sorted(record.vacant.keys() - occupied)), premises=record.premises)


def set_vacancy(message: SetVacancy, uow: UnitOfWork) -> BuildingReceipt:
    """Mark a flat as empty, or remove the mark. Raises: Forbidden, NotFound."""
    building = _find_building(uow.connection, uow.principal, message.household)
    if not load_households(uow.connection, [message.household]):
        raise NotFound
    mark_flats({message.household: building}, uow, is_vacant=message.is_vacant)
    return BuildingReceipt(building=building)


def list_vacant_flats(connection: Connection) -> dict[str, str]:
    """Return the building of each flat in the district that has been marked as empty."""
    records = iter_yielding(BuildingRecords.read(connection, "", {}))
    return {flat: each.building for each in records for flat in each.vacant}


def mark_flats(buildings: Mapping[str, str], uow: UnitOfWork, *, is_vacant: bool) -> None:
    """Mark flats as empty, or remove the marks. Each flat is given with its building.

    This function does not check permissions; the calling code must do so.
    """
    for flat, building in iter_yielding(sorted(buildings.items())):
        record = _lock_record(building, uow)
        vacant = record.vacant | {flat: to_local_day(uow.now)}
        if not is_vacant:
            del vacant[flat]
        _save_record(replace(record, vacant=vacant), uow)


def restore_mark(building: str, flat: str, day: date | None, uow: UnitOfWork) -> None:
    """Mark a flat as empty since `day`, or remove its mark if `day` is None."""
    record = _lock_record(building, uow)
    others = {code: each for code, each in record.vacant.items() if code != flat}
    _save_record(replace(record, vacant=others if day is None else others | {flat: day}), uow)


def find_building(connection: Connection, household: str) -> str:
    """Return the code of a household's building."""
    return str(connection.scalar(_BUILDING_OF, {"place": household}))


def is_vacant(connection: Connection, household: str) -> bool:
    """Return whether a flat was found empty, and nobody has moved in since."""
    blank = make_blank_record(find_building(connection, household))
    record = BuildingRecords.find(connection, [blank.record_id]).get(blank.record_id, blank)
    arrivals = connection.execute(_LAST_ARRIVALS, {"households": [household]}).all()
    return household in record.vacant and all(day <= record.vacant[household] for _, day in arrivals)


def mark_occupied(household: str, uow: UnitOfWork) -> None:
    """Remove a flat's mark as empty, if it has one."""
    building = find_building(uow.connection, household)
    uow.connection.execute(_LOCK, {"building": building})
    record = uow.store(BuildingRecords).get(make_blank_record(building).record_id)
    if record is not None and household in record.vacant:
        others = {code: day for code, day in record.vacant.items() if code != household}
        _save_record(replace(record, vacant=others), uow)


def save_premises(message: SaveBuildingPremises, uow: UnitOfWork) -> BuildingReceipt:
    """Add premises to a building, or correct them. Raises: Forbidden, NotFound."""
    record = _load_record(message.building, uow)
    saved = BuildingPremises(
        premises_id=message.premises_id or message.command_id,
        name=message.name,
        use=message.use,
        location=message.location,
    )
    by_id = {each.premises_id: each for each in (*record.premises, saved)}
    return _save_record(replace(record, premises=tuple(by_id.values())), uow)


def remove_premises(message: RemoveBuildingPremises, uow: UnitOfWork) -> BuildingReceipt:
    """Remove premises from a building. Raises: Forbidden, NotFound."""
    record = _load_record(message.building, uow)
    others = tuple(each for each in record.premises if each.premises_id != message.premises_id)
    return _save_record(replace(record, premises=others), uow)


def _find_building(connection: Connection, principal: Principal, place: str) -> str:
    building: str | None = connection.scalar(
        _BUILDING, {"place": place, "community": require_served_community(principal)}
    )
    if building is None:
        raise NotFound
    return building


def _load_record(place: str, uow: UnitOfWork) -> BuildingRecord:
    return _lock_record(_find_building(uow.connection, uow.principal, place), uow)


def _lock_record(building: str, uow: UnitOfWork) -> BuildingRecord:
    blank = make_blank_record(building)
    uow.connection.execute(_LOCK, {"building": blank.building})
    return uow.store(BuildingRecords).get(blank.record_id) or blank


def _save_record(record: BuildingRecord, uow: UnitOfWork) -> BuildingReceipt:
    changed = replace(record, changed_by=uow.principal.subject, changed_at=uow.now)
    uow.store(BuildingRecords).put(record.record_id, changed)
    return BuildingReceipt(building=record.building)


COMMANDS: tuple[CommandRoute, ...] = (
    command(SetVacancy, set_vacancy),
    command(SaveBuildingPremises, save_premises),
    command(RemoveBuildingPremises, remove_premises),
)
