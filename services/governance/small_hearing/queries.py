"""Public queries on small hearings."""

from collections.abc import Sequence

from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from chassis.refusal import NotFound
from contracts.governance.queries import GetSmallHearing, ListSmallHearings
from contracts.governance.views.courtyard import SmallHearingPage, SmallHearingView
from services.governance import paging
from services.governance.decided_work import reads as work_reads
from services.governance.paging import CURSORS, Cursor
from services.governance.small_hearing.repository import SmallHearings
from services.governance.small_hearing.small_hearing import SmallHearing

_ALIKE = {*SmallHearingView.__struct_fields__} & {*SmallHearing.__struct_fields__}


def list_small_hearings(database: Database, query: ListSmallHearings) -> SmallHearingPage:
    """Return a page of small hearings, newest first. Raises: Invalid, MalformedCursor."""
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    page = paging.select_page(
        SmallHearings.select(),
        SmallHearings.table.c.announced_at,
        community=query.community,
        behind=behind,
        limit=limit,
    )
    with database.reading() as connection:
        found = SmallHearings.fetch(connection, page)
        items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.announced_at, last.id))
        return SmallHearingPage(items=_build_views(connection, items), next_cursor=next_cursor)


def get_small_hearing(database: Database, query: GetSmallHearing) -> SmallHearingView:
    """Return a small hearing with its record and its work. Raises: NotFound."""
    with database.reading() as connection:
        found = SmallHearings.find(connection, [query.small_hearing_id]).get(query.small_hearing_id)
        if found is None:
            raise NotFound
        return _build_views(connection, [found])[0]


def _build_views(connection: Connection, found: Sequence[SmallHearing]) -> tuple[SmallHearingView, ...]:
    work = work_reads.list_for_decisions(connection, [each.id for each in found])
    return tuple(
        SmallHearingView(
            small_hearing_id=each.id,
            work=tuple(item for item in work if item.origin_id == each.id),
            **{name: getattr(each, name) for name in _ALIKE},
        )
        for each in found
    )


QUERIES = (
    answer_anyone(ListSmallHearings, list_small_hearings),
    answer_anyone(GetSmallHearing, get_small_hearing),
)
