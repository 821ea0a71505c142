"""The names, formulas and formatting of the public figures."""

from collections.abc import Mapping

import msgspec

from contracts.intake.views.figures import FigureView
from contracts.vocabulary import Name


class FigureDescription(msgspec.Struct, frozen=True, kw_only=True):
    """The name and the formula of a figure."""

    name: Name
    formula: Name


def _describe_figure(name: tuple[str, str], formula: tuple[str, str]) -> FigureDescription:
    return FigureDescription(name=Name(zh=name[0], en=name[1]), formula=Name(zh=formula[0], en=formula[1]))


# As docs/reference/publication.md defines them.
FIGURES: Mapping[str, FigureDescription] = {
    "completion": _describe_figure(
        ("办结率", "Closed"),
        (
            "网格员上报并已结案的案件÷网格员上报的案件",
            "closed cases of grid workers ÷ all cases of grid workers",
        ),
    ),
    "on_time": _describe_figure(
        ("按期办结率", "Answered in time"),
        ("按期答复的案件÷应当答复的案件", "cases answered in time ÷ cases whose answer was due"),
    ),
    "satisfaction": _describe_figure(
        ("满意率", "Satisfied"),
        ("评4分或5分的回访÷有效回访", "visits with a score of 4 or 5 ÷ valid visits"),
    ),
    "resolution": _describe_figure(
        ("解决率", "Solved"),
        ("上报人说已解决的回访÷有效回访", "visits at which the reporter called it solved ÷ valid visits"),
    ),
    "acceptance": _describe_figure(
        ("受理率", "Accepted"),
        ("受理过的案件÷上报的案件", "cases that were accepted ÷ cases that were reported"),
    ),
    "response": _describe_figure(
        ("响应率", "Reporter contacted in time"),
        (
            "按期联系了上报人的案件÷交给部门的案件",
            "cases whose reporter was contacted in time ÷ cases sent to a department",
        ),
    ),
    "rework": _describe_figure(
        ("返工率", "Done again"),
        (
            "核查不通过或重新办理的案件÷答复过的案件",
            "cases that failed a check or were reopened ÷ answered cases",
        ),
    ),
    "reporting": _describe_figure(
        ("上报率", "Found by grid workers"),
        ("网格员上报的案件÷全部上报的案件", "cases reported by grid workers ÷ all reported cases"),
    ),
    "intensity": _describe_figure(
        ("上报强度", "Reports of a grid on a working day"),
        ("网格员上报的案件÷（网格数×工作日数）", "cases of grid workers ÷ (grids × working days)"),
    ),
    "spot": _describe_figure(
        ("当场解决", "Settled on the spot"),
        (
            "当场解决的事÷当场解决和网格员上报的事",
            "settled on the spot ÷ these and the cases of grid workers",
        ),
    ),
    "disputes": _describe_figure(("矛盾纠纷", "Disputes"), ("已结案的÷上报的", "closed ÷ reported")),
    "petitions": _describe_figure(("信访", "Petitions"), ("已结案的÷上报的", "closed ÷ reported")),
    "unreachable": _describe_figure(
        ("联系不上", "Reporter not reached"),
        (
            "因联系不上而结案的÷这些案件和有效回访",
            "closed because nobody was reached ÷ these and valid visits",
        ),
    ),
}
# Those that are no part of a whole.
_NO_SHARE = frozenset({"intensity"})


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
