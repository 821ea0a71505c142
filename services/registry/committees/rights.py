"""Gives and ends the role of the residents' committee in an account. Pure."""

from collections.abc import Iterator
from datetime import date, timedelta

from msgspec.structs import replace

from contracts.appointments import Appointment
from contracts.vocabulary import Role
from services.registry.accounts.account import COMMUNITY, PLACE_OF, Account
from services.registry.accounts.staff import list_appointments


def serves(account: Account, community: str, today: date) -> bool:
    """Return whether an account has the committee's role in a community."""
    return account.closed_at is None and any(
        _is_seat(each, community) and each.counts_on(today) for each in list_appointments(account)
    )


def has_lasting_seat(account: Account, community: str, today: date) -> bool:
    """Return whether an account is not closed, and is on a community's committee today with no end date."""
    return account.closed_at is None and any(
        _is_seat(each, community) and each.counts_on(today) and not each.last_day
        for each in list_appointments(account)
    )


def grant_seat(account: Account, community: str, today: date) -> Account:
    """Return the account with the committee's role, starting today.

    The role has no end date, because a committee stays in office until the next committee takes office.
    """
    if has_lasting_seat(account, community, today):
        return account
    seat = Appointment(roles=(Role.COMMITTEE,), community=community, first_day=today)
    return replace(account, appointments=(seat, *list_appointments(account))).as_of(today)


def revoke_seat(account: Account, community: str, today: date) -> Account:
    """Return the account without its present and future seats in a community; other roles stay."""
    known = list_appointments(account)
    left = tuple(part for each in known for part in _end_seat(each, community, today))
    return account if left == known else replace(account, appointments=left).as_of(today)


def _is_seat(appointment: Appointment, community: str) -> bool:
    return Role.COMMITTEE in appointment.roles and appointment.community == community


def _end_seat(appointment: Appointment, community: str, today: date) -> Iterator[Appointment]:
    """Yield an appointment with its committee role ended yesterday; its other roles continue from today."""
    if not _is_seat(appointment, community) or appointment.is_over(today):
        yield appointment
        return
    # The past part stays even if it is empty: an account without any appointment keeps its roles.
    yesterday = today - timedelta(days=1)
    began = appointment.first_day
    yield replace(appointment, first_day=began and min(began, yesterday), last_day=yesterday)
    if others := tuple(each for each in appointment.roles if each is not Role.COMMITTEE):
        is_local = any(COMMUNITY in PLACE_OF[each] for each in others)
        yield replace(
            appointment,
            roles=others,
            community=community if is_local else None,
            first_day=max(began or today, today),
        )
