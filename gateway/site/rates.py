"""The names, formulas and formatting of the public figures."""

from collections.abc import Iterable, Mapping

import msgspec

from contracts.intake.views.figures import FigureView
from contracts.vocabulary import Name


class FigureDescription(msgspec.Struct, frozen=True, kw_only=True):
    """The name and the formula of a figure, and its two counts in words: `{part}` and `{all}`."""

    name: Name
    formula: Name
    counts: Name


def _describe_figure(
    name: tuple[str, str],
    formula: tuple[str, str],
    counts: tuple[str, str] = ("{all}件中的{part}件", "{part} of {all}"),
) -> FigureDescription:
    return FigureDescription(
        name=Name(zh=name[0], en=name[1]),
        formula=Name(zh=formula[0], en=formula[1]),
        counts=Name(zh=counts[0], en=counts[1]),
    )


# As docs/reference/publication.md defines them, in the words of web/src/district/figures/words.ts.
FIGURES: Mapping[str, FigureDescription] = {
    "completion": _describe_figure(
        ("网格员上报办结率", "Grid workers’ reports closed"),
        (
            "网格员上报并已结案的案件÷网格员上报的案件",
            "closed cases of grid workers ÷ all cases of grid workers",
        ),
        ("网格员上报{all}件，其中结案{part}件", "{part} closed of {all} from grid workers"),
    ),
    "on_time": _describe_figure(
        ("按期办结率", "Answered in time"),
        (
            "按期答复的案件÷应答复的案件（答复已被认可的和已过办结期限的）",
            "cases answered in time ÷ cases whose answer was accepted or whose due time has passed",
        ),
        ("应答复{all}件，其中按期{part}件", "{part} in time of {all} due"),
    ),
    "overall_satisfaction": _describe_figure(
        ("满意率", "Satisfied"),
        (
            "评4分或5分的÷全部评价（回访，加上并案和并入事件的住户各自最近一次评价；说“没解决”算不满意）",
            (
                "scores of 4 or 5 ÷ all ratings: return visits, and the latest of each household "
                "that joined a case or an incident; “not fixed” is a bad one"
            ),
        ),
        ("评价{all}次（含并案），满意{part}次", "{part} satisfied of {all}, merged included"),
    ),
    "resolution": _describe_figure(
        ("解决率", "Solved"),
        (
            "上报人说已解决的回访÷有效回访",
            "return visits at which the reporter called it solved ÷ valid return visits",
        ),
        ("有效回访{all}次，其中已解决{part}次", "{part} solved of {all} asked"),
    ),
    "acceptance": _describe_figure(
        ("受理率", "Accepted"),
        ("受理过的案件÷常规案件", "cases that were accepted ÷ ordinary cases"),
    ),
    "response": _describe_figure(
        ("响应率", "Reporter contacted in time"),
        (
            "按期联系了上报人的案件÷派给承办单位的案件（还没有答复的按未联系计）",
            "cases answered after contacting the reporter in time ÷ cases sent to a department",
        ),
        ("派给承办单位{all}件，其中按期联系{part}件", "{part} contacted of {all} sent to a department"),
    ),
    "rework": _describe_figure(
        ("重办率", "Done again"),
        (
            "核查不通过或重新办理的案件÷答复过的案件",
            "cases that failed a check or were reopened ÷ answered cases",
        ),
        ("答复过{all}件，其中重办{part}件", "{part} done again of {all} answered"),
    ),
    "reporting": _describe_figure(
        ("上报率", "Found by grid workers"),
        ("网格员上报的案件÷常规案件", "cases reported by grid workers ÷ ordinary cases"),
    ),
    "intensity": _describe_figure(
        ("上报强度", "Reports of a grid on a working day"),
        ("网格员上报的案件÷（网格数×工作日数）", "cases of grid workers ÷ (grids × working days)"),
        ("{part} ÷ {all}", "{part} ÷ {all}"),
    ),
    "spot": _describe_figure(
        ("当场解决率", "Share settled on the spot"),
        (
            "当场解决的事÷当场解决和网格员上报的事",
            "settled on the spot ÷ these and the cases of grid workers",
        ),
    ),
    "disputes": _describe_figure(
        ("矛盾纠纷结案率", "Disputes closed"), ("已结案的÷上报的", "closed ÷ reported")
    ),
    "petitions": _describe_figure(
        ("信访结案率", "Petitions closed"), ("已结案的÷上报的", "closed ÷ reported")
    ),
    "unreachable": _describe_figure(
        ("联系不上", "Reporter not reached"),
        (
            "因联系不上而结案的÷这些案件和有效回访",
            "closed because nobody was reached ÷ these and valid visits",
        ),
    ),
}
# The rates that lead the public site, the cockpit and the reports.
MAIN_RATES = ("completion", "on_time", "overall_satisfaction")
# The kinds of valid reports, and where a figure has the number of each.
_KINDS = (
    ("ordinary", "reporting", "denominator"),
    ("disputes", "disputes", "denominator"),
    ("petitions", "petitions", "denominator"),
    ("spot", "spot", "numerator"),
)
# Those that are no part of a whole.
_NO_SHARE = frozenset({"intensity"})


def split_valid_reports(figures: Iterable[FigureView]) -> dict[str, int]:
    """Return how many of a group's valid reports 有效诉求 are of each kind; the kinds do not overlap."""
    known = {each.figure: each for each in figures}
    return {kind: getattr(known[figure], part) if figure in known else 0 for kind, figure, part in _KINDS}


def format_figure(found: FigureView) -> str | None:
    """Format a figure for display; None if its denominator is zero.

    Percentages are rounded down: 99.96% is not 100%.
    """
    if not found.denominator:
        return None
    if found.figure in _NO_SHARE:
        hundredths = found.numerator * 100 // found.denominator
        return f"{hundredths // 100}.{hundredths % 100:02}"
    tenths = found.numerator * 1000 // found.denominator
    return f"{tenths // 10}.{tenths % 10}%"
