"""SQL queries for staff accounts. Residents are not listed, even with the login of an election committee."""

from collections.abc import Collection, Sequence
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, JSONPATH

from chassis.data.sql import (
    Condition,
    equals_any,
)
from contracts.registry.views.accounts import AccountState
from services.registry.accounts.account import Account
from services.registry.accounts.identity_repository import identities
from services.registry.accounts.invitation_repository import invitations
from services.registry.accounts.repository import accounts, credentials
from services.registry.accounts.second_factor_repository import second_factors
from services.registry.messaging.delivery.message import State
from services.registry.messaging.delivery.repository import deliveries

_account, _login = accounts.c, credentials.c.login
_STAFF = accounts.join(
    credentials, (credentials.c.account_id == _account.account_id) & credentials.c.of_member.is_(None)
)
_STAFF_AND_INVITATIONS = _STAFF.outerjoin(
    invitations, invitations.c.account_id == _account.account_id
).outerjoin(identities, identities.c.account_id == _account.account_id)
_IS_INVITED = invitations.c.account_id.is_not(None) & identities.c.account_id.is_(None)
_COLUMNS = _account[
    "account_id", "display_name", "roles", "community", "grid", "department", "appointments", "closed_at"
]
_ACCOUNTS = sa.select(*_COLUMNS, _account.further_grids).select_from(_STAFF)
_MEMBERS = (
    sa.select(
        _login,
        *_COLUMNS,
        _IS_INVITED.label("invited"),
        credentials.c.unused.is_not(sa.true()).label("signed_in"),
        second_factors.c.sealed.is_not(None).label("second_factor"),
        deliveries.c.state.label("mail"),
    )
    .select_from(_STAFF_AND_INVITATIONS)
    .outerjoin(second_factors, second_factors.c.account_id == _account.account_id)
    .outerjoin(deliveries, deliveries.c.delivery_id == invitations.c.delivery_id)
    .order_by(_login)
)
_APPOINTED_TO_ROLE = "$[*].roles[*] ? (@ == $wanted)"
_APPOINTED_TO_PLACE = "$[*] ? (@.community == $wanted || @.grid == $wanted || @.department == $wanted)"
_GRIDS = sa.cast(sa.bindparam("grids"), ARRAY(sa.Text))
_OF_GRIDS = _ACCOUNTS.where(
    _account.closed_at.is_(None),
    (_account.grid == sa.any_(_GRIDS))
    | sa.func.jsonb_path_query_array(
        _account.appointments, sa.cast("$[*].grid", JSONPATH), type_=JSONB
    ).has_any(_GRIDS),
)


class Member(msgspec.Struct, frozen=True, kw_only=True):
    """A staff account with its login.

    `invited` is true until the account can sign in. `mail` is the delivery state of the invitation's e-mail.
    """

    login: str
    invited: bool
    signed_in: bool
    account: Account
    second_factor: bool = False
    mail: State | None = None

    @property
    def state(self) -> AccountState:
        """Whether the account is invited, active or closed."""
        if self.account.closed_at is not None:
            return AccountState.CLOSED
        return AccountState.INVITED if self.invited else AccountState.ACTIVE


def find_member(connection: Connection, account_id: UUID) -> Member | None:
    """Return a staff account by id, or None."""
    row = connection.execute(_MEMBERS.where(_account.account_id == account_id)).mappings().one_or_none()
    return None if row is None else _convert_member(row)


def list_members(connection: Connection) -> Sequence[Member]:
    """Return all staff accounts, including closed ones, ordered by login."""
    return [_convert_member(row) for row in connection.execute(_MEMBERS).mappings()]


def list_page(
    connection: Connection, *, after: str, role: str | None, place: str | None, closed: bool, limit: int
) -> Sequence[Member]:
    """Return a page of staff accounts, ordered by login and starting after `after`."""
    query = _MEMBERS.where(_login > after).limit(limit)
    if not closed:
        query = query.where(_account.closed_at.is_(None))
    if role is not None:
        has_role = _account.roles.has_key(sa.literal(role, sa.Text))
        query = query.where(has_role | _has_appointment(_APPOINTED_TO_ROLE, role))
    if place is not None:
        works_there = sa.literal(place).in_([_account.community, _account.grid, _account.department])
        query = query.where(works_there | _has_appointment(_APPOINTED_TO_PLACE, place))
    return [_convert_member(row) for row in connection.execute(query).mappings()]


def _has_appointment(path: str, wanted: str) -> Condition:
    """Build the condition that one of an account's appointments, even a future one, matches a JSON path."""
    variables = sa.func.jsonb_build_object("wanted", sa.literal(wanted, sa.Text))
    return sa.func.jsonb_path_exists(
        _account.appointments, sa.cast(path, JSONPATH), variables, type_=sa.Boolean
    )


def list_active_account_ids(connection: Connection) -> Sequence[UUID]:
    """Return the ids of the accounts that can sign in."""
    query = sa.select(_account.account_id).select_from(_STAFF_AND_INVITATIONS)
    query = query.where(_account.closed_at.is_(None), ~_IS_INVITED).order_by(_account.account_id)
    return list(connection.scalars(query))


def list_open_accounts(connection: Connection) -> Sequence[Account]:
    """Return all staff accounts that are not closed; a district has a few hundred."""
    found = connection.execute(_ACCOUNTS.where(_account.closed_at.is_(None))).mappings()
    return [msgspec.convert(row, Account) for row in found]


def list_accounts_of_grids(connection: Connection, grids: Sequence[str]) -> Sequence[Account]:
    """Return the open accounts that have a post in one of these grids, even a past or future one."""
    found = connection.execute(_OF_GRIDS, {"grids": list(grids)}).mappings()
    return [msgspec.convert(row, Account) for row in found]


def find_accounts(connection: Connection, account_ids: Collection[UUID]) -> Sequence[Account]:
    """Return the staff accounts with these ids, including closed ones."""
    found = connection.execute(_ACCOUNTS.where(equals_any(_account.account_id, account_ids))).mappings()
    return [msgspec.convert(row, Account) for row in found]


def _convert_member(row: sa.RowMapping) -> Member:
    fields = {name: row[name] for name in ("login", "invited", "signed_in", "second_factor")}
    mail = None if row["mail"] is None else State(row["mail"])
    return Member(account=msgspec.convert(row, Account), mail=mail, **fields)
