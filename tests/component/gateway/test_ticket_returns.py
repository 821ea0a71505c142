"""How the sheets of different cities say that a ticket is sent back."""

import pytest

from contracts.intake.views.ticket_returns import ReturnOutcome, ReturnStanding
from gateway.tickets.planning import fetch_plan
from tests.component.gateway.test_ticket_sheets import a_case, known, read, text_file  # noqa: F401 - a fixture

NUMBER, TEXT = "DH20260302001", "北门的路灯不亮"


@pytest.fixture
def plan(known):  # noqa: F811
    def fetch(*given, has_ended=True, number=NUMBER):
        standing = ReturnStanding(outcome=ReturnOutcome.REOPENED, has_ended=has_ended)
        known.append(a_case(ticket=number, excerpt=TEXT, state="closed", returns=standing))
        cells = [{"工单编号": NUMBER, "诉求内容": TEXT} | each for each in given]
        headings = list(dict.fromkeys(name for each in cells for name in each))
        table = [headings, *([each.get(name, "") for name in headings] for each in cells)]
        return fetch_plan(read(text_file(table)), with_dangers=False)

    return fetch


@pytest.mark.parametrize(
    ("cells", "reason", "is_explicit"),
    [
        ({"工单状态": "退回重办"}, "", True),
        ({"工单状态": "待办理", "工单类型": "重办件"}, "", True),
        ({"工单类型": "重办单", "转办意见": "仍未修好"}, "仍未修好", True),
        ({"标题": "【重办】夜里太黑"}, "", True),
        ({"是否重办": "是"}, "", True),
        ({"状态": "已退回"}, "", False),
        ({"退回原因": "仍未修好 请联系13912345678"}, "仍未修好 请联系****", False),
        ({"重办次数": "2"}, "", True),
        ({"备注": "退回重办：仍未修好"}, "仍未修好", True),
        ({"诉求内容": f"【重办】{TEXT}"}, "", True),
        ({"诉求内容": f"{TEXT}【退回重办】仍未修好"}, "仍未修好", True),
        ({"工单编号": f"{NUMBER}（重办2）"}, "", True),
        ({"工单编号": f"{NUMBER}-CB1"}, "", True),
        ({"工单编号": f"{NUMBER}-1"}, "", False),
    ],
)
def test_a_return_is_recognised(plan, cells, reason, is_explicit):
    found = plan(cells)
    assert found.tickets[2].number == NUMBER
    assert (found.returns[2].reason, found.returns[2].notice.is_explicit) == (reason, is_explicit)


@pytest.mark.parametrize(
    "cells",
    [
        {},
        *({"工单状态": each} for each in ("办理中", "1", "未退回", "无需重办", "申请退回", "退回市平台")),
        {"工单类型": "办理单", "转办意见": "请及时办理。"},
        {"转办意见": "请及时办理。"},
        {"是否重办": "否", "重办次数": "0", "退回原因": "无"},
        {"工单状态": "办理中", "是否紧急": "是", "是否回访": "是"},
        {"诉求内容": f"{TEXT}，身份证也要重新办理"},
        {"工单编号": f"{NUMBER}-1", "诉求内容": "南门的井盖坏了"},
    ],
)
def test_other_rows_are_no_returns(plan, cells):
    assert plan(cells).returns == {}


def test_a_numbered_part_of_an_open_ticket_is_a_ticket_of_its_own_that_quotes_it(plan):
    found = plan({"工单编号": f"{NUMBER}-2"}, has_ended=False)
    assert (found.returns, found.plan.entries[0].quotes) == ({}, (NUMBER,))


def test_of_a_tickets_rows_the_last_return_counts_and_another_matter_stays_to_be_refused(plan):
    found = plan(
        {}, {"退回原因": "一"}, {"工单编号": f"{NUMBER}-2", "退回原因": "二"}, {"诉求内容": "井盖坏了"}
    )
    assert ([each.number for each in found.sheet.lines], found.returns[4].reason) == ([4, 5], "二")


def test_a_number_that_masking_would_hide_is_still_quoted_also_from_the_same_sheet(plan):
    first = "140303202603020017"
    given = ({"工单编号": first}, {"诉求内容": f"工单{first}没有解决，{NUMBER}也是，电话13912345678"})
    assert [each.quotes for each in plan(*given, number="X").plan.entries] == [(), (first,)]


@pytest.mark.parametrize(
    ("due", "read_as"),
    [
        ("2030/3/8 0:00:00", "2030-03-08 23:59:59"),
        ("2030年3月8日 00:00", "2030-03-08 23:59:59"),
        ("2030/3/8 0:00:01", "2030-03-08 00:00:01"),
        ("2030-03-08T00:00:00+08:00", "2030-03-08 00:00:00"),
    ],
)
def test_a_deadline_with_a_time_of_zero_and_no_zone_means_that_whole_day(plan, due, read_as):
    assert f"{plan({'办理期限': due}).tickets[2].due_at:%F %T}" == read_as
