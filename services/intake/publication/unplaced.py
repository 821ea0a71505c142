"""Moves the cases whose place is not published into a grid and a community of their own. Pure.

Released verifiers demand a listed grid for every case, so `NO_PLACE` is published like a real one.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime

from msgspec.structs import replace

from contracts.intake.views.figures import Figures, GroupFigures
from services.intake.figures.formulas import CAPACITY, OVERDUE, Figure, Ratio, ratio
from services.intake.figures.queries import figure_view
from services.intake.figures.tally import MISSED, NO_PLACE, Scope, Tally, counters_of
from services.intake.publication.lines import Line

Counts = Mapping[str, Counter[str]]


def counts_by(tallies: Iterable[Tally], group_of: Mapping[str, str], *, now: datetime) -> Counts:
    """Add up the counters of cases; `group_of` gives the group of each grid."""
    found = defaultdict[str, Counter[str]](Counter)
    for tally in tallies:
        is_overdue = tally.runs and tally.due_at is not None and tally.due_at < now
        lateness = MISSED if tally.misses else {OVERDUE: int(is_overdue)}
        found[group_of.get(tally.grid, NO_PLACE)].update(counters_of(tally) | lateness)
    return found


def moved(found: Figures, tallies: Iterable[Tally], places: Mapping[str, str]) -> Figures:
    """Return one scope's figures with these cases at `NO_PLACE`; `places` has the community of each grid."""
    one_grid = Counter({CAPACITY: found.working_days})
    if found.scope not in (Scope.GRID, Scope.COMMUNITY):
        return replace(found, groups=tuple(_plus(each, one_grid) for each in found.groups))
    group_of = places if found.scope == Scope.COMMUNITY else {grid: grid for grid in places}
    counts = counts_by(tallies, group_of, now=found.at)
    total = sum(counts.values(), one_grid)
    own = GroupFigures(
        group=NO_PLACE, figures=tuple(figure_view(each, ratio(each, total)) for each in Figure)
    )
    rest = (_plus(each, counts.get(each.group, {}), times=-1) for each in found.groups)
    return replace(found, groups=(own, *rest))


def share_lines(by_community: Counts) -> list[Line]:
    """Return what the cases at `NO_PLACE` add to each community's figures."""
    return [
        {"community": community, "figure": figure.value, **share._asdict()}
        for community, counts in sorted(by_community.items())
        for figure in sorted(Figure)
        if any(share := ratio(figure, counts))
    ]


def _plus(group: GroupFigures, counts: Mapping[str, int], *, times: int = 1) -> GroupFigures:
    figures = []
    for each in group.figures:
        figure = Figure(each.figure)
        above, below = ratio(figure, counts)
        figures.append(
            figure_view(figure, Ratio(each.numerator + times * above, each.denominator + times * below))
        )
    return replace(group, figures=tuple(figures))
