"""When automatic dispatch stops."""

import pytest

from services.intake.triage.automatic.rules import has_precision_dropped


@pytest.mark.parametrize(("total", "too_many"), [(3, 2), (50, 6), (500, 26)])
def test_it_stops_at_more_mistakes_than_chance_explains(total, too_many):
    for wrong in (too_many - 1, too_many):
        mistakes = [False] * (total - wrong) + [True] * wrong
        assert has_precision_dropped(mistakes, precision_percent=97) == (wrong == too_many)


def test_a_good_past_does_not_hide_a_sudden_drop():
    assert has_precision_dropped([True] * 6 + [False] * 494, precision_percent=97)
