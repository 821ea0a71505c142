"""Commands on reference data: places, categories, departments, working days and hours.

Each takes effect on the day `on`, which may be today. Fields that are left out stay as they are; a new code
needs all that its kind requires, but no English name.
"""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.categories import Flag, Purpose
from contracts.limits import AnyDay, Code, described, limited
from contracts.procedures import Procedure
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.events import Tier
from contracts.registry.views.category_sheets import CategoryChoices
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.reference import (
    CalendarView,
    ReferenceChange,
    ReferenceChanges,
    ReferenceJobView,
    ReferenceSheet,
)
from contracts.registry.views.units import UnitChoices
from contracts.tables import NO_CHOICE, TableChoice
from contracts.vocabulary import Kind, Point, Urgency

_Name = Annotated[str, limited(minLength=1, maxLength=60)]
_On = Annotated[
    AnyDay,
    described("The day from which it applies. Something that exists can only change from today on."),
]
_Closed = Annotated[
    bool, described("From that day on it is not offered any more. Existing cases keep it, with its name.")
]
_Number = Annotated[str, limited(maxLength=32), described("The district's own number; empty for none.")]


class DefinePlace(RegistryCommand[ReferenceChange]):
    """Add, change or close a street, a community, a grid or a building.

    The tier never changes. A community can move to another street or to the district, and a building to
    another grid. Without `code`, a street, a community or a grid is added under the next free code. Streets
    and directly governed communities need no `parent`.
    """

    method: ClassVar[str] = "define_place"
    command_id: UUID
    code: Annotated[str, limited(minLength=1, maxLength=32)] | None = None
    on: _On
    tier: Tier | None = None
    parent: Code | None = None
    name_zh: _Name | None = None
    name_en: _Name | None = None
    successor: (
        Annotated[Code, described("The place that replaces a closed one. A grid's buildings move there.")]
        | None
    ) = None
    point: Annotated[Point, described("A building, or the middle of a grid.")] | None = None
    closed: _Closed | None = None
    number: _Number | UnsetType = UNSET


class RemovePlace(RegistryCommand[ReferenceChanges]):
    """End a street, a grid, a community with its grids, or a building with its homes, with immediate effect.

    A street must have no communities, and a grid or a community no buildings. A building must have no
    residents, and no property on record.
    """

    method: ClassVar[str] = "remove_place"
    command_id: UUID
    code: Code


class DefineCategory(RegistryCommand[ReferenceChange]):
    """Add, change or close a category.

    A new category below a group needs a name, `kind`, `department`, `urgency` and `limit`; a group has only a
    name. Without `code`, it is added under the next free code: below `parent`, or else on the first level.
    The district always keeps a category for each rescue, for watch alarms and for complaints about staff.
    """

    method: ClassVar[str] = "define_category"
    command_id: UUID
    code: (
        Annotated[
            str,
            limited(minLength=1, maxLength=32),
            described("Letters, digits and hyphens. Without `parent`, `0299` is added below `02`."),
        ]
        | None
    ) = None
    on: _On
    name_zh: _Name | None = None
    name_en: _Name | None = None
    kind: Kind | None = None
    department: Annotated[Code, described("The department that is responsible by default.")] | None = None
    urgency: Urgency | None = None
    limit: (
        Annotated[
            str,
            limited(minLength=2, maxLength=8),
            described("`2h`, `4wh` (working hours), `3wd` (working days) or `30d`."),
        ]
        | None
    ) = None
    small: Annotated[bool, described("Whether it may be settled on the spot.")] | None = None
    photos: Annotated[bool, described("Whether photos before and after then show it.")] | None = None
    closed: _Closed | None = None
    parent: (
        Annotated[str, limited(maxLength=64), described("The group above it; empty for the first level.")]
        | UnsetType
    ) = UNSET
    group: Annotated[bool, described("Whether it only gathers other categories.")] | UnsetType = UNSET
    procedure: Procedure | UnsetType = UNSET
    purposes: (
        Annotated[
            tuple[Purpose, ...],
            limited(maxItems=30),
            described("Each is taken from the category that had it."),
        ]
        | UnsetType
    ) = UNSET
    flags: Annotated[tuple[Flag, ...], limited(maxItems=30)] | UnsetType = UNSET
    resembles: (
        Annotated[str, limited(maxLength=32), described("The code of a standard category; empty for none.")]
        | UnsetType
    ) = UNSET
    street_leads: (
        Annotated[bool, described("Whether the street office of a case's place leads it.")] | UnsetType
    ) = UNSET
    new_meaning: (
        Annotated[
            bool,
            described(
                "Whether the code stands for another matter from now on, and so keeps only its task. "
                "If it is left out, an unrelated name says so."
            ),
        ]
        | UnsetType
    ) = UNSET


class DefineDepartment(RegistryCommand[ReferenceChange]):
    """Rename a department, or change the district's own number for it."""

    method: ClassVar[str] = "define_department"
    command_id: UUID
    code: Code
    on: _On
    name_zh: _Name | None = None
    name_en: _Name | None = None
    number: _Number | UnsetType = UNSET


class SetWorkingHours(RegistryCommand[ReferenceChange]):
    """Change the hours of every working day. Existing due dates do not change."""

    method: ClassVar[str] = "set_working_hours"
    command_id: UUID
    on: _On
    hours: Annotated[str, limited(minLength=11, maxLength=60), described("`08:30-12:00,14:30-18:00`")]


class PublishYear(RegistryCommand[CalendarView]):
    """Publish a year's working days from the State Council's notice. Existing due dates do not change."""

    method: ClassVar[str] = "publish_year"
    command_id: UUID
    year: int
    holidays: Annotated[
        tuple[AnyDay, ...], limited(maxItems=100), described("The weekdays that are not worked.")
    ]
    working_weekends: Annotated[
        tuple[AnyDay, ...], limited(maxItems=30), described("The weekend days that are worked.")
    ]


class LoadYear(RegistryCommand[CalendarView]):
    """Publish a year's working days from a table with the columns `date` and `works`."""

    method: ClassVar[str] = "load_year"
    command_id: UUID
    content: bytes


class LoadReference(RegistryCommand[ReferenceChanges]):
    """Add and update the items in a table, either all rows or none. Other items are left unchanged.

    Without `on`, the changes apply from today. Positions in degrees are in these `coordinates`. A file
    of outlines is taken as by `LoadOutlines`. What a district's own sheet `holds` is recognised by its
    headings, unless it is stated; `categories` corrects what is proposed for a sheet of categories,
    and `units` for a list of units.
    """

    method: ClassVar[str] = "load_reference"
    command_id: UUID
    content: bytes
    on: date | None = None
    coordinates: Coordinates = Coordinates.WGS_84
    holds: ReferenceSheet | None = None
    choice: TableChoice = NO_CHOICE
    categories: CategoryChoices | None = None
    units: UnitChoices | None = None


class StartReferenceJob(RegistryCommand[ReferenceJobView]):
    """Do what `LoadReference` does in the background; with `dry_run`, only find out what would change."""

    method: ClassVar[str] = "start_reference_job"
    command_id: UUID
    job_id: UUID
    content: bytes
    dry_run: bool = False
    on: date | None = None
    coordinates: Coordinates = Coordinates.WGS_84
    holds: ReferenceSheet | None = None
    choice: TableChoice = NO_CHOICE
    categories: CategoryChoices | None = None
    units: UnitChoices | None = None
