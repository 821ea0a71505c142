"""Sign-in through the district's identity provider, whose response the gateway has verified.

The provider only identifies the user. It never creates an account or grants a role.
"""

from uuid import UUID

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_in_context
from chassis.refusal import Refusal
from contracts.registry.queries.accounts import SignInByProvider
from contracts.registry.views.accounts import AccountAction, AccountView
from services.registry import metrics
from services.registry.accounts import attempts, identity_repository, repository, second_factor_repository
from services.registry.accounts.errors import (
    CodeNeeded,
    NoAccount,
    NoRoleToday,
    OtherIdentity,
    OwnAccountClosed,
)
from services.registry.accounts.history import record
from services.registry.accounts.repository import LoginAccount
from services.registry.accounts.sign_in import check_second_factor_set, use_code


def sign_in(database: Database, context: Context, query: SignInByProvider) -> AccountView:
    """Return the user's account, linking it to the provider's subject on the first sign-in.

    Raises: NoAccount, OwnAccountClosed, OtherIdentity, NoRoleToday, CodeNeeded, WrongSecondFactor,
    SecondFactorNeeded, TooManyRequests.
    """
    with metrics.count_sign_in():
        return _sign_in(database, context, query)


def _sign_in(database: Database, context: Context, query: SignInByProvider) -> AccountView:
    """Find the user's account, check its second factor, and link it on the first sign-in."""
    with database.writing(context) as uow:
        linked = identity_repository.find_account_id(
            uow.connection, issuer=query.issuer, subject=query.subject
        )
        holder = _find_account(uow.connection, linked, query.login)
        account = holder.account.as_of(to_local_day(uow.now))
        if not account.roles:
            raise NoRoleToday
        refusal = None if query.second_factor else _verify_second_factor(uow.connection, holder, query.code)
        if refusal is None and not query.second_factor:
            check_second_factor_set(uow.connection, account)
        if refusal is None and linked is None:
            _link_identity(uow, account.account_id, query)
        if refusal is None:
            repository.record_sign_in(uow.connection, holder.login)
    # Raised after the commit, which stores a failed attempt.
    if refusal is not None:
        raise refusal
    return account.to_view(holder.login)


def _find_account(connection: Connection, linked: UUID | None, login: str | None) -> LoginAccount:
    """Return the open account that is linked to the subject, or else the account with this login.

    Raises: NoAccount, OwnAccountClosed.
    """
    if linked is not None:
        found = repository.find_by_id(connection, linked)
    else:
        found = repository.find_by_login(connection, (login or "").strip().lower())
    if found is None or not found.login:
        raise NoAccount
    if found.account.closed_at is not None:
        raise OwnAccountClosed
    return found


def _link_identity(uow: UnitOfWork, account_id: UUID, query: SignInByProvider) -> None:
    if not identity_repository.link(uow.connection, account_id, issuer=query.issuer, subject=query.subject):
        raise OtherIdentity
    record(uow, account_id, AccountAction.IDENTITY_LINKED, by=str(account_id))


def _verify_second_factor(connection: Connection, holder: LoginAccount, code: str | None) -> Refusal | None:
    """Verify and consume a second-factor code, if the account needs one; return the refusal, if any.

    Accounts without a second factor are not rate-limited here. Otherwise an attacker's wrong passwords could
    keep the owner from signing in through the identity provider.
    """
    if second_factor_repository.find(connection, holder.account.account_id).secret is None:
        return None
    refusal = use_code(connection, holder, code)
    right = None if isinstance(refusal, CodeNeeded) else refusal is None
    attempts.record_attempt(connection, holder.login, right=right)
    return refusal


QUERIES = (answer_in_context(SignInByProvider, sign_in),)
