"""Search keys derived from a case's fields rather than its text: place, category, month. Pure."""

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import NamedTuple


def tag(name: str, code: object) -> str:
    """Return the search key for a field's value; the colon distinguishes it from keys of the text."""
    return f"{name}:{code}"


def tags_of_time(at: datetime) -> Iterator[str]:
    """Yield the keys of the month and of the year in which a case was reported, in UTC."""
    month = _month(at)
    yield tag("month", month)
    yield tag("year", month // 12)


class TimeRange(NamedTuple):
    """A time range of a list: its cases have one of `tags`, and it `ends` in the list's direction."""

    tags: list[str]
    ends: datetime


def time_ranges(here: datetime, end: datetime, *, forth: bool) -> list[TimeRange]:
    """Split a list into three ranges: two months; the rest of their year and the next; all other years.

    A range is searched only if the earlier ones have not filled the page. A frequent word fills it from the
    first range; a word too rare for the first two matches few cases in the third.
    """
    way = 1 if forth else -1
    first, last = _month(here), _month(end)
    if (last - first) * way < 0:
        return []
    second, third = first + 2 * way, (first + way) // 12 + 2 * way
    begins, closes = (0, 11) if forth else (11, 0)
    same_year = range(second, (third - 2 * way) * 12 + closes + way, way)
    parts = [
        ([tag("month", month) for month in range(first, second, way)], second),
        ([*(tag("month", month) for month in same_year), tag("year", third - way)], third * 12 + begins),
        ([tag("year", year) for year in range(third, last // 12 + way, way)], last + way),
    ]
    return [TimeRange(tags, _boundary(beyond, forth=forth)) for tags, beyond in parts if tags]


def _month(at: datetime) -> int:
    utc = at.astimezone(UTC)
    return utc.year * 12 + utc.month - 1


def _boundary(beyond: int, *, forth: bool) -> datetime:
    """Return the instant at which the month `beyond` is entered, in the list's direction."""
    begins = beyond if forth else beyond + 1
    return datetime(begins // 12, begins % 12 + 1, 1, tzinfo=UTC)
