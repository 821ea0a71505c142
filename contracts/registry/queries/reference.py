"""Queries about reference data: places, categories, departments, working days and hours.

Passwords and personal data are only sent by RPC, which is not persistent, and are never logged.
"""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, described
from contracts.registry.events import Tier
from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.outlines import Outlines
from contracts.registry.views.reference import (
    CalendarView,
    CategoryView,
    DepartmentUses,
    DepartmentView,
    GridFound,
    PlacePath,
    PlaceView,
    ReferenceChanges,
    ReferenceJobView,
    ReferenceKind,
    ReferenceTable,
)
from contracts.vocabulary import ChosenPlace, Point


class ListPlaces(RegistryQuery[tuple[PlaceView, ...]]):
    """The places that exist on a day, today by default; more than 25,000 are refused."""

    method: ClassVar[str] = "places"
    on: date | None = None
    parent: Code | None = None
    tier: Tier | None = None
    ended: Annotated[bool, described("Include those that have ended, to name what was there.")] = False


class ListOutlines(RegistryQuery[Outlines]):
    """The outlines of the current communities and grids."""

    method: ClassVar[str] = "outlines"


class FindGrid(RegistryQuery[GridFound]):
    """Find the grid for a report that does not name one.

    The grid of `building` is tried first; `building` may also be a doorway or a household. Next is the first
    of `points` that lies in a grid's outline, or within 300 m of a building or grid. Last is the grid of the
    caller's home.
    """

    method: ClassVar[str] = "find_grid"
    points: tuple[Point, ...] = ()
    building: Code | None = None


class LocateHomes(RegistryQuery[dict[UUID, ChosenPlace]]):
    """The current home of each person who lives in the district, by person id. Only the system may ask."""

    method: ClassVar[str] = "locate_homes"
    person_ids: tuple[UUID, ...]


class NamePlaces(RegistryQuery[tuple[PlacePath, ...]]):
    """The full names of places, for anybody. Unknown codes are left out."""

    method: ClassVar[str] = "name_places"
    codes: tuple[Code, ...]


class LocatePlaces(RegistryQuery[tuple[PlacePath, ...]]):
    """Where places lie in the tree; without codes, the caller's home. Unknown codes are left out."""

    method: ClassVar[str] = "locate_places"
    codes: tuple[Code, ...] = ()


class GetTime(RegistryQuery[datetime]):
    """The system's time, which all business rules use."""

    method: ClassVar[str] = "time"


class ListCategories(RegistryQuery[tuple[CategoryView, ...]]):
    """The categories of both levels."""

    method: ClassVar[str] = "categories"


class ListReferenceChanges(RegistryQuery[ReferenceChanges]):
    """The district's changes to its reference data, including scheduled ones, latest first."""

    method: ClassVar[str] = "reference_changes"


class ExportReference(RegistryQuery[ReferenceTable]):
    """The current places, categories or departments as a table, to edit and load again."""

    method: ClassVar[str] = "export_reference"
    kind: ReferenceKind


class ExportCommunities(RegistryQuery[ReferenceTable]):
    """The current communities and grids by name as a table, to add to and load again."""

    method: ClassVar[str] = "export_communities"


class GetReferenceJob(RegistryQuery[ReferenceJobView]):
    """The progress and the outcome of one of the caller's files of reference data."""

    method: ClassVar[str] = "reference_job"
    job_id: UUID


class CheckYear(RegistryQuery[CalendarView]):
    """The year that a table contains, without publishing it."""

    method: ClassVar[str] = "check_year"
    content: bytes


class ListDepartments(RegistryQuery[tuple[DepartmentView, ...]]):
    """The departments."""

    method: ClassVar[str] = "departments"


class GetCalendarYear(RegistryQuery[CalendarView]):
    """The working days of a year."""

    method: ClassVar[str] = "calendar_year"
    year: int


class ListDepartmentUses(RegistryQuery[DepartmentUses]):
    """The departments, each with the categories that name it."""

    method: ClassVar[str] = "department_uses"
