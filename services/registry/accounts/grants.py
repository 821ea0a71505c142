"""Records the access that accounts have, and takes away again what a restore has brought back.

See `chassis.crypto.access_record`.
"""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.crypto.access_record import AccessRecord, Span, hash_grant
from chassis.crypto.period_keys import PeriodKeys
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_system
from contracts.appointments import Appointment, compute_standing
from contracts.registry.queries.privacy import RecordAccess
from contracts.registry.views.accounts import AccountAction
from contracts.vocabulary import Role
from services.registry.accounts import (
    identity_repository,
    invitation_repository,
    second_factor_repository,
    staff,
    staff_handlers,
    staff_reads,
)
from services.registry.accounts.account import PLACE_OF, Account
from services.registry.accounts.handlers import define_account
from services.registry.accounts.history import record
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.repository import find_by_id
from services.registry.residents.people.settings import get_person_settings

# While nothing changes, the file is written this often.
_QUIET = timedelta(minutes=1)
# A second factor is named by the time at which it was set, because its secret is encrypted anew each period.
# It is a part of the password's grant too: a password that has got a second factor must not work without it.
_CREDENTIALS = sa.text("""
WITH factor AS (
    SELECT account_id, concat('set ', (
        SELECT extract(epoch FROM max(at)) FROM account_entry e
        WHERE e.account_id = f.account_id AND action = 'second_factor_set'
    )) AS value FROM second_factor f WHERE sealed IS NOT NULL
)
SELECT 'password', account_id, concat(password_hash, value)
    FROM credential LEFT JOIN factor USING (account_id)
UNION ALL SELECT 'factor', account_id, value FROM factor
UNION ALL SELECT 'recovery_code', account_id, encode(code_hash, 'hex') FROM recovery_code
UNION ALL SELECT 'invitation', account_id, encode(token_hash, 'hex') FROM invitation
UNION ALL SELECT 'identity', account_id, encode(subject_hash, 'hex') FROM identity
""")
_DELETE_CODE = sa.text(
    "DELETE FROM recovery_code WHERE account_id = :id AND code_hash = decode(:code, 'hex')"
)


class Withdrawn(NamedTuple):
    """The logins of the accounts from which access was withdrawn after a restore.

    `closed` were closed again, `passwords` need a new invitation, and `roles` have lost a role or some of its
    days.
    """

    closed: list[str]
    passwords: list[str]
    roles: list[str]


def record_access(database: Database, context: Context, query: RecordAccess) -> None:
    """Record in the key file who has access now, so that a restore cannot revive access that has ended."""
    if (periods := get_person_settings().vault.periods) is not None:
        write_record(database, context, query, periods, quiet=_QUIET)


def write_record(
    database: Database, context: Context, query: RecordAccess, periods: PeriodKeys, *, quiet: timedelta
) -> None:
    """Update the access record in the key file with everything that gives access now.

    That is each credential, open account and role, and the query's `tokens`. The query's `marks`, the cases
    that became confidential later, are recorded too. If nothing has changed, the record is rewritten only
    once it is older than `quiet`.
    """
    held: dict[str, Span | None] = dict.fromkeys(query.tokens)
    with database.writing(context) as uow:
        held |= dict.fromkeys(hash_grant(*row) for row in uow.connection.execute(_CREDENTIALS))
        for account in staff_reads.list_open_accounts(uow.connection):
            held |= {_hash_open(account): None, **_collect_roles(account, to_local_day(uow.now))}
        epoch = uow.epoch

    def observe(known: AccessRecord) -> AccessRecord:
        new = known.observe(held, query.marks, epoch=epoch, at=query.at)
        is_recent = known.until is not None and abs(query.at - known.until) < quiet
        is_unchanged = replace(new, until=known.until) == known
        return known if is_recent and is_unchanged else new

    periods.update_access(observe)


def withdraw_ended(database: Database, known: AccessRecord) -> Withdrawn:
    """Take from a restored database the access that ended after its backup. Safe to repeat.

    Credentials are withdrawn, accounts closed again, and roles dropped or shortened, as the `known` record
    says.
    """
    closed, demoted = set[UUID](), set[UUID]()
    with database.writing(Context.for_system()) as uow:
        today = to_local_day(uow.now)
        locked_out = _withdraw_credentials(known, uow)
        for account in staff_reads.list_open_accounts(uow.connection):
            account_id = account.account_id
            if _hash_open(account) in known.ended:
                define_account(staff.close(account, now=uow.now, today=today), uow)
                staff_handlers.end_sign_in(account_id, uow)
                record(uow, account_id, AccountAction.CLOSED)
                closed.add(account_id)
                continue
            left = tuple(_narrow(account, known, today))
            if left != staff.list_appointments(account):
                standing = msgspec.structs.asdict(compute_standing(left, today))
                define_account(replace(account, appointments=left, **standing), uow)
                record(uow, account_id, AccountAction.CHANGED, appointments=left)
                demoted.add(account_id)
        return Withdrawn(
            closed=_list_logins(uow.connection, closed),
            passwords=_list_logins(uow.connection, locked_out - closed),
            roles=_list_logins(uow.connection, demoted),
        )


def _withdraw_credentials(known: AccessRecord, uow: UnitOfWork) -> set[UUID]:
    """Withdraw the credentials that have ended; return the accounts that need a new invitation."""
    connection = uow.connection
    locked_out = set[UUID]()
    for kind, account_id, value in connection.execute(_CREDENTIALS).all():
        if hash_grant(kind, account_id, value) not in known.ended:
            continue
        match kind:
            case "password":
                unknown = get_password_hasher().get_unknown_hash()
                invitation_repository.set_password(connection, account_id, unknown)
                locked_out.add(account_id)
            case "invitation":
                invitation_repository.withdraw(connection, account_id)
                locked_out.add(account_id)
            case "factor":
                second_factor_repository.remove(connection, account_id)
                record(uow, account_id, AccountAction.SECOND_FACTOR_REMOVED)
            case "identity":
                identity_repository.remove(connection, account_id)
                record(uow, account_id, AccountAction.IDENTITY_REMOVED)
            case _:  # a recovery code
                connection.execute(_DELETE_CODE, {"id": account_id, "code": value})
    return locked_out


def _collect_roles(account: Account, today: date) -> dict[str, Span]:
    """Return the first and last day of each of an account's present and future roles, by its hash."""
    spans: dict[str, Span] = {}
    for each in staff.list_appointments(account):
        if each.is_over(today):
            continue
        first = each.first_day or date.min
        last = each.last_day or date.max
        for role in each.roles:
            grant = _hash_role(account, each, role)
            # Several appointments may give the same role; its span then covers them all.
            known_first, known_last = spans.get(grant, (first, last))
            spans[grant] = min(first, known_first), max(last, known_last)
    return spans


def _narrow(account: Account, known: AccessRecord, today: date) -> Iterator[Appointment]:
    """Yield a restored account's appointments, limited to what the access record still grants.

    Roles that have ended are dropped, and the others are cut to their recorded days. An appointment is split
    if its roles then have different days.
    """
    for each in staff.list_appointments(account):
        if each.is_over(today):
            yield each
            continue
        roles: dict[Span, list[Role]] = {}
        own_first = each.first_day or date.min
        own_last = each.last_day or date.max
        for role in each.roles:
            grant = _hash_role(account, each, role)
            first, last = known.held.get(grant) or (own_first, own_last)
            # A later first day matters only while it is still ahead.
            first = max(first, own_first) if first > today else own_first
            last = min(last, own_last)
            if grant not in known.ended and first <= last:
                roles.setdefault((first, last), []).append(role)
        for (first, last), kept in roles.items():
            yield replace(
                each,
                roles=tuple(kept),
                first_day=None if first == date.min else first,
                last_day=None if last == date.max else last,
            )


def _hash_open(account: Account) -> str:
    """Return the hash under which the access record notes that this account is open."""
    return hash_grant("open", account.account_id)


def _hash_role(account: Account, appointment: Appointment, role: Role) -> str:
    """Return the hash under which the access record notes an account's role at its place.

    Only the places that the role needs go into it, such as the department for a department's officer.
    """
    places = {
        "community": appointment.community,
        "grid": appointment.grid,
        "department": appointment.department,
    }
    return hash_grant(
        "role", account.account_id, role.value, *(places[each] for each in sorted(PLACE_OF[role]))
    )


def _list_logins(connection: Connection, account_ids: set[UUID]) -> list[str]:
    found = (find_by_id(connection, each) for each in account_ids)
    return sorted(each.login for each in found if each is not None)


QUERIES = (answer_system(RecordAccess, record_access),)
