"""Read-only queries about decided work."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import Connection

from contracts.governance.views.assemblies import WorkPage, WorkView
from services.governance.decided_work.repository import WorkItems
from services.governance.decided_work.work import WorkItem
from services.governance.paging import CURSORS, Cursor, page_clause, parameters

_PAGE = f"WHERE {page_clause('certified_at', 'case_id')}"
_OF = "WHERE origin_id = ANY(%(origins)s) ORDER BY certified_at, case_id"


def page(connection: Connection, *, community: str | None, behind: Cursor | None, limit: int) -> WorkPage:
    """Return a page of decided work, newest first."""
    found = WorkItems.read(connection, _PAGE, parameters(community, behind, limit))
    items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.certified_at, last.case_id))
    return WorkPage(items=tuple(map(view_of, items)), next_cursor=next_cursor)


def for_decisions(connection: Connection, origins: Sequence[UUID]) -> tuple[WorkView, ...]:
    """Return the work that resulted from these decisions, oldest first."""
    return tuple(map(view_of, WorkItems.read(connection, _OF, {"origins": list(origins)})))


def view_of(item: WorkItem) -> WorkView:
    """Return the public view of a work item, which omits the responsible account."""
    fields = {name: getattr(item, name) for name in WorkView.__struct_fields__ if name != "origin"}
    return WorkView(origin=item.origin.value, **fields)
