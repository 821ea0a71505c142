"""The scripted cases of a new demo cell, most of them in its resident's grid.

No street lamp is out near her home: the tour's report of one would be offered as a duplicate.

`last_days.csv` has a row for each case. Its `steps` happen at successive moments, three on a working day;
`.` lets a moment pass, and `+` joins the steps of one moment. `when` is the number of moments since the last
step, `now`, or the name of an earlier day. A `late` case is from last month, and is answered after its limit.
`loop` stands for the usual steps, and `day` for the same within one day.
A fault in the reporter's home has the code of their flat as its `building`.
"""

import csv
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

from chassis.working_calendar import Calendar
from chassis.working_time import compute_due
from demo.plans.locations import Location
from demo.plans.matters import Matters
from demo.plans.moments import Moments
from demo.plans.sample_case import SampleCase, Turn
from services.intake.reference.public_categories import BUILT_IN
from services.registry.places.organisation.place import Place
from services.registry.places.reference_data import ReferenceData

_FILE = Path(__file__).with_suffix(".csv")
_USUAL = {
    "loop": "report sign complete check+release satisfied",
    "day": "report sign+complete check+release+satisfied",
}
_SCORES = (5, 4, 5, 5, 4, 5, 4)


def plan_last_days(moments: Moments, data: ReferenceData) -> Iterator[Turn]:
    """Yield the turns of these cases."""
    matters, places = Matters(data.categories), {each.code: each for each in data.places}
    for number, row in enumerate(csv.DictReader(_FILE.read_text(encoding="utf-8").splitlines())):
        building, _, flat = row["building"].partition("-d")
        case = SampleCase(
            number=number,
            matter=matters[row["category"]],
            grid=building.rpartition("-")[0],
            building=building,
            household=row["building"] if flat else None,
            location=_get_location(places[building]),
            reporter=row["reporter"],
            text=row["text"],
            result=row["result"],
            score=_SCORES[len(row["text"]) % len(_SCORES)],
        )
        course = _parse_steps(row["steps"], is_public=case.matter.code in BUILT_IN.categories)
        due = compute_due(moments.month[0], case.matter.limit, Calendar.of(data.years)).at
        for at, steps in zip(_choose_times(row["when"], len(course), moments, due), course, strict=True):
            if steps != ".":
                yield Turn(at, case, tuple(steps.split("+")))


def _get_location(building: Place) -> Location:
    if building.longitude_deg is None or building.latitude_deg is None:
        raise ValueError(f"{building.code} has no position")
    return Location(building.name_zh, building.name_zh, building.longitude_deg, building.latitude_deg)


def _parse_steps(steps: str, *, is_public: bool) -> list[str]:
    for name, usual in _USUAL.items():
        steps = steps.replace(name, usual if is_public else usual.replace("+release", ""))
    return steps.split()


def _choose_times(when: str, number: int, moments: Moments, due: datetime) -> list[datetime]:
    if when == "now":
        return [moments.just_now]
    if when == "late":
        return [moments.month[0], moments.month[1], next(at for at in moments.all() if at > due)]
    if when.isdigit():
        return sorted(moments.recent[::-1][int(when) : int(when) + number])
    return {"year": moments.year, "month": moments.month, "weeks": moments.weeks}[when]
