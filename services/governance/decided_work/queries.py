"""The public query for decided work."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import ListDecidedWork
from contracts.governance.views.assemblies import WorkPage
from services.governance import paging
from services.governance.decided_work import reads


def decided_work(database: Database, query: ListDecidedWork) -> WorkPage:
    """Return a page of decided work with its progress, newest first. Raises: Invalid, MalformedCursor."""
    behind, limit = paging.decode(query.cursor), paging.checked_limit(query.limit)
    with database.reading() as connection:
        return reads.page(connection, community=query.community, behind=behind, limit=limit)


QUERIES = (answer_anyone(ListDecidedWork, decided_work),)
