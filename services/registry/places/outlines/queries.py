"""Query handlers for outlines: the public ones, and the preview of a file."""

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer_anyone
from contracts.registry.events import Tier
from contracts.registry.queries.outlines import CheckOutlines
from contracts.registry.queries.reference import ListOutlines
from contracts.registry.views.outlines import (
    FarOutline,
    Outline,
    OutlinedPlace,
    OutlineGeometry,
    OutlinePreview,
    OutlineProperties,
    Outlines,
    Position,
)
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.names import map_qualifiers
from services.registry.places.organisation.repository import PlaceStore
from services.registry.places.outlines.handlers import authorize, check_distances, read_file
from services.registry.places.outlines.jobs import OutlinesRead
from services.registry.places.outlines.repository import (
    list_current_outlines,
    list_known_positions,
    load_outlinable_places,
)


def list_outlines(database: Database, _query: ListOutlines) -> Outlines:
    """Return the outlines of the current communities and grids."""
    with database.reading() as connection:
        found = list_current_outlines(connection)
        places = PlaceStore.find(connection, [each.code for each in found])
    return Outlines(
        type="FeatureCollection",
        features=tuple(
            Outline(
                type="Feature",
                properties=OutlineProperties(
                    code=each.code, tier=places[each.code].value.tier, fictional=each.fictional
                ),
                geometry=OutlineGeometry(type="MultiPolygon", coordinates=each.polygons),
            )
            for each in found
        ),
    )


def check_outlines(database: Database, principal: Principal, query: CheckOutlines) -> OutlinePreview:
    """Return what a file of outlines holds, without saving it. Raises: Forbidden, ReferenceDataError."""
    authorize(principal)
    with database.reading() as connection:
        places = load_outlinable_places(connection)
        known = list_known_positions(connection)
        drawn: set[str | None] = {each.code for each in list_current_outlines(connection)}
    found = read_file(query, places, known)
    drawn |= {each.code for each in found.outlines}
    outlined = [each for each in places.values() if each.tier is not Tier.STREET]
    qualifiers = map_qualifiers(list(places.values()))
    return OutlinePreview(
        outlines=found.outlines,
        in_metres=found.in_metres,
        meridian_deg=found.meridian_deg,
        meridians=found.meridians,
        far=_find_first_far(found, known),
        places=tuple(
            OutlinedPlace(
                code=each.code,
                parent=each.parent,
                name_zh=each.name_zh,
                name_en=each.name_en,
                qualifier=qualifiers.get(each.code, ""),
            )
            for each in outlined
        ),
        missing=tuple(each.code for each in outlined if each.code not in drawn),
    )


def _find_first_far(found: OutlinesRead, known: tuple[Position, ...]) -> FarOutline | None:
    try:
        check_distances(found, known)
    except ReferenceDataError as error:
        return FarOutline(label=error.code, km=int(error.faults["km"]))
    return None


QUERIES = (answer_anyone(ListOutlines, list_outlines),)
