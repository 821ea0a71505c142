"""Cursor paging of lists, newest first, optionally filtered by community. Pure."""

from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

from chassis.cursors import Cursors
from chassis.refusal import Invalid

LARGEST_PAGE = 100


class Cursor(NamedTuple):
    """The last item of a page; the next page begins after it."""

    at: datetime
    id: UUID


CURSORS = Cursors(Cursor)
decode = CURSORS.decode


def checked_limit(limit: int) -> int:
    """Return a page size if it is within the allowed range. Raises: Invalid."""
    if not 1 <= limit <= LARGEST_PAGE:
        raise Invalid(f"from 1 to {LARGEST_PAGE}", field="limit")
    return limit


def page_clause(time: str, key: str = "id") -> str:
    """Return the conditions, the order and the limit of a query for a page, sorted by `time`."""
    return (
        "(%(community)s::text IS NULL OR community = %(community)s) "
        f"AND (%(at)s::timestamptz IS NULL OR ({time}, {key}) < (%(at)s, %(id)s)) "
        f"ORDER BY {time} DESC, {key} DESC LIMIT %(limit)s"
    )


def parameters(community: str | None, behind: Cursor | None, limit: int) -> dict[str, Any]:
    """Return the parameters of `page_clause`. One extra row tells whether there is a next page."""
    at, last = (None, None) if behind is None else behind
    return {"community": community, "at": at, "id": last, "limit": limit + 1}
