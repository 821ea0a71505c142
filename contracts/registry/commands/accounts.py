"""Commands on staff accounts, passwords and contact channels."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.appointments import Appointment
from contracts.limits import described, limited
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.accounts import AccountView, StaffAccount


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


_Login = Annotated[
    str,
    limited(minLength=3, maxLength=64),
    described("3 to 64 of a-z, 0-9, dot, dash and underscore. It never changes."),
]
_Name = Annotated[str, limited(minLength=1, maxLength=64)]
_Appointments = Annotated[tuple[Appointment, ...], limited(minItems=1, maxItems=20)]


class InviteAccount(RegistryCommand[StaffAccount]):
    """Open an account whose owner sets the password through an invitation."""

    method: ClassVar[str] = "invite_account"
    command_id: UUID
    account_id: UUID
    login: _Login
    display_name: _Name
    appointments: _Appointments


class ChangeAccount(RegistryCommand[StaffAccount]):
    """Rename an account or replace its appointments. Omitted fields are left unchanged."""

    method: ClassVar[str] = "change_account"
    command_id: UUID
    account_id: UUID
    display_name: _Name | None = None
    appointments: _Appointments | None = None


class CloseAccount(RegistryCommand[StaffAccount]):
    """Close the account of a member of staff who has left. It cannot be reopened.

    The successor must hold the account's current and future appointments, except one as operator, or be given
    them by `appoint`. Without a successor, the command is refused if one of the account's roles would be left
    vacant at its place.
    """

    method: ClassVar[str] = "close_account"
    command_id: UUID
    account_id: UUID
    successor: Annotated[UUID | None, described("The account that takes over.")] = None
    appoint: Annotated[bool, described("Give the successor the roles and places that they lack.")] = False
    unattended: Annotated[bool, described("Close it even if nobody else works at its place.")] = False
