"""Query handlers for the table of cases. No query is prepared, because no plan suits every filter."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Expression, Query, bigint, equals_any, execute_unprepared
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid
from contracts.intake.table import GetTablePage, ListExportedCases, ListTicketLabels, TableFilters
from contracts.intake.titles import build_headline
from contracts.intake.views.cases import CasePart
from contracts.intake.views.table import (
    EXPORT_BATCH_SIZE,
    ExportedCase,
    ExportedCases,
    TablePage,
    TableRow,
    TicketLabels,
)
from services.intake.case.access.conditions import is_visible, split_visible
from services.intake.case.access.disclosure import find_any_disclosure, hide_unreadable
from services.intake.case.access.withheld import list_withheld
from services.intake.case.lifecycle.time_limits import CurrentDeadline, get_current_deadline
from services.intake.case.lists.related import add_matches, find_related_cases, read_meaning
from services.intake.case.model import tables as models
from services.intake.case.model.case import Case, copy_fields
from services.intake.case.model.expressions import IS_CURRENT_WAIT, IS_OPEN
from services.intake.case.model.states import SIX_STEPS
from services.intake.case.queries.case_lists import MAX_PAGE_SIZE
from services.intake.case.store import reads
from services.intake.hotline.tickets import tickets
from services.intake.reference.meanings import FIRST_MEANING
from services.intake.reference.regrouping import load_regrouping
from services.intake.reference.repository import CategoryStore, load_own_numbers
from services.intake.reference.values import Category
from services.intake.table.selection import DUE_AT, GROUP_KEYS, Selection, build_selection
from services.visibility import get_visibility

c = models.cases.c
_MAX_LABELS = 100
# Each of the three kinds has an index of its own.
_IS_UNARCHIVED = sa.or_(
    IS_OPEN, sa.and_(c.closed_at.is_not(None), c.archived_at.is_(None)), c.aside_at.is_not(None)
)


class _Shown(NamedTuple):
    """A case without what the caller may not read, and its present deadline."""

    case: Case
    due: CurrentDeadline
    withheld: tuple[CasePart, ...]


class _Page(NamedTuple):
    """The ids of a page, each with whether it is in a rate's numerator, and the size of the whole view."""

    counts: dict[UUID, bool | None]
    total: int


def get_table_page(database: Database, principal: Principal, query: GetTablePage) -> TablePage:
    """Return a page of a view, and its totals. Raises: Forbidden, Invalid."""
    if not 1 <= query.limit <= MAX_PAGE_SIZE or query.offset < 0:
        raise Invalid(f"from 1 to {MAX_PAGE_SIZE}", field="limit")
    with database.snapshot() as connection:
        now = cell_now(connection)
        selection = build_selection(connection, principal, query, now=now)
        counts, total = _read_page(connection, selection, query)
        still_open, late = _count_open_and_late(connection, selection, now=now)
        meaning = read_meaning(connection, selection.listing) if query.related and query.q else None
        related: list[UUID] = []
        if meaning is not None and query.offset + query.limit >= total:
            related = find_related_cases(connection, selection.listing, meaning, selection.scope)
        following = related[max(0, query.offset - total) :][: query.limit - len(counts)]
        shown = list(_load_visible_cases(connection, principal, [*counts, *following]))
    items = tuple(_build_row(each, principal, counts=counts.get(each.case.case_id)) for each in shown)
    if meaning is not None:
        items = tuple(
            add_matches(row, meaning, each.case.report.text, related=row.case_id not in counts)
            for row, each in zip(items, shown, strict=True)
        )
    return TablePage(items=items, total=total, open=still_open, late=late, related=len(related))


def list_case_ids(
    connection: Connection, principal: Principal, filters: TableFilters, *, limit: int
) -> list[UUID]:
    """Return the ids of the first cases of a view, in its order. Raises: Forbidden, Invalid."""
    selection = build_selection(connection, principal, filters, now=cell_now(connection))
    return list(_read_ids(connection, selection, limit=limit, offset=0))


def list_exported_cases(database: Database, principal: Principal, query: ListExportedCases) -> ExportedCases:
    """Return those of the given cases that the caller may see, with their whole text. Raises: Invalid."""
    if len(query.case_ids) > EXPORT_BATCH_SIZE:
        raise Invalid(f"at most {EXPORT_BATCH_SIZE} at a time", field="case_ids")
    with database.reading() as connection:
        shown = list(_load_visible_cases(connection, principal, query.case_ids))
        categories = CategoryStore.find(
            connection, list({each.case.classification.category or "" for each in shown})
        )
        numbers = load_own_numbers(connection)
        now = cell_now(connection)
        streets = load_regrouping(connection).streets
        ticket_fields = _read_tickets(connection, principal, query.case_ids)
    streets = {**streets, **{each: each for each in streets.values()}}
    rows = (_build_exported(each, categories, numbers, now=now) for each in shown)
    return ExportedCases(
        items=tuple(
            replace(row, street=streets.get(row.community), **ticket_fields.get(row.case_id, {}))
            for row in rows
        )
    )


def _read_tickets(
    connection: Connection, principal: Principal, case_ids: Sequence[UUID]
) -> dict[UUID, dict[str, str]]:
    """Return the `city_` fields of the cases that came as tickets."""
    query = sa.select(c.case_id, tickets.c.number, tickets.c.source, tickets.c.kind)
    query = query.join_from(tickets, models.cases, tickets.c.case_id == c.case_id).where(
        equals_any(c.case_id, "case_ids"), is_visible(get_visibility(principal))
    )
    return {
        case_id: {"city_number": number, "city_source": source, "city_kind": kind}
        for case_id, number, source, kind in connection.execute(query, {"case_ids": list(case_ids)})
    }


def list_ticket_labels(database: Database, principal: Principal, _query: ListTicketLabels) -> TicketLabels:
    """Return the commonest sources and kinds of the tickets that the caller sees, as choices for filters."""
    labels = (tickets.c.source, tickets.c.kind)
    query = sa.select(*labels, sa.func.count()).join_from(
        tickets, models.cases, tickets.c.case_id == c.case_id
    )
    query = query.where(is_visible(get_visibility(principal))).group_by(*labels).order_by(*labels)
    sources, kinds = Counter[str](), Counter[str]()
    with database.reading() as connection:
        for source, kind, count in execute_unprepared(connection, query):
            sources[source] += count
            kinds[kind] += count
    return TicketLabels(
        sources=_list_commonest(sources), kinds=_list_commonest(kinds), has_tickets=bool(kinds)
    )


def _list_commonest(labels: Counter[str]) -> tuple[str, ...]:
    return tuple(label for label, _ in labels.most_common(_MAX_LABELS) if label)


def _read_page(connection: Connection, selection: Selection, query: GetTablePage) -> _Page:
    if query.sort in GROUP_KEYS:
        return _read_page_by_groups(connection, selection, query, key=GROUP_KEYS[query.sort])
    total = _count_cases(connection, selection)
    if query.sort in ("due", "step"):
        selection = _skip_old_archived(selection, keep=query.offset + query.limit)
    return _Page(_read_ids(connection, selection, limit=query.limit, offset=query.offset), total)


def _read_page_by_groups(
    connection: Connection, selection: Selection, query: GetTablePage, *, key: Expression
) -> _Page:
    """Count the cases with each value of `key`, and sort only those whose value is on the page."""
    order = (key.desc() if query.descending else key.asc()).nulls_last()
    groups = _select(selection, key, sa.func.count()).group_by(key).order_by(order)
    values, before, total = [], 0, 0
    for value, count in execute_unprepared(connection, groups):
        if total + count <= query.offset:
            before += count
        elif total < query.offset + query.limit:
            values.append(value)
        total += count
    if not values:
        return _Page({}, total)
    # With `=`, PostgreSQL knows that the key orders nothing, and reads the newest cases from their index.
    is_one = len(values) == 1 and values[0] is not None
    is_on_page = key == values[0] if is_one else sa.or_(equals_any(key, values), key.is_(None))
    narrowed = selection._replace(condition=sa.and_(selection.condition, is_on_page))
    return _Page(_read_ids(connection, narrowed, limit=query.limit, offset=query.offset - before), total)


def _skip_old_archived(selection: Selection, *, keep: int) -> Selection:
    """Narrow a view to its unarchived cases and the `keep` newest archived ones.

    No index covers the state or the due time. But all archived cases have the same state and due time, so
    only the newest of them can be on a page that is sorted by one of these columns.
    """
    unarchived = sa.select(c.case_id).where(_IS_UNARCHIVED)
    archived = _select(selection, c.case_id).where(~_IS_UNARCHIVED)
    newest = archived.order_by(c.reported_at.desc(), c.case_id.desc()).limit(bigint(keep))
    candidates = sa.union_all(unarchived.correlate(None), newest.correlate(None))
    return selection._replace(condition=sa.and_(selection.condition, c.case_id.in_(candidates)))


def _read_ids(
    connection: Connection, selection: Selection, *, limit: int, offset: int
) -> dict[UUID, bool | None]:
    """Return the ids of a page in order, each with whether it is in a rate's numerator."""
    tables = _join_waits_if_used(selection, *selection.order)
    query = sa.select(c.case_id, selection.counts).select_from(tables).order_by(*selection.order)
    query = (
        query.where(is_visible(selection.listing.seen), selection.condition)
        .limit(limit)
        .offset(bigint(offset))
    )
    return {row[0]: row[1] for row in execute_unprepared(connection, query)}


def _count_cases(connection: Connection, selection: Selection) -> int:
    """Count the cases of a view. Each visibility condition gets a subquery, which scans its own index."""
    ids = sa.select(c.case_id).select_from(_join_waits_if_used(selection)).where(selection.condition)
    found = sa.union(*map(ids.where, split_visible(selection.listing.seen))).subquery("found")
    return int(execute_unprepared(connection, sa.select(sa.func.count()).select_from(found)).scalar_one())


def _count_open_and_late(connection: Connection, selection: Selection, *, now: datetime) -> tuple[int, int]:
    """Count a view's open and late cases. Open cases have their own index, and only they need time limits."""
    query = _select(selection, sa.func.count(), sa.func.count().filter(now > DUE_AT)).where(IS_OPEN)
    still_open, late = execute_unprepared(connection, query).one()
    return still_open, late


def _select(selection: Selection, *columns: Expression) -> Query:
    """Select columns from the cases of a view."""
    query = sa.select(*columns).select_from(_join_waits_if_used(selection, *columns))
    return query.where(is_visible(selection.listing.seen), selection.condition)


def _join_waits_if_used(selection: Selection, *expressions: Expression) -> sa.FromClause:
    """Return the tables of a view, joined with the time limits only if the condition or expressions use them.

    An index alone can count or sort the cases. Joining the time limits prevents that, even if they are
    unused.
    """
    is_used = models.waits in sa.select(selection.condition, *expressions).columns_clause_froms
    return selection.tables.outerjoin(models.waits, IS_CURRENT_WAIT) if is_used else selection.tables


def _load_visible_cases(
    connection: Connection, principal: Principal, case_ids: Sequence[UUID]
) -> Iterator[_Shown]:
    """Yield the cases that the caller may see, in the given order."""
    cases, waits = reads.find_cases_and_waits(connection, case_ids)
    supported = reads.filter_supported(connection, principal.account, case_ids)
    for case in (cases[each] for each in case_ids if each in cases):
        if disclosure := find_any_disclosure(principal, case, supports=case.case_id in supported):
            wait = waits.get(case.case_id)
            due = get_current_deadline(
                case.state, wait, due_at=case.work.due_at, provisional=case.work.due_provisional
            )
            yield _Shown(hide_unreadable(case, disclosure), due, list_withheld(case, disclosure))


def _build_row(shown: _Shown, principal: Principal, *, counts: bool | None) -> TableRow:
    case = shown.case
    derived: dict[str, Any] = {
        "step": SIX_STEPS[case.state],
        "attempts": len(case.work.attempts),
        "excerpt": build_headline(case.report.text),
        "address": case.place.address or None,
        "mine": case.is_reported_by(principal.account),
        "counts": counts,
        "city_due_at": case.work.city_due_at or UNSET,
        "is_incident": case.is_incident or UNSET,
    }
    return TableRow(**_collect_fields(TableRow, shown) | derived)


def _build_exported(
    shown: _Shown, categories: Mapping[str, Category], numbers: Mapping[str, str], *, now: datetime
) -> ExportedCase:
    """Return a case as a row of an export. `numbers` has the district's own numbers for places and units."""
    row = ExportedCase(**_collect_fields(ExportedCase, shown))
    category = categories.get(row.category or "")
    # Today's groups do not apply to a case from a time when its category's code meant something else.
    meaning = row.meaning or FIRST_MEANING
    groups = category.groups if category and category.traits.meaning == meaning else ()
    group = groups[0] if groups else None
    subgroup = groups[1] if len(groups) > 1 else None
    return replace(
        row,
        step=SIX_STEPS[shown.case.state],
        late=row.due_at is not None and row.due_at < now,
        category_group=group,
        category_subgroup=subgroup,
        community_number=numbers.get(row.community),
        grid_number=numbers.get(row.grid),
        lead_number=numbers.get(row.lead or ""),
        withheld_parts=shown.withheld,
    )


def _collect_fields(view: type[TableRow | ExportedCase], shown: _Shown) -> dict[str, Any]:
    """Return the fields that a view shares with a case and its deadline."""
    due, names = shown.due._asdict(), view.__struct_fields__
    of_case = copy_fields(shown.case, names)
    return of_case | {name: value for name, value in due.items() if name in names}


QUERIES = (
    answer(GetTablePage, get_table_page),
    answer(ListTicketLabels, list_ticket_labels),
    answer(ListExportedCases, list_exported_cases),
)
