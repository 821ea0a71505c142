"""A danger in words that come after a department has answered, or when none has the case."""

from datetime import timedelta
from uuid import uuid4

import pytest
from msgspec.structs import replace

from contracts.intake.commands.corrections import AddText
from contracts.intake.queries import GetTimeline
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.queries.cases import get_timeline
from services.intake.danger.timers import confirm_all_overdue
from tests.integration.intake.case.test_corrections import change, checked, escalated, take, view
from tests.integration.intake.case.test_danger import GAS, listed, saving
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    RESIDENT,
    WORKER,
    a_bad_answer,
    a_check,
    a_merging,
    a_refusal,
    a_reopening,
    answered,
    closed,
    move_clock,
    reported,
)

STILL = "师傅走了以后还是有很浓的煤气味"


def add(intake, case, text=STILL, **fields):
    return take(intake, AddText(command_id=uuid4(), case_id=case.case_id, text=text, **fields), RESIDENT)


def repaired_leak(intake):
    return answered(intake, text=GAS, category="0401")


def refused(intake, **fields):
    return take(intake, a_refusal(reported(intake, category=None, **fields)))


def merged(intake, **main):
    return take(intake, a_merging(reported(intake, category=None), reported(intake, **main)))


def last_detail(intake, case):
    return get_timeline(intake.database, RESIDENT, GetTimeline(case_id=case.case_id)).entries[-1].detail


@pytest.mark.parametrize("way", [repaired_leak, checked, escalated, closed, refused, merged])
def test_a_danger_added_to_a_case_without_an_order_reaches_a_department(intake, way):
    intake.ask((saving("煤气味"), DISPATCHER))
    case = way(intake)
    before = view(intake, case)
    assert add(intake, case).danger is True
    (danger,) = listed(intake)
    assert (danger.text.split()[0], danger.address, danger.grid) == (STILL, before.address, before.grid)
    assert danger.reported_at > before.reported_at
    assert last_detail(intake, case)["danger_id"] == str(danger.case_id)
    move_clock(intake, timedelta(minutes=6))
    confirm_all_overdue(intake.database)
    sent = view(intake, danger, RESIDENT)
    assert (sent.state, sent.mine, sent.split_with) == ("classified", True, (case.case_id,))
    assert view(intake, case).state == before.state


@pytest.mark.parametrize(
    ("way", "objection", "by"), [(checked, a_bad_answer, CLERK), (closed, a_reopening, RESIDENT)]
)
def test_a_danger_in_the_reason_for_sending_a_case_back_is_recognised(intake, way, objection, by):
    sent_back = take(intake, replace(objection(way(intake)), reason=STILL), by)
    assert (sent_back.state, sent_back.danger) == ("classified", True)
    assert [each.text.split()[0] for each in listed(intake)] == [STILL]


@pytest.mark.parametrize(("escalation", "reports"), [(0, 0), (2, 1)])
def test_a_leak_that_is_sent_back_is_reported_again_only_if_it_would_wait_for_the_conference(
    intake, escalation, reports
):
    case = take(intake, a_check(repaired_leak(intake)), WORKER)
    if escalation:
        change(intake, "UPDATE cases SET escalation = 2")
    take(intake, a_bad_answer(case), CLERK)
    assert len(view(intake, case).split_with) == reports


def test_a_danger_that_is_being_dealt_with_is_not_reported_again(intake):
    case, duplicate = answered(intake), merged(intake, text=GAS, category="0401")
    add(intake, case, "地上的土还没有清走")
    assert view(intake, case).split_with == ()
    for each in (case, case, duplicate):
        add(intake, each)
    assert [len(view(intake, each).split_with) for each in (case, duplicate)] == [1, 0]


def test_any_objection_to_a_repaired_leak_is_a_leak_at_the_place_given_before(intake):
    case = repaired_leak(intake)
    take(intake, AddText(command_id=uuid4(), case_id=case.case_id, text="电话问明：在502门口"), DISPATCHER)
    assert listed(intake) == ()
    add(intake, case, "还没修好")
    (danger,) = listed(intake)
    assert (danger.rule, danger.text) == ("燃气泄漏", f"还没修好\n原上报：{GAS}\n电话问明：在502门口")


@pytest.mark.parametrize(
    ("text", "kinds", "address"),
    [(GAS, [], "5号楼"), (GAS, [MediaKind.SOUND], ""), ("楼道的灯不亮了", [], "")],
)
def test_a_typed_place_becomes_the_address_of_a_danger(intake, text, kinds, address):
    case = reported(intake, text=text, address="")
    files = tuple(Evidence(media_id=uuid4(), sha256="ef" * 32, kind=each) for each in kinds)
    add(intake, case, "具体位置：5号楼", evidence=files)
    assert view(intake, case).address == address


def test_the_longest_words_leave_no_room_for_the_first_report(intake):
    text = STILL.ljust(MAX_TEXT_LENGTH, "啊")
    add(intake, repaired_leak(intake), text)
    assert [each.text for each in listed(intake)] == [text]


def test_the_new_report_keeps_the_secrecy_and_has_only_the_new_files(intake):
    photo = Evidence(media_id=uuid4(), sha256="ef" * 32, kind=MediaKind.PHOTO)
    add(intake, refused(intake, confidential=True), evidence=(photo,))
    (danger,) = listed(intake)
    assert view(intake, danger, DISPATCHER).evidence == (photo,)
    assert STILL not in view(intake, danger, WORKER).text


def test_a_guest_beyond_the_limit_reaches_no_department_by_adding_words(intake):
    case = refused(intake)
    change(intake, "UPDATE cases SET beyond_limit = true")
    add(intake, case)
    assert [(each.beyond_limit, each.confirms_at) for each in listed(intake)] == [(True, None)]
