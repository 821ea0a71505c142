"""The public queries for decided work."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import FindDecidedWork, GetWorkOfCases, ListDecidedWork
from contracts.governance.views.assemblies import WorkOfCases, WorkPage
from services.governance import paging
from services.governance.decided_work import reads


def list_decided_work(database: Database, query: ListDecidedWork) -> WorkPage:
    """Return a page of decided work with its progress, newest first. Raises: Invalid, MalformedCursor."""
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    with database.reading() as connection:
        return reads.read_page(connection, community=query.community, behind=behind, limit=limit)


def find_decided_work(database: Database, query: FindDecidedWork) -> WorkPage:
    """Return the newest decided work that contains all words of a search."""
    with database.reading() as connection:
        return WorkPage(
            items=reads.search_text(connection, query.q, community=query.community), next_cursor=None
        )


def get_work_of_cases(database: Database, query: GetWorkOfCases) -> WorkOfCases:
    """Return the work items from which these cases were created."""
    with database.reading() as connection:
        return reads.list_for_cases(connection, query.case_ids)


QUERIES = (
    answer_anyone(ListDecidedWork, list_decided_work),
    answer_anyone(FindDecidedWork, find_decided_work),
    answer_anyone(GetWorkOfCases, get_work_of_cases),
)
