"""Command handlers for staff accounts."""

from collections.abc import Callable
from secrets import token_bytes
from uuid import UUID

import msgspec

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import command
from chassis.refusal import Conflict, NotFound
from contracts.appointments import Appointment
from contracts.registry.commands.accounts import ChangeAccount, CloseAccount, InviteAccount
from contracts.registry.views.accounts import AccountAction, StaffAccount
from services.registry.accounts import identity_repository, invitation_repository, staff, staff_reads
from services.registry.accounts.account import Account, Posting
from services.registry.accounts.errors import LoginTaken
from services.registry.accounts.handlers import change_account, define_account, load_posting
from services.registry.accounts.history import record
from services.registry.accounts.invitation_repository import Invitation, InvitationStore
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.repository import AccountStore, Credential, CredentialStore
from services.registry.accounts.staff_queries import build_account_view
from services.registry.accounts.staff_reads import Member


def invite(command: InviteAccount, uow: UnitOfWork) -> StaffAccount:
    """Open an account whose owner will set the password through an invitation."""
    staff.require_operator(uow.principal)
    account = staff.invite(command, _make_posting_loader(uow), today=to_local_day(uow.now))
    if uow.store(AccountStore).get(account.account_id) is not None:
        raise Conflict(account_id=str(account.account_id))
    open_invited(account, uow, login=command.login, unknown_hash=get_password_hasher().get_unknown_hash())
    return build_account_view(Member(login=command.login, invited=True, signed_in=False, account=account))


def open_invited(account: Account, uow: UnitOfWork, *, login: str, unknown_hash: str) -> None:
    """Store a new account with the hash of a password that nobody knows. Raises: LoginTaken."""
    logins = uow.store(CredentialStore)
    if logins.get(login) is not None:
        raise LoginTaken("this login is taken")
    logins.put(login, Credential(account.account_id, unknown_hash, unused=True))
    define_account(account, uow)
    # Store an invitation that nobody can accept, so that the account counts as invited.
    nobodys = Invitation(account.account_id, token_bytes(32), uow.now)
    uow.store(InvitationStore).put(account.account_id, nobodys)
    record(uow, account.account_id, AccountAction.OPENED, appointments=account.appointments)


def change(command: ChangeAccount, uow: UnitOfWork) -> StaffAccount:
    """Change the name or the appointments of an account."""
    staff.require_operator(uow.principal)
    return apply_change(command, uow)


def apply_change(command: ChangeAccount, uow: UnitOfWork) -> StaffAccount:
    """Change an account for a caller whose permission has been checked."""
    found = _load_member(command.account_id, uow)
    today = to_local_day(uow.now)
    account = staff.change(found.account, command, _make_posting_loader(uow), today=today)
    if staff.is_permanent_operator(found.account) and not staff.is_permanent_operator(account):
        staff.require_other_operator(_lock_other_active_accounts(uow, command.account_id))
    change_account(found.account, account, uow)
    record(uow, command.account_id, AccountAction.CHANGED, appointments=command.appointments)
    return build_account_view(_replace_account(found, account))


def close(command: CloseAccount, uow: UnitOfWork) -> StaffAccount:
    """Close an account, and hand its work over to the successor, if one is named."""
    staff.require_operator(uow.principal)
    found = _load_member(command.account_id, uow)
    today = to_local_day(uow.now)
    others = _lock_other_active_accounts(uow, command.account_id)
    if staff.is_permanent_operator(found.account):
        staff.require_other_operator(others)
    if command.successor is not None:
        _transfer_appointments(found.account, command.successor, uow, appoint=command.appoint)
    elif not command.unattended:
        staff.require_cover(found.account, others, today=today)
    account = staff.close(found.account, now=uow.now, today=today)
    change_account(found.account, account, uow)
    end_sign_in(command.account_id, uow)
    record(uow, command.account_id, AccountAction.CLOSED, other=command.successor)
    return build_account_view(_replace_account(found, account))


def end_sign_in(account_id: UUID, uow: UnitOfWork) -> None:
    """Take the invitation, the linked identity and the password from an account that is being closed."""
    invitation_repository.withdraw(uow.connection, account_id)
    identity_repository.remove(uow.connection, account_id)
    invitation_repository.set_password(uow.connection, account_id, get_password_hasher().get_unknown_hash())


def publish_appointment_changes(database: Database) -> None:
    """Update and publish the accounts whose appointments have started or ended."""
    with database.writing(Context.for_system()) as uow:
        today = to_local_day(uow.now)
        appointed = AccountStore.read(uow.connection, "WHERE closed_at IS NULL AND appointments <> '[]'", {})
        changed = [each.value.account_id for each in appointed if each.value.as_of(today) != each.value]
        accounts = uow.store(AccountStore)
        accounts.prefetch(changed)
        for known in map(accounts.get, changed):
            if known is not None:
                define_account(known.value.as_of(today), uow)


def _transfer_appointments(leaver: Account, successor_id: UUID, uow: UnitOfWork, *, appoint: bool) -> None:
    before = _load_member(successor_id, uow).account
    after = staff.take_over(before, leaver, appoint=appoint, today=to_local_day(uow.now))
    if after != before:
        define_account(after, uow)
    record(
        uow,
        successor_id,
        AccountAction.TOOK_OVER,
        appointments=after.appointments or None,
        other=leaver.account_id,
    )


def _load_member(account_id: UUID, uow: UnitOfWork) -> Member:
    """Load a staff account, including unflushed changes in this transaction. Raises: NotFound."""
    known = uow.store(AccountStore).get(account_id)
    found = staff_reads.find_member(uow.connection, account_id)
    if known is None or found is None:
        raise NotFound
    return _replace_account(found, known.value)


def _replace_account(found: Member, account: Account) -> Member:
    return msgspec.structs.replace(found, account=account)


def _lock_other_active_accounts(uow: UnitOfWork, account_id: UUID) -> list[Account]:
    """Lock and return the other active accounts, so that the last two cannot be closed concurrently."""
    accounts = uow.store(AccountStore)
    ids = [each for each in staff_reads.list_active_account_ids(uow.connection) if each != account_id]
    accounts.prefetch(ids)
    return [known.value for known in map(accounts.get, ids) if known is not None]


def _make_posting_loader(uow: UnitOfWork) -> Callable[[Appointment], Posting]:
    """Return a function that loads the places and the department of an appointment."""
    return lambda appointment: load_posting(appointment, uow, first_day=appointment.first_day)


COMMANDS = (command(InviteAccount, invite), command(ChangeAccount, change), command(CloseAccount, close))
