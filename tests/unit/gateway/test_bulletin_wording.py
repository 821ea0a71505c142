"""How the bulletin words periods and changes, and that the manual has the fields of its template."""

import re
from datetime import date
from pathlib import Path

import pytest

from contracts.intake.views.review import Share
from gateway.bulletin.fields import build_fields
from gateway.bulletin.samples import SCORED
from gateway.bulletin.wording import describe_change, describe_rate_change, format_period


@pytest.mark.parametrize(
    ("since", "until", "words"),
    [
        ("2026-12-01", "2027-01-01", "2026年12月"),
        ("2026-11-02", "2026-11-03", "2026年11月2日"),
        ("2026-11-02", "2026-11-09", "2026年11月2日至8日"),
        ("2026-11-30", "2026-12-07", "2026年11月30日至12月6日"),
        ("2026-12-28", "2027-01-04", "2026年12月28日至2027年1月3日"),
    ],
)
def test_a_period_ends_with_its_last_day(since: str, until: str, words: str) -> None:
    assert format_period(date.fromisoformat(since), date.fromisoformat(until)) == words


@pytest.mark.parametrize(
    ("now", "before", "words"),
    [(5, 0, ""), (5, 5, "持平"), (1, 3, "减少2件、下降66.6%"), (5001, 5000, "增加1件、上升不足0.1%")],
)
def test_a_count_never_changes_by_zero_percent_or_from_nothing(now: int, before: int, words: str) -> None:
    assert describe_change(now, before) == words


@pytest.mark.parametrize(
    ("before", "words"), [((0, 0), ""), ((666, 1000), "与上月持平"), ((7, 10), "比上月下降3.4个百分点")]
)
def test_rates_are_compared_as_they_are_printed(before: tuple[int, int], words: str) -> None:
    earlier = Share(numerator=before[0], denominator=before[1])
    assert describe_rate_change(Share(numerator=2, denominator=3), earlier, "上月") == words


def list_names(value: object) -> set[str]:
    if isinstance(value, dict):
        return set(value).union(*map(list_names, value.values()))
    return set().union(*map(list_names, value)) if isinstance(value, list) else set()


@pytest.mark.parametrize("page", ["bulletin-template.md", "bulletin-template.zh-CN.md"])
def test_the_manual_lists_every_field_of_the_template(page: str) -> None:
    text = (Path(__file__).parents[3] / "docs" / "user" / page).read_text(encoding="utf-8")
    assert set(re.findall(r"\*\*(\w+)\*\*", text)) == list_names(build_fields(SCORED))
