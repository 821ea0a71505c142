"""Finds and ends the posts that a corrected list of staff no longer names. Pure."""

from collections.abc import Container, Iterator, Sequence
from datetime import date
from hashlib import sha256

import msgspec

from contracts.appointments import Appointment
from contracts.registry.views.staffing import UnlistedPost
from contracts.vocabulary import Role
from services.registry.accounts.account import COMMUNITY, DEPARTMENT, GRID, PLACE_OF, Account
from services.registry.accounts.staff import list_appointments

_KEY_LENGTH = 16


def find_unlisted_posts(
    account: Account, named: Sequence[Appointment], *, ending: Container[str], today: date
) -> Iterator[UnlistedPost]:
    """Yield an account's present and future posts that are not in `named`.

    A post whose key is in `ending` is marked as ended.
    """
    held = [each for each in list_appointments(account) if not each.is_over(today)]
    # Only operators load files, so this locks out neither the caller nor the last operator.
    is_protected = any(Role.OPERATOR in each.roles for each in held)
    for post in dict.fromkeys(_narrow_to_roles(each, (role,)) for each in held for role in each.roles):
        if msgspec.structs.replace(post, first_day=None, last_day=None) not in named:
            key = None if is_protected else _make_post_key(account, post)
            yield UnlistedPost(appointment=post, key=key, ended=key is not None and key in ending)


def remove_posts(appointments: Sequence[Appointment], posts: Container[Appointment]) -> Iterator[Appointment]:
    """Yield the appointments with these posts removed."""
    for each in appointments:
        if roles := tuple(role for role in each.roles if _narrow_to_roles(each, (role,)) not in posts):
            yield each if roles == each.roles else _narrow_to_roles(each, roles)


def _narrow_to_roles(appointment: Appointment, roles: tuple[Role, ...]) -> Appointment:
    """Return an appointment with only these roles, and the places that they need."""
    needed = {place for role in roles for place in PLACE_OF[role]}
    unneeded = dict.fromkeys({COMMUNITY, GRID, DEPARTMENT} - needed)
    return msgspec.structs.replace(appointment, roles=roles, **unneeded)


def _make_post_key(account: Account, post: Appointment) -> str:
    """Build a key that identifies a post.

    If a post changes after the preview, its key changes too, so the import does not end that post.
    """
    return sha256(msgspec.json.encode((account.account_id, post))).hexdigest()[:_KEY_LENGTH]
