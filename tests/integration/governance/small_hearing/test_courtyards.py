"""Consultations and small hearings over governance's own entrypoints."""

from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.governance import queries as reads
from contracts.governance.commands import courtyard as asks
from contracts.governance.commands.assemblies import Action
from contracts.registry.views.reference import PlacePath
from services.governance.consultation.queries import get_consultation, list_answers, list_consultations
from services.governance.small_hearing.queries import get_small_hearing, list_small_hearings
from services.governance.topic.queries import get_topic
from tests.integration.community_reports import reported_decisions
from tests.integration.governance.asking import ask, know_places
from tests.support.voting import now
from tests.unit.governance.builders import an_id, somebody
from tests.unit.governance.neighbours import (
    CLERK,
    COMMITTEE,
    NEIGHBOUR,
    OTHER_COMMITTEE,
    RESIDENT,
    STRANGER,
    admitting,
    raising,
)

IT, DAY = an_id("courtyard"), timedelta(days=1)
WORKER = somebody("worker", "grid_worker", community="c01", grid="c01-g01")
OTHER_WORKER = somebody("other worker", "grid_worker", community="c01", grid="c01-g02")


def path(code: str, tier: str, building: str = "b1") -> tuple[PlacePath]:
    within = ("c01", "c01-g01", building, code)
    return (PlacePath(code=code, tier=tier, name_zh="1号楼", name_en="1", grid="c01-g01", within=within),)


BUILDING = {"places": ("b1",), "found_places": path("b1", "building")}


def send(database: Database, command: type[Any], who: Principal, **fields: Any) -> str:
    key = "consultation_id" if issubclass(command, asks.ConsultationCommand) else "small_hearing_id"
    return str(ask(database, command(command_id=uuid4(), **{key: IT}, **fields), who).get("code", "ok"))


def consult(database: Database, who: Principal = COMMITTEE, **changes: Any) -> str:
    know_places(database)
    given = {"title": "空地做什么用", "options": ("种花", "晾衣"), "closes_at": now(database) + DAY}
    return send(database, asks.OpenConsultation, who, **given | BUILDING | changes)


def say(database: Database, who: Principal, flat: str, option: int | None, building: str = "b1") -> str:
    given = {"option": option, "found_places": path(flat, "household", building)}
    if who.has("resident"):
        return send(database, asks.AnswerConsultation, who, **given)
    return send(database, asks.EnterDoorAnswer, who, household=flat, **given)


def counted(database: Database) -> list[int]:
    found = get_consultation(database, reads.GetConsultation(consultation_id=IT))
    return [*(each.households for each in found.options), found.at_door]


def test_a_household_counts_once_and_its_own_answer_beats_one_from_the_door(database: Database) -> None:
    assert consult(database) == say(database, WORKER, "101", 0) == say(database, CLERK, "102", 0) == "ok"
    assert counted(database) == [2, 0, 2]
    assert say(database, RESIDENT, "101", 1) == "ok"
    assert say(database, WORKER, "101", 0) == "conflict"
    assert counted(database) == [1, 1, 1]

    def seen(who: Principal) -> list[tuple[str, int | None]]:
        found = list_answers(database, who, reads.ListConsultationAnswers(consultation_id=IT))
        return [(each.household, each.option) for each in found.items]

    assert seen(RESIDENT) == [("101", 1)]
    assert seen(COMMITTEE) == seen(WORKER) == [("101", None), ("102", 0)]
    assert seen(NEIGHBOUR) == seen(OTHER_WORKER) == []
    assert say(database, WORKER, "102", None) == "ok"
    assert counted(database) == [0, 1, 0]


def test_only_those_concerned_answer_and_only_until_the_end(database: Database) -> None:
    consult(database)
    assert say(database, RESIDENT, "201", 0, building="b2") == "forbidden"
    assert {say(database, who, "101", 0) for who in (STRANGER, OTHER_WORKER, OTHER_COMMITTEE)} == {
        "forbidden"
    }
    assert say(database, RESIDENT, "101", 2) == "invalid"
    ending = {"title": "空地怎么用", "closes_at": now(database) - DAY, "reason": "都答过了"}
    assert send(database, asks.CorrectConsultation, OTHER_COMMITTEE, **ending) == "forbidden"
    assert send(database, asks.CorrectConsultation, COMMITTEE, **ending) == "ok"
    assert say(database, RESIDENT, "101", 0) == "conflict"
    (found,) = list_consultations(database, reads.ListConsultations(community="c01")).items
    assert (found.state, found.amendments[0].earlier[0]) == ("closed", "空地做什么用")
    assert reported_decisions(database) == {"consultations": 1}
    assert send(database, asks.CancelConsultation, CLERK, reason="选错了楼") == "forbidden"
    assert send(database, asks.CancelConsultation, COMMITTEE, reason="选错了楼") == "ok"
    assert reported_decisions(database) == {}


@pytest.mark.parametrize(
    ("who", "changes", "code"),
    [
        (CLERK, {}, "forbidden"),
        (OTHER_COMMITTEE, {}, "invalid"),
        (COMMITTEE, {"options": ("种花", " 种花")}, "invalid"),
        (COMMITTEE, {"places": ("101",), "found_places": path("101", "household")}, "invalid"),
    ],
)
def test_a_question_is_refused(database: Database, who: Principal, changes: Any, code: str) -> None:
    assert consult(database, who, **changes) == code


def test_a_small_hearing_leads_to_work_and_is_not_the_hearing_of_its_topic(database: Database) -> None:
    know_places(database)
    ask(database, raising(subject="animals"), RESIDENT)
    ask(database, admitting(), COMMITTEE)
    notice, topic, today = {"title": "院里养鸡", "venue": "楼前"}, an_id("topic"), now(database)
    first = notice | BUILDING | {"held_at": today + 2 * DAY, "topic_id": topic}
    assert send(database, asks.AnnounceSmallHearing, COMMITTEE, **first) == "ok"
    work = (Action(grid="c01-g01", category="0306", text="拆除鸡窝"),)
    said = {"attended": 9, "heard": "鸡叫扰民", "actions": work}
    assert send(database, asks.RecordSmallHearing, COMMITTEE, **said) == "too_early"
    moved = notice | {"held_at": now(database), "reason": "日期写错"}
    assert send(database, asks.CorrectSmallHearing, COMMITTEE, **moved) == "ok"
    assert send(database, asks.RecordSmallHearing, OTHER_COMMITTEE, **said) == "forbidden"
    assert send(database, asks.RecordSmallHearing, COMMITTEE, **said) == "ok"
    assert send(database, asks.RecordSmallHearing, COMMITTEE, **said) == "text_too_short"
    assert send(database, asks.RecordSmallHearing, COMMITTEE, **said, reason="漏了一项") == "ok"
    assert send(database, asks.CancelSmallHearing, COMMITTEE, reason="不开了") == "conflict"
    assert (
        send(database, asks.CorrectSmallHearing, COMMITTEE, **moved | {"held_at": today + 2 * DAY})
        == "invalid"
    )
    found = get_small_hearing(database, reads.GetSmallHearing(small_hearing_id=IT))
    assert (found.state, len(found.work), len(found.amendments)) == ("recorded", 2, 2)
    assert reported_decisions(database) == {"hearings": 1, "work_decided": 2}
    assert list_small_hearings(database, reads.ListSmallHearings()).items == (found,)
    assert get_topic(database, reads.GetTopic(topic_id=topic)).hearing_id is None


def test_a_name_that_was_published_by_mistake_is_erased_even_after_a_correction(database: Database) -> None:
    know_places(database)
    notice = {"title": "院里养鸡", "venue": "楼前", "held_at": now(database) + DAY} | BUILDING
    send(database, asks.AnnounceSmallHearing, COMMITTEE, **notice, text="王建国家的鸡")
    consult(database, text="王建国家的鸡")
    hearing = {name: notice[name] for name in ("title", "venue", "held_at")}
    consultation = {"title": "院里养鸡", "closes_at": notice["held_at"]}
    for erase, mentions in ((False, 2), (True, 0)):
        why = {"reason": "误写了姓名", "erase_earlier": erase}
        assert send(database, asks.CorrectSmallHearing, COMMITTEE, **hearing, **why) == "ok"
        assert send(database, asks.CorrectConsultation, COMMITTEE, **consultation, **why) == "ok"
        public = (
            list_small_hearings(database, reads.ListSmallHearings()),
            list_consultations(database, reads.ListConsultations()),
        )
        assert repr(public).count("王建国") == mentions


def test_an_answered_question_can_be_covered_but_not_reworded(database: Database) -> None:
    consult(database, text="王建国提议")
    say(database, RESIDENT, "101", 0)
    same = {"title": "空地做什么用", "text": "王建国提议", "closes_at": now(database), "reason": "更正"}
    for change in ({"title": "空地不做什么"}, {"text": "王建国反对"}, {"text": ""}):
        assert send(database, asks.CorrectConsultation, COMMITTEE, **same | change) == "conflict"
    for change in ({}, {"text": "***提议", "erase_earlier": True}):
        assert send(database, asks.CorrectConsultation, COMMITTEE, **same | change) == "ok"
    assert "王建国" not in repr(list_consultations(database, reads.ListConsultations()))
