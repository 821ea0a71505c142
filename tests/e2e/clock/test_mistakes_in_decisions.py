"""A committee types something wrong or forgets somebody, and puts it right through the API."""

from collections.abc import Iterator
from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest

from tests.e2e import deciding
from tests.e2e.deciding import QUESTION
from tests.e2e.district import Person, eventually
from tests.e2e.neighbourhood import COMMITTEE, GRID, WAIT_S, Neighbourhood, made, refused
from tests.e2e.neighbours import heads_of, signed_in
from tests.support import clock

pytestmark = pytest.mark.extended

HOUSEHOLD = "c02-g02-s11-d1-h101"


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=1)])
    clock.reset(district)


def test_a_vote_is_put_right_before_and_after_its_notice(people: Neighbourhood) -> None:
    committee = people.district.person(COMMITTEE)
    vote = f"/votes/{made(committee, '/votes', {**QUESTION, 'title': '增设晾依架'})['vote_id']}"
    made(committee, f"{vote}/draft", QUESTION)
    made(committee, f"{vote}/rule", {"rule": "CN-2026.residents"})
    today = clock.now(people.district).date()
    a_year_ago = {"as_of": (today - timedelta(days=365)).isoformat()}
    assert refused(committee, f"{vote}/roll", a_year_ago) == "please_confirm"
    made(committee, f"{vote}/roll", {"as_of": today.isoformat()})
    eventually(lambda: committee.get(vote).json()["state"], "roll_published".__eq__, WAIT_S)
    made(committee, f"{vote}/roll/freeze", {})
    for_a_second = {"opens_at": people.at(days=21), "closes_at": people.at(days=21, seconds=1)}
    assert refused(committee, f"{vote}/notice", for_a_second) == "please_confirm"
    made(committee, f"{vote}/notice", {"opens_at": people.at(days=21), "closes_at": people.at(days=22)})
    later = {"opens_at": people.at(days=25), "closes_at": people.at(days=27), "reason": "投票日期写错。"}
    assert made(committee, f"{vote}/notice/corrections", later)["state"] == "noticed"
    shown = committee.get(vote).json()
    assert (shown["title"], shown["opens_at"][:10]) == ("增设晾衣架", later["opens_at"][:10])
    made(committee, f"{vote}/voiding", {"reason": "试填, 不举行。"})


def test_hands_that_were_mistyped_are_corrected_once_the_objection_is_upheld(people: Neighbourhood) -> None:
    committee, (resident,) = people.district.person(COMMITTEE), people.residents
    convening = {
        "rule": "CN-2026.residents",
        "title": "段南沟居民会议",
        "venue": "社区活动室",
        "held_at": people.at(days=11),
        "counts": {"n": 500},
        "counts_reason": "还有住户没有登记。",
        "agenda": [{"question": "是否修订居民公约?"}],
    }
    assert refused(committee, "/assemblies", convening) == "please_confirm"
    convening["confirmed"] = True
    assembly = f"/assemblies/{made(committee, '/assemblies', convening)['assembly_id']}"
    people.pass_days(11.1)
    made(committee, f"{assembly}/attendance", {"present": 300})
    people.step(assembly, "open")
    hands = f"{assembly}/agenda/{committee.get(assembly).json()['agenda'][0]['point_id']}/hands"
    decided = {"text": "修订居民公约。", "owner": "居委会", "due_on": people.at(days=60)[:10]}
    made(committee, hands, {"yes": 28, "no": 20, "abstain": 0, **decided})
    for step in ("close", "publish"):
        people.step(assembly, step)
    made(resident, f"{assembly}/objections", {"text": "举手赞成的有280人。"})
    right = {"yes": 280, "no": 20, "abstain": 0, "reason": "赞成票数少写一位。"}
    assert refused(committee, f"{hands}/corrections", right) == "objection_needed"
    (objection,) = committee.get(assembly).json()["objections"]
    answer = {"answer": "核对举手记录, 异议成立。", "upheld": True}
    made(committee, f"{assembly}/objections/{objection['objection_id']}/answer", answer)
    made(committee, f"{hands}/corrections", {**right, "objection_id": objection["objection_id"]})
    (point,) = committee.get(assembly).json()["agenda"]
    assert (point["yes"], point["passed"]) == (280, True)
    assert [(each["yes"], each["passed"]) for each in point["earlier"]] == [(28, False)]


def moved_in(people: Neighbourhood) -> Person:
    """Register somebody at the window who has lived here for a year, and sign them in."""
    phone = f"12099{uuid4().int % 10**6:06d}"
    somebody = {
        "household": HOUSEHOLD,
        "relation": "other",
        "since": people.at(days=-365)[:10],
        "name": f"欧阳{phone[-6:]}",
        "birthday": "1980-05-17",
        "phone": phone,
    }
    made(people.clerk, "/people", somebody)
    return signed_in(people.district, phone)


def test_somebody_who_is_missing_on_the_roll_sees_that_and_is_added(people: Neighbourhood) -> None:
    committee, (neighbour,) = people.committee, people.residents
    vote = deciding.drafted(people, roll_kind="adults")
    roll = deciding.listed(people, vote)
    missing = moved_in(people)
    assert [len(deciding.entitlements(who, roll)) for who in (neighbour, missing)] == [1, 0]
    objection = made(missing, f"{vote}/objections", {"text": "名册中没有我。"})["objection_id"]
    assert refused(committee, f"{vote}/roll/freeze", {}) == "objections_open"
    upheld = {"upheld": True, "reason": "登记有遗漏, 重新编制名册。"}
    made(committee, f"{vote}/objections/{objection}/answer", upheld)
    assert refused(committee, f"{vote}/roll/freeze", {}) == "objection_upheld"
    roll = deciding.listed_anew(people, vote)
    assert len(deciding.entitlements(missing, roll)) == 1
    assert made(committee, f"{vote}/roll/freeze", {})["state"] == "roll_frozen"
    made(committee, f"{vote}/voiding", {"reason": "试填, 不举行。"})


def test_what_a_question_may_be_about_is_marked_in_public(people: Neighbourhood) -> None:
    committee, asked = people.committee, {**QUESTION, "title": "库房", "text": "库房平时空着, 给谁用?"}
    vote = deciding.drafted(people, **asked)
    made(committee, f"{vote}/rule", {"rule": "CN-2026.residents"})
    seen = people.residents[0].get(vote).json()
    assert (seen["topic_subject"], seen["doubted_subjects"]) == (None, ["public_space"])
    made(committee, f"{vote}/taking-back", {})
    made(committee, f"{vote}/draft", {**asked, "topic_subject": "other"})
    made(committee, f"{vote}/rule", {"rule": "CN-2026.residents"})
    seen = people.residents[0].get(vote).json()
    assert (seen["topic_subject"], seen["doubted_subjects"]) == ("other", ["public_space"])


def test_a_refused_step_names_the_steps_that_are_possible(people: Neighbourhood) -> None:
    vote = deciding.drafted(people)
    answer = people.committee.post(f"{vote}/certification", {}).json()
    assert answer["code"] == "illegal_transition"
    assert {"bind_rule", "edit", "void"} <= set(answer["fields"]["possible"].split(", "))
    made(people.committee, f"{vote}/rule", {"rule": "CN-2026.residents"})
