"""What a committee is offered for a vote, and what each step still lacks."""

from datetime import timedelta
from typing import Any

import pytest

from contracts.governance.views.actions import DecisionAction, DecisionLack
from services.governance.topic import wording
from services.governance.vote.actions import VoteContext, find_next_step, list_actions
from services.governance.vote.lifecycle import State, Step
from services.governance.vote.results import ObjectionCounts
from services.governance.vote.vote import Vote
from tests.unit.governance.a_vote import COMMITTEE, DAY, a_roll, a_vote
from tests.unit.governance.builders import NOW, somebody


def offered(vote: Vote, step: Step, **known: Any) -> DecisionAction:
    found = list_actions(vote, VoteContext(**{"roll": a_roll(), **known}), COMMITTEE, now=NOW)
    return next(each for each in found if each.step == step)


def test_a_draft_is_offered_the_rules_that_fit_it() -> None:
    assert offered(a_vote(State.DRAFT, rule=None), Step.BIND_RULE) == DecisionAction(
        step="bind_rule", rules=("CN-2026.residents",)
    )


def test_an_important_draft_is_studied_before_it_has_a_rule() -> None:
    vote = a_vote(State.DRAFT, rule=None, important=True)
    assert find_next_step(vote, VoteContext()) is Step.RECORD_STUDY
    assert offered(vote, Step.BIND_RULE).lacks == (DecisionLack(code="not_studied"),)


def test_a_listed_subject_lacks_its_hearing() -> None:
    vote, about = a_vote(State.DRAFT, rule=None), wording.match_code("public_facility")
    assert offered(vote, Step.BIND_RULE, about=about).lacks == (DecisionLack(code="hearing_required"),)
    assert not offered(vote, Step.BIND_RULE, about=about, heard=True).lacks


def test_a_roll_is_frozen_once_every_objection_has_an_answer() -> None:
    found = offered(a_vote(State.ROLL_PUBLISHED), Step.FREEZE_ROLL, to_roll=ObjectionCounts(open=1, all=3))
    assert found.lacks == (DecisionLack(code="objections_open", there=2, needed=3),)


def test_a_small_secret_roll_says_how_many_are_missing() -> None:
    found = offered(a_vote(State.ROLL_PUBLISHED), Step.FREEZE_ROLL, roll=a_roll(7))
    assert found.lacks == (DecisionLack(code="too_few_electors", there=7, needed=10),)


def test_a_notice_says_when_the_vote_can_open() -> None:
    vote = a_vote(State.ROLL_FROZEN, opens_at=None, closes_at=None)
    assert offered(vote, Step.GIVE_NOTICE) == DecisionAction(step="give_notice", not_before=NOW + 10 * DAY)


def test_a_count_ends_once_every_envelope_has_its_slip() -> None:
    found = offered(a_vote(State.COUNTING), Step.FINISH_COUNT, handed_in=12, settled=9)
    assert found.lacks == (DecisionLack(code="slips_missing", there=9, needed=12),)


def test_a_result_is_certified_after_its_days() -> None:
    vote = a_vote(State.PUBLISHED, published_at=NOW - DAY)
    assert offered(vote, Step.CERTIFY).not_before == NOW + 14 * DAY
    assert offered(a_vote(State.PUBLISHED, published_at=NOW - 15 * DAY), Step.CERTIFY).not_before is None


def test_answering_is_offered_while_an_objection_waits() -> None:
    vote = a_vote(State.ROLL_PUBLISHED)
    steps = [each.step for each in list_actions(vote, VoteContext(roll=a_roll()), COMMITTEE, now=NOW)]
    assert Step.ANSWER_OBJECTION not in steps
    assert offered(vote, Step.ANSWER_OBJECTION, to_roll=ObjectionCounts(open=1, all=1))


def test_another_committee_is_offered_nothing() -> None:
    stranger = somebody("other", "committee", community="c02")
    assert not list_actions(a_vote(State.DRAFT), VoteContext(), stranger, now=NOW)


@pytest.mark.parametrize("state", [State.NOTICED, State.OPEN, State.CERTIFIED, State.VOIDED])
def test_a_vote_that_waits_or_has_ended_has_no_next_step(state: State) -> None:
    assert find_next_step(a_vote(state, opens_at=NOW + timedelta(days=1)), VoteContext()) is None
