"""The query that counts the mirrored reference data."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.notify.queries import CountReferences, ReferenceCounts
from services.notify.reference.repository import count_accounts_and_categories


def count_reference_data(database: Database, _query: CountReferences) -> ReferenceCounts:
    """Return how many accounts and categories are mirrored."""
    with database.reading() as connection:
        accounts, categories = count_accounts_and_categories(connection)
    return ReferenceCounts(accounts=accounts, categories=categories)


QUERIES = (answer_anyone(CountReferences, count_reference_data),)
