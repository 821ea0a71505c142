"""The periods that a bulletin is compared with. Pure."""

from datetime import date, timedelta

from chassis.local_time import add_months
from services.intake.figures.reads import Period

_WEEK = timedelta(weeks=1)


def count_months(period: Period) -> int:
    """Return how many calendar months a period consists of; 0 if it begins or ends within one."""
    since, until = period
    if since.day != 1 or until.day != 1:
        return 0
    return 12 * (until.year - since.year) + until.month - since.month


def find_compared(period: Period, *, today: date) -> tuple[Period, Period]:
    """Return the two periods to compare with: the one just before, and the same one a year earlier.

    A week goes back by 52 weeks, so that the weekdays line up. If `period` has not ended, both are cut to the
    number of days that have passed in it.
    """
    since, until = period
    length = until - since
    months = count_months(period)
    year_ago = since - 52 * _WEEK if length == _WEEK else add_months(since, -12)
    if months:
        before = Period(add_months(since, -months), since)
        last_year = Period(year_ago, add_months(year_ago, months))
    else:
        before = Period(since - length, since)
        last_year = Period(year_ago, year_ago + length)
    if period.last <= today:
        return before, last_year
    passed = timedelta(days=max(0, (today - since).days + 1))
    return _cut(before, passed), _cut(last_year, passed)


def _cut(period: Period, length: timedelta) -> Period:
    return Period(period.since, min(period.until, period.since + length))
