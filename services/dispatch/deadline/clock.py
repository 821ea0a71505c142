"""Builds the clock for a unit of work."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from services.dispatch.deadline.deadline import Clock


def get_clock(uow: UnitOfWork) -> Clock:
    """Return the current cell time and working calendar of a unit of work."""
    return Clock(uow.now, uow.store(WorkingYears).calendar)
