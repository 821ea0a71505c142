"""Names the places that vote, which governance knows only by their codes."""

import msgspec

from contracts.governance.views.courtyard import ConcernedPlace
from contracts.governance.views.votes import VoteView
from contracts.registry.queries.reference import NamePlaces
from gateway.app_services import send_query


def with_concerned(vote: VoteView) -> VoteView:
    """Return a vote with the names of its `places`."""
    if not vote.places:
        return vote
    found = send_query(NamePlaces(codes=vote.places))
    named = (
        ConcernedPlace(code=each.code, name_zh=each.name_zh, name_en=each.name_en, grid=each.grid)
        for each in found
    )
    return msgspec.structs.replace(vote, concerned=tuple(named))
