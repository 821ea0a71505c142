"""SQL for case lists and searches.

A list scans an index from one end and stops when the page is full. A search looks up the keys of its words,
nearest months first: a frequent word fills the page there, and a rare word matches few cases in the remaining
months. Both are fast regardless of the planner's statistics.

Statements are not prepared, because a generic plan would be wrong for the largest community.
"""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data import direct
from contracts.intake.views.cases import CaseSummary, PageOrder
from services.intake.case.lists import conditions
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.filters import Cursor
from services.intake.case.search.tags import TimeRange, time_ranges
from services.intake.case.states import SIX_STEPS, State
from services.intake.case.time_limits import DUE_BY_DEPARTMENT, Wait, current_deadline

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
    "alarm",
)
_DUE = ("due_at", "due_provisional")
_WAIT = Wait.__struct_fields__
_LEAST = UUID(int=0)

# Each relation that gives visibility has an index of its own: the database would filter the whole list.
_BRANCH = """(
    SELECT {columns} FROM cases AS c {words} WHERE {whose} AND {passing} AND {held}
    ORDER BY c.reported_at {way}, c.case_id {way} LIMIT %(limit)s
)"""
_LIST = """
SELECT {shown} FROM (
    SELECT DISTINCT ON (c.reported_at, c.case_id) {columns} FROM ({branches}) AS c
    ORDER BY c.reported_at {way}, c.case_id {way} LIMIT %(limit)s
) AS c LEFT JOIN case_wait AS wait ON wait.case_id = c.case_id
ORDER BY c.reported_at {way}, c.case_id {way}
"""
# Sorted before it is joined: the database reads no more rows of cases than the page needs.
_SEARCH = """
SELECT {shown} FROM (
    SELECT w.case_id, w.reported_at FROM case_words AS w WHERE ({keyed}) AND {held} AND {beyond}
    ORDER BY w.reported_at {way}, w.case_id {way}
) AS w JOIN cases AS c ON c.case_id = w.case_id LEFT JOIN case_wait AS wait ON wait.case_id = c.case_id
WHERE ({whose}) AND {passing}
ORDER BY w.reported_at {way}, w.case_id {way} LIMIT %(limit)s
"""
# Only of what is still open, which is never much: its indexes lead to it, and it is sorted then.
_BY_DUE = f"""
SELECT {{shown}} FROM cases AS c {{words}}
LEFT JOIN case_wait AS wait ON wait.case_id = c.case_id AND wait.state = c.state
WHERE ({{whose}}) AND {{passing}} AND {{held}} ORDER BY {conditions.BY_DUE} LIMIT %(limit)s
"""  # noqa: S608 - our own words
_BY_IDS = """
SELECT {shown} FROM cases AS c LEFT JOIN case_wait AS wait ON wait.case_id = c.case_id
WHERE c.case_id = ANY(%(ids)s::uuid[]) ORDER BY array_position(%(ids)s::uuid[], c.case_id)
"""
_WORDS = "JOIN case_words AS w ON w.case_id = c.case_id"
_ENDS = "SELECT min(reported_at), max(reported_at) FROM cases"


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
        return [page.to_list_row(row) for row in page.by_due(limit)]
    if listing.filters.sought is None:
        return [page.to_list_row(row) for row in page.in_order(limit)]
    found: list[tuple[Any, ...]] = []
    for rows_of in page.search_queries():
        found += rows_of(limit - len(found))
        if len(found) == limit:
            break
    return [page.to_list_row(row) for row in found]


def read_cases(connection: Connection, listing: Listing, case_ids: list[UUID]) -> list[ListRow]:
    """Return cases that are known to belong to a list, in the given order."""
    page = _PageReader(connection, listing, None, ())
    return [page.to_list_row(row) for row in page.by_ids(case_ids)]


def condition_parts(listing: Listing, behind: Cursor | None) -> dict[str, str]:
    """Return the SQL fragments for a list's filters and search words, by placeholder name."""
    searching = listing.filters.sought is not None
    return {
        "words": _WORDS if searching else "",
        "held": conditions.words_condition(listing) if searching else "true",
        "passing": conditions.filter_condition(listing, behind),
    }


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
        self._parts = {"way": "ASC" if self._ascending else "DESC"}
        self._parameters = conditions.sql_parameters(listing)

    def search_queries(self) -> Iterator[Callable[[int], list[tuple[Any, ...]]]]:
        """Yield the queries of a search, to be run in turn until the page is full."""
        if self._listing.narrow:
            yield self.by_keys
            return
        for time_range in self._time_ranges():
            yield partial(self.by_keys, time_range=time_range)
            if self._listing.short:
                self._cursor = Cursor(time_range.ends, _LEAST, self._listing.order)
                yield self.in_order
                return

    def in_order(self, limit: int) -> list[tuple[Any, ...]]:
        """Return the next cases by scanning the list in order."""
        columns = ", ".join(f"c.{name}" for name in (*_SUMMARY, *_DUE, "attempts", *self._further))
        parts = {"columns": columns, **self._conditions(), **self._parts}
        branches = [
            _BRANCH.format(whose=whose, **parts) for whose in conditions.visibility_conditions(self._listing)
        ]
        listed = {"columns": columns, "branches": " UNION ALL ".join(branches)}
        return self._run(_LIST, listed, {"limit": limit})

    def by_due(self, limit: int) -> list[tuple[Any, ...]]:
        """Return the next open cases, earliest due time first."""
        parts = {"whose": " OR ".join(conditions.visibility_conditions(self._listing)), **self._conditions()}
        return self._run(_BY_DUE, parts, {"limit": limit, "due_by_department": list(DUE_BY_DEPARTMENT)})

    def by_ids(self, case_ids: list[UUID]) -> list[tuple[Any, ...]]:
        """Return the given cases."""
        return self._run(_BY_IDS, {}, {"ids": case_ids})

    def _conditions(self) -> dict[str, str]:
        return condition_parts(self._listing, self._cursor)

    def by_keys(self, limit: int, time_range: TimeRange | None = None) -> list[tuple[Any, ...]]:
        """Return the next matches from the search index, within one time range or all of them."""
        parts = {
            "whose": " OR ".join(conditions.visibility_conditions(self._listing)),
            "passing": conditions.filter_condition(self._listing, self._cursor),
            "keyed": conditions.keys_condition(self._listing, within=time_range is not None),
            "held": conditions.words_condition(self._listing),
            "beyond": "true" if self._cursor is None else conditions.after_cursor("w", self._listing),
        }
        tags = [] if time_range is None else time_range.tags
        return self._run(_SEARCH, parts, {"stretch": tags, "limit": limit})

    def _time_ranges(self) -> list[TimeRange]:
        """Return the time ranges that remain to be searched after the cursor."""
        ((first, last),) = direct.rows(self._connection, _ENDS, {})
        if first is None:
            return []
        here, end = (first, last) if self._ascending else (last, first)
        if self._cursor is not None:
            here = self._cursor.reported_at
        return time_ranges(here, end, forth=self._ascending)

    def to_list_row(self, row: tuple[Any, ...]) -> ListRow:
        """Convert a database row to a list row."""
        params = dict(zip(_SUMMARY, row, strict=False))
        due_at, provisional, attempts, *rest = row[len(_SUMMARY) :]
        state = State(params["state"])
        limits = dict(zip(_WAIT, rest, strict=False))
        wait = None if limits["case_id"] is None else msgspec.convert(limits, Wait)
        due = current_deadline(state, wait, due_at=due_at, provisional=provisional)
        alarm = params.pop("alarm") or {}
        if params["danger"]:
            params |= {"certain": not alarm.get("possible"), "danger_denied": alarm.get("denied", False)}
        summary = CaseSummary(**params, step=SIX_STEPS[state], attempts=attempts, **due._asdict())
        return ListRow(summary, tuple(rest[len(_WAIT) :]))

    def _run(self, statement: str, parts: dict[str, str], params: dict[str, Any]) -> list[tuple[Any, ...]]:
        """Fill in the placeholders of an SQL template, execute it, and return the rows."""
        of_case = [f"c.{name}" for name in (*_SUMMARY, *_DUE)]
        of_wait = [f"wait.{name}" for name in _WAIT]
        further = [f"c.{name}" for name in self._further]
        shown = ", ".join((*of_case, "jsonb_array_length(c.attempts)", *of_wait, *further))
        sql = statement.format(shown=shown, **parts, **self._parts)
        place = conditions.cursor_parameters(self._cursor)
        return direct.rows(self._connection, sql, {**self._parameters, **place, **params}, prepare=False)
