"""The days and the building in which a new demo's community life takes place. Pure."""

from datetime import datetime, timedelta
from typing import NamedTuple

from chassis.local_time import get_day_start, to_local_day
from contracts.registry.views.people import Relation
from demo.district.people import derive_person_id
from services.registry.demo import HOME_GRID

# The demo's resident lives here, in flat 502 of stairwell 5.
BUILDING = f"{HOME_GRID}-s11"
DISPATCHER, OFFICER = "dispatcher", "officer-cgj"


class Days(NamedTuple):
    """Local days, counted from the one on which the demo was started; yesterday is -1."""

    now: datetime

    def moment(self, day: int, hour: float) -> datetime:
        """Return an hour of a day."""
        return get_day_start(to_local_day(self.now)) + timedelta(days=day, hours=hour)

    def at(self, day: int, hour: float) -> str:
        """Return an hour of a day as the API takes it."""
        return self.moment(day, hour).isoformat()

    def on(self, day: int) -> str:
        """Return a date as the API takes it."""
        return to_local_day(self.moment(day, 0)).isoformat()


def get_home_code(flat: str) -> str:
    """Return the code of a household in the building; `5-401` is flat 401 of stairwell 5."""
    return f"{BUILDING}-d{flat.replace('-', '-h')}"


def get_head_id(flat: str) -> str:
    """Return the id of the head of a household in the building."""
    return str(derive_person_id(get_home_code(flat), Relation.HEAD))


def get_elder_id(flat: str) -> str:
    """Return the id of the old parent who lives in a household of the building."""
    return str(derive_person_id(get_home_code(flat), Relation.PARENT))
