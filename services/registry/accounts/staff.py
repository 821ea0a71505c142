"""Inviting, changing and closing the accounts of staff. Pure.

An operator 运维 administers accounts.
"""

from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime

import msgspec

from chassis.principal import Principal
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.appointments import Appointment, standing_on
from contracts.registry.commands.accounts import ChangeAccount, InviteAccount
from contracts.vocabulary import Role
from services.registry.accounts.account import (
    COMMUNITY,
    DEPARTMENT,
    GRID,
    PLACE_OF,
    Account,
    Posting,
    check_held,
    check_name,
    is_login,
)
from services.registry.accounts.errors import (
    AccountClosed,
    LastOperator,
    PlaceUnattended,
    SuccessorElsewhere,
    UnfitPeriod,
)

# Nobody becomes an administrator, or a resident, because somebody else has left.
_NEVER_TAKEN_OVER = frozenset({Role.OPERATOR, Role.RESIDENT})

_PLACES = (DEPARTMENT, COMMUNITY, GRID)

PostingOf = Callable[[Appointment], Posting]


def required_operator(principal: Principal) -> None:
    """Check that somebody may administer accounts. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden("only an operator can administer accounts")


def invite(command: InviteAccount, posting_of: PostingOf, *, today: date) -> Account:
    """Return a new account. Raises: Invalid, UnfitPeriod, and as `check_held`."""
    if not is_login(command.login):
        raise Invalid("3 to 64 of a-z, 0-9, dot, dash and underscore", field="login")
    check_name(command.display_name)
    _check_appointments(command.appointments, posting_of, today=today)
    return Account(
        account_id=command.account_id,
        display_name=command.display_name,
        roles=(),
        appointments=command.appointments,
    ).on(today)


def change(account: Account, command: ChangeAccount, posting_of: PostingOf, *, today: date) -> Account:
    """Return an account with another name or other appointments.

    Appointments that it has already are not checked again: their places may have ended since.
    Raises: AccountClosed, and as `invite`.
    """
    refuse_closed(account)
    name = account.display_name if command.display_name is None else command.display_name
    check_name(name)
    if command.appointments is None:
        return msgspec.structs.replace(account, display_name=name)
    known = set(terms_of(account))
    _check_appointments([each for each in command.appointments if each not in known], posting_of, today=today)
    if not command.appointments:
        raise Invalid("at least one; close the account of somebody who has left", field="appointments")
    return msgspec.structs.replace(account, display_name=name, appointments=command.appointments).on(today)


def close(account: Account, *, now: datetime, today: date) -> Account:
    """Return the account of somebody who has left. Raises: AccountClosed."""
    refuse_closed(account)
    return msgspec.structs.replace(account, appointments=terms_of(account), closed_at=now).on(today)


def take_over(successor: Account, leaver: Account, *, today: date) -> Account:
    """Return the successor with what the leaver had before them, from today on.

    Raises: AccountClosed; SuccessorElsewhere; Conflict if they are the same.
    """
    refuse_closed(successor)
    if successor.account_id == leaver.account_id:
        raise Conflict("somebody else has to take over", field="successor")
    own = terms_of(successor)
    new = [each for each in _left_by(leaver, today) if not any(_covers(mine, each) for mine in own)]
    for each in new:
        _check_taken_up(each, leaver, (*own, *new))
    return msgspec.structs.replace(successor, appointments=(*own, *new)).on(today) if new else successor


def _check_taken_up(left: Appointment, leaver: Account, terms: Iterable[Appointment]) -> None:
    """Check that the successor can do what the leaver did, from its first day on.

    Raises: SuccessorElsewhere.
    """
    begins = left.first_day or date.min
    if standing_on(terms_of(leaver), begins).holds(left) and not standing_on(terms, begins).holds(left):
        raise SuccessorElsewhere(place=left.department or left.grid or left.community)


def terms_of(account: Account) -> tuple[Appointment, ...]:
    """Return the appointments of an account; one without any has its roles for good."""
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


def refuse_closed(account: Account) -> None:
    """Refuse to do anything with a closed account. Raises: AccountClosed."""
    if account.closed_at is not None:
        raise AccountClosed


def is_lasting_operator(account: Account) -> bool:
    """Return whether somebody administers accounts until further notice."""
    return account.closed_at is None and any(
        Role.OPERATOR in each.roles and each.last_day is None for each in terms_of(account)
    )


def keep_an_operator(others: Iterable[Account]) -> None:
    """Check that somebody else administers accounts until further notice. Raises: LastOperator."""
    if not any(is_lasting_operator(each) for each in others):
        raise LastOperator


def keep_attended(leaver: Account, others: Iterable[Account], *, today: date) -> None:
    """Check that each role of the leaver is held by somebody else at its place. Raises: PlaceUnattended."""
    held = {post for each in others for post in _posts(each, today)}
    for post in _posts(leaver, today):
        if post not in held:
            role, *places = post
            raise PlaceUnattended(role=role, place=next(filter(None, reversed(places)), None))


def _posts(account: Account, today: date) -> Iterator[tuple[Role | str | None, ...]]:
    """Yield each role with the places that it needs, the smallest last."""
    for each in terms_of(account):
        if account.closed_at is None and each.counts_on(today):
            for role in each.roles:
                if role not in _NEVER_TAKEN_OVER:
                    yield role, *(getattr(each, kind) if kind in PLACE_OF[role] else None for kind in _PLACES)


def _left_by(leaver: Account, today: date) -> Iterator[Appointment]:
    """Yield what is left for a successor."""
    for each in terms_of(leaver):
        roles = tuple(role for role in each.roles if role not in _NEVER_TAKEN_OVER)
        if roles and not each.is_over(today):
            begins = today if each.first_day is None else max(today, each.first_day)
            yield msgspec.structs.replace(each, roles=roles, first_day=begins)


def _covers(mine: Appointment, theirs: Appointment) -> bool:
    """Return whether somebody has the same roles at the same place for the whole time already."""
    return (
        set(theirs.roles) <= set(mine.roles)
        and (mine.community, mine.grid, mine.department) == (theirs.community, theirs.grid, theirs.department)
        and (mine.first_day or date.min) <= (theirs.first_day or date.min)
        and (mine.last_day or date.max) >= (theirs.last_day or date.max)
    )


def _check_appointments(given: Iterable[Appointment], posting_of: PostingOf, *, today: date) -> None:
    for each in given:
        if each.last_day is not None and each.last_day < max(today, each.first_day or today):
            raise UnfitPeriod
        check_held(each, posting_of(each))
