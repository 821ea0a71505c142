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
from services.governance.election.candidates import FEWEST_NOMINATORS
from services.governance.election.election import FEWEST_MEMBERS, Election, named
from services.governance.rule.rules import rule_hash, rule_of
from services.governance.vote.counting import run_off_ballot, run_off_rule
from services.governance.vote.election_guards import MOST_SEATS
from services.governance.vote.errors import (
    CandidateTwice,
    HoldsMandate,
    NoRunOff,
    NotEligible,
    TooFewNominators,
    TooManySeats,
)
from services.governance.vote.lifecycle import FINAL, By, State, Step, transition
from services.governance.vote.vote import (
    LONGEST_TITLE,
    SHORTEST,
    Nominee,
    StepOutcome,
    Vote,
    apply_row,
    check_step,
    guard_input,
)
from services.wording import fit_text

# Article 8.
FEWEST_SEATS = 5
RUN_OFF, REPETITION = "run_off", "repetition"
_SUFFIXES = {RUN_OFF: "（另行选举）", REPETITION: "（重新选举）"}
_BEFORE_NOTICE = frozenset({State.ROLL_REQUESTED, State.ROLL_PUBLISHED, State.ROLL_FROZEN})
_WITHOUT_RESULT = frozenset({State.VOIDED, State.FAILED_QUORUM})


def first_round(
    election: Election, command: commands.CallElection, principal: Principal, *, now: datetime
) -> StepOutcome:
    """确定选举办法: return the first round, ready for its roll. Raises: Invalid, TooManySeats."""
    if command.form not in {RollKind.ADULTS, RollKind.HOUSEHOLDS, RollKind.REPRESENTATIVES}:
        raise Invalid(field="form", reason="not_one_of_these")
    kind = RollKind(command.form)
    rule = rule_of("CN-2026.election" + (".representatives" if kind is RollKind.REPRESENTATIVES else ""))
    title, posts = fit_text(command.title, "title", SHORTEST, LONGEST_TITLE), _posts_of(command)
    return _begin(election, principal, rule.code, now, title=title, posts=posts, roll_kind=kind)


def next_round(
    election: Election, rounds: Sequence[Vote], principal: Principal, *, now: datetime
) -> StepOutcome:
    """另行选举: return the run-off or the repetition that is due, on the same roll. Raises: NoRunOff."""
    due = round_due(rounds)
    if due is None:
        raise NoRunOff("no run-off or repetition is due")
    earlier = rounds[-1] if due == REPETITION else standing(rounds)[-1]
    assert earlier.rule is not None, "a round has its rule"
    if due == REPETITION:
        slate = tuple(each for each in earlier.nominees if each.code not in earlier.withdrawn)
        posts, rule, link = earlier.posts, earlier.rule.code, {"repeats": earlier.id}
    else:
        posts, slate = run_off_ballot(earlier)
        rule, link = run_off_rule(earlier.rule.code), {"run_off_of": earlier.id}
    suffix = _SUFFIXES[due]
    title = earlier.title.removesuffix(suffix)[: LONGEST_TITLE - len(suffix)] + suffix
    more = {"roll_id": earlier.roll_id, **link, **_ballot(slate)}
    return _begin(
        election, principal, rule, now, title=title, posts=posts, roll_kind=earlier.roll_kind, **more
    )


def _begin(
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
    rule = rule_of(rule_code)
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
        rule_hash=rule_hash(rule),
        election_id=election.id,
        presiding=election.presiding,
        posts=posts,
        version=0,
    )
    vote = replace(vote, **more)
    row = transition(None, Step.BEGIN_ROUND, guard_input(vote, by=By.SYSTEM, now=now), kind=Trigger.FACT)
    assert row is not None, "a round begins with a roll or without one"
    return apply_row(vote, row)


def _posts_of(command: commands.PostsCommand) -> tuple[PostSeats, ...]:
    seats = dict(zip(Post, (command.directors, command.deputies, command.members), strict=True))
    if not 1 <= sum(seats.values()) <= MOST_SEATS or min(seats.values()) < 0 or command.directors > 1:
        raise TooManySeats(field="seats", reason="out_of_range", at_most=MOST_SEATS)
    if not command.directors and not command.is_by_election:
        raise Invalid("a new committee needs a director; only a by-election leaves one out", field="seats")
    return tuple(PostSeats(post=post, seats=number) for post, number in seats.items() if number)


def change_posts(vote: Vote, command: commands.ChangePosts) -> Vote:
    """更正职数: correct a first round's title and seats. Raises: Conflict, Invalid, TooManySeats."""
    if vote.state not in _BEFORE_NOTICE or vote.subject is Subject.RUN_OFF:
        raise Conflict("the seats are fixed by now; void this round and call the election again")
    title, posts = fit_text(command.title, "title", SHORTEST, LONGEST_TITLE), _posts_of(command)
    ballot = {} if posts == vote.posts else _ballot(())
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
    persons = named(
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
    return apply_row(vote, row, **_ballot(slate))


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
        if each.nominated_by is NominatedBy.ELECTORS and each.nominators < FEWEST_NOMINATORS:
            raise TooFewNominators(candidate=str(each.person_id), at_least=FEWEST_NOMINATORS)
    for post, number in seats.items():
        if sum(each.post is post for each in nominations) <= number:
            raise Invalid("each post needs more candidates than seats", field="candidates", post=post.value)


def _ballot(slate: tuple[Nominee, ...]) -> dict[str, object]:
    """Return the fields of a vote that say who is on its ballot paper."""
    candidates = tuple(
        Candidate(code=each.code, name=each.name, account=each.account, nominated_by=each.nominated_by)
        for each in slate
    )
    return {"slate": slate, "candidates": candidates, "options": tuple(each.code for each in slate)}


def standing(rounds: Sequence[Vote]) -> list[Vote]:
    """Return the rounds that have a result or may get one."""
    return [each for each in rounds if each.state not in _WITHOUT_RESULT]


def is_running(rounds: Sequence[Vote]) -> bool:
    """Return whether a round is not final yet."""
    return any(each.state not in FINAL for each in rounds)


def round_due(rounds: Sequence[Vote]) -> str | None:
    """Return whether a run-off or a repetition can begin now."""
    counting = standing(rounds)
    if not rounds or any(each.published_at is None for each in counting):
        return None
    if rounds[-1].state is State.FAILED_QUORUM and rounds[-1].subject is Subject.ELECTION:
        return REPETITION
    return RUN_OFF if counting and run_off_ballot(counting[-1])[0] else None


def winners(rounds: Sequence[Vote]) -> list[Nominee]:
    """Return those whom published rounds have elected, each with their highest post."""
    won = [each for vote in standing(rounds) if vote.published_at is not None for each in vote.winners]
    highest: dict[UUID, Nominee] = {}
    for each in sorted(won, key=lambda each: [*Post].index(each.post)):
        highest.setdefault(each.account, each)
    return list(highest.values())


def candidates_of(rounds: Sequence[Vote]) -> frozenset[UUID]:
    """Return all who stand or stood in a round that counts."""
    return frozenset(each.account for vote in standing(rounds) for each in vote.nominees)


def stage_of(election: Election, rounds: Sequence[Vote]) -> ElectionStage:
    """Return how far an election has come."""
    if election.is_over:
        return ElectionStage.CALLED_OFF if election.took_office_on is None else ElectionStage.IN_OFFICE
    if is_running(rounds):
        return ElectionStage.VOTING
    return ElectionStage.DECIDED if standing(rounds) else ElectionStage.PREPARING


def warnings_of(election: Election, rounds: Sequence[Vote]) -> tuple[ElectionWarning, ...]:
    """Return where the committee that can still come of an election would fall short (article 8)."""
    counting = standing(rounds)
    found = {ElectionWarning.FEW_PRESIDING: not election.is_over and len(election.sitting) < FEWEST_MEMBERS}
    if counting and not election.is_by_election:
        # While a round is recounted, all its seats are open again, and its run-off waits.
        last = next((each for each in counting if each.published_at is None), counting[-1])
        won = winners(counting[: counting.index(last) + 1])
        seats, hopeful = _still_open(last) if not election.is_over else (0, ())
        found[ElectionWarning.SIZE] = not FEWEST_SEATS <= len(won) + seats <= MOST_SEATS
        possible = [*won, *hopeful]
        found[ElectionWarning.NO_WOMAN] = bool(possible) and not any(each.is_woman for each in possible)
    return tuple(warning for warning, applies in found.items() if applies)


def _still_open(last: Vote) -> tuple[int, tuple[Nominee, ...]]:
    """Return the seats that the last round or its run-off can still fill, and who stands for them."""
    if last.published_at is None:
        return last.seats, tuple(each for each in last.nominees if each.code not in last.withdrawn)
    posts, slate = run_off_ballot(last)
    return sum(each.seats for each in posts), slate
