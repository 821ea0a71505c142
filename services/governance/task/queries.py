"""Queries on tasks and the entry list."""

from chassis.data import direct
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.governance.queries import CountDesks, GetEntryList, ListOwnTasks, ListTasks
from contracts.governance.views.tasks import EntryList, EntryView, OwnTask, OwnTasks, TaskPage, TaskView
from contracts.vocabulary import Role
from services.governance import paging
from services.governance.authority import community_of
from services.governance.paging import CURSORS, Cursor, page_clause, parameters
from services.governance.task.task import ENTRY_LIST

_PAGE = f"""
SELECT id AS task_id, department, community, item, text, due_on, funding_fen, proposed_at, paused, done_at
FROM committee_task WHERE (%(department)s::text IS NULL OR department = %(department)s)
AND {page_clause("proposed_at")}
"""  # noqa: S608 - nothing that is given is written into it
_OPEN = """
SELECT count(*), min(proposed_at), count(*) FILTER (WHERE due_on < %(today)s)
FROM committee_task WHERE community = %(community)s AND done_at IS NULL AND NOT paused
"""
_OWN = """
SELECT id AS task_id, department, community, item, text, due_on, funding_fen, proposed_at, paused, done_at,
    reports
FROM committee_task WHERE department = %(department)s OR community = %(community)s
ORDER BY done_at DESC NULLS FIRST, due_on, id LIMIT 500
"""


def entry_list(_database: Database, _query: GetEntryList) -> EntryList:
    """Return the tasks that committees may be given, and the departments that may assign them."""
    return EntryList(
        items=tuple(
            EntryView(
                code=each.code,
                name_zh=each.name_zh,
                name_en=each.name_en,
                departments=tuple(sorted(each.departments)),
                basis=each.basis,
            )
            for each in ENTRY_LIST.values()
        )
    )


def tasks(database: Database, query: ListTasks) -> TaskPage:
    """Return a page of the tasks assigned to committees, newest first. Raises: Invalid, MalformedCursor."""
    behind, limit = paging.decode(query.cursor), paging.checked_limit(query.limit)
    given = parameters(query.community, behind, limit) | {"department": query.department}
    with database.reading() as connection:
        found = direct.values(connection, TaskView, _PAGE, given)
    items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.proposed_at, last.task_id))
    return TaskPage(items=items, next_cursor=next_cursor)


def own_tasks(database: Database, principal: Principal, _query: ListOwnTasks) -> OwnTasks:
    """Return the tasks of the caller's department or community. Raises: Forbidden."""
    department = principal.scope.get("department") if principal.has(Role.DEPARTMENT) else None
    community = None if department else community_of(principal, Role.COMMITTEE, Role.CLERK)
    given = {"department": department, "community": community}
    with database.reading() as connection:
        return OwnTasks(items=tuple(direct.values(connection, OwnTask, _OWN, given)))


def desk_counts(database: Database, principal: Principal, _query: CountDesks) -> DeskCounts:
    """Return how many tasks wait for the caller's committee, if any do. Raises: Forbidden."""
    community = community_of(principal, Role.COMMITTEE)
    with database.reading() as connection:
        given = {"community": community, "today": local_day(cell_now(connection))}
        ((waiting, oldest, late),) = direct.rows(connection, _OPEN, given)
    count = DeskCount(desk=Desk.TASKS, waiting=waiting, oldest=oldest, late=late)
    return DeskCounts(items=(count,) if waiting else ())


QUERIES = (
    answer(CountDesks, desk_counts),
    answer(ListOwnTasks, own_tasks),
    answer_anyone(GetEntryList, entry_list),
    answer_anyone(ListTasks, tasks),
)
