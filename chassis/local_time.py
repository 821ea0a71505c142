"""Local time in the district. Pure."""

from datetime import date, datetime, time, timedelta, timezone

# China has one zone and has kept no summer time since 1992.
SHANGHAI = timezone(timedelta(hours=8), "Asia/Shanghai")


def to_local_day(at: datetime) -> date:
    """Return the date of a timestamp in Asia/Shanghai."""
    return at.astimezone(SHANGHAI).date()


def get_day_start(day: date) -> datetime:
    """Return the midnight at which a day begins in Asia/Shanghai."""
    return datetime.combine(day, time(), SHANGHAI)
