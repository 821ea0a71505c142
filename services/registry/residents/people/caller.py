"""A noted caller 来电人: a person who reports by phone and is not on the register. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from chassis.tables.errors import Unreadable
from chassis.tables.values import is_phone, normalise_name, normalise_phone
from contracts.retention import get_period
from services.registry.residents.people.person import MAX_NAME_LENGTH
from services.wording import is_printable_line

KEPT_FOR = get_period("registry", "noted_caller")
# In `noted_by` once a guest has shown that the phone is theirs.
SIGNED_IN = "guest"


class Caller(msgspec.Struct, frozen=True, kw_only=True):
    """The phone number and name to call back about a report; `phone` is empty for somebody without one.

    A guest 访客 is a caller who signs in by a code, and is found by `guest_index`, a keyed hash of the phone.
    """

    caller_id: UUID
    phone: str
    name: str | None
    noted_by: str
    expires_at: datetime
    guest_index: str | None = None


def parse_phone(text: str, *, demo: bool) -> str:
    """Return a phone number as digits, however it was typed. Raises: Invalid."""
    try:
        digits = normalise_phone(text)
    except Unreadable as error:
        raise Invalid(field="phone", reason=error.code) from error
    if not is_phone(digits, demo=demo):
        raise Invalid(field="phone", reason="not_a_phone")
    return digits


def build_caller(
    caller_id: UUID, *, phone: str | None, name: str | None, by: str, demo: bool, now: datetime
) -> Caller:
    """Return a new caller. Raises: Invalid for a malformed phone number or name."""
    digits = "" if phone is None and name else parse_phone(phone or "", demo=demo)
    normalised = None if name is None else normalise_name(name)
    if normalised is not None and not is_printable_line(normalised, MAX_NAME_LENGTH):
        raise Invalid(field="name", reason="length")
    return Caller(caller_id=caller_id, phone=digits, name=normalised, noted_by=by, expires_at=now + KEPT_FOR)
