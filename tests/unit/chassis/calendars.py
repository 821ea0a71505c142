from collections.abc import Iterator
from datetime import date, timedelta

from holidays import country_holidays

from chassis.working_calendar import Calendar, Year

PUBLISHED = country_holidays("CN", years=range(2004, 2027))


def published(year: int) -> Year:
    # Days on which people work against the rule of the week, or do not.
    unusual = [day for day in _days_of(year) if PUBLISHED.is_working_day(day) != (day.weekday() < 5)]
    return Year(
        year=year,
        holidays=tuple(day for day in unusual if day.weekday() < 5),
        working_weekends=tuple(day for day in unusual if day.weekday() >= 5),
    )


def _days_of(year: int) -> Iterator[date]:
    day = date(year, 1, 1)
    while day.year == year:
        yield day
        day += timedelta(days=1)


CHINA = Calendar.of(published(year) for year in range(2004, 2027))
MONDAY_TO_FRIDAY = Calendar.of()
