"""The cases that a new demo cell begins with, and the time of each of their steps.

`last_days.csv` has a row for each case. Its `steps` happen at successive moments, three on a working day;
`.` lets a moment pass, and `+` joins the steps of one moment. `when` is the number of moments since the last
step, or the name of an earlier period.
"""

import csv
from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from itertools import count, islice
from pathlib import Path
from random import Random
from typing import NamedTuple

from chassis.local_time import SHANGHAI, local_day
from chassis.working_calendar import Calendar
from demo.plans.matters import Matter, Matters
from demo.plans.slots import DAY
from services.intake.reference.public_categories import BUILT_IN
from services.registry.places.organisation.place import Place
from services.registry.places.reference_data import ReferenceData

_FILE = Path(__file__).with_suffix(".csv")
_LOOP = "report sign complete check+release satisfied"
# Less than four working hours apart, within which an order has to be signed for.
_HOURS = (time(8, 40), time(11, 0), time(15, 20))
_JITTER_S = 2400
# The clock runs on during a moment, and must not overtake real time.
_MARGIN = timedelta(minutes=10)


class SampleCase(NamedTuple):
    """What is reported where and in which role, and what the department will answer."""

    key: str
    matter: Matter
    building: Place
    reporter: str
    text: str
    result: str

    @property
    def grid(self) -> str:
        """The code of the grid."""
        return self.building.code.rpartition("-")[0]

    def login(self, role: str) -> str:
        """Return the login of whoever has a role in this case; district roles are their own login."""
        clerk, department = f"clerk-{self.grid.partition('-')[0]}", self.matter.department
        officer = clerk if department == "COM" else f"officer-{department.lower()}"
        worker = f"worker-{self.grid}"
        verifier = worker if self.matter.rules.on_site else clerk
        # The clerk may not ask about her own work.
        caller = "dispatcher" if officer == clerk else clerk
        logins = {
            "worker": worker,
            "clerk": clerk,
            "officer": officer,
            "verifier": verifier,
            "caller": caller,
        }
        return logins.get(role, role)


class Turn(NamedTuple):
    """The steps that one case takes at one moment."""

    at: datetime
    case: SampleCase
    steps: tuple[str, ...]


def last_days(now: datetime, data: ReferenceData) -> list[Turn]:
    """Return the turns of all cases in the order of time, all of them before `now`."""
    calendar, matters = Calendar.of(data.years), Matters(data.categories)
    places = {each.code: each for each in data.places}
    turns = []
    for number, row in enumerate(csv.DictReader(_FILE.read_text(encoding="utf-8").splitlines())):
        matter, building = matters[row["category"]], places[row["building"]]
        case = SampleCase(f"case-{number}", matter, building, row["reporter"], row["text"], row["result"])
        loop = _LOOP if matter.code in BUILT_IN.categories else _LOOP.replace("+release", "")
        course = row["steps"].replace("loop", loop).split()
        for at, steps in zip(_times(row["when"], len(course), now, calendar), course, strict=True):
            if steps != ".":
                turns.append(Turn(at, case, tuple(steps.split("+"))))
    return sorted(turns, key=lambda turn: turn.at)


def _times(when: str, number: int, now: datetime, calendar: Calendar) -> list[datetime]:
    today = local_day(now)
    if when.isdigit():
        past = (at for at in _moments(today, calendar, direction=-1) if at < now - _MARGIN)
        return sorted(islice(past, int(when), int(when) + number))
    # Early in a month, because a month that has just begun is compared with the same days of another.
    first = today.replace(day=1)
    # The review opens with yesterday's week, and so with the month of that week's Monday.
    monday = today - DAY - (today - DAY).weekday() * DAY
    begins = {
        "year": first.replace(year=first.year - 1),
        "month": (monday.replace(day=1) - DAY).replace(day=1),
        "weeks": today - 22 * DAY,
    }
    return list(islice(_moments(begins[when], calendar, direction=1), number))


def _moments(begin: date, calendar: Calendar, *, direction: int) -> Iterator[datetime]:
    for day in filter(calendar.works, (begin + days * DAY for days in count(0, direction))):
        rng = Random(day.toordinal())
        yield from [
            datetime.combine(day, hour, SHANGHAI) + timedelta(seconds=rng.randrange(_JITTER_S))
            for hour in _HOURS
        ][::direction]
