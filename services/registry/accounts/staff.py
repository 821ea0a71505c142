"""Rules for inviting, changing and closing staff accounts. Pure.

An operator 运维 administers accounts.
"""

from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime

import msgspec

from chassis.principal import Principal
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.appointments import Appointment, compute_standing
from contracts.registry.commands.accounts import ChangeAccount, InviteAccount
from contracts.vocabulary import Role
from services.refusals import UnknownDepartment
from services.registry.accounts.account import (
    COMMUNITY,
    DEPARTMENT,
    GRID,
    PLACE_OF,
    Account,
    Posting,
    check_name,
    check_roles_and_place,
    is_login,
)
from services.registry.accounts.errors import (
    AccountClosed,
    InvalidPeriod,
    LastOperator,
    PlaceUnattended,
    SuccessorElsewhere,
    SuccessorNotAppointed,
)

# Nobody becomes an administrator, or a resident, because somebody else has left.
_NEVER_TAKEN_OVER = frozenset({Role.OPERATOR, Role.RESIDENT})

_PLACES = (DEPARTMENT, COMMUNITY, GRID)

PostingOf = Callable[[Appointment], Posting]


def require_operator(principal: Principal) -> None:
    """Check that the caller may administer accounts. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden("only an operator can administer accounts")


def invite(command: InviteAccount, posting_of: PostingOf, *, today: date) -> Account:
    """Validate an invitation and return the new account.

    Raises: Invalid, InvalidPeriod, and as `check_roles_and_place`.
    """
    if not is_login(command.login):
        raise Invalid("3 to 64 of a-z, 0-9, dot, dash and underscore", field="login")
    check_name(command.display_name)
    _check_appointments(command.appointments, posting_of, today=today)
    return Account(
        account_id=command.account_id,
        display_name=command.display_name,
        roles=(),
        appointments=command.appointments,
    ).as_of(today)


def change(account: Account, command: ChangeAccount, posting_of: PostingOf, *, today: date) -> Account:
    """Return the account with its new name or appointments.

    Existing appointments are not validated again, because their places may have ended since.

    Raises: AccountClosed, and as `invite`.
    """
    require_open(account)
    name = account.display_name if command.display_name is None else command.display_name
    check_name(name)
    if command.appointments is None:
        return msgspec.structs.replace(account, display_name=name)
    known = set(list_appointments(account))
    _check_appointments([each for each in command.appointments if each not in known], posting_of, today=today)
    if not command.appointments:
        raise Invalid("at least one; close the account of somebody who has left", field="appointments")
    return msgspec.structs.replace(account, display_name=name, appointments=command.appointments).as_of(today)


def close(account: Account, *, now: datetime, today: date) -> Account:
    """Return the account as closed. Raises: AccountClosed."""
    require_open(account)
    return msgspec.structs.replace(account, appointments=list_appointments(account), closed_at=now).as_of(
        today
    )


def take_over(successor: Account, leaver: Account, *, appoint: bool, today: date) -> Account:
    """Return the successor's account with the leaver's appointments. New ones are added only if `appoint`.

    Raises: AccountClosed; SuccessorElsewhere; SuccessorNotAppointed; Conflict if both are the same account.
    """
    require_open(successor)
    if successor.account_id == leaver.account_id:
        raise Conflict("somebody else has to take over", field="successor")
    own = list_appointments(successor)
    left = list(_iter_transferable_appointments(leaver, today))
    new = [each for each in left if not any(_covers(mine, each) for mine in own)]
    for each in left:
        _check_can_take_over(each, leaver, (*own, *new))
    if new and not appoint:
        raise SuccessorNotAppointed
    return msgspec.structs.replace(successor, appointments=(*own, *new)).as_of(today) if new else successor


def _check_can_take_over(left: Appointment, leaver: Account, terms: Iterable[Appointment]) -> None:
    """Check that an inherited appointment would take effect for the successor on its first day.

    Raises: SuccessorElsewhere.
    """
    begins = left.first_day or date.min
    if compute_standing(list_appointments(leaver), begins).holds(left) and not compute_standing(
        terms, begins
    ).holds(left):
        raise SuccessorElsewhere(place=left.department or left.grid or left.community)


def list_appointments(account: Account) -> tuple[Appointment, ...]:
    """Return an account's appointments.

    For an account without appointments, its roles are returned as a single permanent appointment.
    """
    if account.appointments or not account.roles:
        return account.appointments
    return (
        Appointment(
            roles=account.roles,
            community=account.community,
            grid=account.grid,
            department=account.department,
        ),
    )


def require_open(account: Account) -> None:
    """Check that an account is not closed. Raises: AccountClosed."""
    if account.closed_at is not None:
        raise AccountClosed


def is_permanent_operator(account: Account) -> bool:
    """Return whether an open account has an operator appointment without an end date."""
    return account.closed_at is None and any(
        Role.OPERATOR in each.roles and each.last_day is None for each in list_appointments(account)
    )


def require_other_operator(others: Iterable[Account]) -> None:
    """Check that one of the other accounts is a permanent operator. Raises: LastOperator."""
    if not any(is_permanent_operator(each) for each in others):
        raise LastOperator


def require_cover(leaver: Account, others: Iterable[Account], *, today: date) -> None:
    """Check that another account holds each of the leaver's roles at the same place.

    Raises: PlaceUnattended.
    """
    held = {post for each in others for post in _iter_transferable_roles(each, today)}
    for post in _iter_transferable_roles(leaver, today):
        if post not in held:
            role, *places = post
            raise PlaceUnattended(role=role, place=next(filter(None, reversed(places)), None))


def _iter_transferable_roles(account: Account, today: date) -> Iterator[tuple[Role | str | None, ...]]:
    """Yield each current role that a successor can take over, followed by its places from large to small."""
    for each in list_appointments(account):
        if account.closed_at is None and each.counts_on(today):
            for role in each.roles:
                if role not in _NEVER_TAKEN_OVER:
                    yield role, *(getattr(each, kind) if kind in PLACE_OF[role] else None for kind in _PLACES)


def _iter_transferable_appointments(leaver: Account, today: date) -> Iterator[Appointment]:
    """Yield the leaver's current and future appointments that a successor inherits."""
    for each in list_appointments(leaver):
        roles = tuple(role for role in each.roles if role not in _NEVER_TAKEN_OVER)
        if roles and not each.is_over(today):
            begins = today if each.first_day is None else max(today, each.first_day)
            yield msgspec.structs.replace(each, roles=roles, first_day=begins)


def _covers(mine: Appointment, theirs: Appointment) -> bool:
    """Return whether the first appointment includes the roles, place and whole period of the second."""
    return (
        set(theirs.roles) <= set(mine.roles)
        and (mine.community, mine.grid, mine.department) == (theirs.community, theirs.grid, theirs.department)
        and (mine.first_day or date.min) <= (theirs.first_day or date.min)
        and (mine.last_day or date.max) >= (theirs.last_day or date.max)
    )


def _check_appointments(appointments: Iterable[Appointment], posting_of: PostingOf, *, today: date) -> None:
    """Check the period, the roles and the place of each appointment."""
    for each in appointments:
        if each.last_day is not None and each.last_day < max(today, each.first_day or today):
            raise InvalidPeriod
        posting = posting_of(each)
        check_roles_and_place(each, posting)
        if posting.department is not None and posting.department.removed:
            raise UnknownDepartment(department=each.department)


def list_staffed_communities(accounts: Iterable[Account], today: date, *roles: Role) -> set[str | None]:
    """Return the communities in which somebody holds one of these roles today; None is the district."""
    terms = (term for account in accounts for term in list_appointments(account))
    return {
        term.community for term in terms if term.counts_on(today) and not set(roles).isdisjoint(term.roles)
    }
