"""Rulings of an election committee on its roll. Pure. Source: 居委会组织法 (2026), article 16."""

from datetime import date, datetime
from uuid import UUID

import msgspec

from chassis.refusal import Conflict, Invalid
from contracts.registry.views.electors import RulingGround

_OF_AGE, _MONTHS_OF_WORK = 18, 6


class Grounds(msgspec.Struct, frozen=True, kw_only=True):
    """Why a ruling was made, and why it was revoked."""

    ground: RulingGround
    reason: str
    working_since: date | None = None
    revocation_reason: str | None = None


class Ruling(msgspec.Struct, frozen=True, kw_only=True):
    """A decision that adds a person to the roll of an election, or removes them from it.

    If an added person lives nowhere in the district, `community` is responsible for their record. `grounds`
    is None once its retention period has ended.
    """

    ruling_id: UUID
    election_id: UUID
    community: str
    person_id: UUID
    is_addition: bool
    grounds: Grounds | None
    made_by: UUID
    made_at: datetime
    revoked_by: UUID | None = None
    revoked_at: datetime | None = None


def check_addition(grounds: Grounds, *, birthday: date, roll_day: date) -> None:
    """Check that somebody is of age and has worked here long enough by the roll day. Raises: Invalid."""
    if _count_months(birthday, roll_day) < _OF_AGE * 12:
        raise Invalid("this person is under 18 on election day; check the identity number", field="id_number")
    if grounds.ground is not RulingGround.COMMUNITY_WORKER:
        return
    if grounds.working_since is None or grounds.working_since <= birthday:
        raise Invalid("give the day on which they began to work in this community", field="working_since")
    if _count_months(grounds.working_since, roll_day) < _MONTHS_OF_WORK:
        raise Invalid(
            "a community worker needs six months here by election day; check the first day of work",
            field="working_since",
        )


def revoke(ruling: Ruling, *, reason: str, by: UUID, now: datetime) -> Ruling:
    """Return the ruling marked as revoked. Raises: Conflict."""
    if ruling.revoked_at is not None:
        raise Conflict("this ruling has been revoked already; reload the page")
    grounds = ruling.grounds and msgspec.structs.replace(ruling.grounds, revocation_reason=reason)
    return msgspec.structs.replace(ruling, grounds=grounds, revoked_by=by, revoked_at=now)


def _count_months(first: date, last: date) -> int:
    """Return the number of whole months from one day to another."""
    return (last.year - first.year) * 12 + last.month - first.month - (last.day < first.day)
