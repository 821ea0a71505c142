"""The table of units, with their scores and ranks. Pure."""

from collections.abc import Iterable, Mapping
from fractions import Fraction

from msgspec.structs import asdict, replace

from contracts.intake.views.bulletin import AssessedUnit, Results, UnitGroup, Units, UnitTable, Weights
from contracts.intake.views.review import Share
from services.intake.figures.formulas import REPORTED, compute_ratio

RATES = Weights.__struct_fields__


def compute_results(counters: Mapping[str, int]) -> Results:
    """Return a group's cases and its four rates."""
    rates = {name: Share(**compute_ratio(name, counters)._asdict()) for name in RATES}
    return Results(reported=compute_ratio(REPORTED, counters).numerator, **rates)


def add_results(parts: Iterable[Results]) -> Results:
    """Return the sum of several groups' counts."""
    added = list(parts)
    rates = {
        name: Share(
            numerator=sum(getattr(each, name).numerator for each in added),
            denominator=sum(getattr(each, name).denominator for each in added),
        )
        for name in RATES
    }
    return Results(reported=sum(each.reported for each in added), **rates)


def compute_score(results: Results, weights: Weights, *, minimum_volume: int) -> int | None:
    """Return a score in hundredths of a point, rounded down.

    It is None if a rate that has a weight is based on fewer than `minimum_volume` cases.
    """
    weighted = [(weight, getattr(results, name)) for name, weight in asdict(weights).items() if weight]
    if any(rate.denominator < minimum_volume for _, rate in weighted):
        return None
    return int(100 * sum(weight * Fraction(rate.numerator, rate.denominator) for weight, rate in weighted))


def build_table(units: Iterable[AssessedUnit], weights: Weights | None, *, minimum_volume: int) -> UnitTable:
    """Return a table of units, ordered by rank if there are weights, and else by their number of cases.

    Equal scores share a rank, and the next is skipped (1, 2, 2, 4). Units with too few cases for a score are
    marked `few` and come last.
    """
    rows = sorted(units, key=lambda each: (-each.results.reported, each.code))
    if weights is not None:
        scores = [compute_score(each.results, weights, minimum_volume=minimum_volume) for each in rows]
        best_first = sorted((each for each in scores if each is not None), reverse=True)
        rows = [
            replace(each, few=True)
            if score is None
            else replace(each, score=f"{score // 100}.{score % 100:02d}", rank=best_first.index(score) + 1)
            for each, score in zip(rows, scores, strict=True)
        ]
        rows.sort(key=lambda each: (each.few, each.rank or 0))
    return UnitTable(rows=tuple(rows), total=add_results(each.results for each in rows))


def build_units(
    rows: list[AssessedUnit],
    *,
    rest: Results,
    district: Results,
    weights: Weights | None,
    minimum_volume: int,
) -> Units:
    """Sort the units into the tables of bureaus, streets and villages, and add them up.

    Villages get no scores. `rest` has the results of the cases that count for no unit.
    """
    tables = {
        group.value: build_table(
            (each for each in rows if each.group is group),
            None if group is UnitGroup.VILLAGES else weights,
            minimum_volume=minimum_volume,
        )
        for group in UnitGroup
    }
    total = add_results((rest, *(each.total for each in tables.values())))
    # How many more deadlines the units have than the district: a case that changed hands after a missed
    # deadline counts for both units, but once for the district.
    timed_again = total.on_time.denominator - district.on_time.denominator
    return Units(**tables, rest=rest, total=total, timed_again=timed_again)


def list_rows(units: Units) -> tuple[AssessedUnit, ...]:
    """Return the units of all three tables."""
    return (*units.bureaus.rows, *units.streets.rows, *units.villages.rows)
