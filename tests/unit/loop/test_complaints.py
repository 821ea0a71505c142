"""A complaint about staff is held for the centre, never goes to the accused, and holds up no rescue."""

from uuid import uuid4

import pytest

from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.intake.commands.cases import ClassifyCase, CorrectPlace, NameAccused, SplitCase, WithdrawCase
from contracts.intake.commands.corrections import AddText, CorrectCategory
from contracts.intake.views.cases import Channel
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import (
    find_department_disclosure,
    find_disclosure,
    hide_unreadable,
)
from services.intake.case.access.four_eyes import list_verifiers
from services.refusals import DepartmentAccused
from tests.unit.loop.loop import CATEGORY, CLERK, DISPATCHER, GAS, OFFICERS, REPORTER, WORKER, deed
from tests.unit.loop.test_rescues import assert_rescued, reported, running, send

GIFT = "网格员收了别人的礼才给办低保"


@pytest.mark.parametrize(
    ("text", "accuses"),
    [
        (GIFT, True),
        ("投诉社区服务中心窗口的工作人员", True),
        ("办事员态度很差", True),
        ("去服务中心开证明，柜台那个女的冲我嚷", True),
        ("网格员拿了我两瓶酒才肯盖章", True),
        ("已经向网格员投诉过，灯还是不亮", False),
        ("多次投诉到居委会，垃圾没人清", False),
        ("厨房窗口漏水", False),
        ("城管一直不来修路灯", False),
    ],
)
def test_words_that_accuse_staff_hide_a_report_from_its_community(text, accuses):
    loop = reported(text, CATEGORY)
    assert (find_disclosure(WORKER, loop.case) is None, loop.case.is_complaint) == (accuses, accuses)
    assert not (accuses and running(loop))


def test_such_words_do_not_hold_up_urgent_work_whose_address_only_its_department_gets():
    case = reported(GIFT, GAS, address="就在我家楼下").case
    assert case.state == "classified"
    assert [find_disclosure(each, case).exactly for each in (WORKER, CLERK)] == [False, False]
    assert list_verifiers(case) == ("dispatcher",)


def test_an_accusation_that_is_added_later_makes_the_case_confidential():
    loop = reported("路灯不亮", CATEGORY)
    send(loop, AddText, REPORTER, text=GIFT)
    assert hide_unreadable(loop.case, find_disclosure(WORKER, loop.case)).report.additions == ()


def test_no_category_opens_a_declared_complaint_but_a_repair_can_be_split_off():
    loop, repair = reported(GIFT, "0702", complaint=True), uuid4()
    send(loop, NameAccused, DISPATCHER, accused_department="ZJJ")
    with pytest.raises(Invalid, match="made this a complaint"):
        send(loop, ClassifyCase, DISPATCHER, category=CATEGORY)
    send(loop, SplitCase, DISPATCHER, second_id=repair, text="楼前的路灯不亮")
    send(loop, ClassifyCase, DISPATCHER, category="0702")
    with pytest.raises(Invalid, match="made this a complaint"):
        send(loop, CorrectCategory, DISPATCHER, category=CATEGORY, reason="不是投诉")
    loop.case_id = repair
    assert send(loop, ClassifyCase, DISPATCHER, category=CATEGORY).state == "classified"


@pytest.mark.parametrize(("category", "confidential"), [(GAS, True), ("0601", False)])
def test_a_grid_worker_cannot_overwrite_an_address_that_she_cannot_read(category, confidential):
    loop = reported("请来看看", category, confidential=confidential, address="11号楼502")
    with pytest.raises(Forbidden):
        send(loop, CorrectPlace, WORKER, address="小广场", reason="地点写错了")


def test_the_clerk_who_takes_a_complaint_down_cannot_withdraw_it():
    with pytest.raises(NotFound):
        send(reported(GIFT, channel=Channel.COUNTER), WithdrawCase, CLERK)


def test_neither_classifying_nor_redirecting_gives_it_to_the_accused_department():
    loop = reported(GIFT, "0702")
    send(loop, NameAccused, DISPATCHER, accused_department="ZJJ")
    with pytest.raises(DepartmentAccused):
        send(loop, ClassifyCase, DISPATCHER, category="0702", co_handlers=("ZJJ",))
    send(loop, ClassifyCase, DISPATCHER, category="0702")
    loop.walk("recall")
    assert loop.attempt(deed("redirect")).code == "department_accused"


def test_a_dispatcher_can_step_aside_but_cannot_shut_the_inspectors_out():
    loop = reported(GIFT)
    with pytest.raises(Forbidden):
        send(loop, NameAccused, DISPATCHER, accused_role=Role.INSPECTOR)
    send(loop, NameAccused, DISPATCHER, accused_role=Role.DISPATCHER)
    assert (loop.attempt(deed("refuse")).code, loop.deadline().waits_for) == ("not_found", "inspector")


def test_its_danger_reaches_a_rescuer_at_once_with_kind_and_place_alone():
    loop = reported(f"{GIFT}，楼道里有很浓的煤气味", address="5号楼")
    assert_rescued(loop, {GAS})
    send(loop, AddText, REPORTER, text=GIFT)
    (rescue,) = (each for each in loop.cases() if each.danger.rescue_of)
    seen = hide_unreadable(rescue, find_department_disclosure(OFFICERS["ZJJ"], rescue))
    assert (seen.report.text, seen.place.address, seen.split_with) == ("燃气泄漏", "5号楼", ())
    assert GIFT not in str(rescue)
    assert loop.case.state == "reported"
