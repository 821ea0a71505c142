"""Imports outlines from a GeoJSON file, and seeds those of the demo."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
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
from services.registry.tables.cells import compact

_OUTLINED = (Tier.COMMUNITY, Tier.GRID)
# Byte order marks, the other half of a UTF-16 character, and white space.
_BEFORE_TEXT = b"\xef\xbb\xbf\xff\xfe\0 \t\r\n"


class _Labels:
    """The places by their codes, and those that have not ended by their names too."""

    def __init__(self, places: Iterable[Place]) -> None:
        self._codes: dict[str, set[str]] = defaultdict(set)
        for each in places:
            self._codes[each.code.lower()].add(each.code)
            if each.valid_to is None:
                self._codes[compact(each.name_zh).lower()].add(each.code)

    def code_of(self, labels: Sequence[str]) -> str:
        """Return the code of the place that the first known label means. Raises: MisplacedError."""
        for label in labels:
            codes = self._codes.get(label.lower(), set())
            if len(codes) > 1:
                raise MisplacedError(label, "several_places")
            if codes:
                return min(codes)
        raise MisplacedError(labels[0], "not_outlined")


def is_geojson(content: bytes) -> bool:
    """Return whether a file is JSON, and not a table."""
    return content.lstrip(_BEFORE_TEXT).startswith(b"{")


def load_outlines(
    content: bytes, coordinates: Coordinates, uow: UnitOfWork, *, version: int
) -> tuple[ReferenceChange, ...]:
    """Store the outlines in a GeoJSON file; return those that change. Raises: ReferenceDataError."""
    places = {code: each for code, each in uow.store(PlaceStore).all().items() if each.tier in _OUTLINED}
    found = outlines_of(content, coordinates, _Labels(places.values()).code_of)
    store = uow.store(OutlineStore)
    store.prefetch(each.code for each in found)
    changes = []
    for each in found:
        before = store.get(each.code)
        if before != each:
            store.put(each.code, each)
            changes.append(_outline_change_view(places[each.code], before, each, uow, version=version))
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
