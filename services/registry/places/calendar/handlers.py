"""Publishes the working days of a year when they are new or have changed."""

from calendar import DECEMBER
from collections.abc import Iterable
from datetime import date

from msgspec.structs import replace

from chassis.config import Settings
from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.working_calendar import Year
from contracts.registry.events import CalendarPublished
from services.registry import metrics
from services.registry.places.calendar.repository import YearStore, list_unpublished_years
from services.registry.places.organisation.repository import lock_definitions


def publish_year(year: Year, uow: UnitOfWork) -> bool:
    """Publish a year; return whether anything has changed.

    Existing due dates do not change: each is stored with the version of the calendar that it was computed
    with.
    """
    return uow.store(YearStore).define(year.year, year, _build_event(year), subject=f"calendar:{year.year}")


def fill_year(year: Year, uow: UnitOfWork) -> bool:
    """Publish a year's calendar if none is stored yet, or if it replaces a provisional calendar.

    An official calendar is never overwritten, since an operator may have loaded it from the official notice.
    A provisional one keeps its days in December, which only the next year's notice can have given it.
    """
    known = uow.store(YearStore).get(year.year)
    if known is None:
        return publish_year(year, uow)
    if not known.value.provisional:
        return False
    off = _add_december(year.holidays, known.value.holidays)
    on = _add_december(year.working_weekends, known.value.working_weekends)
    return publish_year(replace(year, holidays=off, working_weekends=on), uow)


def _add_december(days: Iterable[date], stored: Iterable[date]) -> tuple[date, ...]:
    """Return `days` together with those of the `stored` days that are in December, sorted."""
    return tuple(sorted({*days, *(day for day in stored if day.month == DECEMBER)}))


def load_years(database: Database, years: Iterable[Year]) -> list[Year]:
    """Publish the calendars of these years, and return the years that changed.

    An official calendar is never replaced by a provisional calendar.
    """
    loaded = list(years)
    context = Context.for_system()
    with database.writing(context) as uow:
        lock_definitions(uow.connection)
        uow.store(YearStore).prefetch(each.year for each in loaded)
        return [each for each in loaded if (fill_year if each.provisional else publish_year)(each, uow)]


def _build_event(year: Year) -> CalendarPublished:
    return CalendarPublished(
        year=year.year,
        version=year.version,
        provisional=year.provisional,
        holidays=year.holidays,
        working_weekends=year.working_weekends,
    )


def measure_unpublished(database: Database) -> None:
    """Update the gauge that reminds operators to load the holiday notice. Demo cells skip it."""
    if Settings.from_env().mode == "production":
        with database.reading() as connection:
            metrics.UNPUBLISHED_YEARS.set(len(list_unpublished_years(connection)))
