"""Local time in the district. Pure."""

from calendar import monthrange
from datetime import date, datetime, time, timedelta, timezone

# China has one zone and has kept no summer time since 1992.
SHANGHAI = timezone(timedelta(hours=8), "Asia/Shanghai")


def to_local_day(at: datetime) -> date:
    """Return the date of a timestamp in Asia/Shanghai."""
    return at.astimezone(SHANGHAI).date()


def get_day_start(day: date) -> datetime:
    """Return the midnight at which a day begins in Asia/Shanghai."""
    return datetime.combine(day, time(), SHANGHAI)


def add_months(day: date, months: int) -> date:
    """Return the same day some months later or earlier, or the last day of a month that is too short."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))
