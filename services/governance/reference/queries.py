"""The query that counts the mirrored reference data."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import CountReferences, ReferenceCounts
from services.governance.reference.repository import count_rows


def count_reference_data(database: Database, _query: CountReferences) -> ReferenceCounts:
    """Return how many departments, grids and categories are mirrored."""
    with database.reading() as connection:
        departments, grids, categories = count_rows(connection)
    return ReferenceCounts(departments=departments, grids=grids, categories=categories)


QUERIES = (answer_anyone(CountReferences, count_reference_data),)
