"""Query handlers for the administration of staff accounts."""

from typing import NamedTuple

from chassis.cursors import Cursors
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid, NotFound
from contracts.registry.queries.accounts import GetAccountHistory, GetStaffAccount, ListAccounts
from contracts.registry.views.accounts import AccountHistory, MailState, StaffAccount, StaffPage
from services.registry.accounts import history, staff_reads
from services.registry.accounts.staff import list_appointments, require_operator
from services.registry.accounts.staff_reads import Member
from services.registry.messaging.delivery.message import State

MAX_ACCOUNTS, MAX_ENTRIES = 100, 200
_MAIL = {
    State.WAITING: MailState.WAITING,
    State.SENDING: MailState.WAITING,
    State.ACCEPTED: MailState.ACCEPTED,
    State.DELIVERED: MailState.ACCEPTED,
    State.UNKNOWN: MailState.UNKNOWN,
    State.FAILED: MailState.FAILED,
    State.EXPIRED: MailState.FAILED,
}


class _Cursor(NamedTuple):
    """The login of the last account on a page."""

    login: str


_cursors = Cursors(_Cursor)


def list_accounts(database: Database, principal: Principal, query: ListAccounts) -> StaffPage:
    """Return a page of accounts. Raises: Forbidden, Invalid, MalformedCursor."""
    require_operator(principal)
    if not 1 <= query.limit <= MAX_ACCOUNTS:
        raise Invalid(f"1 to {MAX_ACCOUNTS}", field="limit")
    after = _cursors.decode(query.cursor) or _Cursor("")
    with database.reading() as connection:
        found = staff_reads.list_page(
            connection,
            after=after.login,
            role=query.role,
            place=query.place,
            closed=query.closed,
            limit=query.limit + 1,
        )
    items, cursor = _cursors.page(found, query.limit, lambda each: _Cursor(each.login))
    return StaffPage(items=tuple(map(build_account_view, items)), next_cursor=cursor)


def get_staff_account(database: Database, principal: Principal, query: GetStaffAccount) -> StaffAccount:
    """Return one staff account. Raises: Forbidden, NotFound."""
    require_operator(principal)
    with database.reading() as connection:
        found = staff_reads.find_member(connection, query.account_id)
    if found is None:
        raise NotFound
    return build_account_view(found)


def get_account_history(database: Database, principal: Principal, query: GetAccountHistory) -> AccountHistory:
    """Return the history of changes to an account. Raises: Forbidden, NotFound."""
    require_operator(principal)
    with database.reading() as connection:
        if staff_reads.find_member(connection, query.account_id) is None:
            raise NotFound
        return AccountHistory(items=history.list_history(connection, query.account_id, limit=MAX_ENTRIES))


def build_account_view(member: Member) -> StaffAccount:
    """Return an account as an administrator sees it."""
    account = member.account
    return StaffAccount(
        account_id=account.account_id,
        login=member.login,
        display_name=account.display_name,
        state=member.state,
        roles=account.roles,
        community=account.community,
        grid=account.grid,
        department=account.department,
        appointments=list_appointments(account),
        closed_at=account.closed_at,
        second_factor=member.second_factor,
        signed_in=member.signed_in,
        mail=_MAIL[member.mail] if member.invited and member.mail is not None else None,
    )


QUERIES = (
    answer(ListAccounts, list_accounts),
    answer(GetStaffAccount, get_staff_account),
    answer(GetAccountHistory, get_account_history),
)
