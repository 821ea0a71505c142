"""The public statistics page: figures with their counts and formulas, by month and by group."""

from collections.abc import Iterable
from datetime import date, timedelta
from typing import Any

from chassis.local_time import SHANGHAI
from contracts.intake.queries import GetFigures
from contracts.intake.views.figures import Figures, FigureView, GroupFigures
from contracts.registry.events import UNKNOWN_PLACE, Tier
from contracts.registry.queries.reference import ListPlaces
from contracts.registry.views.reference import PlaceView
from contracts.vocabulary import Name
from gateway.app_services import app_services, context, send_query
from gateway.site.pages import page
from gateway.site.rates import FIGURES, MAIN_RATES, format_figure, split_valid_reports
from gateway.site.words import Words

_SCOPES = ("community", "street", "department", "category")
_MONTHS = 6
# Like the ranking of communities.
_MIN_CASES = 10
_TIMEOUT_S = 5.0


@page("/figures", "figures.html", asks=("month", "scope", "cut_on"))
def show_figures(words: Words, month: str = "", scope: str = "", cut_on: str = "") -> dict[str, Any]:
    """Show every figure of the district, and three rates of each month and of each group."""
    first, until = parse_month_period(month)
    cut = _parse_date(cut_on)
    district = send_query(GetFigures(since=first, until=until))
    streets = send_query(ListPlaces(tier=Tier.STREET, ended=True))
    scopes = [each for each in _SCOPES if streets or each != "street"]
    chosen = scope if scope in scopes else scopes[0]
    above = _name_rows_above(words, chosen, streets)
    whole = _get_first_group_figures(district)
    groups = send_query(GetFigures(scope=chosen, since=first, until=until, cut_on=cut)).groups
    rest = tuple(_subtract_groups(each, groups) for each in whole if each.figure in MAIN_RATES)
    today = district.at.astimezone(SHANGHAI).date()
    # Only the communities of an earlier day may have ended.
    units = send_query(ListPlaces(tier=Tier.COMMUNITY, ended=True)) if cut and chosen == "community" else ()
    return {
        "period": district,
        "last": district.until - timedelta(days=1),
        "month": first,
        "kinds": split_valid_reports(whole),
        "every": [
            (FIGURES[each.figure], each, format_figure(each)) for each in whole if each.figure in FIGURES
        ],
        "rates": [FIGURES[name] for name in MAIN_RATES],
        "months": _fetch_monthly_rates(district.at.date()),
        "scope": chosen,
        "rest_text": f"rest_{Tier.COMMUNITY if chosen == Tier.STREET else chosen}",
        "scopes": scopes,
        "groups": [
            (group.group, _format_rates(group.figures))
            for group in sorted(groups, key=lambda each: each.group in above)
        ],
        "above": above,
        "rest": _format_rates(rest) if any(each.denominator for each in rest) else (),
        "whole": _format_rates(whole),
        "least": _MIN_CASES,
        "cut_on": cut,
        "ended": {each.code for each in units if each.valid_to and each.valid_to <= today},
    }


def parse_month_period(month: str) -> tuple[date | None, date | None]:
    """Return the first day of a month such as `2012-09`, and of the next; None for anything else."""
    first = _parse_date(f"{month}-01")
    return (None, None) if first is None or first.year == date.max.year else (first, _get_next_month(first))


def _name_rows_above(words: Words, scope: str, streets: Iterable[PlaceView]) -> dict[str, str]:
    """Return names, by place code, for the rows of cases that are placed less exactly than `scope`.

    In a table of communities, for example, a case may have only a street, only the district, or no place.
    """
    if scope not in (Tier.STREET, Tier.COMMUNITY):
        return {}
    districts = send_query(ListPlaces(tier=Tier.DISTRICT, ended=True))
    names = {UNKNOWN_PLACE: words("unknown_place")} | {each.code: words("district") for each in districts}
    if scope == Tier.STREET:
        return names
    for each in streets:
        text = "without_village" if each.name_zh.endswith(("镇", "乡")) else "without_community"
        names[each.code] = words(text, street=words.of(Name(zh=each.name_zh, en=each.name_en)))
    return names


def _get_first_group_figures(found: Figures) -> tuple[FigureView, ...]:
    return next((group.figures for group in found.groups), ())


def _subtract_groups(whole: FigureView, groups: Iterable[GroupFigures]) -> FigureView:
    """Return the part of the district's figure that counts for no group.

    A case can count for two departments, so that the groups exceed the district. Nothing is left then.
    """
    listed = [each for group in groups for each in group.figures if each.figure == whole.figure]
    denominator = max(0, whole.denominator - sum(each.denominator for each in listed))
    numerator = max(0, whole.numerator - sum(each.numerator for each in listed))
    return FigureView(
        figure=whole.figure, numerator=min(numerator, denominator), denominator=denominator, value=None
    )


def _format_rates(found: tuple[FigureView, ...]) -> list[tuple[FigureView, str | None]]:
    known = {each.figure: each for each in found}
    return [(known[name], format_figure(known[name])) for name in MAIN_RATES if name in known]


def _fetch_monthly_rates(today: date) -> list[tuple[date, list[tuple[FigureView, str | None]]]]:
    """Return the rates of recent months, newest first, as far back as there were cases."""
    months = [today.replace(day=1)]
    while len(months) < _MONTHS:
        months.append((months[-1] - timedelta(days=1)).replace(day=1))
    rpc = app_services().rpc
    request_context = context(_TIMEOUT_S)
    found = app_services().thread_pool.map(
        lambda first: rpc.query(
            GetFigures(since=first, until=_get_next_month(first)),
            context=request_context,
            timeout_s=_TIMEOUT_S,
        ),
        months,
    )
    rates = [
        (first, _format_rates(_get_first_group_figures(each)))
        for first, each in zip(months, found, strict=True)
    ]
    while len(rates) > 1 and not any(figure.denominator for figure, _ in rates[-1][1]):
        rates.pop()
    return rates


def _parse_date(text: str) -> date | None:
    """Parse `2012-09-01`; return None for anything else."""
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None


def _get_next_month(first: date) -> date:
    return (first + timedelta(days=31)).replace(day=1)
