"""Account administration from the command line, which works even if no administrator can sign in."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import date
from uuid import UUID

import msgspec

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.appointments import Appointment
from contracts.envelope import uuid7
from contracts.registry.commands.accounts import CloseAccount, InviteAccount
from contracts.registry.queries.accounts import GetStaffAccount, IssueInvitation, ListAccounts
from contracts.registry.views.accounts import InvitationIssued, StaffAccount
from contracts.vocabulary import Role
from gateway.auth.repository import SqlSessions
from gateway.auth.sessions import CACHED_S
from ops.admin.service_database import (
    AT_THE_MACHINE,
    DatabaseUrls,
    make_operator_context,
    open_service_database,
)
from ops.errors import OperatorError
from services.registry.accounts import invitations, repository, staff_handlers, staff_queries


class AccountAdmin:
    """Administers the accounts of a running cell. `site` is the public URL of the web client."""

    def __init__(self, databases: DatabaseUrls, *, site: str) -> None:
        self._databases = databases
        self.site = site

    def all(self, *, role: Role | None, place: str | None, closed: bool) -> list[StaffAccount]:
        """Return the accounts of staff by login. Raises: OperatorError."""
        found: list[StaffAccount] = []
        query = ListAccounts(role=role, place=place, closed=closed, limit=staff_queries.MAX_ACCOUNTS)
        with self._open_registry_database() as database:
            while True:
                page = staff_queries.list_accounts(database, AT_THE_MACHINE, query)
                found += page.items
                if page.next_cursor is None:
                    return found
                query = msgspec.structs.replace(query, cursor=page.next_cursor)

    def invite(self, login: str, name: str, appointment: Appointment) -> InvitationIssued:
        """Open an account, and return the invitation to set its password. Raises: OperatorError."""
        command = InviteAccount(
            command_id=uuid7(),
            account_id=uuid7(),
            login=login,
            display_name=name,
            appointments=(appointment,),
        )
        with self._open_registry_database() as database:
            _run_in_transaction(database, lambda uow: staff_handlers.invite(command, uow))
            return self._issue_invitation(database, command.account_id)

    def reset_password(self, login: str, *, remove_second_factor: bool) -> InvitationIssued:
        """Revoke an account's password and sessions; return a new invitation. Raises: OperatorError."""
        with self._open_registry_database() as database:
            account_id = _find_account_id(database, login)
            issued = self._issue_invitation(database, account_id, remove_second_factor=remove_second_factor)
        self._end_sessions(account_id, SqlSessions.revoke_staff)
        return issued

    def close(self, login: str, *, successor: str | None, appoint: bool, unattended: bool) -> StaffAccount:
        """Close an account, and end its sessions. Raises: OperatorError."""
        with self._open_registry_database() as database:
            command = CloseAccount(
                command_id=uuid7(),
                account_id=_find_account_id(database, login),
                successor=None if successor is None else _find_account_id(database, successor),
                appoint=appoint,
                unattended=unattended,
            )
            closed = _run_in_transaction(database, lambda uow: staff_handlers.close(command, uow))
            if command.successor is not None:
                query = GetStaffAccount(account_id=command.successor)
                self._update_sessions(staff_queries.get_staff_account(database, AT_THE_MACHINE, query))
        self._end_sessions(command.account_id, SqlSessions.close_account)
        return closed

    def _issue_invitation(
        self, database: Database, account_id: UUID, *, remove_second_factor: bool = False
    ) -> InvitationIssued:
        query = IssueInvitation(
            account_id=account_id, site=self.site, remove_second_factor=remove_second_factor
        )
        return invitations.issue(database, make_operator_context(), query)

    def _update_sessions(self, account: StaffAccount) -> None:
        with self._open_session_repository() as sessions:
            sessions.appoint(
                str(account.account_id),
                display_name=account.display_name,
                appointments=account.appointments,
            )

    def _end_sessions(self, account_id: UUID, end: Callable[[SqlSessions, str], None]) -> None:
        with self._open_session_repository() as sessions:
            end(sessions, str(account_id))
        time.sleep(CACHED_S)

    @contextmanager
    def _open_registry_database(self) -> Iterator[Database]:
        with open_service_database(self._databases, "registry") as database:
            yield database

    @contextmanager
    def _open_session_repository(self) -> Iterator[SqlSessions]:
        with open_service_database(self._databases, "gateway") as database:
            yield SqlSessions(database)


def build_appointment(
    roles: tuple[Role, ...],
    *,
    community: str | None,
    grid: str | None,
    department: str | None,
    first_day: date | None,
    last_day: date | None,
) -> Appointment:
    """Build an appointment. If only a grid is given, the community is taken from the grid's code."""
    return Appointment(
        roles=roles,
        community=community or (None if grid is None else grid.partition("-")[0]),
        grid=grid,
        department=department,
        first_day=first_day,
        last_day=last_day,
    )


def _find_account_id(database: Database, login: str) -> UUID:
    with database.reading() as connection:
        found = repository.find_by_login(connection, login)
    if found is None:
        raise OperatorError(f"There is no account {login}; ./qiaotou account list shows them all.")
    return found.account.account_id


def _run_in_transaction(database: Database, step: Callable[[UnitOfWork], StaffAccount]) -> StaffAccount:
    with database.writing(make_operator_context()) as uow:
        return step(uow)
