"""The public rows behind the figures: one for each case, without its number, its grid or its hour."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from chassis.refusal import Invalid
from contracts.intake.queries import CountReportedCases, ListFigureRows
from contracts.intake.views.review import CaseTotals, FigureRows
from services.intake.case.lists.private_matters import HIDES_PLACE
from services.intake.figures.formulas import FORMULAS, REPORTED, Figure, formula_of
from services.intake.figures.reads import Period, sum_expression

LONGEST_DAYS = 31
_IN_PERIOD = "f.day >= :since AND f.day < :until"
_HEADLINE = {
    "reported": "f.headline + f.others",
    "closed": "(f.headline + f.others) * (f.tally ->> 'state' IN ('closed', 'archived'))::int",
    "refused": "(f.headline + f.others) * (f.tally ->> 'state' = 'refused')::int",
}


def _rate_columns() -> Iterator[tuple[str, str]]:
    """Yield the name and the SQL of each numerator and denominator. No case adds to that of `intensity`."""
    rates = [(figure.value, FORMULAS[figure]) for figure in Figure if figure is not Figure.INTENSITY]
    missed = {"on_time": "f.missed_by <> '[]'", "lead_on_time": "f.missed_by ? f.department"}
    for name, formula in (*rates, ("lead_on_time", FORMULAS[Figure.ON_TIME])):
        for part, counters, if_missed in zip(formula._fields, formula, (0, 1), strict=True):
            counted = f"coalesce({sum_expression(counters)}, 0)"
            yield (
                f"{name}_{part}",
                f"CASE WHEN {missed.get(name, 'false')} THEN {if_missed} ELSE {counted} END",
            )


_COLUMNS = {
    "day": "to_char(f.day, 'YYYY-MM-DD')",
    "community": f"CASE WHEN {HIDES_PLACE} THEN '' ELSE f.community END",
    "category": "coalesce(f.category, '')",
    "department": "coalesce(f.department, '')",
    "missed_by": "array_to_string(ARRAY(SELECT jsonb_array_elements_text(f.missed_by)), ' ')",
    **_HEADLINE,
    **dict(_rate_columns()),
}
# The order within a day must not give away the numbers of the cases.
_ROWS = sa.text(
    f"SELECT {', '.join(_COLUMNS.values())} FROM figure_case f JOIN cases c USING (case_id) "  # noqa: S608
    f"WHERE {_IN_PERIOD} AND {sum_expression(formula_of(REPORTED).numerator)} > 0 "
    f"ORDER BY {', '.join(str(at + 1) for at in range(len(_COLUMNS)))}"
)
_TOTALS = sa.text(
    f"SELECT {', '.join(f'coalesce(sum({each}), 0)' for each in _HEADLINE.values())} "  # noqa: S608
    f"FROM figure_case f WHERE {_IN_PERIOD}"
)


def figure_rows(database: Database, query: ListFigureRows) -> FigureRows:
    """Return what each case of a period adds to the figures. Raises: Invalid."""
    if not 0 < (query.until - query.since).days <= LONGEST_DAYS:
        raise Invalid(f"the period must end after it begins, within {LONGEST_DAYS} days", field="until")
    period = Period(query.since, query.until)
    with database.reading() as connection:
        found = connection.execute(_ROWS, {"now": cell_now(connection), **period._asdict()})
        return FigureRows(columns=tuple(_COLUMNS), rows=tuple(map(tuple, found)))


def case_totals(database: Database, query: CountReportedCases) -> CaseTotals:
    """Return how many cases the rates of a period count, and what has become of them."""
    with database.reading() as connection:
        found = connection.execute(_TOTALS, Period(query.since, query.until)._asdict()).one()
    return CaseTotals(**dict(zip(_HEADLINE, found, strict=True)))


QUERIES = (answer_anyone(ListFigureRows, figure_rows), answer_anyone(CountReportedCases, case_totals))
