"""The calendar of working days and hours. Pure.

Monday to Friday are working days, except for the days listed for each published year. Days are compared by
the number of working days before them, so no computation iterates over days.
"""

import re
from bisect import bisect_left
from collections.abc import Iterable
from datetime import UTC, date, datetime, timedelta, timezone
from hashlib import sha256
from itertools import pairwise
from typing import NamedTuple, Self

import msgspec

DAY, NOTHING = timedelta(days=1), timedelta(0)

_SHIFT = re.compile(r"(\d\d):([0-5]\d)-(\d\d):([0-5]\d)")
_WEEK, _WORKING_WEEK, _SATURDAY = 7, 5, 5
# The New Year holiday can affect the last days of December, and is published with the next year.
_PUBLISHED_AHEAD = timedelta(days=3)
_VERSION_DIGITS = 12


class Shift(NamedTuple):
    """A continuous working period within a day, as times since local midnight."""

    opens: timedelta
    closes: timedelta


class Hours(msgspec.Struct, frozen=True):
    """The working hours of every working day, in order, and the local time zone's offset from UTC."""

    shifts: tuple[Shift, ...]
    utc_offset: timedelta = timedelta(hours=8)

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse `08:30-12:00,14:00-18:00` in local time (UTC+8), all before midnight. Raises: ValueError."""
        found = [_SHIFT.fullmatch(part.strip()) for part in text.split(",")]
        shifts = [
            Shift(
                timedelta(hours=int(each[1]), minutes=int(each[2])),
                timedelta(hours=int(each[3]), minutes=int(each[4])),
            )
            for each in found
            if each is not None
        ]
        ends = [end for shift in shifts for end in shift]
        if len(shifts) < len(found) or any(one >= next_ for one, next_ in pairwise(ends)) or ends[-1] >= DAY:
            raise ValueError(f"{text!r} are no working hours")
        return cls(tuple(shifts))

    @property
    def zone(self) -> timezone:
        """The local time zone."""
        return timezone(self.utc_offset)

    @property
    def length(self) -> timedelta:
        """The length of a working day."""
        return sum((shift.closes - shift.opens for shift in self.shifts), NOTHING)

    @property
    def closing(self) -> timedelta:
        """The end of a working day, as time since midnight."""
        return self.shifts[-1].closes

    def measure_work_until(self, clock: timedelta) -> timedelta:
        """Return the working time between midnight and `clock`."""
        return sum((min(max(clock, opens), closes) - opens for opens, closes in self.shifts), NOTHING)

    def find_clock_time(self, worked: timedelta) -> timedelta:
        """Return the earliest time of day at which the working time reaches `worked`, which is positive."""
        for opens, closes in self.shifts:
            if worked <= closes - opens:
                return opens + worked
            worked -= closes - opens
        return self.closing


OFFICE_HOURS = Hours.parse("08:30-12:00,14:00-18:00")


class Year(msgspec.Struct, frozen=True, kw_only=True):
    """A year's exceptions to the Monday-to-Friday week: weekday holidays and working weekends.

    A provisional year has not been published yet.
    """

    year: int
    provisional: bool = False
    holidays: tuple[date, ...] = ()
    working_weekends: tuple[date, ...] = ()

    def __post_init__(self) -> None:
        for days, weekend in ((self.holidays, False), (self.working_weekends, True)):
            if list(days) != sorted(set(days)):
                raise ValueError(f"the days of {self.year} are not each named once, in order")
            for day in days:
                if day.year != self.year or is_weekend(day) is not weekend:
                    raise ValueError(f"{day} makes no difference to {self.year}")

    @property
    def version(self) -> str:
        """A hash of the year's content, 12 hex digits."""
        return _hash_version(msgspec.json.encode(self))


class Calendar(msgspec.Struct, frozen=True, kw_only=True):
    """The working days and hours of all years. Create one with `of`.

    `off` and `on` are the sorted ordinals of the weekday holidays and the working weekends. `settled` are the
    published years; all others are provisional. `version` identifies everything that a due date depends on.
    """

    hours: Hours
    off: tuple[int, ...]
    on: tuple[int, ...]
    settled: frozenset[int]
    version: str

    @classmethod
    def of(cls, years: Iterable[Year] = (), *, hours: Hours = OFFICE_HOURS) -> Self:
        """Build a calendar from distinct years; in other years, Monday to Friday are working days."""
        ordered = sorted(years, key=lambda each: each.year)
        return cls(
            hours=hours,
            off=tuple(day.toordinal() for each in ordered for day in each.holidays),
            on=tuple(day.toordinal() for each in ordered for day in each.working_weekends),
            settled=frozenset(each.year for each in ordered if not each.provisional),
            version=_hash_version(msgspec.json.encode((hours, ordered))),
        )

    @property
    def zone(self) -> timezone:
        """The local time zone."""
        return self.hours.zone

    def is_working_day(self, day: date) -> bool:
        """Return whether `day` is a working day."""
        return self.count_days_before(day.toordinal() + 1) > self.count_days_before(day.toordinal())

    def is_provisional(self, first: date, last: date) -> bool:
        """Return whether any day from `first` to `last` may still change when a year is published."""
        return any(year not in self.settled for year in range(first.year, (last + _PUBLISHED_AHEAD).year + 1))

    def count_days_before(self, ordinal: int) -> int:
        """Return the number of working days before the day `ordinal`. Ordinal 1 is a Monday."""
        weeks, days = divmod(ordinal - 1, _WEEK)
        weekdays = weeks * _WORKING_WEEK + min(days, _WORKING_WEEK)
        return weekdays - bisect_left(self.off, ordinal) + bisect_left(self.on, ordinal)

    def find_day(self, number: int) -> int:
        """Return the ordinal of the working day that has `number` working days before it."""
        weeks, days = divmod(number, _WORKING_WEEK)
        near = weeks * _WEEK + days + 1
        # Each exception shifts the result by at most one working day, and thereby by at most three days.
        away = 3 * max(len(self.off), len(self.on)) + _WEEK
        candidates = range(near - away, near + away)
        return candidates[
            bisect_left(candidates, number + 1, key=lambda each: self.count_days_before(each + 1))
        ]

    def measure_work_until(self, at: datetime) -> timedelta:
        """Return the working time from a fixed origin to `at`; only differences are meaningful."""
        local = at.astimezone(self.zone)
        done = self.count_days_before(local.toordinal()) * self.hours.length
        if not self.is_working_day(local.date()):
            return done
        return done + self.hours.measure_work_until(measure_since_midnight(local))

    def find_moment(self, worked: timedelta) -> datetime:
        """Return the earliest UTC time at which `measure_work_until` reaches `worked`."""
        number, rest = divmod(worked, self.hours.length)
        if not rest:
            number, rest = number - 1, self.hours.length
        return self.to_utc(self.find_day(number), self.hours.find_clock_time(rest))

    def to_utc(self, ordinal: int, clock: timedelta) -> datetime:
        """Return the UTC time for the day `ordinal` and the local time of day `clock`."""
        midnight = datetime.fromordinal(ordinal).replace(tzinfo=self.zone)
        return (midnight + clock).astimezone(UTC)


def is_weekend(day: date) -> bool:
    """Return whether `day` is a Saturday or a Sunday."""
    return day.weekday() >= _SATURDAY


def measure_since_midnight(local: datetime) -> timedelta:
    """Return the time since local midnight."""
    return timedelta(
        hours=local.hour, minutes=local.minute, seconds=local.second, microseconds=local.microsecond
    )


def _hash_version(content: bytes) -> str:
    return sha256(content).hexdigest()[:_VERSION_DIGITS]
