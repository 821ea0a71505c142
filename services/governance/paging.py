"""Cursor paging of lists, newest first, optionally filtered by community. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa

from chassis.cursors import Cursors
from chassis.data.sql import Query
from chassis.refusal import Invalid

MAX_PAGE_SIZE = 100


class Cursor(NamedTuple):
    """The last item of a page; the next page begins after it."""

    at: datetime
    id: UUID


CURSORS = Cursors(Cursor)
decode = CURSORS.decode


def validate_limit(limit: int) -> int:
    """Return a page size if it is within the allowed range. Raises: Invalid."""
    if not 1 <= limit <= MAX_PAGE_SIZE:
        raise Invalid(f"from 1 to {MAX_PAGE_SIZE}", field="limit")
    return limit


def select_page(
    query: Query,
    time: sa.Column[datetime],
    *,
    community: str | None,
    behind: Cursor | None,
    limit: int,
) -> Query:
    """Restrict a query to one page, sorted by the column `time` and then by its table's primary key.

    The page has one extra row, which shows whether there is a next page.
    """
    (key,) = time.table.primary_key
    if community is not None:
        query = query.where(time.table.c.community == community)
    if behind is not None:
        query = query.where(sa.tuple_(time, key) < (behind.at, behind.id))
    return query.order_by(time.desc(), key.desc()).limit(limit + 1)
