"""The verifier confirms the signed bundles of an election that was counted by boxes."""

import json

import pytest
from qiaotou_verifier.bundle import Bundle
from qiaotou_verifier.votes import verify_vote

from chassis.context import Context
from chassis.crypto.signing import SigningKey
from contracts.governance.commands import boxes
from contracts.governance.queries import GetBundlePart
from contracts.governance.views.votes import Audience
from contracts.vocabulary import Post
from services.governance.vote.bundle import queries, timers
from tests.support import committee_election as election
from tests.support import electing
from tests.support.committee_election import FIRST, lead, settle
from tests.support.migrations import run_again


def verified(database):
    timers.sign_all(database, SigningKey("ab" * 32, district="140303"))
    asked = GetBundlePart(vote_id=FIRST, audience=Audience.PUBLIC, number=0)
    content = json.loads(queries.get_bundle_part(database, Context(correlation_id="bundle"), asked).content)
    report = verify_vote(Bundle(content))
    assert report.holds, report.lines
    return content


@pytest.mark.parametrize(("online", "listed"), [(0, 0), (9, 0), (10, 10)])
def test_online_ballots_count_only_if_there_are_ten(database, online, listed):
    election.prepare(database, online=True)
    for number in range(online):
        electing.cast(database, number, "c01", "c05", vote=FIRST)
    election.close(database, online=True)
    election.count_with_a_tie(database)
    content = verified(database)
    assert (content["format"], content["participated"]) == ("qiaotou-vote/2", 80 + listed)
    assert len(content["ballots"]) == listed
    assert content["online"] == {"minimum": 10, "destroyed": online - listed}


def test_few_online_ballots_count_if_their_notice_is_older_than_the_minimum(database):
    election.prepare(database, online=True)
    run_again(database, "services.governance.migrations.versions.0060_online_minimum")
    for number in range(3):
        electing.cast(database, number, "c01", "c05", vote=FIRST)
    election.close(database, online=True)
    election.count_with_a_tie(database)
    content = verified(database)
    assert (content["participated"], content["ballots"], "online" in content) == (83, [], False)
    assert electing.seen(database, FIRST).min_online_ballots == 0


def test_a_recount_that_finds_another_write_in_is_a_correction_like_any_other(database):
    election.prepare(database)
    election.close(database)
    election.count_with_a_tie(database)
    verified(database)
    lead(database, boxes.RecountBox, box=3, reason="漏计一张")
    settle(database, 3, 10, (6, 3, 7, 3, 8, 5, 5, 1), written=[(Post.MEMBER, 30, 6), (Post.DIRECTOR, 31, 1)])
    lead(database, boxes.AnnounceResult)
    (correction,) = verified(database)["corrections"]
    assert correction["decided_by"] == "election_committee"
