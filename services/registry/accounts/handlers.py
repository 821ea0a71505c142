"""The command handler that opens an account, and helpers that save accounts."""

from datetime import date

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import command
from chassis.refusal import Conflict
from contracts.appointments import Appointment
from contracts.registry.commands.accounts import OpenAccount
from contracts.registry.views.accounts import AccountAction, AccountView
from services.registry.accounts.account import Account, Posting, is_login, open_account
from services.registry.accounts.errors import LoginTaken
from services.registry.accounts.history import record
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.repository import AccountStore, Credential, CredentialStore
from services.registry.hooks import CHECK_ACCOUNT_CHANGE
from services.registry.places.organisation.place import Place, is_code
from services.registry.places.organisation.repository import DepartmentStore, PlaceStore


def handle_open_account(command: OpenAccount, uow: UnitOfWork) -> AccountView:
    """Handle an operator's command to open an account."""
    account = open_account(command, uow.principal, load_posting(command, uow))
    if uow.store(AccountStore).get(account.account_id) is not None:
        raise Conflict(account_id=str(account.account_id))
    logins = uow.store(CredentialStore)
    if logins.get(command.login) is not None:
        raise LoginTaken("this login is taken")
    logins.put(command.login, Credential(account.account_id, get_password_hasher().hash(command.password)))
    define_account(account, uow)
    record(uow, account.account_id, AccountAction.OPENED)
    return account.to_view(command.login)


def define_account(account: Account, uow: UnitOfWork) -> bool:
    """Save an account and publish its event if it is new or changed; return whether it was saved."""
    account_id = account.account_id
    return uow.store(AccountStore).define(account_id, account, account.to_event(), subject=str(account_id))


def change_account(before: Account, after: Account, uow: UnitOfWork) -> None:
    """Save a change that staff have made to an account, unless a feature refuses it. Raises: Conflict."""
    for check in CHECK_ACCOUNT_CHANGE.collect():
        check(before, after, uow)
    define_account(after, uow)


def load_posting(
    source: OpenAccount | Account | Appointment, uow: UnitOfWork, *, first_day: date | None = None
) -> Posting:
    """Load the community, grid and department that an account or an appointment refers to.

    They are loaded as of today, or as of `first_day` if that is later.
    """
    today = to_local_day(uow.now)
    code = source.department
    department = uow.store(DepartmentStore).get(code) if code is not None and is_code(code) else None
    return Posting(
        day=today if first_day is None else max(today, first_day),
        community=_load_place(source.community, uow),
        grid=_load_place(source.grid, uow),
        department=None if department is None else department.value,
    )


def _load_place(code: str | None, uow: UnitOfWork) -> Place | None:
    known = uow.store(PlaceStore).get(code) if code is not None and is_code(code) else None
    return None if known is None else known.value


def _filter_well_formed_codes(*codes: str | None) -> list[str]:
    return [code for code in codes if code is not None and is_code(code)]


COMMANDS = (
    command(
        OpenAccount,
        handle_open_account,
        loads=(
            (AccountStore, lambda command: command.account_id),
            (CredentialStore, lambda command: [command.login] if is_login(command.login) else []),
            (PlaceStore, lambda command: _filter_well_formed_codes(command.community, command.grid)),
            (DepartmentStore, lambda command: _filter_well_formed_codes(command.department)),
        ),
    ),
)
