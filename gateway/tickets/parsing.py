"""Turns the lines of a spreadsheet into tickets and historical cases. Pure.

Phone and identity numbers and the caller's name are taken out of every text here, before intake gets it.
"""

import re
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from chassis.local_time import SHANGHAI
from chassis.masking import MASK, mask_numbers
from chassis.numerals import convert_to_digits
from chassis.tables.cells import Cell, compact, to_half_width
from chassis.tables.errors import Unreadable
from chassis.tables.reader import Line
from chassis.tables.values import normalise_name, parse_day
from chassis.working_calendar import Calendar
from chassis.working_time import Limit, Unit, compute_due
from contracts.intake.ticket_imports import SheetCause, SheetFault
from contracts.intake.views.hotline import REMARKS, HistoricalCase, normalise_ticket_number
from contracts.limits import MAX_PLACE_LENGTH, MAX_TEXT_LENGTH

_MAX_NUMBER_LENGTH = _MAX_NAME_LENGTH = _MAX_TIME_LENGTH = 64
_MAX_LABEL_LENGTH, _MAX_TITLE_LENGTH = 20, 200
# A spreadsheet keeps 15 digits of a number.
_EXACT_DIGITS = 15
_ROUNDED = re.compile(r"\d([.,]\d+)?e\+\d+|\d+[.,]\d+e\d+|#.*", re.IGNORECASE)
_WRAPPED = re.compile(r'^[\'‘’`]|^="|"$|(?<=\d)[.,]0+$')
_GROUPED = re.compile(r"\d{1,3}(,\d{3})+")
_CLOCK = re.compile(
    r"(?:[T\s]+|(?<=[日号]))(?P<before>上午|下午)?\s*(?P<hour>\d{1,2})[:时点](?:(?P<minute>\d{1,2})分?)?"
    r"(?::?(?P<second>\d{1,2})(?:\.\d+)?秒?)?\s*(?P<after>[AP]M)?(?P<zone>Z|[+-]\d{2}:?\d{2})?$",
    re.IGNORECASE,
)
_SERIAL = re.compile(r"\d{5}([.,]\d+)")
_END_OF_DAY, _NOON = timedelta(days=1, seconds=-1), 12
_WITHOUT_YEAR = re.compile(r"(\d{1,2})月(\d{1,2})[日号]")
_LIMIT = re.compile("([1-9][0-9]?)个?(工作日|自然日|天|小时)[以之]?内?(?:办结)?")
_UNITS = {"工作日": Unit.WORKING_DAYS, "自然日": Unit.DAYS, "天": Unit.DAYS, "小时": Unit.HOURS}
_HALF_A_YEAR = timedelta(days=183)
_PHONE_WITH_REMARK = re.compile(r"[^\d*+]*(\+?\d[\d()-]{8,18}\d)[^\d*]*")
_UNREACHABLE = re.compile("停机|空号|停用|注销|错|有误")
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f]|_x000D_")


# Each is named like its column.
_TIMES = (SheetCause.REPORTED, SheetCause.DUE, SheetCause.CLOSED)
_Finder = Callable[[Sequence[str]], str | None]


class TicketRow(NamedTuple):
    """A ticket as its row gives it. `place` is what the column for a grid or community says."""

    row: int
    number: str
    text: str
    address: str
    place: str
    name: str | None
    phone: str | None
    reported_at: datetime | None
    due_at: datetime | None
    confidential: bool
    urgency: str
    title: str = ""
    source: str = ""
    kind: str = ""


class _FaultyRowError(Exception):
    def __init__(self, cause: SheetCause, value: str = "") -> None:
        super().__init__(cause)
        self.cause, self.value = cause, value[:_MAX_NUMBER_LENGTH]


def read_history(
    lines: Iterable[Line], community_of: _Finder
) -> tuple[list[HistoricalCase], list[SheetFault]]:
    """Return the historical cases, and the faults of the other lines, such as a repeated number."""
    found = dict[str, HistoricalCase]()
    faults = []
    for line in lines:
        try:
            key = _read_key(line, found)
            found[key] = _read_historical_case(line, community_of)
        except _FaultyRowError as fault:
            faults.append(SheetFault(row=line.number, cause=fault.cause, value=fault.value))
    return list(found.values()), faults


def _read_key(line: Line, seen: Container[str]) -> str:
    """Return a row's normalised ticket number.

    Raises: _FaultyRowError if the number is unusable or already `seen`, or if duplicate columns disagree.
    """
    number = _read_number(line)
    if (key := normalise_ticket_number(number)) in seen:
        raise _FaultyRowError(SheetCause.REPEATED, number)
    if line.differing:
        raise _FaultyRowError(SheetCause.COLUMNS_DIFFER)
    return key


def choose_fault(line: Line, faults: Sequence[SheetFault]) -> SheetFault | None:
    """Return why a row cannot be imported: a fault of its number or columns, or the first of `faults`."""
    try:
        _read_key(line, ())
    except _FaultyRowError as fault:
        return SheetFault(row=line.number, cause=fault.cause, value=fault.value)
    return faults[0] if faults else None


def read_ticket[T](line: Line) -> tuple[TicketRow, list[SheetFault]]:
    """Return a ticket with the cells that can be read, and the faults of the others.

    A deadline without an hour, or at 0:00, ends with its day. A row with only a title has it as its text.
    """
    faults = [SheetFault(row=line.number, cause=SheetCause.SURPLUS)] if line.shifted else []

    def read(cell: Callable[[], T]) -> T | None:
        try:
            return cell()
        except _FaultyRowError as fault:
            faults.append(SheetFault(row=line.number, cause=fault.cause, value=fault.value))
            return None

    def cut(column: str, longest: int) -> str:
        return remove_caller(line.text(column) or "", line)[:longest]

    ticket = TicketRow(
        row=line.number,
        number=read(lambda: _read_number(line)) or "",
        text=read(lambda: _read_text(line)) or cut("text", MAX_TEXT_LENGTH),
        address=read(lambda: _read_short_text(line, "address", MAX_PLACE_LENGTH))
        or cut("address", MAX_PLACE_LENGTH),
        place=line.text("place") or "",
        name=(line.text("name") or "")[:_MAX_NAME_LENGTH] or None,
        phone=_read_phone(line),
        reported_at=read_moment(line, "reported"),
        due_at=read_moment(line, "due", otherwise=_END_OF_DAY),
        confidential="confidential" in line.cells,
        urgency=_read_urgency(line),
        title=" ".join(cut("title", _MAX_TITLE_LENGTH).split()),
        source=cut("source", _MAX_LABEL_LENGTH),
        kind=cut("kind", _MAX_LABEL_LENGTH),
    )
    return ticket, faults


def resolve_deadline(line: Line, calendar_from: Callable[[int], Calendar]) -> Line:
    """Replace a limit such as 5个工作日 by its end, counted from the return or else from the report."""
    start = "returned" if line.cells.keys() & {"returned", "return_due"} else "reported"
    limit = _LIMIT.fullmatch(convert_to_digits(compact(line.text("due") or "").replace("两", "二")))
    if limit is None or (reported := read_moment(line, start)) is None:
        return line
    end = compute_due(reported, Limit(int(limit[1]), _UNITS[limit[2]]), calendar_from(reported.year)).at
    return line._replace(cells={**line.cells, "due": Cell(end.isoformat())})


def list_warnings(lines: Iterable[Line]) -> Iterator[SheetFault]:
    """Yield a warning for each optional cell that cannot be read, and for struck cells."""
    for line in lines:
        unread = {each: text for each in _TIMES if (text := line.text(each)) and not read_moment(line, each)}
        if line.surplus and not line.shifted:
            words = " ".join(line.row[at].text for at in line.surplus)
            unread[SheetCause.NO_HEADING] = remove_caller(words, line)
        if line.struck:
            unread[SheetCause.STRUCK] = ""
        for cause, text in unread.items():
            yield SheetFault(row=line.number, cause=cause, value=text[:_MAX_NUMBER_LENGTH])


def _read_historical_case(line: Line, community_of: _Finder) -> HistoricalCase:
    if line.shifted:
        raise _FaultyRowError(SheetCause.SURPLUS)
    address = _read_short_text(line, "address", MAX_PLACE_LENGTH)
    category = _read_short_text(line, "category", MAX_PLACE_LENGTH)
    is_whistleblowing = "检举" in category or "纪检" in category
    return HistoricalCase(
        number=_read_number(line),
        text=_read_text(line),
        address=address,
        community=community_of((line.text("place") or "", address)),
        category=category,
        department=_read_short_text(line, "department", MAX_PLACE_LENGTH),
        result=_read_short_text(line, "result", MAX_TEXT_LENGTH),
        reported_on=_read_day(line, "reported"),
        closed_on=_read_day(line, "closed"),
        confidential="confidential" in line.cells or is_whistleblowing,
    )


def _read_number(line: Line) -> str:
    cell = line.cells.get("number")
    number = "" if cell is None else _CONTROL.sub("", compact(cell.text))
    number = number.replace(",", "") if _GROUPED.fullmatch(number) else _WRAPPED.sub("", number)
    if cell is None or not number:
        raise _FaultyRowError(SheetCause.NO_NUMBER)
    if len(number) > (_EXACT_DIGITS if cell.numeric else _MAX_NUMBER_LENGTH) or _ROUNDED.fullmatch(number):
        raise _FaultyRowError(SheetCause.NUMBER, number)
    return number


def _read_text(line: Line) -> str:
    text = _read_short_text(line, "text" if line.text("text") else "title", MAX_TEXT_LENGTH)
    if not text:
        raise _FaultyRowError(SheetCause.NO_TEXT)
    if remarks := _read_short_text(line, "remarks", max(0, MAX_TEXT_LENGTH - len(text + REMARKS))):
        return text + REMARKS + remarks
    return text


def _read_phone(line: Line) -> str | None:
    """Return the phone without a remark such as （儿子）, or else the cell as it is."""
    text = line.text("phone")
    found = _PHONE_WITH_REMARK.fullmatch(compact(text or ""))
    return re.sub("[()]", "", found[1]) if found and not _UNREACHABLE.search(found[0]) else text


def _read_urgency(line: Line) -> str:
    said = remove_caller(line.text("urgency") or "", line)[:_MAX_LABEL_LENGTH]
    return {"是": "紧急", "否": "一般"}.get(said, said)


def remove_caller(text: str, line: Line) -> str:
    """Remove the caller's name, and all phone and identity numbers, from a text of a line."""
    text = _CONTROL.sub("", text)
    name = normalise_name(line.text("name") or "")
    # "市民" and "匿名" stand in this column for no name.
    if len(name) > 1 and name not in {"市民", "匿名", "居民", "群众", "保密", "先生", "女士"}:
        text = text.replace(name, MASK)
    return mask_numbers(text, keep_accounts=True).strip()


def _read_short_text(line: Line, column: str, longest: int) -> str:
    text = remove_caller(line.text(column) or "", line)
    if len(text) > longest:
        raise _FaultyRowError(SheetCause.TOO_LONG)
    return text


def _read_day(line: Line, column: str) -> date | None:
    moment = read_moment(line, column)
    return None if moment is None else moment.date()


def _add_year(text: str, line: Line) -> str:
    """Put the year before a day such as 1月8日, if that falls within half a year after the report."""
    if (found := _WITHOUT_YEAR.match(text)) and (reported := _read_day(line, "reported")):
        for year in (reported.year, reported.year + 1):
            with suppress(ValueError):
                if reported <= date(year, int(found[1]), int(found[2])) <= reported + _HALF_A_YEAR:
                    return f"{year}年{text}"
    return text


def read_moment(line: Line, column: str, *, otherwise: timedelta = timedelta()) -> datetime | None:
    """Return a cell's time in the district's zone, if it is clear; `otherwise` is the default time of day."""
    text = line.text(column)
    if text is None or len(text) > _MAX_TIME_LENGTH:
        return None
    plain = to_half_width(text).strip().removesuffix("前")
    if column != "reported":
        plain = _add_year(plain, line)
    clock = _CLOCK.search(plain)
    try:
        day = parse_day(plain[: clock.start()] if clock else re.sub(r"(?<=^\d{5}),", ".", plain))
        if day is None or not 1990 <= day.year < 2100:  # noqa: PLR2004 - no such system is older
            return None
        if clock:
            moment = _on_the_clock(day, clock)
            # Platforms write a date without a time as 00:00. With a zone, midnight is really meant.
            is_date_only = moment.time() == time() and not clock["zone"]
            return moment + otherwise if is_date_only else moment
    except Unreadable, ValueError:
        return None
    if serial := _SERIAL.fullmatch(plain):
        otherwise = timedelta(seconds=round(float(serial[1].replace(",", ".")) * 86_400)) or otherwise
    return datetime.combine(day, time(), SHANGHAI) + otherwise


def _on_the_clock(day: date, clock: re.Match[str]) -> datetime:
    """Return a day at a matched time. Raises: ValueError."""
    hour, minute, second = (int(clock[name] or 0) for name in ("hour", "minute", "second"))
    if half := (clock["before"] or clock["after"] or "").upper():
        hour = hour % _NOON + (_NOON if half in {"下午", "PM"} else 0)
    if (hour, minute, second) == (24, 0, 0):
        return datetime.combine(day, time(), SHANGHAI) + _END_OF_DAY
    zone = datetime.strptime(clock["zone"].upper(), "%z").tzinfo if clock["zone"] else SHANGHAI
    return datetime.combine(day, time(hour, minute, second), zone).astimezone(SHANGHAI)
