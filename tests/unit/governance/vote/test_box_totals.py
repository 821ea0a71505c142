"""The totals of ballot boxes give the result of their single papers, and publish no small subtotal."""

from collections import Counter
from itertools import combinations

import pytest
from hypothesis import given
from hypothesis import strategies as st
from msgspec.structs import replace

from contracts.governance.views.boxes import BoxKind, SheetFigures, WriteInVotes
from contracts.governance.views.elections import NominatedBy, PostSeats
from contracts.governance.views.rules import Subject
from contracts.vocabulary import Post
from services.governance.rule.rules import get_rule
from services.governance.vote.ballot import Ballot
from services.governance.vote.box_sheets import check_arithmetic
from services.governance.vote.box_subtotals import compute_subtotals
from services.governance.vote.boxes import Box, BoxReading, Polling
from services.governance.vote.counting import count_ballots, plan_run_off_ballot
from services.governance.vote.errors import TotalsDoNotAddUp
from services.governance.vote.vote import Nominee
from tests.unit.governance.a_vote import ROLL, VOTE, a_roll, a_vote
from tests.unit.governance.builders import an_id

SEATS = {Post.DIRECTOR: 1, Post.DEPUTY: 1, Post.MEMBER: 2}
PRINTED = {"a": Post.DIRECTOR, "b": Post.DIRECTOR, "c": Post.DEPUTY, "d": Post.DEPUTY} | dict.fromkeys(
    "efg", Post.MEMBER
)
# A stranger for director, and a candidate for director as a member.
WRITTEN = {"x": (Post.DIRECTOR, "x"), "y": (Post.MEMBER, "a")}
ROLL_OF_SIXTY = a_roll(60)


def nominee(code, post, name):
    return Nominee(code=code, name=name, account=an_id(name), post=post, nominated_by=NominatedBy.PARTY)


def an_election(*written):
    slate = (
        *(nominee(code, post, code) for code, post in PRINTED.items()),
        *(nominee(code, *WRITTEN[code]) for code in written),
    )
    return a_vote(
        subject=Subject.ELECTION,
        rule=get_rule("CN-2026.election"),
        posts=tuple(PostSeats(post=post, seats=seats) for post, seats in SEATS.items()),
        seats=sum(SEATS.values()),
        slate=slate,
        options=tuple(each.code for each in slate),
    )


def marks(vote):
    """One paper's marks. The first names are likelier, so that majorities and ties are common."""
    sections = [
        st.lists(
            st.sampled_from([*each.options[: each.seats] * 3, *each.options]),
            max_size=each.seats,
            unique=True,
        )
        for each in vote.sections
    ]
    return st.tuples(*sections).map(lambda parts: tuple(code for part in parts for code in part))


def ballots(papers):
    return [Ballot(id=VOTE, choice=each or (), nonce="") for each in papers]


def sheet(vote, papers):
    """What scrutineers write down for these papers; None is a spoilt one."""
    votes = Counter(code for each in papers for code in each or ())
    return SheetFigures(
        issued=len(papers),
        returned=len(papers),
        invalid=papers.count(None),
        blank=papers.count(()),
        votes={code: votes[code] for code in vote.options},
        write_ins=tuple(
            WriteInVotes(post=post, person_id=an_id(name), name=name, votes=votes[code])
            for code, (post, name) in WRITTEN.items()
            if votes[code]
        ),
    )


def by_person(vote, result):
    """Return a result without the codes, which write-ins get only at the count."""
    who = {each.code: (each.post, each.name) for each in result.slate} or {
        code: code for code in vote.options
    }
    posts = [
        (
            {who[c] for c in each.elected.elected},
            {who[c] for c in each.elected.tied},
            {who[c] for c in each.run_off},
        )
        for each in result.post_results
    ]
    votes = {who[code]: number for code, number in result.totals.options.items()}
    return votes, result.totals.ballots, result.totals.invalid, result.counts, result.outcome, posts


def in_boxes(paper):
    return st.lists(st.lists(paper, max_size=12), min_size=1, max_size=4)


@pytest.mark.parametrize("vote", [a_vote(), an_election()], ids=["question", "election"])
@given(data=st.data())
def test_box_totals_and_the_same_ballots_entered_singly_give_the_same_result(vote, data):
    with_lines = an_election(*WRITTEN) if vote.posts else vote
    boxes = data.draw(in_boxes(st.none() | marks(with_lines) | marks(with_lines)))
    online = data.draw(st.lists(marks(vote).filter(bool), max_size=12))
    every = [*online, *(paper for box in boxes for paper in box)]
    roll = replace(ROLL_OF_SIXTY, count=data.draw(st.integers(max(1, len(every)), 2 * len(every) + 2)))
    sheets = [sheet(vote, each) for each in boxes]
    for each in sheets:
        check_arithmetic(vote, each, listed=each.issued)

    written = {code for paper in every for code in paper or ()} & WRITTEN.keys()
    singly = count_ballots(an_election(*sorted(written)) if vote.posts else vote, roll, ballots(every))
    assert by_person(vote, count_ballots(vote, roll, ballots(online), sheets=sheets)) == by_person(
        vote, singly
    )


@given(boxes=in_boxes(st.sampled_from([("yes",), ("no",), None])), online=st.integers(0, 12))
def test_no_subtotal_under_ten_is_published_or_can_be_found_by_subtraction(boxes, online):
    vote = a_vote()
    counted = tuple(
        Box(
            number=number,
            name="",
            kind=BoxKind.POLLING_PLACE,
            reading=BoxReading(settled=sheet(vote, papers)),
        )
        for number, papers in enumerate(boxes, start=1)
    )
    polling = Polling(vote_id=VOTE, roll_id=ROLL, edition=1, boxes=counted)
    totals = count_ballots(vote, ROLL_OF_SIXTY, ballots([("yes",)] * online), sheets=polling.sheets).totals
    parts = compute_subtotals(replace(vote, totals=totals), polling, {each.number: 12 for each in counted})

    assert {code: sum(each.votes[code] for each in parts) for code in vote.options} == totals.options
    assert sorted(number for each in parts for number in each.boxes) == [each.number for each in counted]
    sums = {
        sum(each.returned for each in some)
        for size in range(len(parts))
        for some in combinations(parts, size)
    }
    assert all(each in (0, totals.ballots) or each >= 10 for each in sums)


def test_whoever_wins_two_posts_takes_the_higher_and_the_next_moves_up():
    papers = [("a", "c", "e", "y")] * 5 + [("a", "c", "y", "f")] * 5 + [("b", "c", "e", "f")] * 5
    vote = an_election()
    result = count_ballots(vote, a_roll(20), [], sheets=[sheet(vote, papers)])
    assert result.elected.elected == ("a", "c", "e", "f")


def test_a_run_off_is_for_the_empty_seats_only_and_a_write_in_can_stand_in_it():
    papers = [("x", "c", "e", "f")] * 6 + [("a", "c", "e", "f")] * 5 + [("b", "c", "e", "f")] * 4
    vote = an_election()
    result = count_ballots(vote, a_roll(20), [], sheets=[sheet(vote, papers)])
    posts, slate = plan_run_off_ballot(replace(vote, **result._asdict()))
    assert (posts, [each.name for each in slate]) == ((PostSeats(post=Post.DIRECTOR, seats=1),), ["x", "a"])


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"issued": 21}, "list has 20"),
        ({"returned": 11}, "only 10 issued"),
        ({"invalid": 6, "blank": 5}, "invalid or blank"),
        ({"votes": {"e": 11}}, "one line has 11"),
        ({"votes": {"a": 6, "b": 5}}, "add up to 11"),
        (
            {
                "votes": {"a": 9},
                "write_ins": (WriteInVotes(post="director", person_id=VOTE, name="x", votes=2),),
            },
            "add up to 11",
        ),
        ({"votes": {"a": 9}}, "fewer than the 10"),
    ],
)
def test_figures_that_no_papers_can_give_are_refused_with_their_numbers(changes, said):
    figures = replace(SheetFigures(issued=10, returned=10, invalid=0, blank=0, votes={"a": 10}), **changes)
    with pytest.raises(TotalsDoNotAddUp, match=said):
        check_arithmetic(an_election(), figures, listed=20)
