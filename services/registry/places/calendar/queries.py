"""Public query handlers for the calendar and the clock."""

from datetime import date, datetime

from chassis.config import Settings
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from chassis.refusal import NotFound
from chassis.working_calendar import Calendar, Year
from chassis.working_time import count_working_days
from contracts.registry.queries.reference import GetCalendarYear, GetTime
from contracts.registry.views.reference import CalendarView
from services.registry.places.calendar.published import build_year
from services.registry.places.calendar.repository import find_working_hours, find_year

_YEARS = range(1949, 2200)


def get_calendar_year(database: Database, query: GetCalendarYear) -> CalendarView:
    """Return a year's working days; an unpublished year is returned as provisional. Raises: NotFound."""
    year = query.year
    if year not in _YEARS:
        raise NotFound
    with database.reading() as connection:
        found = find_year(connection, year) or build_year(year)
        hours = find_working_hours(connection)
    return build_year_view(found, hours=hours)


def build_year_view(found: Year, *, hours: str | None) -> CalendarView:
    """Return a year as the API shows it, with the working hours that the district has set, if any."""
    year = found.year
    days = count_working_days(date(year, 1, 1), date(year, 12, 31), Calendar.of([found]))
    return CalendarView(
        year=year,
        version=found.version,
        provisional=found.provisional,
        holidays=found.holidays,
        working_weekends=found.working_weekends,
        working_days=days,
        working_hours=hours or Settings.from_env().working_hours,
    )


def get_system_time(database: Database, _query: GetTime) -> datetime:
    """Return the time on the cell clock, which all business rules use."""
    with database.reading() as connection:
        return cell_now(connection)


QUERIES = (answer_anyone(GetCalendarYear, get_calendar_year), answer_anyone(GetTime, get_system_time))
