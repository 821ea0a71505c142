"""The figures with their whole numbers and formulas: of a month, and of each group."""

from datetime import date, timedelta
from typing import Any

from contracts.intake.queries import GetFigures
from contracts.intake.views.figures import Figures, FigureView
from gateway.app_services import app_services, ask, context
from gateway.site.pages import page
from gateway.site.rates import FIGURES, written
from gateway.site.words import Words

_SCOPES = ("community", "department", "category")
_RATES = ("completion", "on_time", "satisfaction")
_MONTHS = 6
# Like the ranking of communities.
_LEAST = 10
_TIMEOUT_S = 5.0


@page("/figures", "figures.html", asks=("month", "scope", "cut_on"))
def figures(_words: Words, month: str = "", scope: str = "", cut_on: str = "") -> dict[str, Any]:
    """Show every figure of the district, and three rates of each month and of each group."""
    first, cut = _day(f"{month}-01"), _day(cut_on)
    until = None if first is None else _next(first)
    district = ask(GetFigures(since=first, until=until))
    chosen = scope if scope in _SCOPES else _SCOPES[0]
    return {
        "period": district,
        "last": district.until - timedelta(days=1),
        "month": first,
        "every": [
            (FIGURES[each.figure], each, written(each)) for each in _of(district) if each.figure in FIGURES
        ],
        "rates": [FIGURES[name] for name in _RATES],
        "months": _months(district.at.date()),
        "scope": chosen,
        "scopes": _SCOPES,
        "groups": [
            (group.group, _rates(group.figures))
            for group in ask(GetFigures(scope=chosen, since=first, until=until, cut_on=cut)).groups
        ],
        "least": _LEAST,
        "cut_on": cut,
    }


def _of(found: Figures) -> tuple[FigureView, ...]:
    return next((group.figures for group in found.groups), ())


def _rates(found: tuple[FigureView, ...]) -> list[tuple[FigureView, str | None]]:
    known = {each.figure: each for each in found}
    return [(known[name], written(known[name])) for name in _RATES if name in known]


def _months(today: date) -> list[tuple[date, list[tuple[FigureView, str | None]]]]:
    """Return the rates of the last months, the present one first, as far back as there were cases."""
    months = [today.replace(day=1)]
    while len(months) < _MONTHS:
        months.append((months[-1] - timedelta(days=1)).replace(day=1))
    rpc, asked = app_services().rpc, context(_TIMEOUT_S)
    found = app_services().thread_pool.map(
        lambda first: rpc.query(
            GetFigures(since=first, until=_next(first)), context=asked, timeout_s=_TIMEOUT_S
        ),
        months,
    )
    rates = [(first, _rates(_of(each))) for first, each in zip(months, found, strict=True)]
    while len(rates) > 1 and not any(figure.denominator for figure, _ in rates[-1][1]):
        rates.pop()
    return rates


def _day(written_as: str) -> date | None:
    """Read `2012-09-01`; None for anything else."""
    try:
        return date.fromisoformat(written_as)
    except ValueError:
        return None


def _next(first: date) -> date:
    return (first + timedelta(days=31)).replace(day=1)
