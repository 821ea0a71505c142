"""Turns the filters of the table into SQL; `c` is the case, and `wait` the time limit of its state."""

from datetime import datetime, timedelta
from typing import Any, NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.local_time import first_moment, local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.intake.queries import GetWorkload, ListCases, ListFigureCases
from contracts.intake.table import TableQuery
from contracts.intake.views.cases import PageOrder
from services.intake.case.authority import Visibility, location_visibility, visibility_of
from services.intake.case.lists import conditions, workload
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.filters import parse_filters
from services.intake.case.lists.related import Scope
from services.intake.case.states import SIX_STEPS
from services.intake.case.time_limits import DUE_BY_DEPARTMENT
from services.intake.figures.queries import figure_condition

OPEN = "c.closed_at IS NULL AND c.aside_at IS NULL"
# As the overview has it, so that its numbers and the table agree.
_DUE_AT = "CASE WHEN c.state = ANY(%(running)s) THEN c.due_at ELSE wait.due_at END"
LATE = f"{_DUE_AT} < %(now)s"
_DUE = {"late": LATE, "today": f"{_DUE_AT} >= %(now)s AND {_DUE_AT} < %(tomorrow)s"}
WAITS = " LEFT JOIN case_wait AS wait ON wait.case_id = c.case_id AND wait.state = c.state"
_WORDS = " JOIN case_words AS w ON w.case_id = c.case_id"
_FIGURES = " JOIN figure_case AS f ON f.case_id = c.case_id"
# The condition on the empty list is that of the index, which has the few cases with co-handlers.
_CO_HANDLED = "(c.co_handlers <> '[]' AND c.co_handlers ? %(visibility_department)s)"
_STATES_IN_ORDER = sorted(SIX_STEPS, key=lambda state: SIX_STEPS[state] or len(SIX_STEPS))
_RANKS = [f"WHEN '{state}' THEN {rank}" for rank, state in enumerate(_STATES_IN_ORDER)]
# Only these may be null; `NULLS LAST` on any other key would keep PostgreSQL from using its index.
_SORT_KEYS = {
    "reported": (),
    "due": ("coalesce(wait.due_at, CASE WHEN c.state = ANY(%(running)s) THEN c.due_at END)",),
    "department": ('c.lead COLLATE "C"',),
    "place": ('c.community COLLATE "C"', 'c.grid COLLATE "C"'),
    "category": ('c.category COLLATE "C"',),
    "step": (f"CASE c.state {' '.join(reversed(_RANKS))} END",),
}
# The columns with few values, and the key by which each is sorted first.
GROUP_KEYS = {column: _SORT_KEYS[column][0] for column in ("department", "place", "category")}
_AS_IN_LISTS = (
    *("q", "state", "category", "street", "community", "ever_in", "grid", "lead"),
    *("since", "until", "handed_over", "archivable"),
)


class Selection(NamedTuple):
    """The parts of a statement that reads a view; `tables` are without `WAITS`.

    Any one of `whose` makes a case visible. `counts` says whether a case is in a rate's numerator.
    """

    tables: str
    whose: list[str]
    condition: str
    order: str
    counts: str
    parameters: dict[str, Any]
    listing: Listing
    scope: Scope


def selection_of(
    connection: Connection, principal: Principal, query: TableQuery[Any], *, now: datetime
) -> Selection:
    """Return the SQL for the cases of a view that the caller may see. Raises: Forbidden, Invalid."""
    if (query.figure or query.work) and not visibility_of(principal).district:
        raise Forbidden
    listing = _listing_of(principal, query)
    joins, counts = "", "NULL"
    terms = [conditions.filter_condition(listing, None), *_standing_conditions(query)]
    parameters = conditions.sql_parameters(listing) | _standing_parameters(query, now=now)
    if query.figure is not None:
        joins += _FIGURES
        figure = figure_condition(_figure_query(query, query.figure), today=local_day(now))
        terms.append(figure.condition)
        parameters |= figure.parameters
        counts = figure.counts if figure.is_rate else counts
        if query.counts is not None:
            terms.append(figure.counts if query.counts else f"NOT {figure.counts}")
    if query.work is not None:
        period = GetWorkload(since=query.since, until=query.until)
        term, its_parameters = workload.condition_of(connection, query.work, period, lead=query.lead, now=now)
        terms.append(term)
        parameters |= its_parameters
    condition = " AND ".join(f"({term})" for term in terms)
    whose = _visible(listing)
    scope = Scope(f"({' OR '.join(whose)}) AND {condition}", parameters, joins + WAITS)
    if query.q is not None:
        joins += _WORDS
        keyed, held = conditions.keys_condition(listing, within=False), conditions.words_condition(listing)
        condition += f" AND ({keyed}) AND ({held})"
    return Selection(
        f"cases AS c{joins}", whose, condition, _order(query), counts, parameters, listing, scope
    )


def _listing_of(principal: Principal, query: TableQuery[Any]) -> Listing:
    given = {name: getattr(query, name) for name in _AS_IN_LISTS}
    # A number of a report has its own idea of a period, and of who led a case at its end.
    if query.work is not None:
        given |= {"since": None, "until": None, "lead": None}
    filters = replace(parse_filters(principal, ListCases(**given)), unfinished=query.open)
    visibility, places = visibility_of(principal), location_visibility(principal)
    if _is_department_alone(visibility):
        # Who handles a case may know its address.
        visibility = replace(visibility, reporter_id=None)
        places = replace(places, district=True)
    return Listing(visibility=visibility, places=places, filters=filters, order=PageOrder.NEWEST)


def _is_department_alone(visibility: Visibility) -> bool:
    is_staff = visibility.district or visibility.community or visibility.grids or visibility.calls
    return visibility.department is not None and not is_staff


def _visible(listing: Listing) -> list[str]:
    co_handled = [_CO_HANDLED] if listing.seen.department and not listing.seen.district else []
    return [*conditions.visibility_conditions(listing), *co_handled]


def _standing_conditions(query: TableQuery[Any]) -> list[str]:
    """Return the conditions on a case's step, its due time and the department that has it."""
    terms = []
    if query.step is not None:
        terms.append("c.state = ANY(%(at_step)s)")
    if query.department is not None:
        terms += [OPEN, "c.lead = %(department)s AND c.state = ANY(%(with_department)s)"]
    if query.due is not None:
        if query.due not in _DUE:
            raise Invalid("not one of the choices", field="due")
        terms += [OPEN, _DUE[query.due]]
    return terms


def _standing_parameters(query: TableQuery[Any], *, now: datetime) -> dict[str, Any]:
    return {
        "now": now,
        "tomorrow": first_moment(local_day(now) + timedelta(days=1)),
        "running": list(DUE_BY_DEPARTMENT),
        "with_department": list(workload.WITH_A_DEPARTMENT),
        "department": query.department,
        "at_step": [state for state, step in SIX_STEPS.items() if step == query.step],
    }


def _figure_query(query: TableQuery[Any], figure: str) -> ListFigureCases:
    return ListFigureCases(
        figure=figure,
        scope=query.scope or "district",
        group=query.group or "*",
        since=query.since,
        until=query.until,
    )


def _order(query: TableQuery[Any]) -> str:
    """Return the sort keys; cases that are equal in the chosen column stand newest first."""
    if query.sort is not None and query.sort not in _SORT_KEYS:
        raise Invalid("not one of the choices", field="sort")
    way = "DESC" if query.descending else "ASC"
    by_time = way if query.sort == "reported" else "DESC"
    keys = [f"{key} {way} NULLS LAST" for key in _SORT_KEYS[query.sort or "reported"]]
    return ", ".join([*keys, f"c.reported_at {by_time}", f"c.case_id {by_time}"])
