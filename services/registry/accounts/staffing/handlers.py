"""Handlers that open accounts from a list of staff, and make invitation slips."""

import time
from datetime import date
from uuid import UUID, uuid4

import msgspec

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.queries import answer, answer_in_context
from chassis.tables.errors import InvalidFile
from chassis.tables.matching import Match, match_file
from chassis.tables.reader import build_aligned_table
from contracts.registry.queries.staffing import MAX_STAFF_FILE_BYTES, GetStaffSample, IssueSlips, LoadStaff
from contracts.registry.views.accounts import AccountAction, AccountState
from contracts.registry.views.staffing import (
    InvitationSlip,
    InvitationSlips,
    ListedPerson,
    ListedStaff,
    UnlistedPost,
)
from services.registry.accounts import invitation_repository, staff_reads
from services.registry.accounts.account import Account
from services.registry.accounts.handlers import change_account
from services.registry.accounts.history import record
from services.registry.accounts.invitations import replace_invitation
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.qr import render_qr_code
from services.registry.accounts.repository import AccountStore, CredentialStore
from services.registry.accounts.staff import list_appointments, require_operator
from services.registry.accounts.staff_handlers import open_invited
from services.registry.accounts.staffing.directory import Directory
from services.registry.accounts.staffing.plan import Person, Plan, build_plan
from services.registry.accounts.staffing.rows import LAYOUT
from services.registry.accounts.staffing.sample import get_staff_sample
from services.registry.accounts.staffing.unlisted import find_unlisted_posts, remove_posts
from services.registry.messaging.delivery import contact_repository
from services.registry.messaging.delivery.contact_repository import Contact
from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.settings import is_configured
from services.registry.places.organisation.repository import (
    list_all_departments,
    list_areas,
    lock_definitions,
)
from services.registry.residents.imports import mappings
from services.registry.residents.imports.presence import get_column_role

MAX_ROWS = 1000
_KIND = "staff"


def load_staff(database: Database, context: Context, query: LoadStaff) -> ListedStaff:
    """Import a staff list: open accounts, add appointments, and end the unlisted posts chosen by the caller.

    Raises: Forbidden, InvalidFile.
    """
    require_operator(context.require_principal())
    match = _match_columns(database, query)
    if query.choice.ask and not match.is_settled:
        return ListedStaff(people=(), faults=(), match=match.view(get_column_role))
    table = build_aligned_table(match, max_rows=MAX_ROWS)
    # All new accounts share one hash of an unknown password: hashing for each would take seconds.
    unknown_hash = "" if query.dry_run else get_password_hasher().get_unknown_hash()
    opened: dict[str, Account] = {}
    with database.writing(context) as uow:
        if not query.dry_run:
            # The same file may be sent twice at once.
            lock_definitions(uow.connection)
            mappings.save_column_mapping(uow.connection, match, query.choice, kind=_KIND)
        members = staff_reads.list_members(uow.connection)
        plan = build_plan(
            table,
            _load_directory(uow),
            members,
            present_rows=frozenset(query.present_rows),
            separate_rows=frozenset(query.separate_rows),
        )
        unlisted = _find_unlisted_posts(plan, query, today=to_local_day(uow.now))
        if not query.dry_run:
            opened = _open_accounts(
                [each for each in plan.people if each.member is None], uow, unknown_hash=unknown_hash
            )
            for each in plan.people:
                _update_appointments(each, unlisted.get(each.login, ()), uow)
    _send_invitations(
        [each for each in plan.people if each.login in opened], opened, database, context, query
    )
    people = (
        _build_person_view(each, opened.get(each.login), unlisted.get(each.login, ())) for each in plan.people
    )
    return ListedStaff(
        people=tuple(people),
        faults=tuple(plan.faults),
        warnings=plan.warnings,
        match=match.view(get_column_role),
    )


def _match_columns(database: Database, query: LoadStaff) -> Match:
    if len(query.content) > MAX_STAFF_FILE_BYTES:
        raise InvalidFile("too_large")
    with database.reading() as connection:
        remembered = mappings.load_column_mappings(connection, kind=_KIND)
    return match_file(query.content, LAYOUT, query.choice, remembered=remembered, max_rows=MAX_ROWS)


def _load_directory(uow: UnitOfWork) -> Directory:
    places = list_areas(uow.connection)
    return Directory(places, (each for each in list_all_departments(uow.connection) if not each.removed))


def _find_unlisted_posts(plan: Plan, query: LoadStaff, *, today: date) -> dict[str, tuple[UnlistedPost, ...]]:
    """Return, by login, the posts that the file does not list. People with a faulty row are skipped."""
    faulty = {each.display_name for each in plan.faults}
    ending = frozenset(() if query.dry_run else query.ending)
    return {
        each.login: tuple(
            find_unlisted_posts(each.member.account, each.appointments, ending=ending, today=today)
        )
        for each in plan.people
        if each.member is not None and each.name not in faulty
    }


def _open_accounts(people: list[Person], uow: UnitOfWork, *, unknown_hash: str) -> dict[str, Account]:
    """Open an account for each person, and return them by login."""
    accounts = {
        each.login: Account(
            account_id=uuid4(), display_name=each.name, roles=(), appointments=each.appointments
        ).as_of(to_local_day(uow.now))
        for each in people
    }
    uow.store(CredentialStore).prefetch(accounts)
    uow.store(AccountStore).prefetch(each.account_id for each in accounts.values())
    for login, account in accounts.items():
        open_invited(account, uow, login=login, unknown_hash=unknown_hash)
    return accounts


def _update_appointments(person: Person, unlisted: tuple[UnlistedPost, ...], uow: UnitOfWork) -> None:
    """Add the missing appointments to an existing account, and remove the posts that are to end."""
    ended = {each.appointment for each in unlisted if each.ended}
    if person.member is None or not (person.added or ended):
        return
    known = uow.store(AccountStore).get(person.member.account.account_id)
    assert known is not None, "accounts are never deleted"
    appointments = (*remove_posts(list_appointments(known.value), ended), *person.added)
    account = msgspec.structs.replace(known.value, appointments=appointments).as_of(to_local_day(uow.now))
    change_account(known.value, account, uow)
    record(uow, account.account_id, AccountAction.CHANGED, appointments=appointments)


def _send_invitations(
    people: list[Person], opened: dict[str, Account], database: Database, context: Context, query: LoadStaff
) -> None:
    """Store new accounts' e-mail addresses, and e-mail the invitations if the cell has a mail server."""
    if not any(each.email for each in people):
        return
    with database.writing(context) as uow:
        for each in (each for each in people if each.email):
            account = opened[each.login]
            if is_configured(Channel.EMAIL):
                replace_invitation(account, uow, login=each.login, site=query.site, email=each.email)
            else:
                contact_repository.save(
                    uow.connection, Contact(account.account_id, Channel.EMAIL, each.email)
                )


def _build_person_view(
    person: Person, opened: Account | None, unlisted: tuple[UnlistedPost, ...]
) -> ListedPerson:
    account = opened if person.member is None else person.member.account
    return ListedPerson(
        rows=tuple(row.number for row in person.rows),
        display_name=person.name,
        login=person.login,
        appointments=person.appointments,
        outcome=person.outcome,
        account_id=None if account is None else account.account_id,
        mailed=person.member is None and bool(person.email) and is_configured(Channel.EMAIL),
        unlisted=unlisted,
    )


def issue_slips(database: Database, context: Context, query: IssueSlips) -> InvitationSlips:
    """Issue new invitations for the requested accounts that have no password yet. Raises: Forbidden."""
    require_operator(context.require_principal())
    with database.writing(context) as uow:
        invitation_repository.lock(uow.connection, query.account_ids)
        slips = [_issue_slip(each, uow, site=query.site) for each in dict.fromkeys(query.account_ids)]
    return InvitationSlips(items=tuple(_add_qr_code(each) for each in slips if each is not None))


def _issue_slip(account_id: UUID, uow: UnitOfWork, *, site: str) -> InvitationSlip | None:
    """Issue a new invitation as a slip to print; return None unless the account still lacks a password."""
    member = staff_reads.find_member(uow.connection, account_id)
    if member is None or member.state is not AccountState.INVITED:
        return None
    link, expires_at = replace_invitation(member.account, uow, login=member.login, site=site)
    return InvitationSlip(
        account_id=account_id,
        display_name=member.account.display_name,
        login=member.login,
        appointments=list_appointments(member.account),
        link=link or "",
        qr="",
        expires_at=expires_at,
    )


def _add_qr_code(slip: InvitationSlip) -> InvitationSlip:
    # Each takes a hundredth of a second, and sign-ins go on between them.
    time.sleep(0)
    return msgspec.structs.replace(slip, qr=render_qr_code(slip.link))


QUERIES = (
    answer(GetStaffSample, get_staff_sample),
    answer_in_context(LoadStaff, load_staff),
    answer_in_context(IssueSlips, issue_slips),
)
