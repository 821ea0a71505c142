"""An election committee 居民选举委员会 as governance has recorded it, and who acts for it. Pure."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.governance.events import ElectionCommitteeChanged
from contracts.vocabulary import Role


class Member(msgspec.Struct, frozen=True):
    """A member of an election committee."""

    person_id: UUID
    joined_at: datetime


class Committee(msgspec.Struct, frozen=True, kw_only=True):
    """The committee of an election; it has no members once the election is over."""

    election_id: UUID
    community: str
    members: tuple[Member, ...]

    def find_member(self, person_id: UUID | None) -> Member | None:
        """Return the member who is this person, or None."""
        return next((each for each in self.members if each.person_id == person_id), None)


def apply_change(before: Committee | None, event: ElectionCommitteeChanged) -> Committee:
    """Return a committee with its new members; those who stay keep the time at which they joined."""
    members = tuple((before and before.find_member(each)) or Member(each, event.at) for each in event.members)
    return Committee(election_id=event.election_id, community=event.community, members=members)


def is_verified_member(principal: Principal, committees: Iterable[Committee]) -> bool:
    """Return whether the caller is a member of one of these committees, with a proven identity.

    A session that staff could have opened in the member's name does not count. That is a session from a
    window code, or from an unconfirmed phone number that was entered after the member joined.
    """
    if not principal.has(Role.RESIDENT) or not principal.is_proven or principal.window_reports is not None:
        return False
    since = principal.unconfirmed_since
    members = (each.find_member(principal.account) for each in committees)
    return any(each is not None and (since is None or since < each.joined_at) for each in members)


def require_member(principal: Principal, committee: Committee) -> UUID:
    """Return the caller's id if they act for this committee. Raises: Forbidden."""
    if principal.account is None or not is_verified_member(principal, [committee]):
        raise _build_refusal(
            principal, [committee], "only the election committee rules on the roll; ask a member"
        )
    return principal.account


def require_organiser(principal: Principal, community: str | None, committees: list[Committee]) -> None:
    """Check that the caller runs votes in a community, whose `committees` are given. Raises: Forbidden."""
    is_staff = principal.has(Role.COMMITTEE, Role.CLERK) and community in principal.communities
    if not (is_staff or principal.has(Role.DISPATCHER) or is_verified_member(principal, committees)):
        raise _build_refusal(principal, committees, "you may not do this in this community")


def _build_refusal(principal: Principal, committees: list[Committee], otherwise: str) -> Forbidden:
    """Build the refusal for a caller who may not act. A member is told why their sign-in is not enough."""
    if not any(each.find_member(principal.account) for each in committees):
        return Forbidden(otherwise)
    if principal.unconfirmed_since is not None:
        return Forbidden("your number is not confirmed yet; ask the guidance centre to confirm it")
    return Forbidden("this sign-in does not prove who you are; ask the district centre for a password")
