"""A notice of holidays that an operator hands in, and what it changes in the calendar. Pure."""

import html
import io
import re
import zipfile
import zlib
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import date
from typing import NamedTuple

from chassis.tables.cells import compact
from chassis.tables.encoding import decode
from chassis.tables.errors import InvalidFile, Unreadable
from chassis.tables.heading import Layout
from chassis.tables.reader import Line, read
from chassis.tables.values import parse_day
from chassis.working_calendar import Year, is_weekend
from services.registry.places.calendar.notice_text import UnreadableYearError, is_notice, parse_notice_text
from services.registry.places.organisation.errors import UnreadableCellError, UnreadableTableError

_MAX_DAYS, _MAX_BYTES = 1_000, 1024 * 1024
_LAYOUT = Layout(
    {"date": ("日期",), "works": ("是否上班", "上班", "是否工作日", "工作日")}, needed=("date", "works")
)
_WORKS = dict.fromkeys(("yes", "true", "是", "上班", "班", "工作日"), True) | dict.fromkeys(
    ("no", "false", "否", "休息", "休", "放假", "休息日", "节假日"), False
)
_DECEMBER = 12
# Seven festivals lie in at least five months.
_MONTHS_OF_A_WHOLE = 5
_TAG = re.compile(r"<[^<>]*>")


class HolidayNotice(NamedTuple):
    """The days that a holiday notice names, and whether each is a working day.

    All of these days lie in one year, or in the December before that year.
    """

    year: int
    days: Mapping[date, bool]

    @property
    def is_whole(self) -> bool:
        """Whether the notice covers the whole year, so that all other days follow the normal working week."""
        return (
            len({day.month for day, works in self.days.items() if not works} - {_DECEMBER})
            >= _MONTHS_OF_A_WHOLE
        )


def parse_notice(content: bytes) -> HolidayNotice:
    """Parse a notice from a text, a web page, a Word file, or a table with `date` and `works`.

    Raises: ReferenceDataError.
    """
    if content.startswith(b"%PDF"):
        raise UnreadableYearError("the notice", "notice_is_pdf")
    text = _extract_text(content)
    notice = HolidayNotice(*parse_notice_text(text)) if is_notice(text) else _parse_table(content)
    first, last = date(notice.year - 1, _DECEMBER, 1), date(notice.year, _DECEMBER, 31)
    if not all(first <= day <= last for day in notice.days):
        raise UnreadableYearError(str(sorted({day.year for day in notice.days})), "not_one_year")
    if weekdays := [day for day, works in notice.days.items() if works and not is_weekend(day)]:
        raise UnreadableYearError(str(weekdays[0]), "weekday_worked")
    return notice


def apply_notice(notice: HolidayNotice, known: Callable[[int], Year]) -> list[Year]:
    """Apply a holiday notice to the known years; return the affected years, with the notice's own year last.

    A partial notice changes only the days that it names. A notice for the whole year replaces January to
    November. December is not replaced, because the next year's notice covers it.
    """
    years = []
    for number in sorted({notice.year, *(day.year for day in notice.days)}):
        before = known(number)
        is_own = number == notice.year
        kept = _list_exceptional_days(before)
        if is_own and notice.is_whole:
            kept = {day: works for day, works in kept.items() if day.month == _DECEMBER}
        days = kept | {day: works for day, works in notice.days.items() if day.year == number}
        holidays = sorted(day for day, works in days.items() if not works and not is_weekend(day))
        working_weekends = sorted(day for day, works in days.items() if works)
        years.append(
            Year(
                year=number,
                provisional=before.provisional and not is_own,
                holidays=tuple(holidays),
                working_weekends=tuple(working_weekends),
            )
        )
    return years


def list_changed_days(years: Sequence[Year], known: Callable[[int], Year]) -> dict[date, bool]:
    """Return the days on which `years` differ from the known years, and whether each is now worked.

    The days are in order.
    """
    changed = {}
    for year in years:
        now = _list_exceptional_days(year)
        for day in sorted(now.keys() ^ _list_exceptional_days(known(year.year)).keys()):
            changed[day] = now.get(day, not is_weekend(day))
    return changed


def _list_exceptional_days(year: Year) -> dict[date, bool]:
    return dict.fromkeys(year.holidays, False) | dict.fromkeys(year.working_weekends, True)


def _extract_text(content: bytes) -> str:
    """Return the text of a file without its markup; empty if it is of another kind, or too large."""
    if len(content) > _MAX_BYTES:
        return ""
    with (
        suppress(zipfile.BadZipFile, KeyError, zlib.error, RuntimeError, EOFError),
        zipfile.ZipFile(io.BytesIO(content)) as word,
        word.open("word/document.xml") as document,
    ):
        content = document.read(_MAX_BYTES)
    try:
        return html.unescape(_TAG.sub("", decode(content)))
    except InvalidFile:
        return ""


def _parse_table(content: bytes) -> HolidayNotice:
    lines = _read_lines(content)
    days = {}
    for line in lines:
        day = _parse_date(line)
        works = _WORKS.get(compact(line.text("works") or "").lower())
        if works is None:
            raise UnreadableCellError(line.number, "works", "not_yes_or_no")
        days[day] = works
    if len(days) != len(lines):
        raise UnreadableYearError(str(sorted({day.year for day in days})), "not_one_year")
    return HolidayNotice(max(days).year, days)


def _read_lines(content: bytes) -> list[Line]:
    try:
        return read(content, _LAYOUT, max_rows=_MAX_DAYS, max_bytes=_MAX_BYTES).lines
    except InvalidFile as error:
        raise UnreadableTableError("the table", error) from error


def _parse_date(line: Line) -> date:
    text = line.text("date")
    code = "not_a_date"
    try:
        day = parse_day(text or "")
    except Unreadable as error:
        day, code = None, error.code
    if day is None:
        raise UnreadableCellError(line.number, "date", "required" if text is None else code)
    return day
