"""What a committee is offered for a hearing, and what each step still lacks."""

from datetime import timedelta
from typing import Any

import pytest

from contracts.governance.views.actions import DecisionAction, DecisionLack
from contracts.governance.views.hearings import HearingState as State
from services.governance.hearing.actions import HearingContext, find_next_step, list_actions
from services.governance.hearing.hearing import Hearing
from services.governance.hearing.lifecycle import HEARING, Step
from tests.unit.governance.builders import somebody
from tests.unit.governance.hearings import HELD_AT, UNTIL, a_hearing, somebody_registered
from tests.unit.governance.neighbours import NOW

COMMITTEE = somebody("committee", "committee", community="c01")


def offered(
    hearing: Hearing, step: Step, people: Any = (), *, now: Any = NOW, **known: Any
) -> DecisionAction:
    found = list_actions(hearing, HearingContext(people, **known), COMMITTEE, now=now)
    return next(each for each in found if each.step == step)


def panel(present: int, **changes: Any) -> list[Any]:
    return [
        somebody_registered(f"seat {seat}", seat=seat, present=seat <= present, **changes)
        for seat in range(1, 7)
    ]


def test_a_notice_says_when_the_hearing_can_be_held() -> None:
    assert offered(a_hearing(), Step.NOTICE).not_before == NOW + timedelta(days=10)


def test_the_panel_is_drawn_once_registration_has_ended() -> None:
    hearing = a_hearing(State.REGISTRATION)
    found = offered(hearing, Step.LOCK_SEATS)
    assert found.not_before == UNTIL
    assert found.lacks == (DecisionLack(code="too_few_representatives", there=0, needed=3),)
    assert offered(hearing, Step.LOCK_SEATS, panel(0), now=UNTIL) == DecisionAction(step="lock_seats")


def test_a_hearing_opens_with_two_thirds_of_its_panel() -> None:
    hearing = a_hearing(State.CHECK_IN)
    found = offered(hearing, Step.OPEN, panel(3), now=HELD_AT)
    assert found.lacks == (DecisionLack(code="quorum_missed", there=3, needed=4),)
    assert offered(hearing, Step.OPEN, panel(4), now=HELD_AT) == DecisionAction(step="open")


def test_minutes_are_complete_once_everybody_has_signed() -> None:
    hearing = a_hearing(State.CLOSED, minutes="笔录")
    found = offered(hearing, Step.COMPLETE_MINUTES, panel(4))
    assert found.lacks == (DecisionLack(code="signatures_missing", there=0, needed=4),)


def test_a_hearing_is_archived_once_its_work_is_done() -> None:
    hearing = a_hearing(State.FOLLOW_UP)
    assert offered(hearing, Step.ARCHIVE, work_open=1).lacks == (DecisionLack(code="work_not_done"),)
    assert not offered(hearing, Step.ARCHIVE).lacks


@pytest.mark.parametrize("state", State)
def test_the_next_step_is_one_that_the_table_allows(state: State) -> None:
    following = find_next_step(a_hearing(state))
    assert (
        following in HEARING.commands_in(state) if following else state in (State.ARCHIVED, State.CANCELLED)
    )


def test_another_committee_is_offered_nothing() -> None:
    stranger = somebody("other", "committee", community="c02")
    assert not list_actions(a_hearing(), HearingContext(), stranger, now=NOW)
