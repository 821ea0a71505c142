"""What everybody may ask about tasks and the entry list."""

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
    """Return what may be asked of residents' committees, and by whom."""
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
    """Return what departments have asked of committees, newest first. Raises: Invalid, MalformedCursor."""
    behind, most = paging.decode(query.cursor), paging.checked(query.limit)
    given = parameters(query.community, behind, most) | {"department": query.department}
    with database.reading() as connection:
        found = direct.values(connection, TaskView, _PAGE, given)
    items, further = CURSORS.page(found, most, lambda last: Cursor(last.proposed_at, last.task_id))
    return TaskPage(items=items, next_cursor=further)


QUERIES = (answer_anyone(GetEntryList, entry_list), answer_anyone(ListTasks, tasks))
