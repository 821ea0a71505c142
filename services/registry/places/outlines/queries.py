"""The public query handler for outlines."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.registry.queries.reference import ListOutlines
from contracts.registry.views.outlines import Outline, OutlineGeometry, OutlineProperties, Outlines
from services.registry.places.organisation.repository import PlaceStore
from services.registry.places.outlines.repository import outlines_of_today


def outlines(database: Database, _query: ListOutlines) -> Outlines:
    """Return the outlines of the current communities and grids."""
    with database.reading() as connection:
        found = outlines_of_today(connection)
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


QUERIES = (answer_anyone(ListOutlines, outlines),)
