"""Public queries on tasks and the entry list."""

from chassis.data import direct
from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import GetEntryList, ListTasks
from contracts.governance.views.tasks import EntryList, EntryView, TaskPage, TaskView
from services.governance import paging
from services.governance.paging import CURSORS, Cursor, page_clause, parameters
from services.governance.task.task import ENTRY_LIST

_PAGE = f"""
SELECT id AS task_id, department, community, item, text, due_on, funding_fen, proposed_at, paused
FROM committee_task WHERE (%(department)s::text IS NULL OR department = %(department)s)
AND {page_clause("proposed_at")}
"""  # noqa: S608 - nothing that is given is written into it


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


QUERIES = (answer_anyone(GetEntryList, entry_list), answer_anyone(ListTasks, tasks))
