"""Sign-in through the district's identity provider, whose response the gateway has verified.

The provider only identifies the user. It never creates an account, chooses one or grants a role.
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
from services.registry.accounts import (
    attempts,
    identity_repository,
    invitation_repository,
    repository,
    second_factor_repository,
)
from services.registry.accounts.errors import (
    CodeNeeded,
    LinkNeeded,
    NoRoleToday,
    OtherIdentity,
    OwnAccountClosed,
    WrongCredentials,
    WrongInvitation,
)
from services.registry.accounts.history import record
from services.registry.accounts.invitations import hash_token
from services.registry.accounts.repository import LoginAccount
from services.registry.accounts.sign_in import authenticate, check_second_factor_set, use_code


def sign_in(database: Database, context: Context, query: SignInByProvider) -> AccountView:
    """Return the user's account, which its owner links to the provider's subject on the first sign-in.

    Raises: LinkNeeded, WrongCredentials, WrongInvitation, OwnAccountClosed, OtherIdentity, NoRoleToday,
    CodeNeeded, WrongSecondFactor, SecondFactorNeeded, TooManyRequests.
    """
    with metrics.count_sign_in():
        return _sign_in(database, context, query)


def _sign_in(database: Database, context: Context, query: SignInByProvider) -> AccountView:
    """Find the user's account, check its second factor, and link it on the first sign-in."""
    owner = None
    if query.password is not None:
        owner = authenticate(
            database, context, login=query.login or "", password=query.password, code=query.code
        )
    with database.writing(context) as uow:
        linked = identity_repository.find_account_id(
            uow.connection, issuer=query.issuer, subject=query.subject
        )
        holder = _find_open_account(uow.connection, linked or _find_owner_id(uow.connection, owner, query))
        account = holder.account.as_of(to_local_day(uow.now))
        if not account.roles:
            raise NoRoleToday
        # The provider's factors say nothing about an account that is not linked yet.
        is_checked = query.second_factor if linked else owner is not None
        refusal = None if is_checked else _verify_second_factor(uow.connection, holder, query.code)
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


def _find_owner_id(connection: Connection, owner: LoginAccount | None, query: SignInByProvider) -> UUID:
    """Return the id of the account to which the user's identity at the provider is to be linked.

    That is `owner`, the account whose password the user has given, or else the account of their invitation.
    Raises: LinkNeeded, WrongCredentials, WrongInvitation.
    """
    if owner is not None:
        # Read again: the password may have been reset since it was checked.
        present = repository.find_by_login(connection, owner.login)
        if present is None or present.password_hash != owner.password_hash:
            raise WrongCredentials
        return owner.account.account_id
    if query.invitation is None:
        raise LinkNeeded
    invited = invitation_repository.find_invited_account(connection, hash_token(query.invitation))
    if invited is None:
        raise WrongInvitation
    return invited


def _find_open_account(connection: Connection, account_id: UUID) -> LoginAccount:
    found = repository.find_by_id(connection, account_id)
    if found is None or not found.login or found.account.closed_at is not None:
        raise OwnAccountClosed
    return found


def _link_identity(uow: UnitOfWork, account_id: UUID, query: SignInByProvider) -> None:
    token = query.invitation
    if token is not None and invitation_repository.consume(uow.connection, hash_token(token)) != account_id:
        raise WrongInvitation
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
