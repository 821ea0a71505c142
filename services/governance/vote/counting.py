"""Counting ballots and applying the vote's rule. Whole numbers only. Pure."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.principal import Principal
from contracts.governance.views.boxes import SheetFigures
from contracts.governance.views.elections import Elected, PostResult, PostSeats, RunOff
from contracts.governance.views.rules import Counts, DecisionRule, Outcome
from contracts.governance.views.votes import Totals
from contracts.vocabulary import RollKind
from services.governance.roll.roll import Roll
from services.governance.rule.deciding import decide, decide_quorum
from services.governance.vote.access import authorize_in_vote
from services.governance.vote.ballot import Ballot
from services.governance.vote.box_sheets import add_sheets, add_write_ins
from services.governance.vote.lifecycle import By, State, Step, transition
from services.governance.vote.stepping import StepOutcome, apply_row, build_guard_input, check_step
from services.governance.vote.tally import Tally, Total, tally
from services.governance.vote.vote import YES, Nominee, Vote


def elect(rule: DecisionRule, counts: Counts, votes: Mapping[str, Total], *, seats: int) -> Elected:
    """Return the elected candidates; `counts` holds all of the rule's counts except the yes votes `y`.

    Candidates with enough votes are elected, most votes first. A tie for the last seat goes to a new vote
    among the tied candidates. Source: 居委会组织法 (2026), article 19.

    Raises: MissingCount, ImpossibleCounts.
    """
    outcomes = {
        code: decide(rule, msgspec.structs.replace(counts, y=total.heads)) for code, total in votes.items()
    }
    enough = [(votes[code].heads, code) for code, outcome in outcomes.items() if outcome.passed]
    elected, tied = _fill_seats(sorted(enough, key=lambda each: (-each[0], each[1])), seats)
    validity = decide_quorum(rule, counts)
    return Elected(
        valid=validity.valid,
        decided_by=validity.decided_by,
        elected=elected,
        tied=tied,
        vacant=seats - len(elected),
        candidates=outcomes,
    )


def compute_election_outcome(rule: DecisionRule, counts: Counts, result: Elected) -> Outcome:
    """Return the outcome of an election, which counts as passed if anyone is elected."""
    passed = bool(result.elected) if result.valid else None
    return msgspec.structs.replace(decide_quorum(rule, counts), passed=passed)


def _fill_seats(ranked: Sequence[tuple[int, str]], seats: int) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the elected candidates, and the candidates who are tied for the remaining seats."""
    elected: list[str] = []
    for _, group in groupby(ranked, key=itemgetter(0)):
        equal = [code for _, code in group]
        if len(elected) == seats:
            break
        if len(elected) + len(equal) > seats:
            return tuple(elected), tuple(equal)
        elected += equal
    return tuple(elected), ()


def plan_run_off(rule: DecisionRule, result: Elected, votes: Mapping[str, Total]) -> RunOff | None:
    """Return the run-off for the seats that an election left vacant, or None.

    Under 居委会组织法 (2026) articles 18 and 19, the unelected candidates with the most votes stand: one
    more than there are seats, plus anyone tied with the last of them. After a tie for the last seat, these
    are the tied candidates. Candidates without a vote are excluded. Without a quorum there is no run-off, and
    the election is repeated.
    """
    if not result.valid or not result.vacant:
        return None
    standing = _list_top_unelected(votes, result.elected, at_least=result.vacant + 1)
    if not standing:
        return None
    return RunOff(rule=derive_run_off_rule(rule.code), candidates=standing, seats=result.vacant)


def derive_run_off_rule(code: str) -> str:
    """Return the code of the rule for an election's run-off; a run-off rule maps to itself."""
    return code.replace(".election", ".run_off")


def _list_top_unelected(
    votes: Mapping[str, Total], elected: Sequence[str], *, at_least: int
) -> tuple[str, ...]:
    """Return the `at_least` unelected candidates with the most votes, plus any tied with the last."""
    left = [(total.heads, code) for code, total in votes.items() if code not in elected and total.heads]
    ranked = sorted(left, key=lambda each: (-each[0], each[1]))
    fewest = ranked[min(at_least, len(ranked)) - 1][0] if ranked else 0
    return tuple(code for heads, code in ranked if heads >= fewest)


def elect_to_posts(vote: Vote, counts: Counts, votes: Mapping[str, Total]) -> tuple[PostResult, ...]:
    """Fill each post, starting with the highest. The winner of a post cannot also win a lower one."""
    assert vote.rule is not None, "a vote that was noticed has its rule"
    results, seated = [], set[UUID]()
    for each in vote.posts:
        running = {one.code: one for one in vote.slate if one.post is each.post and one.account not in seated}
        elected = elect(vote.rule, counts, {code: votes[code] for code in running}, seats=each.seats)
        willing = {code: votes[code] for code in running if code not in vote.withdrawn}
        again = plan_run_off(vote.rule, elected, willing)
        standing = () if again is None else again.candidates
        results.append(PostResult(post=each.post, seats=each.seats, elected=elected, run_off=standing))
        seated |= {running[code].account for code in elected.elected}
    return tuple(results)


def _join_posts(rule: DecisionRule, posts: Sequence[PostResult]) -> tuple[Elected, RunOff | None]:
    """Combine the results of several posts into one result and one run-off."""
    results = [each.elected for each in posts]
    open_posts = [each for each in posts if each.run_off]
    joined = msgspec.structs.replace(
        results[0],
        elected=tuple(code for each in results for code in each.elected),
        tied=tuple(code for each in results for code in each.tied),
        vacant=sum(each.vacant for each in results),
        candidates={code: outcome for each in results for code, outcome in each.candidates.items()},
    )
    again = RunOff(
        rule=derive_run_off_rule(rule.code),
        candidates=tuple(code for each in open_posts for code in each.run_off),
        seats=sum(each.elected.vacant for each in open_posts),
    )
    return joined, again if open_posts else None


def plan_run_off_ballot(vote: Vote) -> tuple[tuple[PostSeats, ...], tuple[Nominee, ...]]:
    """Return the posts and the candidates of the run-off after a counted round; both may be empty."""
    by_code = {each.code: each for each in vote.slate if each.code not in vote.withdrawn}
    standing = (by_code[code] for each in vote.post_results for code in each.run_off if code in by_code)
    slate = tuple(msgspec.structs.replace(each, write_in=False) for each in standing)
    posts = tuple(
        PostSeats(post=each.post, seats=each.elected.vacant)
        for each in vote.post_results
        if any(one.post is each.post for one in slate)
    )
    return posts, slate


class CountResult(NamedTuple):
    """The published totals, the counts that the rule compares, and its outcome.

    For an election it also holds who is elected, and any run-off. `options` and `slate` include write-ins.
    """

    options: tuple[str, ...]
    slate: tuple[Nominee, ...]
    totals: Totals
    counts: Counts
    outcome: Outcome
    elected: Elected | None = None
    run_off: RunOff | None = None
    post_results: tuple[PostResult, ...] = ()


def compute_counts(roll: Roll, counted: Tally) -> Counts:
    """Return the counts that a rule compares: numbers of people and, for owners, also areas.

    Abstentions count as taking part (`p`) but not as yes votes (`y`). An election has no overall `y`, because
    the rule applies to each candidate.
    """
    if YES not in counted.options:
        return Counts(n=roll.count, p=counted.all.heads)
    yes = counted.options[YES]
    if roll.kind is RollKind.OWNERS:
        return Counts(
            T_area=roll.area_hundredths_m2,
            P_area=counted.all.area_hundredths_m2,
            Y_area=yes.area_hundredths_m2,
            T_heads=roll.count,
            P_heads=counted.all.heads,
            Y_heads=yes.heads,
        )
    return Counts(n=roll.count, p=counted.all.heads, y=yes.heads)


def compute_totals(roll: Roll, counted: Tally, *, quarantined: int) -> Totals:
    """Return the totals that are published."""
    return Totals(
        roll=roll.count or 0,
        roll_area_hundredths_m2=roll.area_hundredths_m2 or 0,
        ballots=counted.all.heads,
        ballots_area_hundredths_m2=counted.all.area_hundredths_m2,
        options={option: total.heads for option, total in counted.options.items()},
        options_area_hundredths_m2={
            option: total.area_hundredths_m2 for option, total in counted.options.items()
        },
        invalid=counted.invalid.heads,
        quarantined=quarantined,
    )


def is_quorum_met(vote: Vote, roll: Roll, ballots: Sequence[Ballot], *, waiting: Total) -> bool:
    """Return whether the turnout so far meets the quorum.

    `waiting` is the total of the ballots that are still sealed, or handed in but not yet entered.
    """
    assert vote.rule is not None, "a vote that was noticed has its rule"
    counted = tally(ballots, vote.options)
    taking_part = msgspec.structs.replace(counted, all=counted.all.add_total(waiting))
    return decide_quorum(vote.rule, compute_counts(roll, taking_part)).valid


def begin_count(vote: Vote, principal: Principal, *, now: datetime) -> StepOutcome:
    """开始计票: begin the count. Raises: Forbidden, IllegalTransition."""
    return apply_row(vote, check_step(vote, Step.BEGIN_COUNT, principal, now=now))


def begin_count_of_boxes(vote: Vote, *, now: datetime) -> StepOutcome:
    """开始计票: begin the count on behalf of the leading committee, when the first box is entered."""
    return apply_row(
        vote, transition(vote.state, Step.BEGIN_COUNT, build_guard_input(vote, by=By.COMMITTEE, now=now))
    )


def finish_count(
    vote: Vote,
    roll: Roll | None,
    principal: Principal,
    ballots: Sequence[Ballot],
    *,
    quarantined: int,
    sheets: Sequence[SheetFigures] = (),
    now: datetime,
) -> StepOutcome:
    """完成计票: count the ballots and apply the rule. Raises: Forbidden, IllegalTransition."""
    by = authorize_in_vote(vote, principal, Step.FINISH_COUNT)
    counted = None
    if vote.state is State.COUNTING:
        counted = count_ballots(vote, roll, ballots, quarantined=quarantined, sheets=sheets)
    outcome = None if counted is None else counted.outcome
    row = transition(vote.state, Step.FINISH_COUNT, build_guard_input(vote, by=by, now=now, outcome=outcome))
    assert counted is not None, "no other state has a row"
    ended_at = now if row.target is State.FAILED_QUORUM else None
    return apply_row(vote, row, **counted._asdict(), counted_at=now, ended_at=ended_at)


def recount(
    vote: Vote,
    roll: Roll | None,
    principal: Principal,
    ballots: Sequence[Ballot],
    *,
    papers: int,
    marked: bool = True,
    now: datetime,
) -> StepOutcome:
    """重新计票: recount the ballots; the result must then be published again.

    `papers` is the number of paper ballots, which must be entered again before the count finishes. That is
    possible only if `marked` is true, meaning that the paper ballots can be distinguished from online
    ballots. Raises: Forbidden, IllegalTransition, PapersNotMarked.
    """
    row = check_step(vote, Step.RECOUNT, principal, now=now, papers=papers, marked=marked)
    if row.target is State.COUNTING:
        return apply_row(vote, row, readings=vote.readings + 1, published_at=None)
    quarantined = 0 if vote.totals is None else vote.totals.quarantined
    counted = count_ballots(vote, roll, ballots, quarantined=quarantined)
    return apply_row(vote, row, **counted._asdict(), counted_at=now, published_at=None)


def count_ballots(
    vote: Vote,
    roll: Roll | None,
    ballots: Sequence[Ballot],
    *,
    quarantined: int = 0,
    sheets: Sequence[SheetFigures] = (),
) -> CountResult:
    """Add up single ballots and the tally sheets of boxes, and apply the vote's rule."""
    vote, rule = add_write_ins(vote, sheets), vote.rule
    assert rule is not None, "a vote that was noticed has its rule"
    assert roll is not None, "and its roll"
    counted = add_sheets(tally(ballots, vote.options), vote, sheets)
    counts = compute_counts(roll, counted)
    figures = (vote.options, vote.slate, compute_totals(roll, counted, quarantined=quarantined), counts)
    if not vote.elects:
        return CountResult(*figures, decide(rule, counts))
    posts = elect_to_posts(vote, counts, counted.options)
    if posts:
        result, again = _join_posts(rule, posts)
    else:
        result = elect(rule, counts, counted.options, seats=vote.seats)
        again = plan_run_off(rule, result, counted.options)
    return CountResult(*figures, compute_election_outcome(rule, counts, result), result, again, posts)
