"""The queries of registry: accounts, places, categories, departments, the calendar, persons and units.

Passwords and personal data are only sent by RPC, which is not persistent, and are never logged.
"""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.commands.people import (
    CallerFound,
    CodeRequested,
    CommunityView,
    CorrectionPage,
    ImportKind,
    ImportReport,
    PersonPage,
    PersonRevealed,
    PersonView,
    PhoneHolders,
    Revealable,
    RevealPage,
    RollChanges,
    RollEntryPage,
    UnitPage,
)
from contracts.commands.reference import ReferenceChanges, ReferenceKind, ReferenceTable
from contracts.commands.registry import (
    AccountView,
    CalendarView,
    CategoryView,
    DemoLogins,
    DepartmentView,
    GridFound,
    PlaceView,
)
from contracts.events.registry import Tier
from contracts.limits import Code, Cursor, PageSize, described, limited
from contracts.outlines import Coordinates, Outlines
from contracts.rpc import A, Query
from contracts.vocabulary import Point

_Place = Annotated[Code, described("A community, a grid, or anything below it.")]


class RegistryQuery(Query[A]):
    """A query that registry answers."""

    service: ClassVar[str] = "registry"


class CheckPassword(RegistryQuery[AccountView]):
    """The account of the person who signs in. `code` is that of their second factor, if they have one."""

    method: ClassVar[str] = "check_password"
    login: str
    password: str
    code: str | None = None


class RequestCode(RegistryQuery[CodeRequested]):
    """Send a one-time code to a resident's phone."""

    method: ClassVar[str] = "request_code"
    phone: str


class SignInByCode(RegistryQuery[AccountView]):
    """The account of the resident who signs in by a one-time code."""

    method: ClassVar[str] = "sign_in_by_code"
    request_id: UUID
    code: str
    person_id: UUID | None = None
    id_number_end: str | None = None


class ListPhoneHolders(RegistryQuery[PhoneHolders]):
    """The residents who can sign in by a one-time code, since they share a phone."""

    method: ClassVar[str] = "phone_holders"
    request_id: UUID
    code: str


class ListDemoLogins(RegistryQuery[DemoLogins]):
    """The accounts that a demo offers to whoever opens it: one for each role. A real district has none."""

    method: ClassVar[str] = "demo_logins"


class GetAccount(RegistryQuery[AccountView]):
    """An account, for its owner or an operator."""

    method: ClassVar[str] = "account"
    account_id: UUID


class ListPlaces(RegistryQuery[tuple[PlaceView, ...]]):
    """The units of the tree that exist on a day, today by default."""

    method: ClassVar[str] = "places"
    on: date | None = None
    parent: Code | None = None
    tier: Tier | None = None
    ended: Annotated[bool, described("Include those that have ended, to name what was there.")] = False


class ListOutlines(RegistryQuery[Outlines]):
    """The outlines of the communities and grids of today."""

    method: ClassVar[str] = "outlines"


class FindGrid(RegistryQuery[GridFound]):
    """The grid of a report that does not name one.

    It is that of `building`; without one, that of the first of `points` which is within 300 m of a known
    building or grid; otherwise that of the caller's home.
    """

    method: ClassVar[str] = "find_grid"
    points: tuple[Point, ...] = ()
    building: Code | None = None


class GetTime(RegistryQuery[datetime]):
    """The system's time, which business rules go by."""

    method: ClassVar[str] = "time"


class ListCategories(RegistryQuery[tuple[CategoryView, ...]]):
    """The categories of both levels."""

    method: ClassVar[str] = "categories"


class ListReferenceChanges(RegistryQuery[ReferenceChanges]):
    """The district's changes of its reference data, planned ones included, the latest first."""

    method: ClassVar[str] = "reference_changes"


class CheckReference(RegistryQuery[ReferenceChanges]):
    """What a table would change, without changing anything."""

    method: ClassVar[str] = "check_reference"
    content: bytes
    on: date | None = None
    coordinates: Coordinates = Coordinates.WGS_84


class ExportReference(RegistryQuery[ReferenceTable]):
    """The present places, categories or departments as a table, to change and load again."""

    method: ClassVar[str] = "export_reference"
    kind: ReferenceKind


class CheckYear(RegistryQuery[CalendarView]):
    """The year that a table contains, without publishing it."""

    method: ClassVar[str] = "check_year"
    content: bytes


class ListDepartments(RegistryQuery[tuple[DepartmentView, ...]]):
    """The departments."""

    method: ClassVar[str] = "departments"


class GetCommunity(RegistryQuery[CommunityView]):
    """A community's bodies and resident groups."""

    method: ClassVar[str] = "community"
    code: str


class GetCalendarYear(RegistryQuery[CalendarView]):
    """The working days of a year."""

    method: ClassVar[str] = "calendar_year"
    year: int


class GetPerson(RegistryQuery[PersonView]):
    """A person behind masks."""

    method: ClassVar[str] = "person"
    person_id: UUID


class FindCaller(RegistryQuery[CallerFound]):
    """The resident who calls from a phone number."""

    method: ClassVar[str] = "find_caller"
    phone: str
    name: str | None = None


class ListPersons(RegistryQuery[PersonPage]):
    """A page of the persons who live at a place, behind masks."""

    method: ClassVar[str] = "list_persons"
    place: _Place
    cursor: Cursor | None = None
    limit: PageSize = 20


class FindPersons(RegistryQuery[PersonPage]):
    """Up to fifty persons of your community with a name, a phone or an identity number, behind masks.

    A part of the name is enough. Those who have left or died are among them.
    """

    method: ClassVar[str] = "find_persons"
    name: Annotated[str, limited(minLength=2, maxLength=64)] | None = None
    phone: Annotated[str, limited(minLength=1, maxLength=32)] | None = None
    id_number: Annotated[str, limited(minLength=1, maxLength=32)] | None = None


class RevealPerson(RegistryQuery[PersonRevealed]):
    """Unmasked data of a person. The request and its reason are recorded.

    With `confidential` a dispatcher asks for the reporter of such a case; the community's staff do not see
    that record.
    """

    method: ClassVar[str] = "reveal_person"
    person_id: UUID
    fields: tuple[Revealable, ...]
    reason: str
    confidential: bool = False


class ListCorrections(RegistryQuery[CorrectionPage]):
    """What was put right about a person, and why."""

    method: ClassVar[str] = "corrections"
    person_id: UUID


class ListRollChanges(RegistryQuery[RollChanges]):
    """Who joined a roll since the last one of its place, who left, and why."""

    method: ClassVar[str] = "roll_changes"
    roll_id: UUID


class ListRollEntries(RegistryQuery[RollEntryPage]):
    """名册内容: a page of a roll with masked names. Electors see what is theirs, staff see everything.

    The window finds the entitlement of somebody who votes on paper by `place`: their household, or the flat
    that an organisation owns.
    """

    method: ClassVar[str] = "roll_entries"
    roll_id: UUID
    place: _Place | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class ListReveals(RegistryQuery[RevealPage]):
    """The requests for unmasked data of a person."""

    method: ClassVar[str] = "reveals"
    person_id: UUID


class ListUnits(RegistryQuery[UnitPage]):
    """A page of the units of property at a place, with their owners."""

    method: ClassVar[str] = "list_units"
    place: _Place
    cursor: Cursor | None = None
    limit: PageSize = 20


class CheckRows(RegistryQuery[ImportReport]):
    """The report of an import, without importing anything."""

    method: ClassVar[str] = "check_rows"
    kind: ImportKind
    content: bytes
    correct: bool = False
