"""Votes that a reorganisation finds under way, or just decided."""

from datetime import date, timedelta
from uuid import uuid4

import pytest

from chassis.data.clock import set_offset
from chassis.principal import INHERITED
from contracts.governance.commands import votes as asks
from contracts.governance.views.topics import TopicState
from contracts.registry.events import GridChange, ReorganisationInForce, Succession
from services.governance.service import EVENTS
from tests.integration.governance.vote.test_votes import know_topic
from tests.support.messages import an_event, rows
from tests.support.voting import RESIDENTS, ask, cast, count, hear_places, open_vote, pass_time, step
from tests.unit.governance.a_vote import DAY, drafting
from tests.unit.governance.builders import an_id, somebody
from tests.unit.governance.neighbours import a_topic, raising

HEIR = somebody("heir", "committee", community="c02", **{INHERITED: "c01"})
NEIGHBOUR = somebody("neighbour", "committee", community="c02")
WORK = (asks.WorkItem(grid="c01-g01", category="0202", text="在小区东门内建设幼儿园。"),)


@pytest.fixture(autouse=True)
def _places(database):
    hear_places(database)
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def reorganise(database, *, ends):
    """Let the grid go to c02, which is the heir if c01 ends."""
    moved = GridChange(grid="c01-g01", successor="c01-g01", community_before="c01", community_after="c02")
    event = ReorganisationInForce(
        reorganisation_id=uuid4(),
        on=date(2026, 3, 1),
        founded=(),
        ended=(Succession(community="c01", heir="c02"),) if ends else (),
        grids=(moved,),
        shares=(),
        without_representatives=(),
    )
    EVENTS.process(database, [an_event(event, subject="reform", sequence=1, source="registry")])
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE grid SET community = 'c02'")


def publish_result(database, **changes):
    open_vote(database, **changes)
    for number in range(9):
        cast(database, number)
    count(database)
    step(database, asks.PublishResult)
    pass_time(database, 16 * DAY)


def test_a_vote_that_has_gone_with_its_grid_still_decides_its_topic(database):
    know_topic(database, a_topic(TopicState.ADMITTED, hearing_id=an_id("hearing")))
    publish_result(database, place="c01-g01", topic_id=an_id("topic"))
    reorganise(database, ends=False)
    assert step(database, asks.CertifyVote)["code"] == "forbidden"
    assert step(database, asks.CertifyVote, by=NEIGHBOUR, items=WORK)["state"] == "certified"
    assert rows(database, "SELECT community, state FROM topic") == [("c01", "decided")]


def test_the_heir_commissions_the_work_of_what_was_certified_before(database):
    publish_result(database)
    step(database, asks.CertifyVote, items=WORK)
    reorganise(database, ends=True)
    assert step(database, asks.AddWork, by=NEIGHBOUR, items=WORK)["code"] == "forbidden"
    assert len(step(database, asks.AddWork, by=HEIR, items=WORK)["cases"]) == 1


def test_no_roll_is_made_for_a_community_that_has_ended(database):
    ask(database, drafting())
    step(database, asks.BindRule, rule=RESIDENTS)
    reorganise(database, ends=True)
    refused = step(database, asks.RequestRoll, by=HEIR, as_of=date(2026, 3, 1), confirmed=True)
    assert refused["code"] == "unknown_place"


def test_a_session_that_has_not_followed_yet_begins_nothing_in_a_community_that_has_ended(database):
    reorganise(database, ends=True)
    assert [each["code"] for each in ask(database, drafting(), raising())] == ["forbidden", "forbidden"]
