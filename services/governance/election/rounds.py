"""The rounds of an election: their ballot papers, and what follows from their results. Pure.

Articles are those of 居委会组织法 (2026).
"""

from collections.abc import Collection, Sequence
from datetime import datetime
from uuid import UUID, uuid5

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import Conflict, Invalid
from contracts.governance.commands import committee_elections as commands
from contracts.governance.commands.elections import Candidate
from contracts.governance.views.committee_elections import ElectionStage, ElectionWarning
from contracts.governance.views.elections import NominatedBy, Office, PostSeats
from contracts.governance.views.rules import Subject
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import Post, RollKind
from services.governance.election.candidates import MIN_NOMINATORS
from services.governance.election.election import MIN_MEMBERS, Election, resolve_persons
from services.governance.rule.rules import get_rule, hash_rule
from services.governance.vote.counting import derive_run_off_rule, plan_run_off_ballot
from services.governance.vote.election_guards import MAX_SEATS
from services.governance.vote.errors import (
    CandidateTwice,
    HoldsMandate,
    NoRunOff,
    NotEligible,
    TooFewNominators,
    TooManySeats,
)
from services.governance.vote.lifecycle import FINAL, By, State, Step, transition
from services.governance.vote.stepping import StepOutcome, apply_row, build_guard_input, check_step
from services.governance.vote.vote import MAX_TITLE_LENGTH, MIN_TEXT_LENGTH, Nominee, Vote
from services.wording import fit_text

# Article 8.
MIN_SEATS = 5
RUN_OFF, REPETITION = "run_off", "repetition"
_SUFFIXES = {RUN_OFF: "（另行选举）", REPETITION: "（重新选举）"}
_BEFORE_NOTICE = frozenset({State.ROLL_REQUESTED, State.ROLL_PUBLISHED, State.ROLL_FROZEN})
_WITHOUT_RESULT = frozenset({State.VOIDED, State.FAILED_QUORUM})


def begin_first_round(
    election: Election, command: commands.CallElection, principal: Principal, *, now: datetime
) -> StepOutcome:
    """确定选举办法: create the first round, whose roll can then be requested.

    Raises: Invalid, TooManySeats.
    """
    if command.form not in {RollKind.ADULTS, RollKind.HOUSEHOLDS, RollKind.REPRESENTATIVES}:
        raise Invalid(field="form", reason="not_one_of_these")
    kind = RollKind(command.form)
    is_by_representatives = kind is RollKind.REPRESENTATIVES
    rule = get_rule("CN-2026.election.representatives" if is_by_representatives else "CN-2026.election")
    title = fit_text(command.title, "title", MIN_TEXT_LENGTH, MAX_TITLE_LENGTH)
    posts = _validate_posts(command)
    return _begin_round(election, principal, rule.code, now, title=title, posts=posts, roll_kind=kind)


def begin_next_round(
    election: Election, rounds: Sequence[Vote], principal: Principal, *, now: datetime
) -> StepOutcome:
    """另行选举: create the run-off or the repeated round that is due, with the same roll.

    Raises: NoRunOff.
    """
    due = find_due_round(rounds)
    if due is None:
        raise NoRunOff("no run-off or repetition is due")
    earlier = rounds[-1] if due == REPETITION else list_valid_rounds(rounds)[-1]
    assert earlier.rule is not None, "a round has its rule"
    if due == REPETITION:
        slate = tuple(each for each in earlier.nominees if each.code not in earlier.withdrawn)
        posts, rule, link = earlier.posts, earlier.rule.code, {"repeats": earlier.id}
    else:
        posts, slate = plan_run_off_ballot(earlier)
        rule = derive_run_off_rule(earlier.rule.code)
        link = {"run_off_of": earlier.id}
    suffix = _SUFFIXES[due]
    title = earlier.title.removesuffix(suffix)[: MAX_TITLE_LENGTH - len(suffix)] + suffix
    kept = {"roll_id": earlier.roll_id, "follows_register": earlier.follows_register}
    more = {**kept, **link, **_build_ballot_fields(slate)}
    return _begin_round(
        election, principal, rule, now, title=title, posts=posts, roll_kind=earlier.roll_kind, **more
    )


def _begin_round(
    election: Election,
    principal: Principal,
    rule_code: str,
    now: datetime,
    *,
    title: str,
    posts: tuple[PostSeats, ...],
    roll_kind: RollKind,
    **more: object,
) -> StepOutcome:
    rule = get_rule(rule_code)
    vote = Vote(
        id=uuid5(election.id, f"round {len(election.rounds) + 1}"),
        place=election.community,
        community=election.community,
        subject=rule.subject,
        roll_kind=roll_kind,
        mode=BallotMode.SECRET,
        title=title,
        text=title,
        options=(),
        seats=sum(each.seats for each in posts),
        important=False,
        drafted_at=now,
        drafted_by=principal.subject,
        state=State.DRAFT,
        office=Office.COMMITTEE,
        rule=rule,
        rule_hash=hash_rule(rule),
        election_id=election.id,
        presiding=election.presiding,
        posts=posts,
        version=0,
    )
    vote = replace(vote, **more)
    row = transition(
        None, Step.BEGIN_ROUND, build_guard_input(vote, by=By.SYSTEM, now=now), kind=Trigger.FACT
    )
    assert row is not None, "a round begins with a roll or without one"
    return apply_row(vote, row)


def _validate_posts(command: commands.PostsCommand) -> tuple[PostSeats, ...]:
    """Validate the numbers of seats, and return the posts that have at least one seat."""
    seats = dict(zip(Post, (command.directors, command.deputies, command.members), strict=True))
    if not 1 <= sum(seats.values()) <= MAX_SEATS or min(seats.values()) < 0 or command.directors > 1:
        raise TooManySeats(field="seats", reason="out_of_range", at_most=MAX_SEATS)
    if not command.directors and not command.is_by_election:
        raise Invalid("a new committee needs a director; only a by-election leaves one out", field="seats")
    return tuple(PostSeats(post=post, seats=number) for post, number in seats.items() if number)


def change_posts(vote: Vote, command: commands.ChangePosts) -> Vote:
    """更正职数: correct a first round's title and seats. Raises: Conflict, Invalid, TooManySeats."""
    if vote.state not in _BEFORE_NOTICE or vote.subject is Subject.RUN_OFF:
        raise Conflict("the seats are fixed by now; void this round and call the election again")
    title = fit_text(command.title, "title", MIN_TEXT_LENGTH, MAX_TITLE_LENGTH)
    posts = _validate_posts(command)
    ballot = {} if posts == vote.posts else _build_ballot_fields(())
    return replace(
        vote, title=title, text=title, posts=posts, seats=sum(each.seats for each in posts), **ballot
    )


def nominate(
    vote: Vote,
    command: commands.NominateCandidates,
    principal: Principal,
    *,
    electors: Collection[UUID],
    holders: Collection[UUID],
    now: datetime,
) -> StepOutcome:
    """公布候选人: put the candidates of all posts on the ballot paper (article 18).

    `electors` holds the accounts on the roll, and `holders` those who hold a mandate. Raises: Forbidden,
    IllegalTransition, Conflict, Invalid.
    """
    row = check_step(vote, Step.NAME_CANDIDATES, principal, now=now)
    if vote.subject is Subject.RUN_OFF:
        raise Conflict("a run-off takes over its candidates; name nobody")
    persons = resolve_persons(
        (each.person_id for each in command.candidates), command.found_persons, field="candidates"
    )
    if len(persons) < len(command.candidates):
        raise CandidateTwice(field="candidates")
    _check_nominations(vote, command.candidates, electors=electors, holders=holders)
    in_order = sorted(
        zip(command.candidates, persons, strict=True), key=lambda each: [*Post].index(each[0].post)
    )
    slate = tuple(
        Nominee(
            code=f"c{number:02}",
            name=person.name,
            account=person.person_id,
            post=each.post,
            nominated_by=each.nominated_by,
            nominators=each.nominators,
            is_woman=person.is_woman,
        )
        for number, (each, person) in enumerate(in_order, start=1)
    )
    return apply_row(vote, row, **_build_ballot_fields(slate))


def _check_nominations(
    vote: Vote,
    nominations: Sequence[commands.Nomination],
    *,
    electors: Collection[UUID],
    holders: Collection[UUID],
) -> None:
    seats = {each.post: each.seats for each in vote.posts}
    for each in nominations:
        if each.post not in seats:
            raise Invalid("this election does not fill that post", field="candidates", post=each.post.value)
        # Representatives elect from among all electors, not only among themselves.
        if vote.roll_kind is not RollKind.REPRESENTATIVES and each.person_id not in electors:
            raise NotEligible(candidate=str(each.person_id))
        if each.person_id in holders:
            raise HoldsMandate(candidate=str(each.person_id))
        if each.nominated_by is NominatedBy.ELECTORS and each.nominators < MIN_NOMINATORS:
            raise TooFewNominators(candidate=str(each.person_id), at_least=MIN_NOMINATORS)
    for post, number in seats.items():
        if sum(each.post is post for each in nominations) <= number:
            raise Invalid("each post needs more candidates than seats", field="candidates", post=post.value)


def _build_ballot_fields(slate: tuple[Nominee, ...]) -> dict[str, object]:
    """Return the fields of a vote that list the candidates on its ballot paper."""
    candidates = tuple(
        Candidate(code=each.code, name=each.name, account=each.account, nominated_by=each.nominated_by)
        for each in slate
    )
    options = tuple(each.code for each in slate)
    return {"slate": slate, "candidates": candidates, "options": options, "withdrawn": ()}


def list_valid_rounds(rounds: Sequence[Vote]) -> list[Vote]:
    """Return the rounds that have a result or can still get one."""
    return [each for each in rounds if each.state not in _WITHOUT_RESULT]


def is_running(rounds: Sequence[Vote]) -> bool:
    """Return whether a round is not final yet."""
    return any(each.state not in FINAL for each in rounds)


def find_due_round(rounds: Sequence[Vote]) -> str | None:
    """Return the kind of round that can begin now, `RUN_OFF` or `REPETITION`, or None."""
    counting = list_valid_rounds(rounds)
    if not rounds or any(each.published_at is None for each in counting):
        return None
    if rounds[-1].state is State.FAILED_QUORUM and rounds[-1].subject is Subject.ELECTION:
        return REPETITION
    return RUN_OFF if counting and plan_run_off_ballot(counting[-1])[0] else None


def list_winners(rounds: Sequence[Vote]) -> list[Nominee]:
    """Return the winners of the published rounds, each with their highest post."""
    won = [
        each for vote in list_valid_rounds(rounds) if vote.published_at is not None for each in vote.winners
    ]
    highest: dict[UUID, Nominee] = {}
    for each in sorted(won, key=lambda each: [*Post].index(each.post)):
        highest.setdefault(each.account, each)
    return list(highest.values())


def drop_left_out(election: Election, won: Sequence[Nominee]) -> list[Nominee]:
    """Return the winners without those who were left out when the others took office."""
    left_out = {each.person_id for each in election.left_out}
    return [each for each in won if each.account not in left_out]


def follows_register(rounds: Sequence[Vote]) -> bool:
    """Return whether an election takes moves and shared households in the register into account."""
    return not rounds or rounds[-1].follows_register


def list_candidates(rounds: Sequence[Vote]) -> frozenset[UUID]:
    """Return the candidates of all valid rounds."""
    return frozenset(each.account for vote in list_valid_rounds(rounds) for each in vote.nominees)


def compute_stage(election: Election, rounds: Sequence[Vote]) -> ElectionStage:
    """Return the stage that an election has reached."""
    if election.is_over:
        return ElectionStage.CALLED_OFF if election.took_office_on is None else ElectionStage.IN_OFFICE
    if is_running(rounds):
        return ElectionStage.VOTING
    return ElectionStage.DECIDED if list_valid_rounds(rounds) else ElectionStage.PREPARING


def list_warnings(election: Election, rounds: Sequence[Vote]) -> tuple[ElectionWarning, ...]:
    """Return the warnings about an election.

    There is a warning if the election committee has too few members. There is also one if the new residents'
    committee is sure to have the wrong size or no woman (article 8).
    """
    counting = list_valid_rounds(rounds)
    found = {ElectionWarning.FEW_PRESIDING: not election.is_over and len(election.sitting) < MIN_MEMBERS}
    if counting and not election.is_by_election:
        # While a round is recounted, all its seats are open again, and its run-off waits.
        last = next((each for each in counting if each.published_at is None), counting[-1])
        won = drop_left_out(election, list_winners(counting[: counting.index(last) + 1]))
        seats, hopeful = _find_open_seats(last) if not election.is_over else (0, ())
        found[ElectionWarning.SIZE] = not MIN_SEATS <= len(won) + seats <= MAX_SEATS
        possible = [*won, *hopeful]
        found[ElectionWarning.NO_WOMAN] = bool(possible) and not any(each.is_woman for each in possible)
    return tuple(warning for warning, applies in found.items() if applies)


def _find_open_seats(last: Vote) -> tuple[int, tuple[Nominee, ...]]:
    """Return how many seats the last round or its run-off can still fill, and the candidates for them."""
    if last.published_at is None:
        return last.seats, tuple(each for each in last.nominees if each.code not in last.withdrawn)
    posts, slate = plan_run_off_ballot(last)
    return sum(each.seats for each in posts), slate
