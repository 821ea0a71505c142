"""Scores, ranks, and the periods that a bulletin compares."""

from datetime import date

import pytest

from contracts.intake.views.bulletin import OFFERED_WEIGHTS, AssessedUnit, Results, UnitGroup
from contracts.intake.views.review import Share
from services.intake.bulletin.periods import find_compared
from services.intake.bulletin.scores import RATES, build_units, compute_results
from services.intake.figures.reads import Period


def a_unit(code, *rates, group=UnitGroup.BUREAUS):
    shares = {name: Share(numerator=n, denominator=d) for name, (n, d) in zip(RATES, rates, strict=True)}
    return AssessedUnit(code=code, name=code, group=group, results=Results(reported=rates[0][1], **shares))


def assess(*rows):
    nothing = compute_results({})
    return build_units(list(rows), rest=nothing, district=nothing, weights=OFFERED_WEIGHTS, minimum_volume=10)


def list_ranks(table):
    return [(each.code, each.score, each.rank, each.few) for each in table.rows]


def test_scores_are_rounded_down_and_equal_ones_share_a_rank():
    units = assess(
        a_unit("few", (99, 99), (99, 99), (9, 9), (99, 99)),
        a_unit("thirds", *[(20, 30)] * 4),
        a_unit("nearly thirds", *[(6666, 10_000)] * 4),
        a_unit("last", *[(29, 100)] * 4),
        a_unit("best", (19, 19), (18, 18), (15, 16), (16, 16)),
    )
    assert list_ranks(units.bureaus) == [
        ("best", "97.81", 1, False),
        ("nearly thirds", "66.66", 2, False),
        ("thirds", "66.66", 2, False),
        ("last", "29.00", 4, False),
        ("few", None, None, True),
    ]


def test_each_group_is_ranked_by_itself_and_villages_are_not():
    units = assess(*(a_unit(group, *[(n, 10)] * 4, group=group) for n, group in enumerate(UnitGroup, 8)))
    assert list_ranks(units.bureaus) == [("bureaus", "80.00", 1, False)]
    assert list_ranks(units.streets) == [("streets", "90.00", 1, False)]
    assert list_ranks(units.villages) == [("villages", None, None, False)]


@pytest.mark.parametrize(
    ("period", "before", "last_year"),
    [
        ("2025-03-01 2025-04-01", "2025-02-01 2025-03-01", "2024-03-01 2024-04-01"),
        ("2025-02-01 2025-03-01", "2025-01-01 2025-02-01", "2024-02-01 2024-03-01"),
        ("2025-01-01 2025-04-01", "2024-10-01 2025-01-01", "2024-01-01 2024-04-01"),
        ("2025-03-03 2025-03-10", "2025-02-24 2025-03-03", "2024-03-04 2024-03-11"),
        ("2024-02-29 2024-03-01", "2024-02-28 2024-02-29", "2023-02-28 2023-03-01"),
        ("2025-05-01 2025-06-01", "2025-04-01 2025-04-11", "2024-05-01 2024-05-11"),
    ],
)
def test_a_period_is_compared_with_its_like(period, before, last_year):
    asked, *expected = (
        Period(*map(date.fromisoformat, each.split())) for each in (period, before, last_year)
    )
    assert list(find_compared(asked, today=date(2025, 5, 10))) == expected
