"""An account with its roles and place, and the rules that validate it. Pure."""

import re
from collections.abc import Iterable
from datetime import date, datetime
from typing import Protocol
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.appointments import Appointment, compute_standing
from contracts.registry.commands.accounts import OpenAccount
from contracts.registry.events import AccountOpened, Tier
from contracts.registry.views.accounts import AccountView
from contracts.vocabulary import Role
from services.refusals import UnknownDepartment, UnknownGrid
from services.registry.accounts.errors import InvalidPlace, InvalidRoles
from services.registry.accounts.password_strength import is_trivial
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import UNITS, Place
from services.wording import is_printable_line

MIN_PASSWORD_LENGTH, MAX_PASSWORD_LENGTH = 12, 128
MAX_NAME_LENGTH = 64
_LOGIN = re.compile(r"[a-z0-9][a-z0-9._-]{2,63}")

COMMUNITY, GRID, DEPARTMENT = "community", "grid", "department"

# The place that a role requires; the other roles apply to the whole district.
COMMUNITY_STAFF = frozenset({Role.GRID_WORKER, Role.CLERK, Role.COMMITTEE})
PLACE_OF: dict[Role, frozenset[str]] = {
    Role.RESIDENT: frozenset(),
    Role.GRID_WORKER: frozenset({COMMUNITY, GRID}),
    Role.CLERK: frozenset({COMMUNITY}),
    Role.HOTLINE: frozenset(),
    Role.COMMITTEE: frozenset({COMMUNITY}),
    Role.DISPATCHER: frozenset(),
    Role.DEPARTMENT: frozenset({DEPARTMENT}),
    Role.ARCHIVIST: frozenset(),
    Role.INSPECTOR: frozenset(),
    Role.OPERATOR: frozenset(),
}
# An optional place: a resident belongs to a community once it is known.
MAY_NAME: dict[Role, frozenset[str]] = {Role.RESIDENT: frozenset({COMMUNITY})}


class _RolesAtPlace(Protocol):
    """The fields that an account and an appointment share: roles and their place."""

    @property
    def roles(self) -> tuple[Role, ...]: ...
    @property
    def community(self) -> str | None: ...
    @property
    def grid(self) -> str | None: ...
    @property
    def department(self) -> str | None: ...


class Account(msgspec.Struct, frozen=True, kw_only=True):
    """A user with roles at one place.

    If the account has appointments, they determine its roles and place for each day; see `as_of`.
    """

    account_id: UUID
    display_name: str
    roles: tuple[Role, ...]
    community: str | None = None
    grid: str | None = None
    department: str | None = None
    further_grids: tuple[str, ...] = ()
    appointments: tuple[Appointment, ...] = ()
    closed_at: datetime | None = None

    def as_of(self, day: date) -> Account:
        """Return a copy of the account with the roles and the place that it has on `day`."""
        if not self.appointments and self.closed_at is None:
            return self
        standing = compute_standing(self.appointments if self.closed_at is None else (), day)
        return msgspec.structs.replace(self, **msgspec.structs.asdict(standing))

    def to_event(self) -> AccountOpened:
        """Return the event for the other services, without name and login."""
        return AccountOpened(
            account_id=self.account_id,
            roles=self.roles,
            community=self.community,
            grid=self.grid,
            department=self.department,
            further_grids=self.further_grids,
        )

    def to_view(self, login: str) -> AccountView:
        """Return the view of the account that a session uses."""
        return AccountView(
            account_id=self.account_id,
            login=login,
            display_name=self.display_name,
            roles=self.roles,
            community=self.community,
            grid=self.grid,
            department=self.department,
            appointments=self.appointments,
        )


class Posting(msgspec.Struct, frozen=True, kw_only=True):
    """The community, grid and department that an account refers to, loaded as of `day`.

    Each of the three is None if the account names none, or if its code is unknown.
    """

    day: date
    community: Place | None = None
    grid: Place | None = None
    department: Department | None = None


def check_new_password(password: str, *, names: tuple[str, ...], field: str = "password") -> None:
    """Check a new password; `names` are the login and the name of the account's owner. Raises: Invalid."""
    if not MIN_PASSWORD_LENGTH <= len(password) <= MAX_PASSWORD_LENGTH:
        raise Invalid(f"{MIN_PASSWORD_LENGTH} to {MAX_PASSWORD_LENGTH} characters", field=field)
    if is_trivial(password, names):
        raise Invalid(
            "too easy to guess; use several unrelated words, without your name, a date or a row of keys",
            field=field,
        )


def open_account(command: OpenAccount, principal: Principal, posting: Posting) -> Account:
    """Validate an operator's command and return the new account.

    Raises: Forbidden, Invalid, InvalidRoles, InvalidPlace, UnknownGrid, UnknownDepartment.
    """
    if not principal.has(Role.OPERATOR):
        raise Forbidden("only an operator can open accounts")
    if not is_login(command.login):
        raise Invalid("3 to 64 of a-z, 0-9, dot, dash and underscore", field="login")
    check_new_password(command.password, names=(command.login, command.display_name))
    account = Account(
        account_id=command.account_id,
        display_name=command.display_name,
        roles=_parse_roles(command.roles),
        community=command.community,
        grid=command.grid,
        department=command.department,
    )
    check_account(account, posting)
    return account


def is_login(text: str) -> bool:
    """Return whether `text` is a well-formed login."""
    return _LOGIN.fullmatch(text) is not None


def check_account(account: Account, posting: Posting) -> None:
    """Validate an account's name, roles and place. Raises: as `open_account`."""
    check_name(account.display_name)
    check_roles_and_place(account, posting)


def check_name(name: str) -> None:
    """Check the name of an account. Raises: Invalid."""
    if not is_printable_line(name, MAX_NAME_LENGTH):
        raise Invalid(f"1 to {MAX_NAME_LENGTH} printable characters", field="display_name")


def check_roles_and_place(held: _RolesAtPlace, posting: Posting) -> None:
    """Check that the roles are valid for the place.

    Raises: InvalidRoles, InvalidPlace, UnknownGrid, UnknownDepartment.
    """
    if not held.roles or len(set(held.roles)) != len(held.roles):
        raise InvalidRoles("at least one role, each once")
    _check_place_fields(held)
    _check_place_exists(held, posting)


def _parse_roles(names: Iterable[str]) -> tuple[Role, ...]:
    try:
        return tuple(Role(role) for role in names)
    except ValueError as error:
        raise InvalidRoles("there is no such role") from error


def _check_place_fields(held: _RolesAtPlace) -> None:
    """Check that exactly the place fields that the roles need or allow are set."""
    needed = frozenset[str]().union(*(PLACE_OF[role] for role in held.roles))
    allowed = needed.union(*(MAY_NAME.get(role, frozenset()) for role in held.roles))
    for field in (COMMUNITY, GRID, DEPARTMENT):
        named = getattr(held, field) is not None
        if named and field not in allowed:
            raise InvalidPlace("none of these roles has one", field=field)
        if not named and field in needed:
            raise InvalidPlace("one of these roles needs one", field=field)


def _check_place_exists(held: _RolesAtPlace, posting: Posting) -> None:
    # A street office's own staff are appointed to its street.
    tiers = (Tier.COMMUNITY,) if Role.RESIDENT in held.roles else UNITS
    if held.community is not None and not _exists_in_tier(posting.community, tiers, posting.day):
        raise InvalidPlace("there is no such community", field=COMMUNITY)
    if held.grid is not None:
        if posting.grid is None or not _exists_in_tier(posting.grid, (Tier.GRID,), posting.day):
            raise UnknownGrid(grid=held.grid)
        if posting.grid.parent != held.community:
            raise InvalidPlace("this grid is not in this community", field=GRID)
    if held.department is not None and posting.department is None:
        raise UnknownDepartment(department=held.department)


def _exists_in_tier(place: Place | None, tiers: tuple[Tier, ...], day: date) -> bool:
    """Return whether a place has one of these tiers and exists on `day`."""
    return place is not None and place.tier in tiers and place.exists_on(day)


def find_unit(account: Account, day: date) -> str | None:
    """Return the community or department that an account works for on a day."""
    standing = account.as_of(day)
    if COMMUNITY_STAFF.intersection(standing.roles):
        return standing.community
    return standing.department
