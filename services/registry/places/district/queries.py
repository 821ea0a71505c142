"""Public queries for the district's details and emblem."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from chassis.refusal import NotFound
from contracts.registry.queries.district import GetDistrict, GetEmblem
from contracts.registry.views.district import DistrictView, Emblem
from services.registry.places.district.repository import find_emblem, load_district


def get_district(database: Database, _query: GetDistrict) -> DistrictView:
    """Return the district, which has no code until it is named."""
    with database.reading() as connection:
        return load_district(connection)


def get_emblem(database: Database, _query: GetEmblem) -> Emblem:
    """Return the district's emblem. Raises: NotFound."""
    with database.reading() as connection:
        content = find_emblem(connection)
    if content is None:
        raise NotFound
    return Emblem(content=content)


QUERIES = (answer_anyone(GetDistrict, get_district), answer_anyone(GetEmblem, get_emblem))
