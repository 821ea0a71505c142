"""Commands on accounts, and what registry shows of accounts, places, categories and departments."""

from datetime import date
from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.appointments import Appointment
from contracts.rpc import A, Command


class AccountView(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """An account with its roles and its place, which are those of today if it has appointments.

    `shared_phone`: the resident signed in by a phone that others share, without proving who they are.
    `revision` and `last_sign_out` are given when a resident signs in; see `GetSessionStatus`.
    """

    account_id: UUID
    login: str
    display_name: str
    roles: tuple[str, ...]
    community: str | None
    grid: str | None
    department: str | None
    appointments: tuple[Appointment, ...] = ()
    shared_phone: bool = False
    revision: int = 0
    last_sign_out: int = 0


class DemoLogin(msgspec.Struct, frozen=True, kw_only=True):
    """An account that a demo offers to whoever opens it."""

    login: str
    password: str
    display_name: str
    role: str


class DemoLogins(msgspec.Struct, frozen=True, kw_only=True):
    """The accounts that a demo offers, one for each role; a real district has none."""

    items: tuple[DemoLogin, ...]


class RegistryCommand(Command[A]):
    """A command that registry carries out."""

    service: ClassVar[str] = "registry"


class OpenAccount(RegistryCommand[AccountView]):
    """Open an account with roles and place. `password` has 12 to 128 characters."""

    method: ClassVar[str] = "open_account"
    # Fields of which not even a hash is stored with the command.
    secrets: ClassVar[tuple[str, ...]] = ("password",)
    command_id: UUID
    account_id: UUID
    login: str
    display_name: str
    password: str
    roles: tuple[str, ...]
    community: str | None = None
    grid: str | None = None
    department: str | None = None


COMMANDS = (OpenAccount,)


class EarlierName(msgspec.Struct, frozen=True, kw_only=True):
    """What something was called up to, but not including, the day `until`."""

    until: date
    name_zh: str
    name_en: str


class PlaceView(msgspec.Struct, frozen=True, kw_only=True):
    """A unit of the tree of places. Buildings and the middles of grids have a position (WGS-84).

    A `street_office` has the tier of a community, and no grids. `successors` have taken the grids or the
    buildings of a place that has ended, its heir first.
    """

    code: str
    tier: str
    parent: str | None
    name_zh: str
    name_en: str
    fictional: bool
    valid_from: date
    valid_to: date | None
    longitude_deg: float | None = None
    latitude_deg: float | None = None
    earlier_names: tuple[EarlierName, ...] = ()
    street_office: bool = False
    successors: tuple[str, ...] = ()


class GridFound(msgspec.Struct, frozen=True, kw_only=True):
    """The grid of a place, None if nothing leads to one."""

    grid: str | None


class CategoryView(msgspec.Struct, frozen=True, kw_only=True):
    """A category. Those of the first level have no parent, kind, department, urgency or limit.

    `small` ones may be settled on the spot; with `photos`, photos before and after show what was mended.
    From `valid_to` on there are no new cases of it.
    """

    code: str
    parent: str | None
    name_zh: str
    name_en: str
    kind: str | None
    department: str | None
    urgency: str | None
    limit: str | None
    small: bool
    photos: bool = False
    valid_to: date | None = None
    earlier_names: tuple[EarlierName, ...] = ()


class DepartmentView(msgspec.Struct, frozen=True, kw_only=True):
    """A department."""

    code: str
    name_zh: str
    name_en: str
    former: str
    earlier_names: tuple[EarlierName, ...] = ()


class CalendarView(msgspec.Struct, frozen=True, kw_only=True):
    """The working days of a year: Monday to Friday, except `holidays`, and `working_weekends`.

    The calendar of a `provisional` year is not published yet. `working_days` is the number for the whole
    year.
    """

    year: int
    version: str
    provisional: bool
    holidays: tuple[date, ...]
    working_weekends: tuple[date, ...]
    working_days: int
    working_hours: str = ""
