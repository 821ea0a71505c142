"""Somebody cannot come, the minutes leave something out, an opinion is late: a hearing takes it in."""

from collections.abc import Iterator
from typing import Any

import pytest

from tests.e2e.deciding import Hearing, drafted
from tests.e2e.neighbourhood import GRID, Neighbourhood, made, refused
from tests.e2e.neighbours import heads_of, signed_in
from tests.support import clock

pytestmark = pytest.mark.extended

KINDERGARTEN = {"title": "兴办幼儿园", "text": "是否同意利用闲置的锅炉房旧址兴办一所幼儿园?"}


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=4)])
    clock.reset(district)


def test_minutes_that_somebody_refuses_to_sign_are_corrected_and_signed_again(people: Neighbourhood) -> None:
    hearing = Hearing(people, subject="fee", title="卫生费", text="建议调整小区卫生费的收费标准。")
    path, clerk = hearing.path, people.clerk
    away, *panel = [hearing.register(each) for each in people.residents]
    made(away.who, f"{path}/registrations/{away.id}/withdrawal", {})
    hearing.hold(panel)
    minutes = {"text": "全体代表一致同意涨价。"}
    made(clerk, f"{path}/minutes", minutes)
    one, other, _ = panel
    assert refused(clerk, f"{path}/signatures", {**one.named, "signs": True}) == "signs_themselves"
    hearing.sign([one])
    reason = "笔录未写明本人关于困难家庭减免的意见。"
    made(other.who, f"{path}/signatures", {**other.named, "signs": False, "reason": reason})
    made(clerk, f"{path}/opinions", {**other.named, "text": "困难家庭应当减免。"})
    made(clerk, f"{path}/minutes", {"text": "两名代表同意调整, 一名代表要求减免困难家庭。"})
    assert refused(people.committee, f"{path}/steps", {"step": "complete_minutes"}) == "signatures_missing"
    hearing.sign(panel)
    hearing.report()
    shown = people.committee.get(path).json()
    assert shown["state"] == "report_published"
    assert minutes["text"] in str(shown)
    assert [each["text"] for each in shown["opinions"]] == ["困难家庭应当减免。"]


def test_a_vote_without_the_hearing_that_it_needs_waits_for_it(people: Neighbourhood) -> None:
    committee = people.committee
    vote = drafted(people, **KINDERGARTEN)
    answer = committee.post(f"{vote}/rule", {"rule": "CN-2026.residents"}).json()
    assert (answer["code"], answer["fields"]) == ("hearing_required", {"subject": "public_facility"})
    assert "请先提出议题并举行听证" in answer["detail"]
    hearing = Hearing(people, subject="public_facility", **KINDERGARTEN)
    panel = [hearing.register(each) for each in people.residents[:3]]
    hearing.hold(panel)
    made(people.clerk, f"{hearing.path}/minutes", {"text": "到会代表三人, 均赞成兴办。"})
    hearing.sign(panel)
    hearing.report()
    draft = {name: committee.get(vote).json()[name] for name in ("place", "roll_kind", "mode")}
    made(committee, f"{vote}/draft", {**draft, **KINDERGARTEN, "topic_id": hearing.topic_id})
    assert made(committee, f"{vote}/rule", {"rule": "CN-2026.residents"})["state"] == "rule_bound"
