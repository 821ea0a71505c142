"""Changes of the register, and which of them sign a person out. Pure."""

from uuid import UUID

import msgspec

from contracts.registry.views.sessions import SignOutCause
from services.registry.residents.people.person import Person


class RegisterChange(msgspec.Struct, frozen=True):
    """A change to a person's record. If `cause` is set, the change signs the person out."""

    person_id: UUID
    cause: SignOutCause | None = None
    changed_by: str = ""


def find_sign_out_cause(before: Person, after: Person) -> SignOutCause | None:
    """Return the reason why a change signs a person out, or None if it does not."""
    if before.died_on is None and after.died_on is not None:
        return SignOutCause.DIED
    if before.phone is not None and after.phone != before.phone:
        return SignOutCause.PHONE_CHANGED
    return None
