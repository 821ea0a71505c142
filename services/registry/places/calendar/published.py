"""The sources of the calendar: the PyPI package chinesecalendar, or a reviewed file.

Both follow the yearly notice of the State Council's General Office 国务院办公厅关于部分节假日安排的通知,
which lists the days off and the weekends worked instead. It is published in November of the year before;
until one of these sources has it, a year is provisional and comes from the package holidays.
"""

from collections.abc import Iterable
from datetime import date

import chinese_calendar
from holidays import country_holidays

from chassis.working_calendar import Year, is_weekend
from services.registry.places.organisation.errors import (
    ReferenceDataError,
    UnreadableCellError,
    UnreadableTableError,
)
from services.registry.tables.cells import compact
from services.registry.tables.errors import UnfitFile, Unreadable
from services.registry.tables.heading import Layout
from services.registry.tables.reader import Line, read
from services.registry.tables.values import day_of

# Enough for a cell whose packages are not updated for years.
YEARS_AHEAD = 10
_MOST_DAYS, _LARGEST_BYTES = 1_000, 1024 * 1024
_LAYOUT = Layout(
    {"date": ("日期",), "works": ("是否上班", "上班", "是否工作日", "工作日")}, needed=("date", "works")
)
_WORKS = dict.fromkeys(("yes", "true", "是", "上班", "班", "工作日"), True) | dict.fromkeys(
    ("no", "false", "否", "休息", "休", "放假", "休息日", "节假日"), False
)


class UnpublishedYearError(ReferenceDataError):
    """The year has not been published yet, or the package does not contain it."""


class UnreadableYearError(ReferenceDataError):
    """The file does not describe the working days of one year."""


def known_years() -> list[Year]:
    """Return every year in chinesecalendar, and the next ten as provisional ones."""
    known = sorted({day.year for day in chinese_calendar.holidays})
    ahead = (provisional_year(known[-1] + n) for n in range(1, YEARS_AHEAD + 1))
    return [*map(_year_from_package, known), *ahead]


def provisional_year(year: int) -> Year:
    """Return a year with its statutory holidays, and with the notice if the package holidays has it.

    全国年节及纪念日放假办法, as amended from 2025, gives 13 days (article 2), and a working day off for each
    that falls on a weekend (article 6). The package knows the lunar ones up to 2100.
    """
    china = country_holidays("CN", years=year)
    return _build_year(
        year,
        off=(day for day in china if day.year == year),
        on=(day for day in china.weekend_workdays if day.year == year),
        provisional=True,
    )


def published_year(year: int) -> Year:
    """Return one year from chinesecalendar. Raises: UnpublishedYearError."""
    if not any(day.year == year for day in chinese_calendar.holidays):
        raise UnpublishedYearError(str(year), "year_unpublished")
    return _year_from_package(year)


def year_of_file(content: bytes) -> Year:
    """Read a year from a table with the columns `date` and `works` (`yes` or `no`); others are ignored.

    A holiday may include weekends, as in the notice. Raises: ReferenceDataError.
    """
    lines = _read_lines(content)
    days = {}
    for line in lines:
        day, works = _parse_date(line), _WORKS.get(compact(line.text("works") or "").lower())
        if works is None:
            raise UnreadableCellError(line.number, "works", "not_yes_or_no")
        days[day] = works
    years = sorted({day.year for day in days})
    if len(years) != 1 or len(days) != len(lines):
        raise UnreadableYearError(str(years), "not_one_year")
    worked = [day for day, works in days.items() if works]
    if weekdays := [day for day in worked if not is_weekend(day)]:
        raise UnreadableYearError(str(weekdays[0]), "weekday_worked")
    return _build_year(years[0], off=(day for day, works in days.items() if not works), on=worked)


def _read_lines(content: bytes) -> list[Line]:
    try:
        return read(content, _LAYOUT, most_rows=_MOST_DAYS, largest_bytes=_LARGEST_BYTES).lines
    except UnfitFile as error:
        raise UnreadableTableError("the table", error) from error


def _parse_date(line: Line) -> date:
    text, code = line.text("date"), "not_a_date"
    try:
        day = day_of(text or "")
    except Unreadable as error:
        day, code = None, error.code
    if day is None:
        raise UnreadableCellError(line.number, "date", "required" if text is None else code)
    return day


def _year_from_package(year: int) -> Year:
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
