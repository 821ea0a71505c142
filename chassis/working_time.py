"""Time limits in working time or elapsed time: when they end and how much is left. Pure."""

import re
from datetime import UTC, date, datetime, timedelta
from enum import StrEnum
from typing import NamedTuple, Self

import msgspec

from chassis.working_calendar import DAY, NOTHING, Calendar, measure_since_midnight

_LIMIT = re.compile(r"([1-9]\d{0,3})(min|h|d|wh|wd)")


class Unit(StrEnum):
    """The unit of a limit. The first three are elapsed time, the others working time."""

    MINUTES = "min"
    HOURS = "h"
    DAYS = "d"
    WORKING_HOURS = "wh"
    WORKING_DAYS = "wd"


# The length of each unit; a working hour is part of an eight-hour day.
_LENGTHS = {
    Unit.MINUTES: timedelta(minutes=1),
    Unit.HOURS: timedelta(hours=1),
    Unit.DAYS: DAY,
    Unit.WORKING_HOURS: timedelta(hours=1),
}
_EIGHT_HOURS = timedelta(hours=8)
_ON_WORKING_TIME = (Unit.WORKING_HOURS, Unit.WORKING_DAYS)


class Limit(msgspec.Struct, frozen=True):
    """A time limit: `30min`, `2h`, `30d`, `4wh`, `15wd`."""

    amount: int
    unit: Unit

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse a limit of 1 to 9999 units. Raises: ValueError."""
        found = _LIMIT.fullmatch(text)
        if found is None:
            raise ValueError(f"{text!r} is no limit")
        return cls(int(found[1]), Unit(found[2]))

    def halve(self) -> Limit:
        """Return half the limit, rounded up to a whole unit."""
        return Limit((self.amount + 1) // 2, self.unit)

    @property
    def is_working_time(self) -> bool:
        """Whether only working time counts, so that extensions are in working days."""
        return self.unit in _ON_WORKING_TIME

    @property
    def days(self) -> int:
        """The limit in whole days, by which extensions are measured; eight working hours are a day."""
        if self.unit is Unit.WORKING_DAYS:
            return self.amount
        day = _EIGHT_HOURS if self.unit is Unit.WORKING_HOURS else DAY
        return self.amount * _LENGTHS[self.unit] // day

    def __str__(self) -> str:
        return f"{self.amount}{self.unit}"


class Due(NamedTuple):
    """A due time in UTC, whether it may still change, and the version of the calendar that was used."""

    at: datetime
    provisional: bool
    calendar_version: str


def compute_due(start: datetime, limit: Limit, calendar: Calendar) -> Due:
    """Return when `limit`, started at `start`, ends.

    Working days end at closing time, and the day of the start does not count. Working hours start at the next
    opening time if `start` is outside of working hours.
    """
    local = start.astimezone(calendar.zone)
    if limit.unit is Unit.WORKING_DAYS:
        return _make_due_at_closing(
            _find_working_day_after(local, limit.amount, calendar), local.date() + DAY, calendar
        )
    length = limit.amount * _LENGTHS[limit.unit]
    if limit.unit is Unit.WORKING_HOURS:
        return _make_due(
            calendar.find_moment(calendar.measure_work_until(start) + length), local.date(), calendar
        )
    return Due(start.astimezone(UTC) + length, provisional=False, calendar_version=calendar.version)


def extend_due(due_at: datetime, days: int, limit: Limit, calendar: Calendar) -> Due:
    """Return `due_at` extended by `days`, which are working days if `limit` is in working time.

    Raises: ValueError if `days` is less than one.
    """
    if days < 1:
        raise ValueError("an extension is at least one day")
    if not limit.is_working_time:
        return Due(due_at.astimezone(UTC) + days * DAY, provisional=False, calendar_version=calendar.version)
    local = due_at.astimezone(calendar.zone)
    ordinal = _find_working_day_after(local, days, calendar)
    if limit.unit is Unit.WORKING_DAYS:
        return _make_due_at_closing(ordinal, local.date() + DAY, calendar)
    return _make_due(calendar.to_utc(ordinal, measure_since_midnight(local)), local.date(), calendar)


def compute_remaining(now: datetime, due_at: datetime, limit: Limit, calendar: Calendar) -> timedelta:
    """Return how much of a limit is left at `now`; never less than zero.

    A limit in working days counts each working day after today as one whole day. A limit in working hours
    counts working time. Any other limit counts elapsed time.
    """
    if now >= due_at:
        return NOTHING
    if limit.unit is Unit.WORKING_DAYS:
        today = now.astimezone(calendar.zone)
        last = due_at.astimezone(calendar.zone)
        return count_working_days(today.date() + DAY, last.date(), calendar) * DAY
    if limit.unit is Unit.WORKING_HOURS:
        return calendar.measure_work_until(due_at) - calendar.measure_work_until(now)
    return due_at - now


def resume_due(now: datetime, left: timedelta, limit: Limit, calendar: Calendar) -> Due:
    """Return the due time of a suspended limit that resumes at `now`; `left` comes from `compute_remaining`.

    If nothing is left, working days end at today's closing time or the next one; other limits end at `now`.
    """
    local = now.astimezone(calendar.zone)
    if limit.unit is Unit.WORKING_DAYS:
        if left:
            return _make_due_at_closing(
                _find_working_day_after(local, left.days, calendar), local.date() + DAY, calendar
            )
        return _make_due_at_closing(
            _find_current_or_next_working_day(local, calendar), local.date(), calendar
        )
    if limit.unit is Unit.WORKING_HOURS and left:
        return _make_due(
            calendar.find_moment(calendar.measure_work_until(now) + left), local.date(), calendar
        )
    return Due(now.astimezone(UTC) + left, provisional=False, calendar_version=calendar.version)


def compute_yellow_at(start: datetime, due_at: datetime, limit: Limit, calendar: Calendar) -> datetime:
    """Return the UTC time of the yellow card: when a quarter of the time until `due_at` is left.

    The quarter is measured in working time if `limit` is in working time, and otherwise in elapsed time.
    """
    if limit.is_working_time:
        end = calendar.measure_work_until(due_at)
        whole = end - calendar.measure_work_until(start)
        if whole > NOTHING:
            return calendar.find_moment(end - whole / 4)
    return (due_at - max(due_at - start, NOTHING) / 4).astimezone(UTC)


def count_working_days(first: date, last: date, calendar: Calendar) -> int:
    """Return the number of working days from `first` to `last`, both included."""
    return max(
        0, calendar.count_days_before(last.toordinal() + 1) - calendar.count_days_before(first.toordinal())
    )


def _find_working_day_after(local: datetime, days: int, calendar: Calendar) -> int:
    return calendar.find_day(calendar.count_days_before(local.toordinal() + 1) + days - 1)


def _find_current_or_next_working_day(local: datetime, calendar: Calendar) -> int:
    over = measure_since_midnight(local) > calendar.hours.closing
    return calendar.find_day(calendar.count_days_before(local.toordinal() + over))


def _make_due_at_closing(ordinal: int, first: date, calendar: Calendar) -> Due:
    return _make_due(calendar.to_utc(ordinal, calendar.hours.closing), first, calendar)


def _make_due(at: datetime, first: date, calendar: Calendar) -> Due:
    last = at.astimezone(calendar.zone).date()
    return Due(at, calendar.is_provisional(first, last), calendar.version)
