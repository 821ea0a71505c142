"""Query handlers for the table of cases."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple
from uuid import UUID

from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid
from contracts.intake.table import GetTablePage, ListExportedCases, ListTableIds
from contracts.intake.views.table import (
    EXPORT_BATCH_SIZE,
    MAX_EXPORTED_CASES,
    ExportedCase,
    ExportedCases,
    TableIds,
    TablePage,
    TableRow,
)
from contracts.limits import EXCERPT_CHARACTERS
from services.intake.case import reads
from services.intake.case.case import Case
from services.intake.case.disclosure import (
    OF_OTHER_RESIDENTS,
    department_disclosure,
    disclosure_for,
    visible_copy,
)
from services.intake.case.lists.related import read_meaning, related_cases, with_matches
from services.intake.case.queries import LIMIT_MAX
from services.intake.case.repository import WaitStore
from services.intake.case.states import SIX_STEPS
from services.intake.case.time_limits import CurrentDeadline, current_deadline
from services.intake.table.selection import GROUP_KEYS, LATE, OPEN, WAITS, Selection, selection_of

_IDS = """
SELECT c.case_id, {counts} FROM {tables} {needed_waits} WHERE ({visible}) AND {condition}
ORDER BY {order} LIMIT %(limit)s OFFSET %(offset)s
"""
# Each of the three kinds has an index of its own.
_UNARCHIVED = f"{OPEN} OR (c.closed_at IS NOT NULL AND c.archived_at IS NULL) OR c.aside_at IS NOT NULL"
# No index has the state or the due time. But archived cases are all alike in both, so only the newest of them
# can be on the page.
_IDS_BY_PROGRESS = f"""
SELECT c.case_id, {{counts}} FROM {{tables}} {{waits}} WHERE ({{visible}}) AND {{condition}}
AND c.case_id IN (
    SELECT c.case_id FROM cases AS c WHERE {_UNARCHIVED} UNION ALL (
        SELECT c.case_id FROM {{tables}} {{waits}}
        WHERE ({{visible}}) AND {{condition}} AND NOT ({_UNARCHIVED})
        ORDER BY c.reported_at DESC, c.case_id DESC LIMIT %(limit)s::bigint + %(offset)s
    )
) ORDER BY {{order}} LIMIT %(limit)s OFFSET %(offset)s
"""  # noqa: S608 - our own words
_GROUPS = """
SELECT {key}, count(*) FROM {{tables}} {{needed_waits}} WHERE ({{visible}}) AND {{condition}}
GROUP BY 1 ORDER BY 1 {way} NULLS LAST
"""
_TOTAL = "SELECT count(*) FROM ({branches}) AS found"
# Counted apart: the open cases have an index of their own, and only they need their time limits.
_OPEN_TOTALS = f"""
SELECT count(*), count(*) FILTER (WHERE {LATE})
FROM {{tables}} {{waits}} WHERE ({{visible}}) AND {{condition}} AND {OPEN}
"""  # noqa: S608 - our own words
_BRANCH = "SELECT c.case_id FROM {tables} WHERE {whose} AND {condition}"


class _Shown(NamedTuple):
    """A case without what the caller may not read, and its present deadline."""

    case: Case
    due: CurrentDeadline


class _Page(NamedTuple):
    """The ids of a page, each with whether it is in a rate's numerator, and the size of the whole view."""

    counts: dict[UUID, bool | None]
    total: int


def table_page(database: Database, principal: Principal, query: GetTablePage) -> TablePage:
    """Return a page of a view, and its totals. Raises: Forbidden, Invalid."""
    if not 1 <= query.limit <= LIMIT_MAX or query.offset < 0:
        raise Invalid(f"from 1 to {LIMIT_MAX}", field="limit")
    with database.snapshot() as connection:
        selection = selection_of(connection, principal, query, now=cell_now(connection))
        counts, total = _page(connection, selection, query)
        ((still_open, late),) = _read(connection, _OPEN_TOTALS, selection)
        meaning = read_meaning(connection, selection.listing) if query.related and query.q else None
        related: list[UUID] = []
        if meaning is not None and query.offset + query.limit >= total:
            related = related_cases(connection, selection.listing, meaning, selection.scope)
        following = related[max(0, query.offset - total) :][: query.limit - len(counts)]
        shown = list(_shown_cases(connection, principal, [*counts, *following]))
    items = tuple(_table_row(each, principal, counts=counts.get(each.case.case_id)) for each in shown)
    if meaning is not None:
        items = tuple(
            with_matches(row, meaning, each.case.text, related=row.case_id not in counts)
            for row, each in zip(items, shown, strict=True)
        )
    return TablePage(items=items, total=total, open=still_open, late=late, related=len(related))


def table_ids(database: Database, principal: Principal, query: ListTableIds) -> TableIds:
    """Return the ids of a whole view, so that its export neither repeats nor misses a case that moves.

    Raises: Forbidden, Invalid.
    """
    with database.reading() as connection:
        selection = selection_of(connection, principal, query, now=cell_now(connection))
        rows = _read(connection, _IDS, selection, limit=MAX_EXPORTED_CASES + 1, offset=0)
    case_ids = tuple(row[0] for row in rows[:MAX_EXPORTED_CASES])
    return TableIds(case_ids=case_ids, complete=len(rows) <= MAX_EXPORTED_CASES)


def exported_cases(database: Database, principal: Principal, query: ListExportedCases) -> ExportedCases:
    """Return those of the given cases that the caller may see, with their whole text. Raises: Invalid."""
    if len(query.case_ids) > EXPORT_BATCH_SIZE:
        raise Invalid(f"at most {EXPORT_BATCH_SIZE} at a time", field="case_ids")
    with database.reading() as connection:
        shown = list(_shown_cases(connection, principal, query.case_ids))
    return ExportedCases(items=tuple(ExportedCase(**_fields(ExportedCase, each)) for each in shown))


def _page(connection: Connection, selection: Selection, query: GetTablePage) -> _Page:
    if query.sort in GROUP_KEYS:
        return _page_of_groups(connection, selection, query, key=GROUP_KEYS[query.sort])
    statement = _IDS_BY_PROGRESS if query.sort in ("due", "step") else _IDS
    ((total,),) = _read(connection, _TOTAL, selection)
    return _Page(dict(_read(connection, statement, selection, limit=query.limit, offset=query.offset)), total)


def _page_of_groups(connection: Connection, selection: Selection, query: GetTablePage, *, key: str) -> _Page:
    """Count the cases with each value of `key`, and sort only those whose value is on the page."""
    groups = _GROUPS.format(key=key, way="DESC" if query.descending else "ASC")
    values, before, total = [], 0, 0
    for value, count in _read(connection, groups, selection):
        if total + count <= query.offset:
            before += count
        elif total < query.offset + query.limit:
            values.append(value)
        total += count
    if not values:
        return _Page({}, total)
    # With `=`, PostgreSQL knows that the key orders nothing, and reads the newest cases from their index.
    is_one = len(values) == 1 and values[0] is not None
    term = f"{key} = %(first)s" if is_one else f"({key} = ANY(%(values)s::text[]) OR {key} IS NULL)"
    narrowed = selection._replace(
        condition=f"{selection.condition} AND {term}",
        parameters=selection.parameters | {"first": values[0], "values": values},
    )
    return _Page(
        dict(_read(connection, _IDS, narrowed, limit=query.limit, offset=query.offset - before)), total
    )


def _read(connection: Connection, statement: str, selection: Selection, **page: int) -> list[Any]:
    # An index alone can count or sort the cases, unless the time limits are joined, even without being used.
    tables = selection.tables + (WAITS if "wait." in selection.condition else "")
    branches = (
        _BRANCH.format(tables=tables, whose=each, condition=selection.condition) for each in selection.whose
    )
    sql = statement.format(
        **selection._asdict(),
        waits=WAITS,
        needed_waits=WAITS if "wait." in selection.condition + selection.order else "",
        visible=" OR ".join(selection.whose),
        branches=" UNION ".join(branches),
    )
    # Not prepared: no plan suits every filter.
    return direct.rows(connection, sql, selection.parameters | page, prepare=False)


def _shown_cases(connection: Connection, principal: Principal, case_ids: Sequence[UUID]) -> Iterator[_Shown]:
    """Yield the cases that the caller may see, in the given order."""
    cases, waits = reads.cases_of(connection, case_ids), WaitStore.find(connection, case_ids)
    supported = reads.supported_by(connection, principal.account, case_ids)
    for case in (cases[each] for each in case_ids if each in cases):
        disclosure = disclosure_for(principal, case) or department_disclosure(principal, case)
        if disclosure is not None or case.case_id in supported:
            wait = waits.get(case.case_id)
            due = current_deadline(case.state, wait, due_at=case.due_at, provisional=case.due_provisional)
            yield _Shown(visible_copy(case, disclosure or OF_OTHER_RESIDENTS), due)


def _table_row(shown: _Shown, principal: Principal, *, counts: bool | None) -> TableRow:
    case = shown.case
    derived: dict[str, Any] = {
        "step": SIX_STEPS[case.state],
        "attempts": len(case.attempts),
        "excerpt": case.text[:EXCERPT_CHARACTERS],
        "address": case.address or None,
        "mine": case.is_reported_by(principal.account),
        "counts": counts,
    }
    return TableRow(**_fields(TableRow, shown) | derived)


def _fields(view: type[TableRow | ExportedCase], shown: _Shown) -> dict[str, Any]:
    """Return the fields that a view shares with a case and its deadline."""
    due, names = shown.due._asdict(), view.__struct_fields__
    of_case = {name: getattr(shown.case, name) for name in names if hasattr(Case, name)}
    return of_case | {name: value for name, value in due.items() if name in names}


QUERIES = (
    answer(GetTablePage, table_page),
    answer(ListTableIds, table_ids),
    answer(ListExportedCases, exported_cases),
)
