"""Search keys derived from a case's fields rather than its text: place, category, month. Pure."""

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import NamedTuple


def build_tag(name: str, code: object) -> str:
    """Return the search key for a field's value; the colon distinguishes it from keys of the text."""
    return f"{name}:{code}"


def list_time_tags(at: datetime) -> Iterator[str]:
    """Yield the keys of the month and of the year in which a case was reported, in UTC."""
    month = _to_month_index(at)
    yield build_tag("month", month)
    yield build_tag("year", month // 12)


class TimeRange(NamedTuple):
    """A span of report times that is searched with one query.

    Every case in the range has one of the index keys `tags`. `ends` is the boundary at which the list leaves
    the range: the later one in an ascending list, the earlier one in a descending list.
    """

    tags: list[str]
    ends: datetime


def split_time_ranges(here: datetime, end: datetime, *, forth: bool) -> list[TimeRange]:
    """Split the report times from `here` to `end` into up to three ranges, nearest first.

    The first range is two months. The second is the rest of that year and the following year. The third is
    all other years. `forth` is true for an ascending list.

    A range is searched only if the earlier ranges have not filled the page. A frequent word fills the page
    from the first range; a word too rare for the first two ranges matches few cases in the third.
    """
    way = 1 if forth else -1
    first, last = _to_month_index(here), _to_month_index(end)
    if (last - first) * way < 0:
        return []
    second, third = first + 2 * way, (first + way) // 12 + 2 * way
    begins, closes = (0, 11) if forth else (11, 0)
    same_year = range(second, (third - 2 * way) * 12 + closes + way, way)
    parts = [
        ([build_tag("month", month) for month in range(first, second, way)], second),
        (
            [*(build_tag("month", month) for month in same_year), build_tag("year", third - way)],
            third * 12 + begins,
        ),
        ([build_tag("year", year) for year in range(third, last // 12 + way, way)], last + way),
    ]
    return [TimeRange(tags, _find_month_boundary(beyond, forth=forth)) for tags, beyond in parts if tags]


def _to_month_index(at: datetime) -> int:
    """Return the number of months since year 0, in UTC."""
    utc = at.astimezone(UTC)
    return utc.year * 12 + utc.month - 1


def _find_month_boundary(beyond: int, *, forth: bool) -> datetime:
    """Return the start of the month with index `beyond`, or its end if the list is descending."""
    begins = beyond if forth else beyond + 1
    return datetime(begins // 12, begins % 12 + 1, 1, tzinfo=UTC)
