"""The time limit of a household that is still cut off after its incident has ended."""

from collections.abc import Iterable
from datetime import date, datetime, timedelta

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.local_time import to_local_day
from chassis.working_calendar import Calendar
from contracts.intake.views.incidents import Supply
from services.intake.case.lifecycle.time_limits import compute_end_of_day
from services.intake.case.model.case import Case
from services.intake.case.store.repository import Timeline
from services.intake.incident.targets import find_target

_SHORTEST = timedelta(hours=4)


def find_due_day(main: Case, uow: UnitOfWork) -> date | None:
    """Return the day on which a case that has left `main` is due; None if its usual limit applies."""
    incident = find_target(uow.connection, main.case_id) if main.is_incident else None
    if incident is None or incident.supply in {None, Supply.NONE} or main.work.due_at is None:
        return None
    # Only dispatch knows the category's limit, but the main case's first order shows it. Reworks have less.
    first = [each for each in uow.store(Timeline).timeline_of(main) if each.cycle <= 1]
    times = [datetime.fromisoformat(each.detail["due_at"]) for each in first if "due_at" in each.detail]
    ordered = next(each for each in first if each.cycle == 1)
    return choose_due_day(
        uow.now, (times[-1] if times else main.work.due_at) - ordered.at, uow.store(WorkingYears).calendar
    )


def find_promised_day(cases: Iterable[Case], now: datetime, calendar: Calendar) -> date | None:
    """Return the earliest future day on which one of the cases is due at closing time, if any."""
    times = (each.work.due_at for each in cases if each.work.due_at and each.work.due_at > now)
    days = (to_local_day(at) for at in times if at == compute_end_of_day(to_local_day(at), calendar).at)
    return min(days, default=None)


def choose_due_day(now: datetime, usual: timedelta, calendar: Calendar) -> date | None:
    """Return the first day whose closing time is at least `_SHORTEST` away; None if `usual` is shorter."""
    day = to_local_day(now)
    while (end := compute_end_of_day(day, calendar).at) < now + _SHORTEST:
        day += timedelta(days=1)
    return day if end < now + usual else None
