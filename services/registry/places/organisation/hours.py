"""The working hours of the district. Pure."""

import msgspec

from chassis.working_calendar import Hours
from contracts.registry.events import WorkingHoursDefined

DISTRICT = "district"


class WorkingHours(msgspec.Struct, frozen=True, kw_only=True):
    """The hours of every working day."""

    hours: str
    code: str = DISTRICT

    def to_event(self) -> WorkingHoursDefined:
        """Return the event for the services that compute due dates."""
        return WorkingHoursDefined(hours=self.hours)


def is_hours(text: str) -> bool:
    """Return whether `text` describes working hours."""
    try:
        Hours.parse(text)
    except ValueError:
        return False
    return True
