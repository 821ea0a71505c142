"""Imports outlines from a GeoJSON file, and seeds those of the demo."""

from importlib import resources

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import local_day
from contracts.registry.events import Tier
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.reference import ChangedField, ReferenceChange, ReferenceKind
from services.registry.places.organisation.errors import MisplacedError
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore
from services.registry.places.outlines.reading import Outline, outlines_of
from services.registry.places.outlines.repository import OutlineStore

_OUTLINED = (Tier.COMMUNITY, Tier.GRID)


def is_geojson(content: bytes) -> bool:
    """Return whether a file is JSON, and not a table."""
    return content.removeprefix(b"\xef\xbb\xbf").lstrip().startswith(b"{")


def load_outlines(
    content: bytes, coordinates: Coordinates, uow: UnitOfWork, *, version: int
) -> tuple[ReferenceChange, ...]:
    """Store the outlines in a GeoJSON file; return those that change. Raises: ReferenceDataError."""
    found = outlines_of(content, coordinates)
    codes = [each.code for each in found]
    places = PlaceStore.find(uow.connection, codes)
    store = uow.store(OutlineStore)
    store.prefetch(codes)
    changes = []
    for each in found:
        known = places.get(each.code)
        if known is None or known.value.tier not in _OUTLINED:
            raise MisplacedError(each.code, "is no community or grid on record")
        before = store.get(each.code)
        if before != each:
            store.put(each.code, each)
            changes.append(_outline_change_view(known.value, before, each, uow, version=version))
    return tuple(changes)


def seed_demo_outlines(uow: UnitOfWork) -> None:
    """Store the demo's fictional outlines for the places that have none."""
    content = resources.files("services.registry").joinpath("data", "outlines.geojson").read_bytes()
    found = outlines_of(content, Coordinates.WGS_84)
    store = uow.store(OutlineStore)
    store.prefetch(each.code for each in found)
    for each in found:
        # A demo that begins before the reform has other communities.
        if store.get(each.code) is None and uow.store(PlaceStore).get(each.code) is not None:
            store.put(each.code, msgspec.structs.replace(each, fictional=True))


def _outline_change_view(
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
        on=local_day(uow.now),
        name_zh=place.name_zh,
        name_en=place.name_en,
        fields=(area,),
        version=version,
        by=uow.principal.subject,
    )
