"""Who may take a step of a vote. Pure."""

from collections.abc import Iterable

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.governance.views.rules import Subject
from contracts.vocabulary import Role
from services.governance.authority import authorize, require_account
from services.governance.vote.lifecycle import By, State, Step, roles_of
from services.governance.vote.recalled import (
    is_district,
    is_recalled,
    refuse_own_recall,
)
from services.governance.vote.vote import Presiding, Vote


def authorize_in_community(principal: Principal, community: str, step: Step, state: State | None) -> By:
    """Return the role in which the caller may take a step of a community's vote. Raises: Forbidden."""
    require_account(principal)
    return authorize(principal, community, *roles_of(step, state))


def authorize_in_vote(vote: Vote, principal: Principal, step: Step) -> By:
    """Return the role in which the caller may take a step of a vote. Raises: Forbidden.

    In a round of an election, the election committee takes the place of the residents' committee. In a recall
    that the district leads, the district takes that place. Only the district may void a recall.
    """
    refuse_own_recall(vote.recalled, principal)
    if vote.subject is Subject.RECALL and step is Step.VOID and not is_district(principal, vote.community):
        raise Forbidden("a committee cannot call off a recall; ask the district centre to void it")
    if vote.led_by == By.COMMITTEE:
        return authorize_in_community(principal, vote.community, step, vote.state)
    roles = roles_of(step, vote.state)
    if By.COMMITTEE in roles and is_leader(vote, principal):
        return By.COMMITTEE
    if By.COMMITTEE in roles and not principal.has(*(roles - {By.COMMITTEE})):
        if vote.district_leads_since is not None:
            raise Forbidden("the district leads this recall now; ask the district centre")
        raise Forbidden("only the election committee may do this")
    return authorize(principal, vote.community, *(roles - {By.COMMITTEE}))


def is_leader(vote: Vote, principal: Principal) -> bool:
    """Return whether the caller is on the committee that leads a vote.

    A member of the election committee who was elected by write-ins is excluded once the result is published,
    so that nobody rules on their own election.
    """
    if is_recalled(vote.recalled, principal):
        return False
    if vote.district_leads_since is not None:
        return is_district(principal, vote.community)
    if vote.election_id is None:
        return principal.has(Role.COMMITTEE) and vote.community in principal.communities
    has_won = vote.published_at is not None and any(
        each.account == principal.account for each in vote.winners
    )
    return is_presiding(vote.presiding, principal) and not has_won


def is_presiding(presiding: Iterable[Presiding], principal: Principal) -> bool:
    """Return whether the caller is one of these members of an election committee.

    The caller's identity must be proven, by a sign-in that a clerk could not have made for them.
    """
    return (
        principal.is_proven
        and principal.window_reports is None
        and any(
            each.person_id == principal.account and principal.may_read_secrets_of(each.since)
            for each in presiding
        )
    )
