"""What a committee or a resident may do with a topic."""

from typing import Any

import pytest

from contracts.governance.views.topics import TopicState as State
from services.governance.topic.actions import list_actions
from tests.unit.governance.builders import an_id, somebody
from tests.unit.governance.neighbours import a_topic


def steps(state: State, *, under_way: bool = False, community: str = "", **changes: Any) -> list[str]:
    topic = a_topic(state, **changes)
    committee = somebody("committee", "committee", community=community or topic.community)
    return [each.step for each in list_actions(topic, committee, under_way=under_way)]


def test_a_new_topic_is_admitted_or_declined() -> None:
    assert sorted(steps(State.RAISED)) == ["admit", "decline"]


def test_an_admitted_topic_is_heard_where_its_subject_is_listed() -> None:
    assert steps(State.ADMITTED, hearing_required=True) == ["decline", "hear"]
    assert steps(State.ADMITTED, hearing_required=False) == ["decline"]


@pytest.mark.parametrize("heard", [{"under_way": True}, {"hearing_id": an_id("hearing")}])
def test_a_topic_has_one_hearing(heard: dict[str, Any]) -> None:
    assert "hear" not in steps(State.ADMITTED, hearing_required=True, **heard)


def test_another_community_is_offered_nothing() -> None:
    assert not steps(State.RAISED, community="c99")


@pytest.mark.parametrize("role", ["resident", "committee"])
@pytest.mark.parametrize("state", State)
@pytest.mark.parametrize("caller", ["raiser", "neighbour"])
def test_only_its_raiser_is_offered_to_withdraw_a_new_topic(role: str, state: State, caller: str) -> None:
    topic = a_topic(state, raised_by=an_id("raiser"))
    offered = [each.step for each in list_actions(topic, somebody(caller, role, community=topic.community))]
    assert ("withdraw" in offered) is (caller == "raiser" and state is State.RAISED)
