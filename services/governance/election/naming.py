"""公布候选人: publishing the candidates, after the roll is frozen and before the notice. Pure."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Invalid
from contracts.governance.commands.elections import Candidate, NameCandidates, WithdrawCandidate
from contracts.governance.views.rules import Subject
from services.governance.authority import require_account
from services.governance.election.candidates import build_run_off_slate, build_slate
from services.governance.vote.drafting import find_required_run_off
from services.governance.vote.errors import HoldsMandate, NamedAlready, NoRunOff
from services.governance.vote.lifecycle import State, Step
from services.governance.vote.stepping import StepOutcome, apply_row, check_step
from services.governance.vote.vote import MIN_TEXT_LENGTH, Vote
from services.wording import fit_text

MAX_NAME_LENGTH = 60


def name_candidates(
    vote: Vote,
    command: NameCandidates,
    principal: Principal,
    *,
    electors: Collection[UUID],
    holders: Collection[UUID],
    election: Vote | None,
    now: datetime,
) -> StepOutcome:
    """公布候选人: publish the candidates.

    A run-off takes its candidates from the original `election`, and so does a repeated election whose command
    names no candidates. `electors` holds the accounts on the roll, and `holders` the accounts that hold a
    mandate. Neither a mandate holder nor the caller, who runs the election, can be a candidate.

    Raises: Forbidden, IllegalTransition, NoElection, NamedAlready, NoRunOff, HoldsMandate, TextTooShort,
    TextTooLong, and the refusals of `slate`.
    """
    row = check_step(vote, Step.NAME_CANDIDATES, principal, now=now)
    if vote.posts:
        raise Invalid("name the candidates of all posts on the page of the election", field="candidates")
    if vote.subject is Subject.RUN_OFF:
        candidates = _list_run_off_candidates(command, election, electors=electors)
    else:
        running = {*command.running, require_account(principal)}
        fit = [_validate_name(each) for each in command.candidates]
        if not fit and election is not None:
            fit = [each for each in election.candidates if each.code not in election.withdrawn]
        candidates = build_slate(fit, seats=vote.seats, electors=electors, running=running)
    for each in candidates:
        if each.account in holders:
            raise HoldsMandate(candidate=each.code)
    options = tuple(each.code for each in candidates)
    return apply_row(vote, row, candidates=candidates, options=options, withdrawn=())


def withdraw_candidate(
    vote: Vote, command: WithdrawCandidate, principal: Principal, *, has_died: bool = False, now: datetime
) -> StepOutcome:
    """候选人退出: withdraw a candidate.

    The name is removed from the ballot if the vote has not opened and enough candidates remain. Otherwise the
    name is only marked as withdrawn. In a vote with boxes or posts, the name is always only marked, because
    the ballot papers are printed.

    Raises: Forbidden, IllegalTransition, NoElection, Invalid.
    """
    row = check_step(vote, Step.WITHDRAW_CANDIDATE, principal, now=now, has_died=has_died)
    others = tuple(each for each in vote.candidates if each.code != command.candidate)
    standing = {each.code for each in vote.candidates} | {each.code for each in vote.winners}
    if command.candidate not in standing - {*vote.withdrawn}:
        raise Invalid("nobody stands under this code", field="candidate")
    is_printed = vote.has_boxes or bool(vote.posts)
    if vote.state in (State.ROLL_FROZEN, State.NOTICED) and not is_printed and len(others) > vote.seats:
        return apply_row(vote, row, candidates=others, options=tuple(each.code for each in others))
    return apply_row(vote, row, withdrawn=(*vote.withdrawn, command.candidate))


def _list_run_off_candidates(
    command: NameCandidates, election: Vote | None, *, electors: Collection[UUID]
) -> tuple[Candidate, ...]:
    if command.candidates:
        raise NamedAlready(field="candidates")
    left = find_required_run_off(election)
    if election is None or left is None:
        raise NoRunOff
    return build_run_off_slate(election.candidates, left, electors=electors)


def _validate_name(candidate: Candidate) -> Candidate:
    return msgspec.structs.replace(
        candidate, name=fit_text(candidate.name, "name", MIN_TEXT_LENGTH, MAX_NAME_LENGTH)
    )
