"""The public rows behind the figures: one for each case, without its number, its grid or its hour."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Expression, Query, array_of, has_key, inline, is_one_of, text_at
from chassis.processing.queries import answer_anyone
from chassis.refusal import Invalid
from contracts.intake.queries import CountReportedCases, ListFigureRows
from contracts.intake.views.review import CaseTotals, FigureRows
from services.intake.case.model.expressions import IS_PUBLIC
from services.intake.case.model.states import State
from services.intake.case.model.tables import cases
from services.intake.figures import models
from services.intake.figures.formulas import FORMULAS, REPORTED, Figure, get_formula
from services.intake.figures.reads import HAS_MISSED_LIMIT, IS_IN_PERIOD, Period, add_counters
from services.intake.reference.public_categories import load_public_params
from services.intake.reference.regrouping import Regrouping, load_regrouping

MAX_DAYS = 31
f = models.cases.c
_NOW = sa.bindparam("now", type_=f.due_at.type)
_NOTHING = inline("")
_REPORTED = f.headline + f.others
_STATE = text_at(f.tally, "state")
_HEADLINE = {
    "reported": _REPORTED,
    "closed": _REPORTED * sa.cast(is_one_of(_STATE, (State.CLOSED, State.ARCHIVED)), sa.Integer),
    "refused": _REPORTED * sa.cast(inline(State.REFUSED) == _STATE, sa.Integer),
}


def _list_rate_columns() -> Iterator[tuple[str, Expression]]:
    """Yield the name and the SQL of each numerator and denominator.

    `intensity` is left out, because no case contributes to its denominator.
    """
    rates = [(figure.value, FORMULAS[figure]) for figure in Figure if figure is not Figure.INTENSITY]
    missed = {"on_time": HAS_MISSED_LIMIT, "lead_on_time": has_key(f.missed_by, f.department)}
    for name, formula in (*rates, ("lead_on_time", FORMULAS[Figure.ON_TIME])):
        for part, counters, if_missed in zip(formula._fields, formula, (0, 1), strict=True):
            counted: Expression = sa.func.coalesce(add_counters(counters, _NOW), inline(0))
            if name in missed:
                counted = sa.case((missed[name], inline(if_missed)), else_=counted)
            yield f"{name}_{part}", counted


_MISSED_BY = array_of(sa.select(sa.func.jsonb_array_elements_text(f.missed_by)).correlate(models.cases))
_TOTALS = sa.select(*(sa.func.coalesce(sa.func.sum(each), inline(0)) for each in _HEADLINE.values())).where(
    IS_IN_PERIOD
)


def _select_rows(places: Regrouping) -> Query:
    columns = {
        "day": sa.func.to_char(f.day, inline("YYYY-MM-DD")),
        "community": sa.case((IS_PUBLIC, places.build_community(f.grid, f.community)), else_=_NOTHING),
        "category": sa.func.coalesce(f.category, _NOTHING),
        "department": sa.func.coalesce(f.department, _NOTHING),
        "missed_by": sa.func.array_to_string(_MISSED_BY, inline(" ")),
        **_HEADLINE,
        **dict(_list_rate_columns()),
    }
    labelled = [column.label(name) for name, column in columns.items()]
    return (
        sa.select(*labelled)
        .join_from(models.cases, cases, cases.c.case_id == f.case_id)
        .where(IS_IN_PERIOD, add_counters(get_formula(REPORTED).numerator, _NOW) > inline(0))
        # The order within a day must not reveal the numbers of the cases.
        .order_by(*labelled)
    )


def list_figure_rows(database: Database, query: ListFigureRows) -> FigureRows:
    """Return what each case of a period adds to the figures. Raises: Invalid."""
    if not 0 < (query.until - query.since).days <= MAX_DAYS:
        raise Invalid(f"the period must end after it begins, within {MAX_DAYS} days", field="until")
    period = Period(query.since, query.until)
    with database.reading() as connection:
        params = {"now": cell_now(connection), **period._asdict(), **load_public_params(connection)}
        found = connection.execute(_select_rows(load_regrouping(connection)), params)
        return FigureRows(columns=tuple(found.keys()), rows=tuple(map(tuple, found)))


def count_reported_cases(database: Database, query: CountReportedCases) -> CaseTotals:
    """Return how many cases of a period count in the rates, and how many are closed or refused."""
    with database.reading() as connection:
        found = connection.execute(_TOTALS, Period(query.since, query.until)._asdict()).one()
    return CaseTotals(**dict(zip(_HEADLINE, found, strict=True)))


QUERIES = (
    answer_anyone(ListFigureRows, list_figure_rows),
    answer_anyone(CountReportedCases, count_reported_cases),
)
