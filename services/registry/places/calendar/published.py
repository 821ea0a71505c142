"""The calendar as the package holidays has it.

The State Council's yearly notice of holidays lists the days off and the weekends worked instead. It is
published in November of the year before. Until the package has it or an operator loads it, a year is
provisional.
"""

from itertools import count, takewhile

from holidays import country_holidays

from chassis.working_calendar import Year, is_weekend
from services.registry.places.organisation.errors import ReferenceDataError

FIRST_YEAR = 2004
# Enough for a cell whose packages are not updated for years.
YEARS_AHEAD = 10


class UnpublishedYearError(ReferenceDataError):
    """The year has not been published yet, or the package does not contain it."""


def list_known_years() -> list[Year]:
    """Return every year whose notice the package has, and the next ten as provisional ones."""
    known = list(takewhile(lambda year: not year.provisional, map(build_year, count(FIRST_YEAR))))
    return [*known, *(build_year(known[-1].year + n) for n in range(1, YEARS_AHEAD + 1))]


def build_year(year: int) -> Year:
    """Build a calendar year, which is provisional unless the package has the make-up days of its notice.

    A provisional year has the statutory holidays. 全国年节及纪念日放假办法, as amended from 2025, gives 13
    (article 2), and a working day off for each that falls on a weekend (article 6). The package knows the
    lunar holidays up to 2100.
    """
    china = country_holidays("CN", years=year)
    worked = tuple(sorted(day for day in china.weekend_workdays if day.year == year))
    return Year(
        year=year,
        provisional=not worked,
        holidays=tuple(sorted(day for day in china if day.year == year and not is_weekend(day))),
        working_weekends=worked,
    )


def load_published_year(year: int) -> Year:
    """Return a year whose notice the package has. Raises: UnpublishedYearError."""
    found = build_year(year)
    if found.provisional:
        raise UnpublishedYearError(str(year), "year_unpublished")
    return found
