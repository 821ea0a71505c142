"""Public queries about who the district is."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from chassis.refusal import NotFound
from contracts.registry.queries.district import GetDistrict, GetEmblem
from contracts.registry.views.district import DistrictView, Emblem
from services.registry.places.district.repository import district_of, emblem_of


def district(database: Database, _query: GetDistrict) -> DistrictView:
    """Return the district, which has no code until it is named."""
    with database.reading() as connection:
        return district_of(connection)


def emblem(database: Database, _query: GetEmblem) -> Emblem:
    """Return the district's emblem. Raises: NotFound."""
    with database.reading() as connection:
        content = emblem_of(connection)
    if content is None:
        raise NotFound
    return Emblem(content=content)


QUERIES = (answer_anyone(GetDistrict, district), answer_anyone(GetEmblem, emblem))
