"""Finds and ends the posts that a corrected list of staff no longer names. Pure."""

from collections.abc import Container, Iterator, Sequence
from datetime import date
from hashlib import sha256

import msgspec

from contracts.appointments import Appointment
from contracts.registry.views.staffing import UnlistedPost
from contracts.vocabulary import Role
from services.registry.accounts.account import COMMUNITY, DEPARTMENT, GRID, PLACE_OF, Account
from services.registry.accounts.staff import appointments_of

_KEY_LENGTH = 16


def unlisted_posts(
    account: Account, named: Sequence[Appointment], *, ending: Container[str], today: date
) -> Iterator[UnlistedPost]:
    """Yield the present and future posts that are not `named`; those whose key is in `ending` as ended."""
    held = [each for each in appointments_of(account) if not each.is_over(today)]
    # Only operators load files, so this locks out neither the caller nor the last operator.
    is_protected = any(Role.OPERATOR in each.roles for each in held)
    for post in dict.fromkeys(_narrowed(each, (role,)) for each in held for role in each.roles):
        if msgspec.structs.replace(post, first_day=None, last_day=None) not in named:
            key = None if is_protected else _key_of(account, post)
            yield UnlistedPost(appointment=post, key=key, ended=key is not None and key in ending)


def without(appointments: Sequence[Appointment], posts: Container[Appointment]) -> Iterator[Appointment]:
    """Yield what remains of appointments without these posts."""
    for each in appointments:
        if roles := tuple(role for role in each.roles if _narrowed(each, (role,)) not in posts):
            yield each if roles == each.roles else _narrowed(each, roles)


def _narrowed(appointment: Appointment, roles: tuple[Role, ...]) -> Appointment:
    """Return an appointment with only these roles, and the places that they need."""
    needed = {place for role in roles for place in PLACE_OF[role]}
    unneeded = dict.fromkeys({COMMUNITY, GRID, DEPARTMENT} - needed)
    return msgspec.structs.replace(appointment, roles=roles, **unneeded)


def _key_of(account: Account, post: Appointment) -> str:
    """Return a key for exactly this post, so that one that has changed since the preview stays."""
    return sha256(msgspec.json.encode((account.account_id, post))).hexdigest()[:_KEY_LENGTH]
