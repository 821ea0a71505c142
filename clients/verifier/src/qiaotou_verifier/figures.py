"""Computes figures and rankings, with integers until the final division."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import datetime
from functools import cmp_to_key
from typing import NamedTuple

from qiaotou_verifier.cases import Case

PLACES = 6
RANKED = ("completion", "reporting")


class Ratio(NamedTuple):
    """A figure as numerator and denominator."""

    numerator: int
    denominator: int

    @property
    def value(self) -> str | None:
        """The quotient, rounded half up to six places; None if the denominator is zero."""
        if self.denominator == 0:
            return None
        scaled = (2 * self.numerator * 10**PLACES + self.denominator) // (2 * self.denominator)
        return f"{scaled // 10**PLACES}.{scaled % 10**PLACES:06d}"


class Terms(NamedTuple):
    """The parameters for computing the figures. `community_of` maps each grid to its community."""

    cut_off: datetime
    working_days: int
    minimum_volume: int
    community_of: Mapping[str, str]

    def find_community(self, place: str) -> str:
        """Return a grid's community; any other place stands for itself."""
        return self.community_of.get(place, place)


class Rank(NamedTuple):
    """A community's rank by one rate. With too few cases, `rank` is None and `few` is true."""

    figure: str
    community: str
    rank: int | None
    few: bool


Key = tuple[str, str, str]


def figures(cases: Iterable[Case], terms: Terms, also: Iterable[tuple[str, str]] = ()) -> dict[Key, Ratio]:
    """Return every figure by (scope, group, figure), `also` for these groups if they have no case."""
    groups: dict[tuple[str, str], list[Case]] = defaultdict(list, {each: [] for each in also})
    for community in terms.community_of.values():
        groups["community", community] = []
    for grid in terms.community_of:
        groups["grid", grid] = []
    groups["district", "*"] = []
    missed: dict[tuple[str, str], set[str]] = defaultdict(set)
    for case in cases:
        if case.valid:
            for place in _groups_of(case, terms):
                groups[place].append(case)
            for place in _groups_that_missed(case, terms):
                groups.setdefault(place, [])
                missed[place].add(case.case_id)
    return {
        (scope, group, name): ratio
        for (scope, group), members in groups.items()
        for name, ratio in _compute_group_figures(
            members, terms, grids=_count_grids(scope, group, terms), missed=missed[scope, group]
        ).items()
    }


def _groups_of(case: Case, terms: Terms) -> Iterator[tuple[str, str]]:
    """Yield each (scope, group) in whose figures a case is counted."""
    yield "district", "*"
    yield "community", terms.find_community(case.place)
    if case.place in terms.community_of:
        yield "grid", case.place
    if case.lead is not None:
        yield "department", case.lead
    if case.category is not None:
        yield "category", case.category


def _groups_that_missed(case: Case, terms: Terms) -> Iterator[tuple[str, str]]:
    """Yield each (scope, group) for which a case is late whatever happens to it afterwards."""
    if case.missed_by and case.count in ("headline", "others"):
        yield from (place for place in _groups_of(case, terms) if place[0] != "department")
        yield from (("department", each) for each in case.missed_by)


def _count_grids(scope: str, group: str, terms: Terms) -> int:
    if scope == "grid":
        return 1
    if scope == "community":
        return sum(community == group for community in terms.community_of.values())
    return len(terms.community_of)


def _compute_group_figures(
    members: list[Case], terms: Terms, *, grids: int, missed: set[str]
) -> dict[str, Ratio]:
    of = {name: [case for case in members if case.count == name] for name in COUNTS}
    headline, spot = of["headline"], of["spot"]
    common = [*headline, *of["others"]]
    visits = sum(case.visits for case in common)
    unreachable = sum(case.unreachable for case in common)
    due = [case for case in common if case.fell_due(terms.cut_off) and case.case_id not in missed]

    def part(of_which: list[Case], holds: Callable[[Case], bool]) -> Ratio:
        return Ratio(sum(map(holds, of_which)), len(of_which))

    return {
        "completion": part(headline, lambda case: case.closed),
        "reporting": Ratio(len(headline), len(common)),
        "intensity": Ratio(len(headline), grids * terms.working_days),
        "acceptance": part(common, lambda case: case.classified),
        "on_time": Ratio(sum(case.on_time for case in due), len(due) + len(missed)),
        "rework": part([c for c in common if c.answered], lambda case: case.reworked),
        "response": part([c for c in common if c.offered], lambda case: case.contacted_in_time),
        "resolution": Ratio(sum(case.resolved for case in common), visits),
        "satisfaction": Ratio(sum(case.satisfied for case in common), visits),
        "disputes": part(of["dispute"], lambda case: case.closed),
        "petitions": part(of["petition"], lambda case: case.closed),
        "spot": Ratio(len(spot), len(spot) + len(headline)),
        "unreachable": Ratio(unreachable, unreachable + visits),
    }


COUNTS = ("headline", "others", "dispute", "petition", "spot")


def rankings(found: Mapping[Key, Ratio], terms: Terms) -> list[Rank]:
    """Return every community's rank by each rate, in published order."""
    communities = sorted(set(terms.community_of.values()))
    ranks: list[Rank] = []
    for name in sorted(RANKED):
        rates = {community: found["community", community, name] for community in communities}
        ranks += _rank_by_rate(name, rates, terms.minimum_volume)
    return ranks


def _rank_by_rate(name: str, rates: Mapping[str, Ratio], minimum_volume: int) -> Iterator[Rank]:
    enough = [each for each, rate in rates.items() if rate.denominator >= max(1, minimum_volume)]
    few = rates.keys() - set(enough)
    first = cmp_to_key(_compare_rates)
    place = 1
    while enough:
        best = min(enough, key=lambda each: first(rates[each]))
        sharing = sorted(each for each in enough if _compare_rates(rates[each], rates[best]) == 0)
        yield from (Rank(name, community, place, few=False) for community in sharing)
        place += len(sharing)
        enough = [each for each in enough if each not in sharing]
    yield from (Rank(name, each, None, few=True) for each in sorted(rates) if each in few)


def _compare_rates(one: Ratio, other: Ratio) -> int:
    """Compare two rates, the higher one first, without dividing."""
    return other.numerator * one.denominator - one.numerator * other.denominator
