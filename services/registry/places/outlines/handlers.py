"""Checks and imports a file of outlines, and seeds those of the demo."""

from collections.abc import Mapping
from importlib import resources

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import SYSTEM, Principal
from chassis.refusal import Forbidden
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.queries.outlines import CheckOutlines
from contracts.registry.views.outlines import Position, PreviewedOutline, Ring, Unmatched
from contracts.registry.views.reference import ChangedField, ReferenceChange, ReferenceKind
from contracts.vocabulary import Role
from services.registry.places.organisation.errors import MisplacedError, ReferenceDataError
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore, lock_definitions
from services.registry.places.outlines.extent import check_near
from services.registry.places.outlines.jobs import OutlinesRead, ReadOutlines, read_outlines
from services.registry.places.outlines.outline import Outline
from services.registry.places.outlines.repository import (
    OutlineStore,
    list_known_positions,
    load_outlinable_places,
)


def authorize(principal: Principal) -> None:
    """Check that the caller may import outlines. Raises: Forbidden."""
    if not (principal.has(Role.OPERATOR) or principal.subject == SYSTEM):
        raise Forbidden


def read_file(
    asked: LoadOutlines | CheckOutlines, places: Mapping[str, Place], known: tuple[Position, ...]
) -> OutlinesRead:
    """Return the outlines in a file, without checking their distance from the district.

    Raises: ReferenceDataError.
    """
    job = ReadOutlines(
        content=asked.content,
        places=tuple(places.values()),
        known=known,
        coordinates=asked.coordinates,
        meridian_deg=asked.meridian_deg,
        assigned=asked.assigned,
    )
    return read_outlines(job)


def check_distances(found: OutlinesRead, known: tuple[Position, ...]) -> None:
    """Check that no outline of a place lies far outside the district. Raises: ReferenceDataError."""
    matched = (each for each in found.outlines if each.code is not None)
    check_near([(each.label, at) for each in matched for rings in each.polygons for at in rings[0]], known)


def load_outlines(command: LoadOutlines, uow: UnitOfWork, *, version: int) -> tuple[ReferenceChange, ...]:
    """Store the outlines in a file; return those that change. Raises: Forbidden, ReferenceDataError."""
    authorize(uow.principal)
    places = load_outlinable_places(uow.connection)
    known = list_known_positions(uow.connection)
    found = read_file(command, places, known)
    if not found.outlines:
        raise ReferenceDataError("the file", "meridian_missing")
    for each in () if command.leave_unmatched else found.outlines:
        _check_matched(each)
    if not command.allow_far:
        check_distances(found, known)
    lock_definitions(uow.connection)
    wanted = [Outline(code=each.code, polygons=each.polygons) for each in found.outlines if each.code]
    store = uow.store(OutlineStore)
    store.prefetch(each.code for each in wanted)
    changed = [(before, each) for each in wanted if (before := store.get(each.code)) != each]
    for _, outline in changed:
        store.put(outline.code, outline)
    return tuple(
        _build_change_view(places[each.code], before, each, uow, version=version) for before, each in changed
    )


def seed_demo_outlines(uow: UnitOfWork) -> None:
    """Store the demo's fictional outlines for the places that have none."""
    content = resources.files("services.registry").joinpath("data", "outlines.geojson").read_bytes()
    found = {
        each["properties"]["code"]: msgspec.convert(each["geometry"]["coordinates"], tuple[Ring, ...])
        for each in msgspec.json.decode(content)["features"]
    }
    store = uow.store(OutlineStore)
    store.prefetch(found)
    for code, rings in found.items():
        # A demo that begins before the reform has other communities.
        if store.get(code) is None and uow.store(PlaceStore).get(code) is not None:
            store.put(code, Outline(code=code, polygons=(rings,), fictional=True))


def _check_matched(outline: PreviewedOutline) -> None:
    match outline.unmatched:
        case Unmatched.UNNAMED:
            raise ReferenceDataError(outline.label, "unnamed")
        case Unmatched.UNKNOWN:
            raise MisplacedError(outline.label, "not_outlined")
        case Unmatched.AMBIGUOUS:
            raise MisplacedError(outline.label, "several_places")


def _build_change_view(
    place: Place, before: Outline | None, after: Outline, uow: UnitOfWork, *, version: int
) -> ReferenceChange:
    area = ChangedField(
        field="outline",
        before=None if before is None else f"{before.area_ha} ha",
        after=f"{after.area_ha} ha",
    )
    return ReferenceChange(
        kind=ReferenceKind.PLACE,
        code=place.code,
        on=to_local_day(uow.now),
        name_zh=place.name_zh,
        name_en=place.name_en,
        fields=(area,),
        version=version,
        by=uow.principal.subject,
    )
