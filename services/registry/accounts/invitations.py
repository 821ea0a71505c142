"""Handlers that set a password, given an invitation's one-time token or the current password."""

from datetime import datetime, timedelta
from hashlib import sha256
from secrets import token_urlsafe
from uuid import UUID, uuid4

from chassis.config import Settings
from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.mail import is_address
from chassis.processing.queries import answer_in_context
from chassis.refusal import Invalid, NotFound
from contracts.registry.queries.accounts import AcceptInvitation, ChangePassword, GetInvitee, IssueInvitation
from contracts.registry.views.accounts import (
    AccountAction,
    AccountView,
    InvitationAccepted,
    InvitationIssued,
    Invitee,
)
from services.registry import demo
from services.registry.accounts import (
    attempts,
    identity_repository,
    invitation_repository,
    repository,
    second_factor_repository,
    staff_reads,
)
from services.registry.accounts.account import Account, check_new_password
from services.registry.accounts.errors import WrongInvitation, WrongPassword
from services.registry.accounts.history import record
from services.registry.accounts.letter import compose_invitation_email
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.qr import render_qr_code
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.staff import require_open, require_operator
from services.registry.messaging.delivery import contact_repository
from services.registry.messaging.delivery.contact_repository import Contact
from services.registry.messaging.delivery.message import Channel, Delivery
from services.registry.messaging.delivery.repository import Deliveries
from services.registry.messaging.delivery.settings import is_configured
from services.registry.places.district.repository import load_district

LIFETIME = timedelta(days=7)


def issue(database: Database, context: Context, query: IssueInvitation) -> InvitationIssued:
    """Create an invitation and return or e-mail its link, revoking the password and earlier invitations.

    Raises: Forbidden, Invalid, NotFound, AccountClosed.
    """
    require_operator(context.require_principal())
    if query.email is not None and not is_address(query.email):
        raise Invalid("no e-mail address", field="email")
    lost = get_password_hasher().get_unknown_hash()
    with database.writing(context) as uow:
        account, login = revoke_access(
            query.account_id, uow, unknown_hash=lost, remove_second_factor=query.remove_second_factor
        )
        link, expires_at = replace_invitation(account, uow, login=login, site=query.site, email=query.email)
    return InvitationIssued(link=link, qr=link and render_qr_code(link), expires_at=expires_at)


def revoke_access(
    account_id: UUID, uow: UnitOfWork, *, unknown_hash: str, remove_second_factor: bool
) -> tuple[Account, str]:
    """Revoke an account's password and linked identity; return it with its login.

    Raises: NotFound, AccountClosed.
    """
    known = uow.store(AccountStore).get(account_id)
    login = invitation_repository.set_password(uow.connection, account_id, unknown_hash)
    if known is None or login is None or staff_reads.find_member(uow.connection, account_id) is None:
        raise NotFound
    require_open(known.value)
    if identity_repository.remove(uow.connection, account_id):
        record(uow, account_id, AccountAction.IDENTITY_REMOVED)
    if remove_second_factor:
        second_factor_repository.remove(uow.connection, account_id)
        record(uow, account_id, AccountAction.SECOND_FACTOR_REMOVED)
    return known.value, login


def replace_invitation(
    account: Account, uow: UnitOfWork, *, login: str, site: str, email: str | None = None
) -> tuple[str | None, datetime]:
    """Replace an account's invitation, and return the new link and its expiry time.

    The link is None if it is sent by e-mail.
    """
    # The token has 43 characters, and the client detects a truncated link by that length.
    token = token_urlsafe(32)
    account_id = account.account_id
    link = f"{site.rstrip('/')}/invitation#{token}"
    delivery_id = uuid4() if email is not None and is_configured(Channel.EMAIL) else None
    expires_at = invitation_repository.issue(
        uow.connection, account_id, token_hash=hash_token(token), lifetime=LIFETIME, delivery_id=delivery_id
    )
    record(uow, account_id, AccountAction.INVITED)
    if email is None or delivery_id is None:
        return link, expires_at
    content = compose_invitation_email(
        email, account.display_name, login, link, until=expires_at, district=load_district(uow.connection)
    )
    uow.store(Deliveries).append(Delivery(delivery_id=delivery_id, content=content, lifetime=LIFETIME))
    contact_repository.save(uow.connection, Contact(account_id, Channel.EMAIL, email))
    return None, expires_at


def get_invitee(database: Database, _context: Context, query: GetInvitee) -> Invitee:
    """Return the name and login of the account that an open invitation is for. Raises: NotFound."""
    with database.reading() as connection:
        account_id = invitation_repository.find_invited_account(connection, hash_token(query.token))
        found = None if account_id is None else repository.find_by_id(connection, account_id)
    if found is None:
        raise NotFound
    return Invitee(login=found.login, display_name=found.account.display_name)


def accept(database: Database, context: Context, query: AcceptInvitation) -> InvitationAccepted:
    """Set the password of the invited person. Raises: WrongInvitation, Invalid."""
    token_hash = hash_token(query.token)
    with database.reading() as connection:
        account_id = invitation_repository.find_invited_account(connection, token_hash)
        owner = None if account_id is None else repository.find_by_id(connection, account_id)
    if owner is None:
        raise WrongInvitation
    _check_password(query.password, owner, field="password")
    # No connection is held meanwhile: this is the slow part.
    password_hash = get_password_hasher().hash(query.password)
    with database.writing(context) as uow:
        account_id = invitation_repository.consume(uow.connection, token_hash)
        if account_id is None:
            raise WrongInvitation
        invitation_repository.set_password(uow.connection, account_id, password_hash)
        found = repository.find_by_id(uow.connection, account_id)
        assert found is not None, "an invitation refers to an account"
        repository.clear_failures(uow.connection, attempts.hash_login(found.login))
        record(uow, account_id, AccountAction.PASSWORD_SET, by=str(account_id))
    return InvitationAccepted(login=found.login, display_name=found.account.display_name)


def change_password(database: Database, context: Context, query: ChangePassword) -> AccountView:
    """Replace the caller's password. Failed attempts count as failed sign-ins.

    Raises: NotFound if the caller signs in without a password; WrongPassword, TooManyRequests, Invalid.
    """
    account_id = context.require_principal().account
    with database.reading() as connection:
        found = None if account_id is None else repository.find_by_id(connection, account_id)
        if found is None or not found.login:
            raise NotFound
        attempts.refuse_when_exhausted(connection, found.login)
    _check_password(query.new, found, field="new")
    is_right = get_password_hasher().matches(found.password_hash, query.current)
    password_hash = get_password_hasher().hash(query.new)
    with database.writing(context) as uow:
        attempts.record_attempt(uow.connection, found.login, right=is_right)
        if is_right:
            invitation_repository.set_password(uow.connection, found.account.account_id, password_hash)
            record(uow, found.account.account_id, AccountAction.PASSWORD_CHANGED)
    if not is_right:
        raise WrongPassword
    return found.account.to_view(found.login)


def _check_password(password: str, owner: repository.LoginAccount, *, field: str) -> None:
    if password == demo.PASSWORD and Settings.from_env().mode not in demo.MODES:
        raise Invalid("this is the public password of the demo", field=field)
    check_new_password(password, names=(owner.login, owner.account.display_name), field=field)


def hash_token(token: str) -> bytes:
    """Return the stored form of an invitation's token. A fast hash is enough for 256 random bits."""
    return sha256(token.encode(errors="surrogatepass")).digest()


QUERIES = (
    answer_in_context(IssueInvitation, issue),
    answer_in_context(GetInvitee, get_invitee),
    answer_in_context(AcceptInvitation, accept),
    answer_in_context(ChangePassword, change_password),
)
