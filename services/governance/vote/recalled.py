"""The member whom a recall names, who has no part in running it, and the committee's time limits. Pure."""

from datetime import timedelta
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role

# The law sets no limits; these are the system's own. They count from the draft and from the end of voting,
# which no step moves, so that taking a step back or recounting gains no time.
TO_GIVE_NOTICE, TO_END_VOTING, TO_TAKE_STEP = timedelta(days=30), timedelta(days=60), timedelta(days=7)


class Recalled(msgspec.Struct, frozen=True, kw_only=True):
    """The member whom a recall is about, the election that gave them their post, and their work account."""

    election_id: UUID
    person_id: UUID
    account_id: UUID


def refuse_own_recall(recalled: Recalled | None, principal: Principal) -> None:
    """Refuse the work account of the member whom a recall is about. Raises: Forbidden."""
    if is_recalled(recalled, principal):
        raise Forbidden("you cannot run your own recall; ask another member of the committee")


def is_recalled(recalled: Recalled | None, principal: Principal) -> bool:
    """Return whether the caller uses the work account of the member whom a recall is about."""
    return recalled is not None and recalled.account_id == principal.account


def is_district(principal: Principal, community: str) -> bool:
    """Return whether the caller is a dispatcher who is not on this community's committee."""
    is_on_committee = principal.has(Role.COMMITTEE) and community in principal.communities
    return principal.has(Role.DISPATCHER) and not is_on_committee
