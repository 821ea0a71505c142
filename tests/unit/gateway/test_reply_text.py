"""The frame of a reply to the city, and the warnings before it leaves."""

from datetime import date
from timeit import repeat
from uuid import uuid4

import pytest
from msgspec.structs import replace

from contracts.intake.views.hotline import TicketCase
from contracts.registry.views.district import DistrictPhone, DistrictView, ReplyFrame
from gateway.tickets.reply_text import compose, find_warnings

PHONES = (DistrictPhone(label="值班电话", number="0353-2021234"),)
DISTRICT = DistrictView(code="140303", name_zh="矿区", name_en="", phones=PHONES, emblem=None)


def write(finding, district=DISTRICT, **changes):
    empty = dict.fromkeys(("due_at", "lead", "refusal", "closed_at", "score"))
    usual = {"ticket": "A1", "number": "N1", "state": "closed", "headline": "路灯不亮，请尽快修"}
    ticket = TicketCase(case_id=uuid4(), handled_as=uuid4(), excerpt="", **empty | usual | changes)
    return compose(ticket, finding, district, date(2026, 3, 2))


def warn(text, district=DISTRICT):
    return {each.kind.value: list(each.words) for each in find_warnings(text, district)}


def test_the_usual_frame_has_the_districts_name_and_phone_and_not_the_citys_remarks():
    assert write("已更换灯泡。", headline="****反映路灯\n不亮\n【备注】此人多次来电").splitlines() == [
        "尊敬的市民，您好！",
        "您反映的问题：路灯 不亮。",
        "办理情况：已更换灯泡。",
        "感谢您的关心和支持。如有疑问，请致电0353-2021234。",
        "矿区",
        "2026年3月2日",
    ]


def test_a_districts_own_frame_is_used_and_raises_no_warning_itself():
    frame = ReplyFrame(greeting="", found="结果：", contact="我们将回访。联系人王芳，", phone="13900000001")
    district = replace(DISTRICT, reply_frame=frame)
    text = write("已更换灯泡。", district)
    assert text.splitlines()[1:3] == ["结果：已更换灯泡。", "我们将回访。联系人王芳，13900000001。"]
    assert (warn(text, district), warn(write("", district), district)) == ({}, {"no_finding": []})


def test_a_refusal_and_the_hotlines_own_answer_become_sentences():
    assert "办理情况：该事项不属本区，本区不予受理。" in write("不予受理：不属本区", refusal="other_district")
    assert "办理情况：周六上午可以办。" in write("热线答复：周六上午可以办")


@pytest.mark.parametrize("caller", ["****（****）", "****(电话：****)", "（****，****）"])
def test_brackets_that_held_only_the_caller_are_dropped(caller):
    assert "问题：井盖（东侧）破损。" in write("已更换。", headline=f"市民{caller}反映井盖（东侧）破损")


def test_the_reason_for_a_withdrawal_stays_out_of_the_letter():
    text = write("撤回：点错了，重复件。", state="cancelled")
    assert (text.splitlines()[2], warn(text)) == ("办理情况：该工单已撤回。", {})


@pytest.mark.parametrize("secret", ["confidential", "withheld"])
def test_a_confidential_ticket_is_not_quoted(secret):
    assert "路灯" not in write("已处理", **{secret: True})


@pytest.mark.parametrize(
    ("finding", "warnings"),
    [
        ("", {"no_finding": []}),
        ("该问题已处理完毕。", {"no_finding": []}),
        ("已转交城管局，将尽快处理。", {"promise": ["已转交城管局", "将尽快处理"]}),
        ("经了解情况属实，将于3日内处理完毕。", {"promise": ["将于3日内处理完毕"]}),
        ("已核实，已将问题反馈给物业。", {"promise": ["已将问题反馈给物业"]}),
        ("已将垃圾清走，后续将加强巡查。", {}),
        ("已通知物业并已修复。", {}),
        ("工作人员将井盖更换完毕。", {}),
        ("经核实，该处有审批手续，不属违建。", {}),
        ("已劝导车主张建国挪车，李女士表示满意。", {"name": ["车主张建国", "李女士"]}),
        ("已清理居民张贴的广告，商户周边已打扫。", {}),
        ("XX路的问题已于X月X日修好。", {"blank": ["XX", "X月", "X日"]}),
        ("已于___月（ ）日清走，【填写处理情况】。", {"blank": ["___", "（ ）", "【填写处理情况】"]}),
        ("X302县道已补好3×4米的坑（已填写记录）。", {}),
        ("已修复，可打139 0000 0002。", {"number": ["13900000002"]}),
        ("已更换，灯杆编号20481234，可打0353-2021234。", {}),
    ],
)
def test_a_reply_is_doubted_if_it_is_empty_only_promises_or_names_somebody(finding, warnings):
    assert warn(write(finding)) == warnings


def test_a_reply_that_was_rewritten_without_the_frame_is_still_checked():
    assert warn("我们会尽快处理") == {"promise": ["我们会尽快处理"]}


@pytest.mark.parametrize(
    "stuck", ["已", "将", "了", "X", "×", "1", "1 ", "（", " ", "年 ", "{", "王", "处理", "\n"]
)
def test_checking_a_reply_takes_linear_time(stuck):
    def measure(times):
        return min(repeat(lambda: warn(f"（{stuck * times}a"), number=1, repeat=5))

    assert measure(8_000) < 30 * measure(800)
