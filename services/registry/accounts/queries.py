"""Query handlers that return accounts and check passwords."""

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone, answer_in_context
from chassis.refusal import NotFound
from contracts.registry.queries.accounts import CheckPassword, GetAccount, GetLoginOwner, ListDemoLogins
from contracts.registry.views.accounts import AccountView, DemoLogin, DemoLogins
from contracts.vocabulary import Role
from services.registry import metrics
from services.registry.accounts import attempts, repository
from services.registry.accounts.account import is_login
from services.registry.accounts.errors import NoRoleToday, WrongCredentials
from services.registry.accounts.sessions import repository as sessions
from services.registry.accounts.sign_in import authenticate, check_second_factor_set
from services.registry.demo import OFFERED, PASSWORD, derive_account_id
from services.registry.residents.people.phone_changes import find_unconfirmed


def get_account(database: Database, principal: Principal, query: GetAccount) -> AccountView:
    """Return an account to its owner or to an operator. Raises: NotFound."""
    if principal.subject != str(query.account_id) and not principal.has(Role.OPERATOR):
        raise NotFound
    with database.reading() as connection:
        found = repository.find_by_id(connection, query.account_id)
    if found is None:
        raise NotFound
    return found.account.to_view(found.login)


def get_login_owner(database: Database, query: GetLoginOwner) -> AccountView:
    """Return the account that has a login. Raises: NotFound."""
    login = query.login.strip().lower()
    with database.reading() as connection:
        found = repository.find_by_login(connection, login) if is_login(login) else None
    if found is None:
        raise NotFound
    return found.account.to_view(found.login)


def list_demo_logins(database: Database, _query: ListDemoLogins) -> DemoLogins:
    """Return the public demo accounts that exist and have a role."""
    with database.reading() as connection:
        found = [repository.find_by_id(connection, derive_account_id(login)) for login in OFFERED]
    return DemoLogins(
        items=tuple(_build_demo_login_view(holder) for holder in found if holder and holder.account.roles)
    )


def _build_demo_login_view(holder: repository.LoginAccount) -> DemoLogin:
    account = holder.account
    return DemoLogin(
        login=holder.login, password=PASSWORD, display_name=account.display_name, role=account.roles[0]
    )


def check_password(database: Database, context: Context, query: CheckPassword) -> AccountView:
    """Sign a user in with a password and return their account.

    Raises: NoRoleToday, SecondFactorNeeded, and as `authenticate`.
    """
    with metrics.count_sign_in():
        return _sign_in(database, context, query)


def _sign_in(database: Database, context: Context, query: CheckPassword) -> AccountView:
    holder = authenticate(database, context, login=query.login, password=query.password, code=query.code)
    with database.writing(context) as uow:
        account = holder.account.as_of(to_local_day(uow.now))
        check_second_factor_set(uow.connection, account)
        if account.roles == (Role.RESIDENT,):
            return _add_session_fields(uow.connection, account.to_view(holder.login), holder.password_hash)
    if not account.roles:
        raise NoRoleToday
    return account.to_view(holder.login)


def _add_session_fields(connection: Connection, view: AccountView, password_hash: str) -> AccountView:
    """Add to a resident's account view the fields by which the gateway validates the session.

    Raises: WrongCredentials.
    """
    last_sign_out = sessions.get_last_sign_out(connection, view.account_id)
    # Read last: a new invitation replaces the password and signs out, and this session must not outlive it.
    present = repository.find_by_id(connection, view.account_id)
    if present is None or present.password_hash != password_hash:
        raise WrongCredentials
    since = find_unconfirmed(connection, [view.account_id]).get(view.account_id)
    return replace(view, last_sign_out=last_sign_out, phone_unconfirmed_since=since)


def delete_old_failures(database: Database) -> None:
    """Delete the failed sign-ins that are older than the rate-limit window."""
    with database.writing(Context.for_system()) as uow:
        repository.delete_old_failures(uow.connection, window=attempts.WINDOW)


QUERIES = (
    answer_in_context(CheckPassword, check_password),
    answer(GetAccount, get_account),
    answer_anyone(GetLoginOwner, get_login_owner),
    answer_anyone(ListDemoLogins, list_demo_logins),
)
