"""The slots of a plan: the times at which actions happen, two per working day and one on other days. Pure."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta
from typing import NamedTuple, Self

from chassis.local_time import SHANGHAI
from chassis.working_calendar import Calendar

BEGIN, END = date(2012, 6, 1), date(2012, 12, 1)
DAY = timedelta(days=1)

# An order has to be signed for within 4 working hours, which end after the next of these slots: 3.5 hours
# remain after 14:30, and 3 hours 20 minutes between 08:40 and noon.
MORNING, AFTERNOON, HOLIDAY = time(8, 40), time(14, 30), time(10, 0)
# A single day in slots of ten minutes.
_OPENING, _STEP, _STEPS = time(8, 30), timedelta(minutes=10), 57


class Slot(NamedTuple):
    """A point in time at which actions of the plan happen.

    `number` counts from 0. `at` is timezone-aware. `works` is true during office hours.
    """

    number: int
    at: datetime
    works: bool

    @property
    def day(self) -> date:
        """The date in the district's time zone."""
        return self.at.date()


class Slots(Sequence[Slot]):
    """All slots of a plan, in order."""

    def __init__(self, slots: Sequence[Slot], calendar: Calendar) -> None:
        self.calendar = calendar
        self._slots = tuple(slots)
        self._days = [slot.day for slot in self._slots]
        self._moments = [slot.at.astimezone(UTC) for slot in self._slots]
        # For each slot number, the next slot in working hours.
        self._next_working_slot = list(_iter_next_working_numbers(self._slots))

    @classmethod
    def of(cls, calendar: Calendar, begin: date = BEGIN, end: date = END) -> Self:
        """Return the slots from `begin` up to, not including, `end`."""
        times = [
            (datetime.combine(day, clock, SHANGHAI), calendar.is_working_day(day))
            for day in _iter_days(begin, end)
            for clock in ((MORNING, AFTERNOON) if calendar.is_working_day(day) else (HOLIDAY,))
        ]
        return cls([Slot(number, at, works) for number, (at, works) in enumerate(times)], calendar)

    @classmethod
    def of_day(cls, calendar: Calendar, day: date) -> Self:
        """Return the slots of one working day, ten minutes apart."""
        opening = datetime.combine(day, _OPENING, SHANGHAI)
        return cls([Slot(number, opening + number * _STEP, True) for number in range(_STEPS)], calendar)  # noqa: FBT003

    def __getitem__(self, number: int) -> Slot:  # type: ignore[override]
        return self._slots[number]

    def __len__(self) -> int:
        return len(self._slots)

    def after(self, number: int, steps: int = 1) -> int:
        """Return the number of the slot `steps` later; the total number of slots if the plan ends earlier."""
        return min(number + steps, len(self))

    def working_after(self, number: int, steps: int = 1) -> int:
        """Like `after`, but count only the slots in working hours."""
        for _ in range(steps):
            number = self._next_working_slot[min(number + 1, len(self))]
        return number

    def between(self, begin: date, end: date) -> range:
        """Return the numbers of the slots from `begin` up to, not including, `end`."""
        return range(bisect_left(self._days, begin), bisect_left(self._days, end))

    def first_from(self, moment: datetime) -> int:
        """Return the number of the first slot at or after a point in time."""
        return bisect_left(self._moments, moment)


def _iter_next_working_numbers(slots: Sequence[Slot]) -> Iterator[int]:
    """Return, for each slot, the number of the first working slot at or after it."""
    found = len(slots)
    back = [found]
    for slot in reversed(slots):
        found = slot.number if slot.works else found
        back.append(found)
    return reversed(back)


def _iter_days(begin: date, end: date) -> Iterator[date]:
    day = begin
    while day < end:
        yield day
        day += DAY
