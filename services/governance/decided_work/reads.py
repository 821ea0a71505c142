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
    items, further = CURSORS.page(found, limit, lambda last: Cursor(last.certified_at, last.case_id))
    return WorkPage(items=tuple(map(view_of, items)), next_cursor=further)


def of(connection: Connection, origins: Sequence[UUID]) -> tuple[WorkView, ...]:
    """Return the work that some decisions have led to, oldest first."""
    return tuple(map(view_of, WorkItems.read(connection, _OF, {"origins": list(origins)})))


def view_of(item: WorkItem) -> WorkView:
    """Return a work item without the account that is responsible for it."""
    fields = {name: getattr(item, name) for name in WorkView.__struct_fields__ if name != "origin"}
    return WorkView(origin=item.origin.value, **fields)
