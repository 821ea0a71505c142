"""A confirmed danger has a rescuer whatever its category, and a dismissed one has none."""

from datetime import timedelta
from uuid import uuid4

import pytest

from chassis.refusal import Forbidden
from contracts.intake.commands.cases import CorrectPlace, ReportCase
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.danger import StateDanger
from contracts.intake.views.cases import Channel
from contracts.vocabulary import Kind, Urgency
from services.dispatch.work_order.repository import Orders
from services.registry.places import reference_data
from tests.unit.loop.loop import (
    CATEGORY,
    CLERK,
    DISPATCHER,
    GAS,
    GRID,
    NEIGHBOUR,
    PIPES,
    REPORTER,
    WORKER,
    Loop,
    deed,
    somebody,
)

CATEGORIES = {each.code: each for each in reference_data.read().categories if each.urgency}
HOTLINE = somebody("hotline", "hotline")
SPEAKERS = {
    Channel.APP: REPORTER,
    Channel.WEB: REPORTER,
    Channel.COUNTER: CLERK,
    Channel.PHONE: CLERK,
    Channel.HOTLINE: HOTLINE,
    Channel.DOOR: WORKER,
}
RESCUES = {"0490", "0491", "0590"}
POISONED, DESCRIBED = "我爸一氧化碳中毒，已经昏迷了", "我爸歪在椅子上怎么摇都不睁眼"
LETTER = "小区的绿化带无人修剪，希望有关部门核实处理。" * 8 + "楼道里有煤气味。"


def send(loop, kind, by, **fields):
    command = kind(command_id=uuid4(), case_id=loop.case_id, **fields)
    receipt = loop.services["intake"].carry_out(command, by, now=loop.now)
    loop.drain()
    return receipt


def reported(text, category=None, channel=Channel.APP, **fields):
    loop = Loop()
    for each in map(CATEGORIES.get, {category or "0490", *RESCUES}):
        loop.define(each.code, each.department, Urgency(each.urgency), each.limit, Kind(each.kind))
    report = {"grid": GRID, "text": text, "occurred_at": loop.now, "channel": channel, "category": category}
    send(loop, ReportCase, SPEAKERS[channel], **report, **fields)
    return loop


def running(loop):
    loop.drain()
    return {
        each.category: each for each in loop.services["dispatch"].tables[Orders].values() if each.is_running
    }


def assert_rescued(loop, among=RESCUES):
    (order,) = (each for code, each in running(loop).items() if code in among)
    assert order.danger
    assert order.parties[0].term.due_at <= loop.now + timedelta(hours=2)


@pytest.mark.parametrize("category", [None, *CATEGORIES])
@pytest.mark.parametrize("by_timer", [False, True])
def test_a_danger_of_any_category_and_channel_has_a_rescuer_until_it_is_dismissed(category, by_timer):
    for channel in set(Channel) - {Channel.MEETING}:
        loop = reported(POISONED, category, channel)
        loop.wait(minutes=6) if by_timer else loop.walk("confirm the danger")
        assert_rescued(loop)
        # An accusation waits for the centre.
        repair = {category} - RESCUES - {None, "0702"}
        assert set(running(loop)) - RESCUES == repair
        loop.walk("dismiss the danger")
        assert {code: each.danger for code, each in running(loop).items()} == dict.fromkeys(repair, False)
        loop.walk("confirm the danger")
        assert_rescued(loop)


@pytest.mark.parametrize("dismissed", [0, 1])
def test_a_signed_repair_is_untouched_and_either_case_calls_a_signed_rescuer_off(dismissed):
    loop = Loop()
    loop.walk("report", "classify", "CGJ signs")
    before = loop.order
    loop.walk("smell gas", "confirm the danger")
    ids = loop.case_id, loop.case.danger.rescue_id
    loop.case_id = ids[1]
    loop.walk("ZJJ signs")
    loop.case_id = ids[dismissed]
    loop.walk("dismiss the danger")
    assert [(each.id, each.parties) for each in running(loop).values()] == [(before.id, before.parties)]
    assert [(each.state, each.danger.is_active) for each in loop.cases()] == [
        ("in_progress", False),
        ("merged", False),
    ]


@pytest.mark.parametrize("way", [("classify",), ("confirm the danger", f"correct to {PIPES}")])
def test_no_choice_of_category_leaves_a_confirmed_danger_without_a_rescuer(way):
    loop = reported(POISONED)
    loop.walk(*way)
    assert_rescued(loop)
    loop.case_id = loop.case.danger.rescue_id
    assert loop.attempt(deed(f"correct to {PIPES}")).code == "invalid"
    loop.walk(f"correct to {GAS}")
    assert_rescued(loop, {GAS})


@pytest.mark.parametrize("way", [(), ("classify", f"correct to {GAS}", "ZJJ signs")])
def test_a_rescue_has_two_hours_even_if_its_category_has_days(way):
    loop = Loop()
    loop.define(GAS, "ZJJ", Urgency.NORMAL, "5wd")
    loop.walk("report", *way, "smell gas", "confirm the danger")
    assert_rescued(loop, {GAS})


def test_the_rescuer_gets_later_words_and_a_corrected_place():
    loop = reported(POISONED, "0303")
    loop.walk("confirm the danger")
    send(loop, AddText, REPORTER, text="钥匙在门垫下面")
    send(loop, CorrectPlace, DISPATCHER, address="5号楼201", reason="电话核实")
    assert [(each.report.later_words, each.place.address) for each in loop.cases()] == [
        (("钥匙在门垫下面",), "5号楼201")
    ] * 2


def test_a_new_danger_after_the_rescue_gets_a_new_rescuer_while_the_repair_goes_on():
    loop = Loop()
    loop.walk("report", "classify", "smell gas", "confirm the danger")
    repair, loop.case_id = loop.case_id, loop.case.danger.rescue_id
    loop.walk("ZJJ signs", "ZJJ completes")
    loop.case_id = repair
    loop.walk("smell gas")
    loop.wait(minutes=6)
    assert_rescued(loop, {GAS})


@pytest.mark.parametrize(("text", "minutes"), [(DESCRIBED, 5), (LETTER, 15)])
def test_silence_confirms_a_possible_danger_and_until_then_its_repair_is_ordinary(text, minutes):
    loop = reported(text, "0303")
    loop.wait(minutes=minutes)
    assert not loop.case.certain
    assert {code: each.danger for code, each in running(loop).items()} == {"0303": False}
    loop.wait(seconds=1)
    assert_rescued(loop, {*RESCUES, GAS})


@pytest.mark.parametrize("later", [(StateDanger, {"in_danger": True}), (AddText, {"text": POISONED})])
def test_no_stops_only_the_timer_and_a_yes_or_worse_news_starts_it_again(later):
    loop = reported(DESCRIBED)
    send(loop, StateDanger, REPORTER, in_danger=False)
    loop.wait(hours=1)
    assert (running(loop), loop.case.danger.is_active, loop.case.danger_denied) == ({}, True, True)
    assert send(loop, later[0], REPORTER, **later[1]).certain
    loop.wait(minutes=6)
    assert_rescued(loop)


def test_nobody_talks_a_certain_danger_down_and_only_who_reported_answers():
    loop = reported(POISONED, channel=Channel.HOTLINE, caller=uuid4(), confidential=True)
    assert send(loop, StateDanger, HOTLINE, in_danger=False).certain
    for other in (NEIGHBOUR, WORKER, CLERK):
        with pytest.raises(Forbidden):
            send(loop, StateDanger, other, in_danger=False)
    loop.wait(minutes=6)
    assert_rescued(loop)


def test_classifying_a_possible_danger_as_a_repair_neither_confirms_nor_loses_it():
    loop = reported(DESCRIBED)
    loop.walk("classify")
    assert set(running(loop)) == {CATEGORY}
    loop.wait(minutes=6)
    assert_rescued(loop)


def test_a_certain_danger_is_not_merged_into_a_possible_one():
    loop = reported(DESCRIBED)
    loop.case_id, loop.master_id = loop.master_id, loop.case_id
    loop.walk("report", "smell gas")
    assert loop.attempt(deed("merge")).code == "danger_would_be_lost"
