"""Fewer than ten online ballots beside boxes are destroyed, and their voters get a second chance."""

import pytest

from contracts.governance.commands import boxes, votes
from contracts.governance.commands.committee_elections import BeginNextRound
from contracts.governance.election_queries import GetListedEntitlements
from contracts.governance.events import OnlineBallotsDestroyed
from contracts.governance.queries import ListEntitlements
from contracts.governance.views.boxes import BoxKind
from services.governance.vote import queries, timers
from services.governance.vote.polling import box_queries
from tests.support import committee_election as election
from tests.support import electing, voting
from tests.support.committee_election import CHAIR, CLERK, FIRST, HOUR, lead, person
from tests.support.messages import rows, sent_of
from tests.support.migrations import run_again
from tests.unit.governance.a_vote import COMMITTEE, DAY, VOTE, elector, entitlement

FEW = (5, 60, 95)


def signing_list(database, box, vote=FIRST):
    return box_queries.get_listed_entitlements(database, CLERK, GetListedEntitlements(vote_id=vote, box=box))


def send_mobile_box(database, number, vote=FIRST, by=CLERK):
    return lead(database, boxes.AssignToMobileBox, vote, by=by, entitlement_id=entitlement(number))


@pytest.fixture
def planned(database):
    election.form(database)
    election.freeze(database)
    election.nominate(database)
    election.plan(database)
    return database


@pytest.fixture
def voted(planned):
    """Electors 5 and 95 have voted online, and elector 7 as the proxy of 60."""
    electing.mandate(planned, 60, 7, vote=FIRST, by=CHAIR)
    election.open_vote(planned, online=True)
    for number, by in zip(FEW, (5, 7, 95), strict=True):
        assert electing.cast(planned, number, "c01", vote=FIRST, by=elector(by))["standing"] == "counted"
    return planned


def test_online_voting_ends_two_days_before_the_polls_unless_an_older_notice_is_corrected(planned):
    opens_at = voting.now(planned) + 20 * DAY

    def announce(command, gap, **more):
        polls = opens_at + HOUR + gap
        times = {"online_until": opens_at + HOUR, "polls_open_at": polls, "closes_at": polls + 9 * HOUR}
        return lead(planned, command, opens_at=opens_at, **times, **more)

    assert announce(votes.GiveNotice, 47 * HOUR)["fields"]["field"] == "online_until"
    assert announce(votes.GiveNotice, 48 * HOUR)["state"] == "noticed"
    assert electing.seen(planned, FIRST).min_online_ballots == 10
    assert announce(votes.CorrectNotice, HOUR, reason="时间有误")["fields"]["field"] == "online_until"
    run_again(planned, "services.governance.migrations.versions.0060_online_minimum")
    assert announce(votes.CorrectNotice, HOUR, reason="时间有误")["state"] == "noticed"


def test_few_ballots_are_destroyed_and_their_voters_and_proxies_are_told_once(voted):
    election.end_online(voted)
    timers.run_all(voted)
    (told,) = sent_of(voted, OnlineBallotsDestroyed)
    assert {*told["persons"]} == {str(person(each)) for each in (*FEW, 7)}
    vote = electing.seen(voted, FIRST)
    assert (vote.state, vote.participated, vote.destroyed_ballots) == ("open", 0, 3)
    assert rows(voted, "SELECT count(*) FROM ballot_box") == [(0,)]
    # From then on a backup destroys the key, with which earlier backups could be opened.
    assert rows(voted, "SELECT count(box_emptied_at) FROM vote") == [(1,)]
    (own,) = queries.list_entitlements(voted, elector(5), ListEntitlements(vote_id=FIRST)).items
    assert not own.participated
    assert [each.listed for each in election.boxes_of(voted).items] == [50, 38, 12]
    assert signing_list(voted, 2).proxies == {entitlement(60): "选民7"}


def test_a_list_that_is_printed_before_the_timer_runs_has_the_few_on_it(voted):
    voting.pass_time(voted, 4 * HOUR)
    assert entitlement(5) in signing_list(voted, 1).entitlements


def test_a_ballot_that_waited_for_the_destruction_is_refused(voted):
    election.end_online(voted)
    voting.pass_time(voted, -2 * HOUR)
    assert electing.cast(voted, 6, "c01", vote=FIRST)["code"] == "vote_not_open"


def test_only_whoever_lost_a_ballot_gives_a_mandate_and_only_until_the_polls_open(voted):
    assert electing.mandate(voted, 5, 8, vote=FIRST, by=CLERK)["code"] == "illegal_transition"
    election.end_online(voted)
    before = signing_list(voted, 1)
    assert electing.mandate(voted, 6, 8, vote=FIRST, by=CLERK)["code"] == "conflict"
    assert electing.mandate(voted, 5, 8, vote=FIRST, by=CLERK)["state"] == "open"
    after = signing_list(voted, 1)
    assert (after.proxies, after.edition) == ({entitlement(5): "选民8"}, before.edition + 1)
    voting.pass_time(voted, 2 * DAY)
    assert electing.mandate(voted, 95, 8, vote=FIRST, by=CLERK)["code"] == "illegal_transition"


def test_a_clerk_sends_the_mobile_box_to_whoever_lost_a_ballot_until_the_polls_open(voted):
    election.end_online(voted)
    before = signing_list(voted, 3)
    assert send_mobile_box(voted, 6)["code"] == "conflict"
    assert send_mobile_box(voted, 60, by=elector(60))["code"] == "forbidden"
    for number in (60, 60, 95):
        assert "code" not in send_mobile_box(voted, number)
    after = signing_list(voted, 3)
    assert {*after.entitlements} - {*before.entitlements} == {entitlement(60)}
    assert after.edition == before.edition + 1
    assert [each.listed for each in election.boxes_of(voted).items] == [50, 37, 13]
    voting.pass_time(voted, 2 * DAY)
    assert send_mobile_box(voted, 5)["code"] == "conflict"


def test_a_question_without_a_mobile_box_gets_one(database):
    voting.freeze(database, count=20)
    hall = boxes.PlannedBox(name="服务中心", kind=BoxKind.POLLING_PLACE)
    lead(database, boxes.PlanBoxes, VOTE, by=COMMITTEE, boxes=(hall,))
    election.open_vote(database, VOTE, days=10, online=True, by=COMMITTEE)
    voting.cast(database, 3)
    election.end_online(database)
    send_mobile_box(database, 3, VOTE)
    assert [(each.kind, each.listed) for each in election.boxes_of(database, VOTE).items] == [
        ("polling_place", 19),
        ("mobile", 1),
    ]


def test_a_further_round_has_the_rule_too(database):
    election.prepare(database)
    election.close(database)
    election.count_with_a_tie(database)
    election.take(database, BeginNextRound)
    election.open_vote(database, election.SECOND, days=0, online=True)
    assert electing.cast(database, 5, "c06", vote=election.SECOND)["standing"] == "counted"
    election.end_online(database)
    assert electing.seen(database, election.SECOND).destroyed_ballots == 1
