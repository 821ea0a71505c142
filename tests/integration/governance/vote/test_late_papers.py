"""Envelopes that were cast in time count when two clerks register them before the count."""

from collections.abc import Iterable, Iterator
from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest

from chassis.data.clock import set_offset
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.governance.commands import votes as asks
from contracts.governance.commands.paper import DecideLatePapers, EnterSlip, RecordHandOut, RegisterLatePapers
from contracts.governance.queries import ListSlips
from contracts.governance.views.paper import Slips
from services.governance.vote import paper_queries, timers
from tests.integration.governance.vote.test_paper_ballots import LI, OWNERS, WANG, ZHAO, both, enter, hand_in
from tests.support import committee_election as election
from tests.support.voting import cast, freeze, now, open_vote, pass_time, step, view
from tests.unit.governance.a_vote import COMMITTEE, VOTE, entitlement
from tests.unit.governance.builders import somebody

REASON = "流动票箱回程堵车，晚到五分钟。"
MINUTE = timedelta(minutes=1)


@pytest.fixture(autouse=True)
def own_time(database: Database) -> Iterator[None]:
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def state_at(database: Database, *, minutes_after_close: int) -> str:
    closes_at = view(database).closes_at
    assert closes_at is not None
    pass_time(database, closes_at + minutes_after_close * MINUTE - now(database))
    timers.run_all(database)
    return view(database).state


def a_closed_vote(
    database: Database, *, online: int = 0, on_paper: Iterable[int] = (), **changes: Any
) -> None:
    open_vote(database, **changes)
    for number in range(online):
        cast(database, number)
    for number in on_paper:
        hand_in(database, number)
    assert state_at(database, minutes_after_close=5) == "closed"


def register(database: Database, *numbers: int, by: Principal = WANG, reason: str = REASON) -> dict[str, Any]:
    envelopes = tuple(map(entitlement, numbers))
    return step(database, RegisterLatePapers, by=by, entitlement_ids=envelopes, reason=reason)


def decide(
    database: Database, batch: dict[str, Any], *, by: Principal = LI, confirmed: bool = True
) -> dict[str, Any]:
    return step(database, DecideLatePapers, by=by, batch_id=UUID(batch["batch_id"]), confirmed=confirmed)


def slips(database: Database, by: Principal = COMMITTEE) -> Slips:
    return paper_queries.list_slips(database, by, ListSlips(vote_id=VOTE))


def test_a_late_mobile_box_makes_the_quorum_once_a_second_clerk_confirms_it(database: Database) -> None:
    a_closed_vote(database, online=5)
    batch = register(database, 5, 6)
    assert (view(database).participated, slips(database).handed_in) == (5, 0)
    assert [slips(database, each).late[0].mine for each in (WANG, LI)] == [True, False]
    assert decide(database, batch, by=WANG)["code"] == "another_clerk"
    assert decide(database, batch, by=somebody("neighbour", "clerk", community="c02"))["code"] == "forbidden"
    assert decide(database, batch)["stage"] == "confirmed"
    assert decide(database, batch, by=ZHAO, confirmed=False)["code"] == "already_resolved"
    for number in (1, 2):
        both(database, number, "yes")
    step(database, asks.BeginCount)
    assert step(database, asks.FinishCount)["state"] == "preliminary"
    (late,) = slips(database).late
    assert (len(late.entitlement_ids), late.reason, late.stage) == (2, REASON, "confirmed")


def test_a_count_does_not_end_over_envelopes_that_await_confirmation(database: Database) -> None:
    a_closed_vote(database, online=5)
    step(database, asks.BeginCount)
    batch = register(database, 5, 6)
    assert step(database, asks.FinishCount)["code"] == "slips_missing"
    assert decide(database, batch, by=WANG, confirmed=False)["stage"] == "declined"
    assert step(database, asks.FinishCount)["state"] == "failed_quorum"
    assert [each.stage for each in slips(database).late] == ["declined"]
    assert register(database, 5, 6)["code"] == "late_papers_not_taken"


def test_no_envelope_is_late_before_the_close_or_taken_during_a_recount(database: Database) -> None:
    open_vote(database, **OWNERS)
    for number in range(9):
        cast(database, number)
    hand_in(database, 9)
    assert register(database, 10)["code"] == "late_papers_not_taken"
    state_at(database, minutes_after_close=5)
    for clerk in (WANG, LI):
        step(database, EnterSlip, by=clerk, choice=("yes",), entitlement_id=entitlement(9))
    for command in (asks.BeginCount, asks.FinishCount, asks.PublishResult, asks.RecountVote):
        step(database, command)
    assert view(database).state == "counting"
    assert register(database, 10)["code"] == "late_papers_not_taken"


def test_a_refusal_names_the_envelope_that_cannot_be_taken(database: Database) -> None:
    a_closed_vote(database, online=1, on_paper=[1])
    waiting = register(database, 2)
    for number, code in ((0, "participated"), (1, "participated"), (2, "participated"), (40, "not_on_roll")):
        refused = register(database, 3, number)
        assert (refused["code"], refused["fields"]) == (code, {"entitlement_id": str(entitlement(number))})
    assert register(database, 3, 3)["code"] == register(database)["code"] == "invalid"
    assert register(database, 3, reason=" ")["code"] == "text_too_short"
    assert decide(database, {"batch_id": str(uuid4())})["code"] == "not_found"
    decide(database, waiting, confirmed=False)
    assert register(database, 2, 3)["stage"] == "waiting"


def test_secret_envelopes_stay_sealed_until_the_late_ones_can_be_mixed_in(database: Database) -> None:
    a_closed_vote(database, on_paper=[0])
    batch = register(database, 1)
    assert enter(database, 1, "yes", by=WANG)["code"] == "late_papers_waiting"
    decide(database, batch)
    assert enter(database, 2, "yes", by=WANG)["stage"] == "entered_once"


def test_after_the_opening_only_ten_secret_envelopes_together_are_taken(database: Database) -> None:
    a_closed_vote(database, on_paper=[0])
    enter(database, 1, "yes", by=WANG)
    assert register(database, *range(1, 10))["code"] == "late_papers_not_taken"
    batch = register(database, *range(1, 11))
    assert enter(database, 1, "yes", by=LI)["stage"] == "settled"
    assert enter(database, 2, "yes", by=LI)["code"] == "too_many_slips"
    decide(database, batch)
    assert enter(database, 11, "yes", by=LI)["stage"] == "entered_once"
    assert slips(database).late[0].after_opening


def test_a_single_named_slip_is_taken_while_others_are_being_entered(database: Database) -> None:
    a_closed_vote(database, on_paper=[0], **OWNERS)
    step(database, EnterSlip, by=WANG, choice=("yes",), entitlement_id=entitlement(0))
    assert decide(database, register(database, 1))["stage"] == "confirmed"
    assert set(slips(database).envelopes) == {entitlement(0), entitlement(1)}


def test_an_automatic_count_waits_an_hour_and_then_for_the_second_clerk(database: Database) -> None:
    a_closed_vote(database, online=10, automatic=True)
    assert state_at(database, minutes_after_close=59) == "closed"
    batch = register(database, 10)
    assert state_at(database, minutes_after_close=61) == "closed"
    decide(database, batch, confirmed=False)
    assert state_at(database, minutes_after_close=62) == "published"


def test_an_automatic_count_does_not_wait_once_every_paper_is_back(database: Database) -> None:
    a_closed_vote(database, online=10, automatic=True)
    step(database, RecordHandOut, by=WANG, handed_out=1)
    assert state_at(database, minutes_after_close=6) == "closed"
    decide(database, register(database, 10))
    both(database, 1, "no")
    assert state_at(database, minutes_after_close=7) == "published"


def test_a_vote_with_boxes_takes_no_single_papers_and_is_not_counted_by_itself(database: Database) -> None:
    freeze(database, count=100, automatic=True)
    election.plan(database, VOTE, by=COMMITTEE)
    election.open_vote(database, VOTE, days=10, by=COMMITTEE)
    refused = [step(database, RecordHandOut, by=WANG, handed_out=9), hand_in(database, 1)]
    assert state_at(database, minutes_after_close=90) == "closed"
    refused += [register(database, 1), enter(database, 1, "yes", by=WANG)]
    assert [each["code"] for each in refused] == ["counted_by_boxes"] * 4
