"""Turns the filters of the table into SQL."""

from datetime import datetime, timedelta
from typing import NamedTuple

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.sql import Condition, Expression, equals_any, inline
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.intake.queries import GetWorkload, ListCases
from contracts.intake.table import TableFilters
from contracts.intake.views.cases import PageOrder
from services.intake.case.access.authority import get_location_visibility
from services.intake.case.access.conditions import is_visible
from services.intake.case.lists import conditions
from services.intake.case.lists.category_groups import expand_group
from services.intake.case.lists.filters import parse_filters
from services.intake.case.lists.listing import Listing
from services.intake.case.lists.related import Scope
from services.intake.case.lists.search_conditions import IS_INDEX_ROW, contains_words, has_search_keys
from services.intake.case.model.expressions import IS_CURRENT_WAIT, IS_DUE_BY_DEPARTMENT, IS_OPEN, NEXT_DUE_AT
from services.intake.case.model.states import SIX_STEPS
from services.intake.case.model.tables import cases, waits, words
from services.intake.case.model.validation import clean_text
from services.intake.case.queries import workload
from services.intake.figures import models as figures
from services.intake.figures.groups import get_own_unit
from services.intake.figures.queries import build_figure_condition
from services.intake.hotline.tickets import tickets
from services.intake.reference.regrouping import load_regrouping
from services.visibility import Visibility, get_visibility

c = cases.c
# The same as in the overview, so that its numbers and the table agree.
DUE_AT = sa.case((IS_DUE_BY_DEPARTMENT, c.due_at), else_=waits.c.due_at)
_STATES_IN_ORDER = sorted(SIX_STEPS, key=lambda state: SIX_STEPS[state] or len(SIX_STEPS))
# The last states come first, because most cases are in them.
_STATE_RANKS = [(inline(state), inline(rank)) for rank, state in enumerate(_STATES_IN_ORDER)][::-1]
# Only these may be null; `NULLS LAST` on any other key would keep PostgreSQL from using its index.
_SORT_KEYS: dict[str, tuple[Expression, ...]] = {
    "reported": (),
    "due": (NEXT_DUE_AT,),
    "department": (c.lead.collate("C"),),
    "place": (c.community.collate("C"), c.grid.collate("C")),
    "category": (c.category.collate("C"),),
    "step": (sa.case(*_STATE_RANKS, value=c.state),),
}
# The columns with few values, and the key by which each is sorted first.
GROUP_KEYS = {column: _SORT_KEYS[column][0] for column in ("department", "place", "category")}
_AS_IN_LISTS = (
    *("q", "state", "category", "street", "community", "ever_in", "grid", "lead"),
    *("since", "until", "handed_over", "archivable", "without_private"),
)


class Selection(NamedTuple):
    """The parts of a query that reads a view of the table.

    `tables` lack the time limits, which are joined only if needed. `condition` lacks the visibility of the
    `listing`. `counts` says whether a case is in a rate's numerator.
    """

    tables: sa.FromClause
    condition: Condition
    order: list[Expression]
    counts: Expression
    listing: Listing
    scope: Scope


def build_selection(
    connection: Connection, principal: Principal, query: TableFilters, *, now: datetime
) -> Selection:
    """Return the SQL for the cases of a view that the caller may see. Raises: Forbidden, Invalid."""
    community = query.group if query.scope == "community" and not query.work else None
    is_own_area = query.scope in {"street", "community"} and query.group in principal.area and not query.work
    is_own_unit = query.scope == "unit" and query.group == (get_own_unit(principal) or "") and not query.work
    is_own = is_own_area or is_own_unit
    if (query.figure or query.work) and not (is_own or get_visibility(principal).covers(community)):
        raise Forbidden
    listing = expand_group(connection, _build_listing(principal, query))
    tables: sa.FromClause = cases
    counts: Expression = sa.null()
    terms = [conditions.passes_filters(listing), *_list_progress_conditions(query, now=now)]
    if of_ticket := _list_ticket_conditions(query):
        terms.append(c.case_id.in_(sa.select(tickets.c.case_id).where(*of_ticket)))
    if query.figure is not None:
        tables = tables.join(figures.cases, figures.cases.c.case_id == c.case_id)
        figure = build_figure_condition(connection, query, query.figure, now=now)
        terms.append(figure.condition)
        counts = figure.counts if figure.is_rate else counts
        if query.counts is not None:
            terms.append(figure.counts if query.counts else ~figure.counts)
    if query.work is not None:
        period = GetWorkload(since=query.since, until=query.until)
        terms.append(workload.build_count_condition(connection, query.work, period, lead=query.lead, now=now))
        if query.community is not None:
            terms.append(load_regrouping(connection).counts_for(c.case_id, query.community))
    scope = Scope(sa.and_(is_visible(listing.seen), *terms), tables.outerjoin(waits, IS_CURRENT_WAIT))
    if query.q is not None:
        tables = tables.join(words, IS_INDEX_ROW)
        terms += [has_search_keys(listing), contains_words(listing)]
    return Selection(tables, sa.and_(*terms), _list_sort_keys(query), counts, listing, scope)


def _build_listing(principal: Principal, query: TableFilters) -> Listing:
    params = {name: getattr(query, name) for name in _AS_IN_LISTS}
    # A workload count applies the period, the lead and the community in its own way.
    if query.work is not None:
        params |= {"since": None, "until": None, "lead": None, "community": None}
    filters = replace(parse_filters(principal, ListCases(**params)), unfinished=query.open)
    visibility = get_visibility(principal)
    places = get_location_visibility(principal)
    if _is_department_alone(visibility):
        # Who handles a case may know its address.
        visibility = replace(visibility, reporter_id=None)
        places = replace(places, district=True)
    return Listing(visibility=visibility, places=places, filters=filters, order=PageOrder.NEWEST)


def _is_department_alone(visibility: Visibility) -> bool:
    is_staff = visibility.district or visibility.community or visibility.grids or visibility.calls
    return visibility.department is not None and not is_staff


def _list_progress_conditions(query: TableFilters, *, now: datetime) -> list[Condition]:
    """Return the conditions on a case's step, its due time and the department that has it."""
    terms = []
    if query.step is not None:
        terms.append(equals_any(c.state, (state for state, step in SIX_STEPS.items() if step == query.step)))
    if query.department is not None:
        terms += [IS_OPEN, c.lead == query.department, equals_any(c.state, workload.WITH_A_DEPARTMENT)]
    if query.due == "late":
        terms += [IS_OPEN, now > DUE_AT]
    elif query.due == "today":
        terms += [IS_OPEN, now <= DUE_AT, get_day_start(to_local_day(now) + timedelta(days=1)) > DUE_AT]
    elif query.due is not None:
        raise Invalid("not one of the choices", field="due")
    return terms


def _list_ticket_conditions(query: TableFilters) -> list[Condition]:
    """Return the conditions for the filters on a case's 12345 ticket: its source, kind and day of receipt."""
    labels = ((tickets.c.source, query.source), (tickets.c.kind, query.ticket_kind))
    terms = [column == clean_text(label, column.name) for column, label in labels if label is not None]
    if query.received_since is not None:
        terms.append(tickets.c.received_at >= get_day_start(query.received_since))
    if query.received_until is not None:
        terms.append(tickets.c.received_at < get_day_start(query.received_until))
    return terms


def _list_sort_keys(query: TableFilters) -> list[Expression]:
    """Return the sort keys; cases that are equal in the chosen column stand newest first."""
    if query.sort is not None and query.sort not in _SORT_KEYS:
        raise Invalid("not one of the choices", field="sort")
    way = sa.desc if query.descending else sa.asc
    by_time = way if query.sort == "reported" else sa.desc
    keys = [way(key).nulls_last() for key in _SORT_KEYS[query.sort or "reported"]]
    return [*keys, by_time(c.reported_at), by_time(c.case_id)]
