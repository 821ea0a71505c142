"""公布候选人: the candidates are published after the roll is frozen and before the notice. Pure."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Invalid
from contracts.governance.commands.elections import Candidate, NameCandidates, WithdrawCandidate
from contracts.governance.views.rules import Subject
from services.governance.authority import account_of
from services.governance.election.candidates import slate, stand_again
from services.governance.vote.drafting import left_to_run_off
from services.governance.vote.errors import HoldsMandate, NamedAlready, NoRunOff
from services.governance.vote.lifecycle import State, Step
from services.governance.vote.vote import SHORTEST, Moved, Vote, moved, permitted
from services.wording import fit_text

LONGEST_NAME = 60


def name_candidates(
    vote: Vote,
    command: NameCandidates,
    principal: Principal,
    *,
    electors: Collection[UUID],
    holders: Collection[UUID],
    election: Vote | None,
    now: datetime,
) -> Moved:
    """公布候选人, in a run-off those whom its `election` has left. `electors` are the accounts on the roll.

    Neither whoever names them, and so runs the election, nor the `holders` of mandates can be candidates.
    Raises: Forbidden, IllegalTransition, NoElection, NamedAlready, NoRunOff, HoldsMandate, a name's length,
    and as `slate`.
    """
    row = permitted(vote, Step.NAME_CANDIDATES, principal, now=now)
    if vote.subject is Subject.RUN_OFF:
        candidates = _left(command, election, electors=electors)
    else:
        running = {*command.running, account_of(principal)}
        fit = [_with_name(each) for each in command.candidates]
        candidates = slate(fit, seats=vote.seats, electors=electors, running=running)
    for each in candidates:
        if each.account in holders:
            raise HoldsMandate(candidate=each.code)
    options = tuple(each.code for each in candidates)
    return moved(vote, row, candidates=candidates, options=options)


def withdraw_candidate(
    vote: Vote, command: WithdrawCandidate, principal: Principal, *, now: datetime
) -> Moved:
    """候选人退出: off the ballot until the vote opens if enough others stand, else marked.

    Raises: Forbidden, IllegalTransition, NoElection, Invalid.
    """
    row = permitted(vote, Step.WITHDRAW_CANDIDATE, principal, now=now)
    others = tuple(each for each in vote.candidates if each.code != command.candidate)
    if len(others) == len(vote.candidates) or command.candidate in vote.withdrawn:
        raise Invalid("nobody stands under this code", field="candidate")
    if vote.state is State.NOTICED and len(others) > vote.seats:
        return moved(vote, row, candidates=others, options=tuple(each.code for each in others))
    return moved(vote, row, withdrawn=(*vote.withdrawn, command.candidate))


def _left(
    command: NameCandidates, election: Vote | None, *, electors: Collection[UUID]
) -> tuple[Candidate, ...]:
    if command.candidates:
        raise NamedAlready(field="candidates")
    left = left_to_run_off(election)
    if election is None or left is None:
        raise NoRunOff
    return stand_again(election.candidates, left, electors=electors)


def _with_name(candidate: Candidate) -> Candidate:
    return msgspec.structs.replace(candidate, name=fit_text(candidate.name, "name", SHORTEST, LONGEST_NAME))
