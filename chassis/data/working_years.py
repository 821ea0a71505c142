"""A service's copy of the calendar of working days, one row per year, cached by the process."""

from functools import cache
from typing import NamedTuple

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.config import Settings
from chassis.data import direct
from chassis.data.store import Change, Unit
from chassis.data.table_store import TableStore
from chassis.working_calendar import Calendar, Hours, Year

metadata = sa.MetaData()

working_years = sa.Table(
    "working_year",
    metadata,
    sa.Column("year", sa.Integer, primary_key=True, autoincrement=False),
    sa.Column("version", sa.Text, nullable=False),
    sa.Column("provisional", sa.Boolean, nullable=False),
    sa.Column("holidays", sa.ARRAY(sa.Date), nullable=False),
    sa.Column("working_weekends", sa.ARRAY(sa.Date), nullable=False),
)

working_hours = sa.Table(
    "working_hours",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("hours", sa.Text, nullable=False),
)

# The key of the only row.
DISTRICT = "district"
# The year 0 stands for the hours of every working day, if the district has set them.
_VERSIONS = "SELECT year, version FROM working_year UNION ALL SELECT 0, hours FROM working_hours ORDER BY 1"
_Versions = tuple[tuple[int, str], ...]


class DistrictHours(msgspec.Struct, frozen=True):
    """The district's working hours, which apply to every working day."""

    code: str
    hours: str


class WorkingHours(TableStore[str, DistrictHours], table=working_hours, upsert=True):
    """The working hours that the district has set: one row, or none."""


class _CachedCalendar(NamedTuple):
    """The stored years, and the calendar built from them."""

    years: dict[int, Year]
    calendar: Calendar


class WorkingYears(TableStore[int, Year], table=working_years, upsert=True):
    """The store of calendar years, which also builds the working-day calendar from them."""

    def __init__(self, uow: Unit) -> None:
        super().__init__(uow)
        self._cached: _CachedCalendar | None = None

    def save_many(self, changes: list[Change[int, Year]]) -> None:
        """Write new and changed years."""
        super().save_many(changes)
        self._cached = None

    @property
    def calendar(self) -> Calendar:
        """The calendar including changes of the current message; read once per unit of work."""
        if self._cached is None:
            self._cached = _load_calendar(self.connection)
        changed = self._kept | self._staged
        if not changed:
            return self._cached.calendar
        return Calendar.of((self._cached.years | changed).values(), hours=self._cached.calendar.hours)


def read_calendar(connection: Connection) -> Calendar:
    """Return the calendar in a database, outside of a unit of work."""
    return _load_calendar(connection).calendar


@cache
def get_default_hours() -> Hours:
    """Return the default working hours, for a district that has not set any. Raises: ValueError."""
    return Hours.parse(Settings.from_env().working_hours)


# The last calendar read, which stays valid as long as the versions in the database are the same.
_cache: dict[tuple[Hours, _Versions], _CachedCalendar] = {}


def _load_calendar(connection: Connection) -> _CachedCalendar:
    versions = tuple(direct.rows(connection, _VERSIONS, {}))
    cached = _cache.get((get_default_hours(), versions))
    if cached is None:
        hours = next((Hours.parse(text) for year, text in versions if year == 0), get_default_hours())
        years = {year.year: year for year in WorkingYears.read(connection, "ORDER BY year", {})}
        cached = _CachedCalendar(years, Calendar.of(years.values(), hours=hours))
        _cache.clear()
        # The key is built from the rows just read: they may have changed since the first query.
        district = tuple(each for each in versions if each[0] == 0)
        read = (*district, *((year, each.version) for year, each in years.items()))
        _cache[get_default_hours(), read] = cached
    return cached
