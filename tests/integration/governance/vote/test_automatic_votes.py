"""Votes of some places, which are counted and published without a further command."""

from collections.abc import Iterator
from datetime import timedelta

import pytest

from chassis.data.clock import set_offset
from chassis.data.engine import Database
from contracts.governance.commands import votes as asks
from contracts.governance.commands.paper import EnterSlip
from contracts.governance.queries import ListEntitlements, ListSlips
from services.governance.vote import paper_queries, queries, timers
from tests.integration.governance.vote.test_paper_ballots import LI, OWNERS, WANG, hand_in
from tests.support.voting import ask, cast, hear_places, open_vote, pass_time, step, view
from tests.unit.governance.a_vote import DAY, VOTE, drafting, elector, entitlement


@pytest.fixture(autouse=True)
def own_time(database: Database) -> Iterator[None]:
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def state_after_timer(database: Database) -> str:
    timers.run_all(database)
    return view(database).state


def read_twice(database: Database, choice: str) -> None:
    for clerk in (WANG, LI):
        step(database, EnterSlip, by=clerk, choice=(choice,), entitlement_id=entitlement(11))


def test_a_doorway_votes_as_a_part_of_its_grid(database: Database) -> None:
    hear_places(database)
    ask(database, drafting(place="c01-g01-s01-d1"))

    assert (view(database).place, view(database).places) == ("c01-g01", ("c01-g01-s01-d1",))


@pytest.mark.parametrize(("automatic", "state"), [(True, "published"), (False, "closed")])
def test_only_a_vote_that_asks_for_it_is_counted_by_itself(
    database: Database, *, automatic: bool, state: str
) -> None:
    open_vote(database, automatic=automatic)
    for number in range(10):
        cast(database, number)
    pass_time(database, 3 * DAY)

    assert state_after_timer(database) == state


def test_the_count_waits_for_a_named_slip_whose_voter_sees_it_misread_and_corrected(
    database: Database,
) -> None:
    def read_as() -> tuple[str, ...] | None:
        return (
            queries.list_entitlements(database, elector(11), ListEntitlements(vote_id=VOTE)).items[0].read_as
        )

    open_vote(database, automatic=True, **OWNERS)
    for number in range(10):
        cast(database, number)
    hand_in(database, 11)
    pass_time(database, 3 * DAY)
    assert (state_after_timer(database), read_as()) == ("closed", None)
    assert paper_queries.list_slips(database, WANG, ListSlips(vote_id=VOTE)).envelopes == (entitlement(11),)

    read_twice(database, "no")
    assert (state_after_timer(database), read_as()) == ("published", ("no",))

    step(database, asks.RecountVote)
    assert state_after_timer(database) == "counting"
    read_twice(database, "yes")
    assert (state_after_timer(database), read_as()) == ("published", ("yes",))


@pytest.mark.parametrize(("on_paper", "passed"), [("yes", True), ("no", False)])
def test_a_lift_needs_three_quarters_of_the_owners_who_vote_online_or_on_paper(
    database: Database, *, on_paper: str, passed: bool
) -> None:
    hear_places(database)
    lift = {"title": "加装电梯", "text": "是否同意1单元加装电梯?", "place": "c01-g01-s01-d1"}
    open_vote(
        database, automatic=True, **OWNERS | lift | {"topic_subject": "rebuilding", "rule": "CN-OWNERS.major"}
    )
    for number in range(7):
        cast(database, number, "yes" if number < 5 else "no")
    hand_in(database, 11)
    pass_time(database, 3 * DAY)
    timers.run_all(database)
    read_twice(database, on_paper)

    assert state_after_timer(database) == "published"
    assert (view(database).outcome.valid, view(database).outcome.passed) == (True, passed)
