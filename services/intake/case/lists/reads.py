"""SQL for case lists and searches.

A list scans an index from one end and stops when the page is full. A search looks up the keys of its words,
nearest months first: a frequent word fills the page there, and a rare word matches few cases in the remaining
months. Both are fast regardless of the planner's statistics.

Statements are not prepared, because a generic plan would be wrong for the largest community. Building one
takes longer than running it, so it is built for a list's `shape`, and used again for other words and pages.
"""

from collections.abc import Sequence
from datetime import datetime
from functools import lru_cache
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import distinct_on

from chassis.data.sql import Expression, Query, equals_any, execute_unprepared
from contracts.intake.views.cases import PageOrder
from services.intake.case.access.conditions import is_visible, split_visible
from services.intake.case.lists import conditions
from services.intake.case.lists.filters import Cursor
from services.intake.case.lists.listing import Listing
from services.intake.case.lists.search_conditions import IS_INDEX_ROW, contains_words, has_search_keys
from services.intake.case.model.expressions import IS_CURRENT_WAIT, IS_OPEN, NEXT_DUE_AT
from services.intake.case.model.tables import cases, waits, words
from services.intake.search.tags import TimeRange, split_time_ranges

_LOWEST_ID = UUID(int=0)
_FIRST_AND_LAST = sa.text("SELECT min(reported_at), max(reported_at) FROM cases")
_LIMIT = sa.bindparam("limit", type_=sa.Integer)
_CACHED_QUERIES = 256


def read_page(connection: Connection, listing: Listing, *, behind: Cursor | None, limit: int) -> list[UUID]:
    """Return the ids of up to `limit` cases of a list, starting after the cursor `behind`."""
    shape = listing.shape
    is_later = behind is not None
    found = list[UUID]()

    def add(query: Query, behind: Cursor | None, tags: Sequence[str] = ()) -> None:
        params = {
            "limit": limit - len(found),
            "tags": tags,
            **listing.params,
            **(behind.params if behind else {}),
        }
        found.extend(execute_unprepared(connection, query, params).scalars())

    if listing.order is PageOrder.DUE:
        add(_select_by_due(shape, is_later=is_later), behind)
    elif listing.filters.sought is None:
        add(_select_in_order(shape, is_later=is_later), behind)
    elif listing.narrow:
        add(_select_by_keys(shape, is_later=is_later, by_time=False), behind)
    else:
        for time_range in _list_time_ranges(connection, listing, behind):
            add(_select_by_keys(shape, is_later=is_later, by_time=True), behind, time_range.tags)
            if listing.short and len(found) < limit:
                # Few of the list's cases are older, so reading them all is cheaper than using the index.
                rest = Cursor(time_range.ends, _LOWEST_ID, listing.order)
                add(_select_in_order(shape, is_later=True), rest)
            if listing.short or len(found) == limit:
                break
    return found


def filter_cases(query: Query, listing: Listing) -> Query:
    """Narrow a query on the cases to those of a list."""
    return _add_filters(query, listing).where(is_visible(listing.seen))


def _add_filters(query: Query, listing: Listing) -> Query:
    query = query.where(conditions.passes_filters(listing))
    if listing.filters.sought is None:
        return query
    return query.join_from(cases, words, IS_INDEX_ROW).where(contains_words(listing))


@lru_cache(_CACHED_QUERIES)
def _select_in_order(listing: Listing, *, is_later: bool) -> Query:
    """Select a page by report time.

    Each visibility condition gets a subquery, which scans its own index. Given one condition with OR,
    PostgreSQL would filter the whole list.
    """
    branch = _add_filters(sa.select(cases.c.case_id, cases.c.reported_at), listing)
    if is_later:
        branch = branch.where(conditions.follows_cursor(cases, listing.order))
    branch = branch.order_by(*_list_sort_keys(cases, listing)).limit(_LIMIT)
    found = sa.union_all(*map(branch.where, split_visible(listing.seen))).subquery("found")
    each_once = sa.select(found.c.case_id).ext(distinct_on(found.c.reported_at, found.c.case_id))
    return each_once.order_by(*_list_sort_keys(found, listing)).limit(_LIMIT)


@lru_cache(_CACHED_QUERIES)
def _select_by_due(listing: Listing, *, is_later: bool) -> Query:
    """Select a page by due time. Such a list has only open cases, so there are few enough to sort."""
    query = filter_cases(sa.select(cases.c.case_id), listing).outerjoin_from(cases, waits, IS_CURRENT_WAIT)
    if is_later:
        query = query.where(conditions.follows_cursor(cases, listing.order))
    return query.order_by(*conditions.BY_DUE).limit(_LIMIT)


@lru_cache(_CACHED_QUERIES)
def _select_by_keys(listing: Listing, *, is_later: bool, by_time: bool) -> Query:
    """Select the case ids of a page from the search index.

    `is_later` is true for any page but the first. With `by_time`, only the months and years in the parameter
    `tags` are searched. The matches are sorted before the join, so that PostgreSQL reads no more cases than
    the page needs.
    """
    matches = sa.select(words.c.case_id, words.c.reported_at)
    matches = matches.where(has_search_keys(listing, by_time=by_time), contains_words(listing))
    terms = [is_visible(listing.seen), conditions.passes_filters(listing)]
    if is_later:
        matches = matches.where(conditions.follows_cursor(words, listing.order))
        terms.append(conditions.follows_cursor(cases, listing.order))
    found = matches.order_by(*_list_sort_keys(words, listing)).subquery("found")
    query = sa.select(cases.c.case_id).join_from(found, cases, cases.c.case_id == found.c.case_id)
    return query.where(*terms).order_by(*_list_sort_keys(found, listing)).limit(_LIMIT)


def _list_sort_keys(source: sa.FromClause, listing: Listing) -> list[Expression]:
    keys = (source.c.reported_at, source.c.case_id)
    return [key.asc() if listing.order is PageOrder.OLDEST else key.desc() for key in keys]


def _list_time_ranges(connection: Connection, listing: Listing, behind: Cursor | None) -> list[TimeRange]:
    """Return the time ranges that remain to be searched after the cursor."""
    first, last = connection.execute(_FIRST_AND_LAST).one()
    if first is None:
        return []
    is_ascending = listing.order is PageOrder.OLDEST
    start, end = (first, last) if is_ascending else (last, first)
    return split_time_ranges(behind.reported_at if behind else start, end, forth=is_ascending)


_DUE_TIMES = (
    sa.select(cases.c.case_id, NEXT_DUE_AT)
    .outerjoin_from(cases, waits, IS_CURRENT_WAIT)
    .where(equals_any(cases.c.case_id, "ids"), IS_OPEN)
)


def load_due_times(connection: Connection, case_ids: Sequence[UUID]) -> dict[UUID, datetime]:
    """Return the limit of the present step of each open case that has one."""
    return {case_id: due for case_id, due in connection.execute(_DUE_TIMES, {"ids": list(case_ids)}) if due}
