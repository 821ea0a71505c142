"""Ballot boxes: their lists, the double entry of their totals, recounts, and what is published."""

import pytest

from chassis.refusal import Forbidden
from contracts.governance.commands import boxes, votes
from contracts.governance.election_queries import GetListedEntitlements
from contracts.governance.queries import ListEntitlements, ListVoteActions
from contracts.vocabulary import Post
from services.governance.errors import TooEarly
from services.governance.vote import queries as vote_queries
from services.governance.vote.polling import box_queries
from tests.support import committee_election as election
from tests.support import electing, voting
from tests.support.committee_election import CHAIR, CLERK, FIRST, HOUR, MEMBER, desk, enter, lead, settle
from tests.unit.governance.a_vote import COMMITTEE, VOTE, elector, entitlement
from tests.unit.governance.builders import somebody

TEN = (6, 4, 7, 3, 8, 5, 5, 1)


def signing_list(database, box):
    return box_queries.get_listed_entitlements(database, CLERK, GetListedEntitlements(vote_id=FIRST, box=box))


@pytest.fixture
def closed(database):
    election.prepare(database)
    election.close(database)
    return database


def test_each_elector_is_on_one_list_and_whoever_voted_online_is_on_none(database):
    election.prepare(database, online=True)
    online = (5, *range(20, 27), 60, 95)
    for number in online:
        assert electing.cast(database, number, "c01", "c05", vote=FIRST)["standing"] == "counted"
    with pytest.raises(TooEarly):
        signing_list(database, 1)
    voting.pass_time(database, 3 * HOUR + HOUR / 2)
    assert electing.cast(database, 6, "c01", vote=FIRST)["code"] == "vote_not_open"

    lists = [signing_list(database, box).entitlements for box in (1, 2, 3)]
    assert sorted(each for one in lists for each in one) == [
        entitlement(n) for n in range(100) if n not in online
    ]
    assert (
        [len(each) for each in lists]
        == [each.listed for each in election.boxes_of(database).items]
        == [42, 37, 11]
    )
    own = [
        vote_queries.list_entitlements(database, elector(n), ListEntitlements(vote_id=FIRST)).box
        for n in (6, 87, 88)
    ]
    assert own == [1, 2, 3]


def test_without_online_voting_no_ballot_is_taken_online_and_the_lists_are_fixed_when_the_polls_open(
    database,
):
    election.prepare(database)
    assert electing.cast(database, 5, "c01", vote=FIRST)["code"] == "vote_not_open"
    assert election.plan(database)["code"] == "conflict"


def test_an_online_ballot_marks_no_more_names_for_a_post_than_it_has_seats(database):
    election.prepare(database, online=True)
    assert electing.cast(database, 5, "c01", "c02", vote=FIRST)["code"] == "unknown_option"


def test_one_proxy_serves_for_all_posts_and_outdates_a_list_that_was_printed(database):
    election.form(database)
    election.freeze(database)
    election.nominate(database)
    election.plan(database)
    opens_at = voting.now(database) + 400 * HOUR
    times = {"opens_at": opens_at, "closes_at": opens_at + 9 * HOUR}
    assert (
        lead(database, votes.GiveNotice, **times, extended_until=opens_at + 20 * HOUR)["fields"]["field"]
        == "extended_until"
    )
    assert (
        lead(database, votes.GiveNotice, **times, online_until=opens_at + HOUR)["fields"]["field"]
        == "online_until"
    )
    lead(database, votes.GiveNotice, **times)
    before = signing_list(database, 2)
    electing.mandate(database, 60, 5, vote=FIRST, by=CHAIR)
    after = signing_list(database, 2)
    assert (after.proxies, after.edition) == ({entitlement(60): "选民5"}, before.edition + 1)


def test_a_mistyped_total_is_named_without_its_value_and_can_be_entered_again(closed):
    assert enter(closed, 3, 10, TEN)["stage"] == "entered_once"
    assert enter(closed, 3, 10, TEN)["stage"] == "entered_once"
    mistyped = enter(closed, 3, 10, (6, 4, 7, 2, *TEN[4:]), by=CLERK, evidence=())
    assert (mistyped["stage"], mistyped["differences"]) == ("disputed", ["c04"])
    box = desk(closed, MEMBER).items[2]
    assert (box.mine, box.figures, box.evidence) == (None, None, ())
    assert enter(closed, 3, 10, TEN, by=CLERK)["stage"] == "settled"
    assert enter(closed, 3, 10, TEN, by=MEMBER)["code"] == "conflict"


def test_two_clerks_or_the_outgoing_committee_cannot_settle_a_box_of_an_election(closed):
    enter(closed, 3, 10, TEN, by=CLERK)
    assert enter(closed, 3, 10, TEN, by=somebody("other", "clerk", community="c01"))["code"] == "conflict"
    assert enter(closed, 3, 10, TEN, by=COMMITTEE)["code"] == "forbidden"
    with pytest.raises(Forbidden):
        desk(closed, elector(50))


def test_the_first_entry_needs_a_photo_and_no_more_papers_than_the_list_has_lines(closed):
    assert enter(closed, 3, 10, TEN, evidence=())["fields"]["field"] == "evidence"
    assert enter(closed, 3, 10, TEN, issued=13)["code"] == "totals_do_not_add_up"


def test_a_small_box_is_mixed_into_another_before_it_is_counted(closed):
    assert enter(closed, 3, 4, (3, 1, 4, 0, 4, 4, 2, 0))["code"] == "box_too_small"
    assert lead(closed, boxes.MixBoxes, by=CLERK, box=3, into=2)["stage"] == "mixed"
    settle(closed, 2, 45, (30, 15, 30, 15, 40, 35, 30, 5))
    assert lead(closed, boxes.MixBoxes, box=3)["code"] == "conflict"
    assert lead(closed, boxes.AnnounceResult)["code"] == "boxes_missing"
    (action,) = vote_queries.list_vote_actions(closed, CHAIR, ListVoteActions(vote_id=FIRST)).actions[:1]
    assert (action.step, action.lacks[0].there, action.lacks[0].needed) == ("announce_result", 1, 2)
    settle(closed, 1, 10, TEN)
    assert election.boxes_of(closed).subtotals == ()
    assert desk(closed).preview.elected.elected == ("c01", "c03", "c05", "c06", "c07")
    lead(closed, boxes.AnnounceResult)
    published = election.boxes_of(closed).subtotals
    assert [(each.boxes, each.listed, each.returned) for each in published] == [
        ((1,), 50, 10),
        ((2, 3), 50, 45),
    ]


def test_a_small_box_that_comes_back_last_counts_but_is_not_published_by_itself(closed):
    settle(closed, 1, 40, (25, 13, 25, 12, 30, 21, 21, 3))
    settle(closed, 2, 20, (10, 9, 8, 10, 15, 16, 16, 2))
    settle(closed, 3, 4, (3, 1, 4, 0, 4, 4, 2, 0))
    lead(closed, boxes.AnnounceResult)
    assert [(each.boxes, each.returned) for each in election.boxes_of(closed).subtotals] == [
        ((1,), 40),
        ((2, 3), 24),
    ]


def test_a_recount_replaces_one_box_and_keeps_its_earlier_totals(closed):
    election.count_with_a_tie(closed)
    assert electing.seen(closed, FIRST).elected.tied == ("c06", "c07")
    assert lead(closed, boxes.RecountBox, by=CLERK, box=3, reason="漏计一张")["code"] == "forbidden"
    lead(closed, boxes.RecountBox, box=3, reason="漏计一张")
    withdrawn = electing.seen(closed, FIRST)
    assert (withdrawn.state, withdrawn.totals, withdrawn.options) == ("counting", None, election.CODES)
    settle(closed, 3, 10, (6, 4, 7, 3, 8, 6, 5, 1), written=[(Post.MEMBER, 30, 6)])
    lead(closed, boxes.AnnounceResult)

    vote = electing.seen(closed, FIRST)
    assert (vote.elected.elected, vote.participated) == (("c01", "c03", "c05", "w1", "c06"), 80)
    assert (vote.corrections[0].decided_by, vote.corrections[0].count.totals.options["c06"]) == (
        "election_committee",
        42,
    )
    assert desk(closed).items[2].replaced[0].figures.votes["c06"] == 5
    assert [(each.box, each.reason) for each in election.boxes_of(closed).recounts] == [(3, "漏计一张")]


def test_a_recount_of_the_whole_vote_reopens_every_box_and_it_can_be_voided_meanwhile(closed):
    election.count_with_a_tie(closed)
    lead(closed, votes.RecountVote, reason="全部重计")
    assert [each.stage for each in election.boxes_of(closed).items] == ["sealed"] * 3
    lead(closed, votes.VoidVote, by=election.DISTRICT, reason="票箱封条破损")
    assert election.boxes_of(closed).subtotals == ()


def test_an_ordinary_secret_vote_is_counted_by_boxes_too(database):
    voting.freeze(database, count=100, automatic=True)
    election.plan(database, VOTE, by=COMMITTEE)
    election.open_vote(database, VOTE, days=10, online=True, by=COMMITTEE)
    for number in range(10):
        voting.cast(database, number, "no")
    election.close(database, online=True)
    for box, yes in ((1, 30), (2, 20), (3, 9)):
        settle(database, box, yes + 2, {"yes": yes, "no": 1, "abstain": 1}, vote=VOTE, by=COMMITTEE)
    lead(database, boxes.AnnounceResult, VOTE, by=COMMITTEE)
    assert voting.view(database).totals.options == {"yes": 59, "no": 13, "abstain": 3}
    assert [(each.boxes, each.online) for each in election.boxes_of(database, VOTE).subtotals] == [
        ((1,), 0),
        ((2,), 0),
        ((3,), 0),
        ((), 10),
    ]


def test_on_the_eve_of_the_polls_no_building_changes_its_box(database):
    election.prepare(database, online=True)
    voting.pass_time(database, 30 * HOUR)
    without_places = tuple(
        boxes.PlannedBox(name=each.name, kind=each.kind) for each in election.boxes_of(database).items
    )
    assert lead(database, boxes.PlanBoxes, boxes=without_places)["code"] == "conflict"
    assert "code" not in election.plan(database)
