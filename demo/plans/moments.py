"""The past times to which a new demo's clock is set. Each takes a moment to load, so they are few. Pure."""

from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from itertools import count, islice, takewhile
from random import Random
from typing import NamedTuple, Self

from chassis.local_time import SHANGHAI, add_months, to_local_day
from chassis.working_calendar import Calendar
from demo.plans.slots import DAY

# Less than four working hours apart, within which an order has to be signed for.
_HOURS = (time(8, 40), time(11, 0), time(15, 20))
_JITTER_S = 2400
# The clock runs on during a moment, and must not overtake real time.
_MARGIN = timedelta(minutes=10)
_RECENT = 27
# The cockpit's chart has thirty days.
_CHARTED = 30 * DAY
_EARLIER_MONTHS = 5
# The cockpit compares with the thirty days before; five working days from this one on stand for them.
_COMPARED_SINCE, _COMPARED = 41 * DAY, 5


class Moments(NamedTuple):
    """The moments by period, each in the order of time.

    `recent` are the last working days with three moments each, and `daily` one moment on each earlier day of
    the cockpit's chart. `compared` are successive days before the chart, and `older` one day in each of some
    earlier months. `year`, `month` and `weeks` are the three moments of a single day. `just_now` is for the
    reports that nobody has read yet, whatever the day and hour.
    """

    year: list[datetime]
    older: list[datetime]
    month: list[datetime]
    compared: list[datetime]
    weeks: list[datetime]
    daily: list[datetime]
    recent: list[datetime]
    just_now: datetime

    @classmethod
    def before(cls, now: datetime, calendar: Calendar) -> Self:
        """Return the moments of a demo that begins at `now`."""
        today = to_local_day(now)
        past = (at for day in _iter_working_days(today, calendar, -1) for at in _list_moments(day)[::-1])
        just_now = get_last_moment(now)
        recent = sorted(islice((at for at in past if at < just_now), _RECENT))
        earlier = _iter_working_days(recent[0].date() - DAY, calendar, -1)
        daily = sorted(
            _list_moments(day)[0] for day in takewhile(lambda day: day > today - _CHARTED, earlier)
        )
        # Early in a month, because a month that has just begun is compared with the same days of another.
        first = today.replace(day=1)
        firsts = [add_months(first, -ago) for ago in range(1, _EARLIER_MONTHS + 1)]
        year, weeks, month, *older = (
            _list_moments(next(_iter_working_days(begin, calendar, 1)))
            for begin in (add_months(first, -12), today - 22 * DAY, *firsts)
        )
        days = islice(_iter_working_days(today - _COMPARED_SINCE, calendar, 1), _COMPARED)
        compared = [_list_moments(day)[0] for day in days]
        return cls(year, sorted(each[0] for each in older), month, compared, weeks, daily, recent, just_now)

    def all(self) -> list[datetime]:
        """Return every moment in office hours once, in the order of time."""
        return sorted(
            {*self.year, *self.older, *self.month, *self.compared, *self.weeks, *self.daily, *self.recent}
        )


def get_last_moment(now: datetime) -> datetime:
    """Return the time of the demo's last scripted steps: shortly before `now`, the real time of its start."""
    return now - _MARGIN


def _iter_working_days(begin: date, calendar: Calendar, direction: int) -> Iterator[date]:
    return filter(calendar.is_working_day, (begin + days * DAY for days in count(0, direction)))


def _list_moments(day: date) -> list[datetime]:
    rng = Random(day.toordinal())
    return [
        datetime.combine(day, hour, SHANGHAI) + timedelta(seconds=rng.randrange(_JITTER_S)) for hour in _HOURS
    ]
