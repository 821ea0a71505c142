"""Looks up the owners of a caller's entitlements in the register, since governance has only their ids."""

from msgspec.structs import replace

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.governance.queries import GetVote
from contracts.governance.views.votes import BallotMode, Entitlements
from contracts.registry.queries.electors import NameEntitlements
from gateway.app_services import send_query

_TIMEOUT_S = 2.0


def add_owners(found: Entitlements) -> Entitlements:
    """Add to each entitlement its flats and the names of those who gave the caller a mandate for it.

    Nothing is added if the caller has just their own single entitlement, or if registry does not answer. Nor
    is anything added once a secret vote has closed: a proxy's phone stores each receipt by its entitlement,
    so a name would lead to that person's published ballot.
    """
    if len(found.items) <= 1 and not any(each.by_mandate for each in found.items):
        return found
    vote = send_query(GetVote(vote_id=found.vote_id))
    if vote.roll is None or (vote.mode is BallotMode.SECRET and vote.state not in {"open", "extended"}):
        return found
    givers = {each.entitlement_id: each.givers for each in found.items}
    try:
        owners = send_query(NameEntitlements(roll_id=vote.roll.roll_id, givers=givers), timeout_s=_TIMEOUT_S)
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return found
    items = tuple(replace(each, owner=owners.get(each.entitlement_id)) for each in found.items)
    return replace(found, items=items)
