"""The numerator and denominator of each figure, as defined in docs/reference/publication.md. Pure."""

from collections.abc import Callable, Iterator, Mapping
from enum import StrEnum
from functools import cmp_to_key
from typing import NamedTuple

PLACES = 6
_ONE = 10**PLACES
OVERDUE = "overdue"  # 逾期未结: no counter, asked for by the clock
CAPACITY = "capacity"  # grids times working days
# The ratings of merged reports, and the return visits that they replace: no counters, asked for on demand.
MERGED_COUNTERS = ("added", "added_satisfied", "replaced", "replaced_satisfied")
ADDED, ADDED_SATISFIED, REPLACED, REPLACED_SATISFIED = MERGED_COUNTERS


class Figure(StrEnum):
    """A figure that follows from the published events, by its name in the API and in publications."""

    COMPLETION = "completion"  # 办结率
    REPORTING = "reporting"  # 上报率
    INTENSITY = "intensity"  # 上报强度
    ACCEPTANCE = "acceptance"  # 受理率
    ON_TIME = "on_time"  # 按期办结率
    REWORK = "rework"  # 重办率
    RESPONSE = "response"  # 响应率
    RESOLUTION = "resolution"  # 解决率
    SATISFACTION = "satisfaction"  # 回访满意率
    DISPUTES = "disputes"  # 矛盾纠纷
    PETITIONS = "petitions"  # 信访
    SPOT = "spot"  # 当场解决
    UNREACHABLE = "unreachable"  # 未联系上


class Formula(NamedTuple):
    """The counters that are summed for a figure's numerator and denominator."""

    numerator: tuple[str, ...]
    denominator: tuple[str, ...]


FORMULAS: dict[Figure, Formula] = {
    Figure.COMPLETION: Formula(("headline_closed",), ("headline",)),
    Figure.REPORTING: Formula(("headline",), ("headline", "others")),
    Figure.INTENSITY: Formula(("headline",), (CAPACITY,)),
    Figure.ACCEPTANCE: Formula(("classified",), ("headline", "others")),
    Figure.ON_TIME: Formula(("on_time",), ("fell_due", OVERDUE)),
    Figure.REWORK: Formula(("reworked",), ("answered",)),
    Figure.RESPONSE: Formula(("contacted",), ("offered",)),
    Figure.RESOLUTION: Formula(("resolved",), ("visits",)),
    Figure.SATISFACTION: Formula(("satisfied",), ("visits",)),
    Figure.DISPUTES: Formula(("disputes_closed",), ("disputes",)),
    Figure.PETITIONS: Formula(("petitions_closed",), ("petitions",)),
    Figure.SPOT: Formula(("spot",), ("spot", "headline")),
    Figure.UNREACHABLE: Formula(("unreachable",), ("unreachable", "visits")),
}
RANKED = (Figure.COMPLETION, Figure.REPORTING)

# The number of all reported cases. The overview shows it, but it is not a published figure.
REPORTED = "reported"
_ALL = ("headline", "others", "disputes", "petitions", "spot")
# 满意率: the satisfaction with the ratings of merged reports, which the published events leave out.
OVERALL = "overall_satisfaction"
_OTHERS = {
    REPORTED: Formula(_ALL, _ALL),
    OVERALL: Formula(("satisfied", ADDED_SATISFIED), ("visits", ADDED)),
}
ALL_FIGURES = (*Figure, OVERALL)


def get_formula(name: str) -> Formula:
    """Return the formula of a figure by name, to list its cases. Raises: ValueError."""
    return _OTHERS.get(name) or FORMULAS[Figure(name)]


class Ratio(NamedTuple):
    """The numerator and denominator of a figure."""

    numerator: int
    denominator: int

    @property
    def value(self) -> str | None:
        """The quotient, rounded half up to six places; None if the denominator is zero."""
        if self.denominator == 0:
            return None
        scaled = (2 * self.numerator * _ONE + self.denominator) // (2 * self.denominator)
        whole, rest = divmod(scaled, _ONE)
        return f"{whole}.{rest:06d}"


class RankingEntry(NamedTuple):
    """A community's place in a ranking.

    If the community's denominator is below the minimum, `few` is true and `rank` is None.
    """

    community: str
    ratio: Ratio
    rank: int | None
    few: bool


def compute_ratio(figure: str, counters: Mapping[str, int]) -> Ratio:
    """Compute one group's figure from its counters."""
    numerator, denominator = (_sum_counters(names, counters) for names in get_formula(figure))
    if figure == OVERALL:
        return Ratio(numerator - counters.get(REPLACED_SATISFIED, 0), denominator - counters.get(REPLACED, 0))
    return Ratio(numerator, denominator)


def _sum_counters(names: tuple[str, ...], counters: Mapping[str, int]) -> int:
    # Mostly one name; the figures of 248 grids come here 6,448 times.
    return counters.get(names[0], 0) if len(names) == 1 else sum([counters.get(name, 0) for name in names])


def rank_groups(rates: Mapping[str, Ratio], *, minimum_volume: int) -> Iterator[RankingEntry]:
    """Yield communities best first; ties share a rank and skip the next (1, 2, 2, 4)."""
    enough = {each: rate for each, rate in rates.items() if rate.denominator >= max(1, minimum_volume)}
    better = cmp_to_key(_compare_rates)
    order: Callable[[str], object] = lambda each: (better(enough[each]), each)  # noqa: E731
    rank, before = 0, None
    for place, community in enumerate(sorted(enough, key=order), 1):  # type: ignore[arg-type]
        rate = enough[community]
        if before is None or _compare_rates(rate, before) != 0:
            rank, before = place, rate
        yield RankingEntry(community, rate, rank, few=False)
    for community in sorted(rates.keys() - enough.keys()):
        yield RankingEntry(community, rates[community], None, few=True)


def _compare_rates(one: Ratio, other: Ratio) -> int:
    """Compare two rates by cross-multiplication, the higher one first."""
    return other.numerator * one.denominator - one.numerator * other.denominator
