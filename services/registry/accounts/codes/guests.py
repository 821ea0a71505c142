"""Guests 访客: people who sign in by a mobile number that is not on the register.

A guest has no row among the accounts. The phone is kept as that of a noted caller, so that whoever handles a
report can ring it, and is deleted in the same way.
"""

from datetime import timedelta
from uuid import UUID, uuid4

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.views.accounts import AccountView
from contracts.vocabulary import Role
from services.registry.residents.people import masking
from services.registry.residents.people.caller import KEPT_FOR, SIGNED_IN, Caller
from services.registry.residents.people.caller_repository import Callers, find_guest_by_index
from services.registry.residents.people.settings import get_person_settings

# How long a number is kept to which a code was sent, if nobody signs in with it.
_UNCONFIRMED = timedelta(hours=1)


def find_or_create_guest(phone: str, uow: UnitOfWork) -> UUID:
    """Return the id of the guest with this phone, creating the guest if there is none.

    The caller must hold the phone's lock.
    """
    index = _hash_phone(phone)
    soonest = uow.now + _UNCONFIRMED
    guest = find_guest_by_index(uow.connection, index) or Caller(
        caller_id=uuid4(), phone=phone, name=None, noted_by="code", expires_at=soonest, guest_index=index
    )
    uow.store(Callers).put(guest.caller_id, replace(guest, expires_at=max(guest.expires_at, soonest)))
    return guest.caller_id


def find_guest(phone: str, uow: UnitOfWork) -> UUID | None:
    """Return the id of the guest who has signed in with this phone, if any."""
    guest = find_guest_by_index(uow.connection, _hash_phone(phone))
    return guest.caller_id if guest is not None and guest.noted_by == SIGNED_IN else None


def _hash_phone(phone: str) -> str:
    return get_person_settings().vault.index(phone, column="guest").hex()


def sign_in_guest(guest_id: UUID, uow: UnitOfWork) -> AccountView | None:
    """Mark a guest as signed in, extend their retention period and return their account.

    Return None if the guest has been deleted.
    """
    guest = uow.store(Callers).get(guest_id)
    if guest is None:
        return None
    uow.store(Callers).put(guest_id, replace(guest, noted_by=SIGNED_IN, expires_at=uow.now + KEPT_FOR))
    return AccountView(
        account_id=guest_id,
        login="",
        display_name=masking.mask_phone(guest.phone) or "",
        roles=(Role.RESIDENT,),
        community=None,
        grid=None,
        department=None,
        is_guest=True,
    )
