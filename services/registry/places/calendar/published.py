"""The calendar as Python packages have it.

chinesecalendar follows the State Council's yearly notice of holidays, which lists the days off and the
weekends worked instead. It is published in November of the year before. Until that package has it or an
operator loads it, a year is provisional and comes from the package holidays.
"""

from collections.abc import Iterable
from datetime import date

import chinese_calendar
from holidays import country_holidays

from chassis.working_calendar import Year, is_weekend
from services.registry.places.organisation.errors import (
    ReferenceDataError,
)

# Enough for a cell whose packages are not updated for years.
YEARS_AHEAD = 10


class UnpublishedYearError(ReferenceDataError):
    """The year has not been published yet, or the package does not contain it."""


def list_known_years() -> list[Year]:
    """Return every year in chinesecalendar, and the next ten as provisional ones."""
    known = sorted({day.year for day in chinese_calendar.holidays})
    ahead = (build_provisional_year(known[-1] + n) for n in range(1, YEARS_AHEAD + 1))
    return [*map(_read_year_from_package, known), *ahead]


def build_provisional_year(year: int) -> Year:
    """Build a provisional calendar year from the statutory holidays.

    The year's holiday notice is applied too, if the Python package `holidays` contains it.
    全国年节及纪念日放假办法, as amended from 2025, gives 13 holidays (article 2), and a working day off for
    each holiday that falls on a weekend (article 6). The package knows the lunar holidays up to
    2100.
    """
    china = country_holidays("CN", years=year)
    return _build_year(
        year,
        off=(day for day in china if day.year == year),
        on=(day for day in china.weekend_workdays if day.year == year),
        provisional=True,
    )


def load_published_year(year: int) -> Year:
    """Return one year from chinesecalendar. Raises: UnpublishedYearError."""
    if not any(day.year == year for day in chinese_calendar.holidays):
        raise UnpublishedYearError(str(year), "year_unpublished")
    return _read_year_from_package(year)


def _read_year_from_package(year: int) -> Year:
    return _build_year(
        year,
        off=(day for day in chinese_calendar.holidays if day.year == year),
        on=(day for day in chinese_calendar.workdays if day.year == year),
    )


def _build_year(year: int, *, off: Iterable[date], on: Iterable[date], provisional: bool = False) -> Year:
    return Year(
        year=year,
        provisional=provisional,
        holidays=tuple(sorted(day for day in off if not is_weekend(day))),
        working_weekends=tuple(sorted(on)),
    )
