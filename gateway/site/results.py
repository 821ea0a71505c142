"""The result of a vote in words: "同意8户，占参加投票的72.7%，未达四分之三"."""

import math
import re
from datetime import datetime
from fractions import Fraction
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from contracts.governance.views.elections import ELECTING, CandidateView, NominatedBy
from contracts.governance.views.rules import Comparison, Inequality, Judged, Outcome, Subject
from contracts.governance.views.votes import EarlierCount, Totals, VoteView
from contracts.vocabulary import Post, RollKind
from gateway.site.words import Words

# A rule compares a part with its whole: `4Y_heads >= 3P_heads`.
_SHARE = re.compile(r"(?P<below>\d*)(?P<part>[pyPY])(?P<of>_area|_heads)? (?P<sign>>=?) (?P<above>\d*)\w+")
_FRACTIONS = {
    Fraction(1, 2): "half",
    Fraction(1, 3): "a_third",
    Fraction(2, 3): "two_thirds",
    Fraction(3, 4): "three_quarters",
}
_OPTIONS = {"yes": "in_favour", "no": "against", "abstain": "abstained"}


class Line(NamedTuple):
    """An option or a candidate with its ballots. `mark` says what became of a candidate."""

    code: str
    name: str
    ballots: int
    area_hundredths_m2: int
    mark: str
    post: Post | None


class Replaced(NamedTuple):
    """A count that a correction has replaced, in one sentence."""

    at: datetime
    reason: str | None
    sentence: str


def list_earlier_counts(words: Words, vote: VoteView) -> list[Replaced]:
    """Return the earlier counts of a vote, oldest first."""
    return [
        Replaced(
            each.decided_at or each.count.counted_at,
            each.reason,
            _describe_earlier_count(words, vote, each.count),
        )
        for each in vote.corrections
        if each.count is not None
    ]


def _describe_earlier_count(words: Words, vote: VoteView, count: EarlierCount) -> str:
    """Return a sentence that gives the result of a count that was later replaced."""
    if count.totals is None or count.outcome is None:
        return words("changed_by_nobody")
    then = replace(vote, totals=count.totals, outcome=count.outcome, elected=count.elected)
    if vote.posts:
        then = replace(then, candidates=_hide_write_in_names(words, vote, count.totals))
    ballots = (
        words("ballots_for", name=format_candidate(words, each), number=each.ballots)
        for each in list_options(words, then)
    )
    return words(
        "count_before",
        ballots=("，" if words.is_chinese else ", ").join(ballots),
        verdict=describe_verdict(words, then, count.outcome),
    )


def _hide_write_in_names(words: Words, vote: VoteView, earlier: Totals) -> tuple[CandidateView, ...]:
    """Return an earlier count's candidates, with a general label in place of each write-in's name.

    Each count numbers its write-ins anew, so today's names would not match.
    """
    printed = {each.code: each for each in vote.candidates if not each.write_in}
    unnamed = partial(
        CandidateView, name=words("a_write_in"), nominated_by=NominatedBy.ELECTORS, nominators=0
    )
    return tuple(printed.get(code) or unnamed(code=code) for code in earlier.options)


def describe_shares(words: Words, vote: VoteView) -> list[str]:
    """Return one sentence for each share that the vote's rule requires."""
    judged = () if vote.outcome is None else vote.outcome.inequalities
    return [text for each in judged if (text := _describe_inequality(words, each, vote.roll_kind))]


def list_options(words: Words, vote: VoteView) -> list[Line]:
    """Return the options by their names; candidates by post, those with most ballots first."""
    if vote.totals is None:
        return []
    names = {code: words(key) for code, key in _OPTIONS.items()}
    names |= {
        each.code: words("write_in", name=each.name) if each.write_in else each.name
        for each in vote.candidates
    }
    posts = {each.code: each.post for each in vote.candidates if each.post is not None}
    marks: dict[str, str] = {}
    if vote.elected is not None:
        marks |= dict.fromkeys(posts.keys() - vote.elected.candidates.keys(), words("won_higher_post"))
        marks |= dict.fromkeys(vote.elected.elected, words("elected"))
        marks |= dict.fromkeys(vote.elected.tied, words("tied"))
    marks |= {each.code: words("candidate_withdrawn") for each in vote.candidates if each.withdrawn}
    areas = vote.totals.options_area_hundredths_m2
    found = [
        Line(code, names.get(code, code), ballots, areas.get(code, 0), marks.get(code, ""), posts.get(code))
        for code, ballots in vote.totals.options.items()
    ]
    if not vote.candidates:
        return found
    return sorted(found, key=lambda line: ([*Post, None].index(line.post), -line.ballots))


def format_candidate(words: Words, named: Line | CandidateView) -> str:
    """Return a candidate's name, with their post if the paper has several."""
    if named.post is None:
        return named.name
    return words("for_post", name=named.name, post=words(f"post_{named.post}"))


def describe_verdict(words: Words, vote: VoteView, outcome: Outcome) -> str:
    """Return who was elected, or else whether the vote passed."""
    verdict = "passed" if outcome.passed else "rejected"
    key = verdict if outcome.valid else "invalid"
    return describe_winners(words, vote) or words(key)


def describe_winners(words: Words, vote: VoteView) -> str | None:
    """Return who was elected; None for a vote that is no valid election."""
    if vote.elected is None or not vote.elected.valid:
        return None
    candidates = {each.code: each for each in vote.candidates}
    winners = [candidates[code] for code in vote.elected.elected]
    comma = "、" if words.is_chinese else ", "
    elected = comma.join(format_candidate(words, each) for each in winners if not each.withdrawn)
    withdrawn = comma.join(each.name for each in winners if each.withdrawn)
    text = words("elected_are", names=elected) if elected else words("nobody_elected")
    return text + words("seats_vacated", names=withdrawn) if withdrawn else text


def describe_next_step(words: Words, vote: VoteView) -> str | None:
    """Return what follows a count that has failed or has left seats vacant, or else None."""
    if vote.outcome is None or vote.void_reason:
        return None
    if vote.election_id is not None:
        return _describe_step_in_election(words, vote, vote.outcome)
    return _describe_step_after_vote(words, vote, vote.outcome)


def _describe_step_after_vote(words: Words, vote: VoteView, outcome: Outcome) -> str | None:
    if vote.run_off is not None:
        return words("run_off_follows", seats=vote.run_off.seats)
    if outcome.passed:
        return None
    if vote.subject in ELECTING:
        return words("elect_again")
    if not outcome.valid:
        return words("vote_again")
    return words("stays_in_office" if vote.subject is Subject.RECALL else "not_carried_out")


def _describe_step_in_election(words: Words, vote: VoteView, outcome: Outcome) -> str | None:
    if any(each.run_off for each in vote.post_results):
        return words("election_next_run_off")
    return None if outcome.passed else words("election_next_repetition")


def describe_turnout_needed(words: Words, vote: VoteView) -> str | None:
    """Return the turnout that a vote's rule demands; None once the vote has a result or is void."""
    if vote.rule_data is None or vote.outcome is not None or vote.void_reason:
        return None
    demands = (each for each in vote.rule_data.valid_if if each.left.name in ("p", "P_heads", "P_area"))
    shares = ("，" if words.is_chinese else " and ").join(
        _describe_turnout(words, vote, each) for each in demands
    )
    return words("turnout_needed", shares=shares) if shares else None


def _describe_turnout(words: Words, vote: VoteView, demand: Inequality) -> str:
    needed = Fraction(demand.right.times, demand.left.times)
    is_strict = demand.op is Comparison.MORE
    share = words(_FRACTIONS[needed]) if needed in _FRACTIONS else str(needed)
    bar = words("above" if is_strict else "at_least", share=share)
    if demand.left.name == "P_area":
        return words("turnout_area", bar=bar)
    unit = "households" if vote.roll_kind is RollKind.HOUSEHOLDS else "people"
    text = words(f"turnout_{unit}", bar=bar)
    if vote.roll is None or not vote.roll.count:
        return text
    exact = needed * vote.roll.count
    fewest = math.floor(exact) + 1 if is_strict else math.ceil(exact)
    return text + words(f"fewest_{unit}", count=f"{fewest:,}")


def format_percent(part: int, whole: int, *, needed: Fraction) -> float:
    """Format a share in percent, to one decimal.

    The share is rounded down if rounding up would wrongly suggest that it reaches `needed` or 100%.
    """
    if not whole:
        return 0.0
    rounded = (2000 * part + whole) // (2 * whole)
    misleads = any(Fraction(part, whole) < bar <= Fraction(rounded, 1000) for bar in (needed, Fraction(1)))
    return (1000 * part // whole if misleads else rounded) / 10


def _describe_inequality(words: Words, judged: Judged, roll_kind: RollKind) -> str | None:
    """Return an inequality in words, or None if it compares no share of ballots or areas."""
    share = _SHARE.fullmatch(judged.inequality)
    if share is None:
        return None
    above, below = int(share["above"] or 1), int(share["below"] or 1)
    part, whole = judged.left // below, judged.right // above
    if share["of"] == "_area":
        amount = words("in_area", number=f"{part / 100:,.2f}")
    else:
        amount = words(
            "in_households" if roll_kind is RollKind.HOUSEHOLDS else "in_people", number=f"{part:,}"
        )
    needed = _FRACTIONS.get(Fraction(above, below))
    bar = "above" if share["sign"] == ">" else "at_least"
    return words(
        "share_took_part" if share["part"] in "pP" else "share_agreed",
        amount=amount,
        percent=f"{format_percent(part, whole, needed=Fraction(above, below)):.1f}",
        verdict=words(
            bar if judged.holds else f"not_{bar}", share=words(needed) if needed else f"{above}/{below}"
        ),
    )
