"""Who plans, counts and oversees the ballot boxes of a vote. Pure."""

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role
from services.governance.vote.access import is_leader
from services.governance.vote.lifecycle import State
from services.governance.vote.vote import Vote

COUNTING = frozenset({State.CLOSED, State.COUNTING})
RECOUNTABLE = frozenset({State.COUNTING, State.PRELIMINARY, State.PUBLISHED})


def can_count(vote: Vote, principal: Principal) -> bool:
    """Return whether the caller leads the vote or is a clerk of its community."""
    return is_leader(vote, principal) or (
        principal.has(Role.CLERK) and vote.community in principal.communities
    )


def require_leader(vote: Vote, principal: Principal) -> None:
    """Check that the caller leads the vote. Raises: Forbidden."""
    if not is_leader(vote, principal):
        raise Forbidden("only the committee that leads this vote may do this")


def require_counter(vote: Vote, principal: Principal) -> None:
    """Check that the caller may print lists and enter totals. Raises: Forbidden."""
    if not can_count(vote, principal):
        raise Forbidden("only the clerks and the committee that leads this vote handle its ballot boxes")


def require_reader(vote: Vote, principal: Principal) -> None:
    """Check that the caller may read the tally sheets. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER, Role.INSPECTOR):
        require_counter(vote, principal)
