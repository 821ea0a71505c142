"""The quiet hours, during which people are not notified. Pure."""

from datetime import datetime, time, timedelta

from chassis.local_time import SHANGHAI

NIGHT, MORNING = time(21, 0), time(7, 30)


def is_day(moment: datetime) -> bool:
    """Return whether a moment is outside the quiet hours."""
    return MORNING <= moment.astimezone(SHANGHAI).time() < NIGHT


def postpone_to_daytime(moment: datetime) -> datetime:
    """Return `moment` unchanged, or the next morning if `moment` falls in the quiet hours."""
    return moment if is_day(moment) else find_next_time(MORNING, moment)


def find_next_time(at: time, after: datetime) -> datetime:
    """Return the first moment at or after `after` that has the local time `at`."""
    local = after.astimezone(SHANGHAI)
    found = datetime.combine(local.date(), at, SHANGHAI)
    return found if found >= local else found + timedelta(days=1)
