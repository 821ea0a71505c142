"""The calendar in PostgreSQL: read and locked by year, written by upsert."""

from calendar import DECEMBER

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.local_time import to_local_day
from chassis.working_calendar import Year
from services.registry.definitions import DefinitionStore
from services.registry.places.organisation.hours import WorkingHours

metadata = sa.MetaData()

years = sa.Table(
    "calendar_year",
    metadata,
    sa.Column("year", sa.Integer, primary_key=True, autoincrement=False),
    sa.Column("version", sa.Text, nullable=False),
    sa.Column("provisional", sa.Boolean, nullable=False),
    sa.Column("holidays", sa.ARRAY(sa.Date), nullable=False),
    sa.Column("working_weekends", sa.ARRAY(sa.Date), nullable=False),
    sa.Column("emitted", sa.Integer, nullable=False),
)


working_hours = sa.Table(
    "working_hours",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("hours", sa.Text, nullable=False),
    sa.Column("emitted", sa.Integer, nullable=False),
)


class YearStore(DefinitionStore[int, Year], table=years, lock="UPDATE", upsert=True):
    """The calendar by year."""


class WorkingHoursStore(DefinitionStore[str, WorkingHours], table=working_hours, lock="UPDATE", upsert=True):
    """The working hours, one row."""


def find_year(connection: Connection, year: int) -> Year | None:
    """Return a year as it was last published."""
    known = YearStore.find(connection, [year]).get(year)
    return None if known is None else known.value


def list_years(connection: Connection) -> list[Year]:
    """Return every published year in order."""
    return [known.value for known in YearStore.read(connection, "ORDER BY year", {})]


def find_working_hours(connection: Connection) -> str | None:
    """Return the working hours that the district has set, or None."""
    found = WorkingHoursStore.read(connection, "", {})
    return found[0].value.hours if found else None


def list_unpublished_years(connection: Connection) -> list[int]:
    """Return the unpublished years among the current year and, from December on, the next year."""
    settled = {each.year for each in list_years(connection) if not each.provisional}
    today = to_local_day(cell_now(connection))
    years = [today.year, today.year + 1] if today.month == DECEMBER else [today.year]
    return [year for year in years if year not in settled]
