"""Corrects the number of a door. The home keeps its code, so everything stays attached to it."""

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.refusal import Conflict
from contracts.registry.events import Tier
from contracts.registry.views.updates import UpdateDetails
from contracts.vocabulary import Name
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore, lock_definitions
from services.registry.residents.imports.addresses.directory import Site, parse_part_number
from services.registry.residents.people.errors import UnknownHousehold
from services.registry.updates.update import Replaced

_DOORS = sa.text("SELECT code FROM place WHERE parent = :doorway")


def correct_number(details: UpdateDetails, uow: UnitOfWork) -> Replaced:
    """Give a home its correct door number, and rename it accordingly. Raises: UnknownHousehold, Conflict."""
    home, doorway = _lock_home(details.household, uow)
    before = _read_number(home, doorway)
    door = details.door
    if before == door:
        raise Conflict("the door has this number already; enter the right one", field="door")
    _refuse_clash(door, doorway, uow)
    name = Name(
        zh=_renumber(home.name_zh, before, door, start=doorway.name_zh) or doorway.name_zh + door,
        en=_renumber(home.name_en, before, door, start=doorway.name_en) or f"{doorway.name_en}, {door}",
    )
    _rename(home, name, uow)
    return Replaced(address=home.name, door=before)


def restore_number(details: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    """Give a home its former number. Raises: Conflict."""
    home, doorway = _lock_home(details.household, uow)
    if _read_number(home, doorway) != details.door:
        raise Conflict("the door's number has changed again since; correct it on the household's page")
    correct_number(replace(details, door=replaced.door), uow)


def _lock_home(code: str, uow: UnitOfWork) -> tuple[Place, Place]:
    """Return a home and its doorway."""
    lock_definitions(uow.connection)
    home = uow.store(PlaceStore).get(code)
    doorway = None if home is None else uow.store(PlaceStore).get(home.value.parent or "")
    if home is None or doorway is None or home.value.tier is not Tier.HOUSEHOLD:
        raise UnknownHousehold(household=code)
    return home.value, doorway.value


def _refuse_clash(door: str, doorway: Place, uow: UnitOfWork) -> None:
    store = uow.store(PlaceStore)
    codes = uow.connection.scalars(_DOORS, {"doorway": doorway.code}).all()
    store.prefetch(codes)
    homes = [each.value for code in codes if (each := store.get(code))]
    if any(each.exists_on(to_local_day(uow.now)) and _read_number(each, doorway) == door for each in homes):
        raise Conflict(
            "another door has this number; move the household there, or correct that door's number first",
            field="door",
        )


def _read_number(home: Place, doorway: Place) -> str:
    """Return a home's number as an import reads it."""
    part, whole = (
        Site(each.code, each.tier, each.parent or "", each.name_zh, each.name_en, each.valid_from)
        for each in (home, doorway)
    )
    return parse_part_number(part, whole)


def _renumber(name: str, before: str, after: str, *, start: str) -> str | None:
    """Replace the number in the part of a name that follows `start`; return None if it is not there."""
    own = name.removeprefix(start)
    left, found, right = own.rpartition(before)
    return name.removesuffix(own) + left + after + right if found else None


def _rename(home: Place, name: Name, uow: UnitOfWork) -> None:
    renamed = replace(home, name_zh=name.zh, name_en=name.en)
    uow.store(PlaceStore).define(home.code, renamed, renamed.to_event(), subject=f"place:{home.code}")
