"""SQL for case lists and searches.

A list scans an index from one end and stops when the page is full. A search looks up the keys of its words,
nearest months first: a frequent word fills the page there, and a rare word matches few cases in the remaining
months. Both are fast regardless of the planner's statistics.

Statements are not prepared, because a generic plan would be wrong for the largest community.
"""

from collections.abc import Callable, Iterator, Sequence
from datetime import datetime
from functools import lru_cache, partial
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import ARRAY, distinct_on

from chassis.data.sql import Expression, Query, equals_any, execute_unprepared
from contracts.categories import Traits
from contracts.intake.views.cases import CaseSummary, PageOrder
from services.intake.case.access.conditions import is_visible, split_visible
from services.intake.case.lifecycle.time_limits import Wait, get_current_deadline
from services.intake.case.lists import conditions
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.filters import Cursor
from services.intake.case.lists.search_conditions import IS_INDEX_ROW, contains_words, has_search_keys
from services.intake.case.model.expressions import IS_CURRENT_WAIT, IS_OPEN, NEXT_DUE_AT
from services.intake.case.model.states import SIX_STEPS, State
from services.intake.case.model.tables import cases, waits, words
from services.intake.search.tags import TimeRange, split_time_ranges

_SUMMARY = (
    "case_id",
    "number",
    "state",
    "category",
    "urgency",
    "community",
    "grid",
    "lead",
    "cycle",
    "reported_at",
    "updated_at",
    "version",
    "danger",
    "resembles_danger",
    "alarm",
    "stated_traits",
    "city_due_at",
)
_DUE = ("due_at", "due_provisional")
_WAIT = Wait.__struct_fields__
_LOWEST_ID = UUID(int=0)
_FIRST_AND_LAST = sa.text("SELECT min(reported_at), max(reported_at) FROM cases")
# Screens ask for the same list again and again, and building its query takes about two milliseconds.
_CACHED_QUERIES = 128
_Rows = Sequence[sa.Row[*tuple[Any, ...]]]


class ListRow(NamedTuple):
    """One case in a list, with the extra columns that were requested."""

    summary: CaseSummary
    further: tuple[Any, ...]


def read_page(
    connection: Connection,
    listing: Listing,
    *,
    behind: Cursor | None,
    limit: int,
    further: tuple[str, ...] = (),
) -> list[ListRow]:
    """Return up to `limit` cases of a list, starting after the cursor `behind`."""
    page = _PageReader(connection, listing, behind, further)
    if listing.order is PageOrder.DUE:
        return [_to_list_row(row) for row in page.read_by_due(limit)]
    if listing.filters.sought is None:
        return [_to_list_row(row) for row in page.read_in_order(limit)]
    found: list[ListRow] = []
    for read in page.plan_search():
        found += map(_to_list_row, read(limit - len(found)))
        if len(found) == limit:
            break
    return found


def read_cases(connection: Connection, case_ids: list[UUID]) -> list[ListRow]:
    """Return the list rows of cases that the caller is known to see, in the given order."""
    return [_to_list_row(row) for row in connection.execute(_BY_IDS, {"ids": case_ids})]


def filter_cases(query: Query, listing: Listing, behind: Cursor | None = None) -> Query:
    """Narrow a query on the cases to those of a list."""
    return _add_filters(query, listing, behind).where(is_visible(listing.seen))


def _add_filters(query: Query, listing: Listing, behind: Cursor | None) -> Query:
    query = query.where(conditions.passes_filters(listing, behind))
    if listing.filters.sought is None:
        return query
    return query.join_from(cases, words, IS_INDEX_ROW).where(contains_words(listing))


def _select_rows(source: sa.FromClause, further: tuple[str, ...]) -> Query:
    """Select what `_to_list_row` needs from the cases or a subquery of them. Join `case_wait` to it."""
    return sa.select(
        *(source.c[name] for name in (*_SUMMARY, *_DUE)),
        sa.func.jsonb_array_length(source.c.attempts),
        *(waits.c[name] for name in _WAIT),
        *(source.c[name] for name in further),
    )


@lru_cache(_CACHED_QUERIES)
def _select_in_order(listing: Listing, behind: Cursor | None, limit: int, further: tuple[str, ...]) -> Query:
    """Select a page by report time.

    Each visibility condition gets a subquery, which scans its own index. Given one condition with OR,
    PostgreSQL would filter the whole list.
    """
    names = (*_SUMMARY, *_DUE, "attempts", *further)
    branch = _add_filters(sa.select(*(cases.c[name] for name in names)), listing, behind)
    branch = branch.order_by(*_list_sort_keys(cases, listing)).limit(limit)
    found = sa.union_all(*map(branch.where, split_visible(listing.seen))).subquery("found")
    each_once = sa.select(found).ext(distinct_on(found.c.reported_at, found.c.case_id))
    page = each_once.order_by(*_list_sort_keys(found, listing)).limit(limit).subquery("page")
    query = _select_rows(page, further).outerjoin_from(page, waits, waits.c.case_id == page.c.case_id)
    return query.order_by(*_list_sort_keys(page, listing))


@lru_cache(_CACHED_QUERIES)
def _select_by_due(listing: Listing, behind: Cursor | None, limit: int, further: tuple[str, ...]) -> Query:
    """Select a page by due time. Such a list has only open cases, so there are few enough to sort."""
    query = filter_cases(_select_rows(cases, further), listing, behind)
    return query.outerjoin_from(cases, waits, IS_CURRENT_WAIT).order_by(*conditions.BY_DUE).limit(limit)


def _list_sort_keys(source: sa.FromClause, listing: Listing) -> list[Expression]:
    keys = (source.c.reported_at, source.c.case_id)
    return [key.asc() if listing.order is PageOrder.OLDEST else key.desc() for key in keys]


_IDS = sa.bindparam("ids", type_=ARRAY(cases.c.case_id.type))
_BY_IDS = (
    _select_rows(cases, ())
    .outerjoin_from(cases, waits, waits.c.case_id == cases.c.case_id)
    .where(cases.c.case_id == sa.any_(_IDS))
    .order_by(sa.func.array_position(_IDS, cases.c.case_id))
)


def _to_list_row(row: Sequence[Any]) -> ListRow:
    params = dict(zip(_SUMMARY, row, strict=False))
    due_at, provisional, attempts, *rest = row[len(_SUMMARY) :]
    state = State(params["state"])
    limits = dict(zip(_WAIT, rest, strict=False))
    wait = None if limits["case_id"] is None else msgspec.convert(limits, Wait)
    due = get_current_deadline(state, wait, due_at=due_at, provisional=provisional)
    alarm = params.pop("alarm") or {}
    params["city_due_at"] = params["city_due_at"] or msgspec.UNSET
    if (traits := params.pop("stated_traits")) is not None:
        params["traits"] = msgspec.convert(traits, Traits)
    if params["danger"]:
        params |= {"certain": not alarm.get("possible"), "danger_denied": alarm.get("denied", False)}
    summary = CaseSummary(**params, step=SIX_STEPS[state], attempts=attempts, **due._asdict())
    return ListRow(summary, tuple(rest[len(_WAIT) :]))


class _PageReader:
    """Builds and runs the SQL for one page of a list or search."""

    def __init__(
        self, connection: Connection, listing: Listing, behind: Cursor | None, further: tuple[str, ...]
    ) -> None:
        self._ascending = listing.order is PageOrder.OLDEST
        self._connection = connection
        self._listing = listing
        self._cursor = behind
        self._further = further

    def plan_search(self) -> Iterator[Callable[[int], _Rows]]:
        """Yield the reads of a search, to be run in turn until the page is full."""
        if self._listing.narrow:
            yield self._read_by_keys
            return
        for time_range in self._list_time_ranges():
            yield partial(self._read_by_keys, time_range=time_range)
            if self._listing.short:
                self._cursor = Cursor(time_range.ends, _LOWEST_ID, self._listing.order)
                yield self.read_in_order
                return

    def read_in_order(self, limit: int) -> _Rows:
        """Return the next cases by scanning the list in order."""
        return self._run(_select_in_order(self._listing, self._cursor, limit, self._further))

    def read_by_due(self, limit: int) -> _Rows:
        """Return the next open cases, earliest due time first."""
        return self._run(_select_by_due(self._listing, self._cursor, limit, self._further))

    def _read_by_keys(self, limit: int, time_range: TimeRange | None = None) -> _Rows:
        """Return the next matches from the search index, within one time range or all of them.

        The matches are sorted before the join, so that PostgreSQL reads no more cases than the page needs.
        """
        listing = self._listing
        matches = sa.select(words.c.case_id, words.c.reported_at).where(
            has_search_keys(listing, time_range), contains_words(listing)
        )
        if self._cursor is not None:
            matches = matches.where(conditions.follows_cursor(words, listing.order, self._cursor))
        found = matches.order_by(*_list_sort_keys(words, listing)).subquery("found")
        return self._run(
            _select_rows(cases, self._further)
            .join_from(found, cases, cases.c.case_id == found.c.case_id)
            .outerjoin(waits, waits.c.case_id == cases.c.case_id)
            .where(is_visible(listing.seen), conditions.passes_filters(listing, self._cursor))
            .order_by(*_list_sort_keys(found, listing))
            .limit(limit)
        )

    def _list_time_ranges(self) -> list[TimeRange]:
        """Return the time ranges that remain to be searched after the cursor."""
        first, last = self._connection.execute(_FIRST_AND_LAST).one()
        if first is None:
            return []
        here, end = (first, last) if self._ascending else (last, first)
        if self._cursor is not None:
            here = self._cursor.reported_at
        return split_time_ranges(here, end, forth=self._ascending)

    def _run(self, query: Query) -> _Rows:
        return execute_unprepared(self._connection, query).all()


def load_due_times(connection: Connection, case_ids: Sequence[UUID]) -> dict[UUID, datetime]:
    """Return the limit of the present step of each open case that has one."""
    query = (
        sa.select(cases.c.case_id, NEXT_DUE_AT)
        .outerjoin_from(cases, waits, IS_CURRENT_WAIT)
        .where(equals_any(cases.c.case_id, "ids"), IS_OPEN)
    )
    return {case_id: due for case_id, due in connection.execute(query, {"ids": list(case_ids)}) if due}
