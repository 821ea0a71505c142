"""How the sheets of categories that districts keep are read, and what is proposed for them."""

from datetime import date

import pytest

from chassis.tables.reader import read
from contracts.categories import Flag, Purpose
from contracts.procedures import Procedure
from contracts.registry.views.category_sheets import CategoryChoice, CategoryChoices
from contracts.vocabulary import Kind, Urgency
from services.registry.places.reference.category_sheets.columns import LAYOUT
from services.registry.places.reference.category_sheets.plan import plan_sheet
from services.registry.places.reference.errors import InvalidReference
from services.registry.places.reference_data import read_template

TEMPLATE = read_template()
OURS = {each.code: each for each in TEMPLATE.categories}


def plan(text, known=OURS, *, can_ask=True, **choices):
    table = read(text.encode(), LAYOUT, max_rows=500, max_bytes=100_000)
    setting = {"known": known, "departments": TEMPLATE.departments, "on": date(2027, 1, 4)}
    return plan_sheet(table, CategoryChoices(**choices), can_ask=can_ask, **setting)


def by_name(text, **choices):
    return {each.name_zh: each for each in plan(text, **choices).preview.items}


@pytest.mark.parametrize(
    ("text", "tree"),
    [
        (
            "大类,中类,小类\n甲,乙,丙\n,,社区丁\n,戊,\n己,,庚\n",
            "K01甲 K01-01乙 K01-01-01丙 K01-01-02社区丁 K01-02戊 K02己 K02-01庚",
        ),
        ("大类,中类,小类\n甲,乙,丙\n甲,乙,丁\n甲,,戊\n", "K01甲 K01-01乙 K01-01-01丙 K01-01-02丁 K01-02戊"),
        (
            "大类代码,大类,小类代码,小类\n21,甲,01,乙\n,同上,02,丙\n22,丁,01,戊\n",
            "21甲 21-01乙 21-02丙 22丁 22-01戊",
        ),
        ('大类代码,大类,小类代码,小类\n21.0,甲,"=""2101""",乙\n', "21甲 2101乙"),
        ("编号,一级,二级\nA1.1,甲,乙\n填表人：某某\n", "K01甲 A1-1乙"),
        (
            "类型,大类代码,大类,小类代码,小类\n部件,31,甲,5,乙\n事件,31,丙,6,丁\n",
            "K01部件 K01-31甲 5乙 K02事件 K02-31丙 6丁",
        ),
        (
            "EVENT_TYPE_ID,EVENT_TYPE_NAME,MAIN_TYPE_ID,MAIN_TYPE_NAME,SUB_TYPE_ID,SUB_TYPE_NAME\n1,甲,2,乙,3,丙\n",
            "1甲 2乙 3丙",
        ),
    ],
)
def test_a_sheet_is_read_as_a_tree_and_gives_the_same_codes_again(text, tree):
    first = plan(text)
    assert " ".join(each.code + each.name_zh for each in first.preview.items) == tree
    after = OURS | {each.code: each for each in first.categories}
    assert all(after[each.code] == each for each in plan(text, after).categories)


def test_a_number_that_two_groups_use_stays_with_the_one_that_has_it():
    rows = [f"50,甲,{number},事{number}" for number in range(500, 520)] + ["60,乙,500,另一件"]
    first = plan("\n".join(["大类编号,大类,小类编号,小类", *rows]))
    assert [each.code for each in first.preview.items if each.number == "500"] == ["500", "60-500"]
    after = OURS | {each.code: each for each in first.categories}
    again = plan("\n".join(["大类编号,大类,小类编号,小类", *reversed(rows)]), after)
    assert all(after[each.code] == each for each in again.categories)


def test_a_number_with_two_names_is_shown_and_can_be_settled():
    text = "大类,小类编号,小类\n甲,5,围挡\n甲,5,围挡破损\n甲,6,灯&#40;杆&#41;\n甲,6,灯(杆)\n"
    found = by_name(text, items={"5": CategoryChoice(name_zh="围挡")})
    assert (found["围挡"].names, found["灯(杆)"].names) == (("围挡", "围挡破损"), ())


@pytest.mark.parametrize(
    ("group", "name", "procedure", "resembles", "is_publishable"),
    [
        ("设施", "路灯不亮", Procedure.REPAIR, "0202", True),
        ("设施", "无人机低飞", Procedure.REPAIR, None, False),
        ("治安", "麻将馆赌博", Procedure.REPAIR, "0505", False),
        ("市容", "涉黄小广告", Procedure.REPAIR, "0102", False),
        ("交通", "公交车晚点", Procedure.REPAIR, "0283", False),
        ("干部作风", "迟到早退", Procedure.COMPLAINT, "0702", False),
        ("其他", "失职渎职", Procedure.COMPLAINT, "0702", False),
        ("民事", "宅基地争议", Procedure.DISPUTE, None, False),
        ("民政", "高龄津贴", Procedure.APPLICATION, "0804", False),
        ("民政", "骗取补贴", Procedure.REPAIR, None, False),
        ("信访", "重复来信", Procedure.PETITION, None, False),
    ],
)
def test_names_give_a_proposal_that_errs_on_the_private_side(
    group, name, procedure, resembles, is_publishable
):
    traits = by_name(f"大类,小类\n{group},{name}\n")[name].traits
    assert (traits.procedure, traits.resembles, traits.has(Flag.PUBLISHABLE)) == (
        procedure,
        resembles,
        is_publishable,
    )


def test_a_choice_for_a_group_yields_to_the_sheet_and_to_a_choice_for_one_row():
    text = "大类编号,大类,小类编号,小类,时限（工作日）\n9,甲,1,乙,2\n,,2,丙,\n,,3,丁,\n"
    items = {"9": CategoryChoice(limit="4wh", kind=Kind.COMPONENT), "3": CategoryChoice(limit="1天")}
    found = by_name(text, items=items)
    assert [(found[each].limit, found[each].kind) for each in "乙丙丁"] == [
        (each, Kind.COMPONENT) for each in ("2wd", "4wh", "1d")
    ]


def test_a_choice_for_a_group_neither_publishes_a_tip_nor_gives_a_complaint_to_the_street():
    text = "大类编号,大类,小类\n9,甲,疑似吸毒\n,,工作作风\n,,围挡破损\n"
    found = by_name(text, items={"9": CategoryChoice(publishable=True, lead="street", resembles="0101")})
    shown = [(each.traits.has(Flag.PUBLISHABLE), each.lead) for each in found.values() if each.traits]
    assert shown == [(False, "street"), (False, "XFJ"), (True, "street")]
    assert found["工作作风"].traits.procedure is Procedure.COMPLAINT


def test_a_category_that_is_chosen_to_rescue_becomes_urgent():
    found = by_name("大类,小类编号,小类\n甲,5,消防警情\n", purposes={Purpose.FIRE: "5"})["消防警情"]
    assert (found.traits.purposes, found.urgency, found.limit) == ((Purpose.FIRE,), Urgency.URGENT, "2h")


def test_a_lead_that_is_not_on_record_is_asked_for_or_refused():
    text = "大类,小类,责任单位\n甲,乙,市容大队\n甲,丙,区城管局、街道办\n"
    preview = plan(text, leads={"市容大队": "ZJJ"}).preview
    assert (preview.unknown_leads, [each.lead for each in preview.items]) == (
        ("市容大队",),
        [None, "ZJJ", "CGJ"],
    )
    with pytest.raises(InvalidReference, match="row 2 names a department"):
        plan(text, can_ask=False)


def write_list(*rows):
    return "\n".join(["大类,小类", *rows, *(f"组{number % 5},事{number}" for number in range(40))])


def test_a_whole_list_closes_only_the_built_in_categories_that_it_replaces():
    assert [each.name_zh for each in plan(write_list("照明,路灯熄灭")).preview.closed] == ["路灯故障"]
    assert plan("大类,小类\n照明,路灯熄灭").preview.closed == ()


def test_closing_the_rest_leaves_every_procedure_a_category():
    found = [each for each in plan(write_list(), close_rest=True).categories if each.valid_to is None]
    assert {each.traits.procedure for each in found if not each.is_group} == set(Procedure)
    assert "盗窃或可疑情况" not in {each.name_zh for each in found}


def test_the_built_in_groups_that_stay_are_gathered_once():
    after = OURS | {each.code: each for each in plan(write_list()).categories}
    tops = {each.name_zh for each in after.values() if each.parent is None and each.valid_to is None}
    assert tops == {"其他事项", *(f"组{number}" for number in range(5))}
    for choices in ({}, {"close_replaced": True}):
        assert all(after[each.code] == each for each in plan(write_list(), after, **choices).categories)


@pytest.mark.parametrize(
    ("group", "name", "lead", "limit"),
    [
        ("生态环保", "厂房噪音", "STJ", "5wd"),
        ("劳动监察", "超时加班", "RSJ", "5wd"),
        ("教育和医疗", "教师补课", "JYJ", "5wd"),
        ("教育和医疗", "排队太久", "DDC", "5wd"),
        ("城管", "供水爆管抢修", "GSS", "24h"),
        ("行政审批", "材料繁多", "XSJ", "5wd"),
    ],
)
def test_a_lead_follows_the_subject_and_a_limit_comes_only_with_its_lead(group, name, lead, limit):
    found = by_name(f"大类,小类\n{group},{name}\n")[name]
    assert (found.lead, found.limit, found.lead_guessed, found.unassigned) == (
        lead,
        limit,
        True,
        lead == "DDC",
    )


@pytest.mark.parametrize(("agreeing", "task"), [(1, ("DDC", "5wd")), (3, ("GAF", "1wd"))])
def test_a_group_passes_on_a_lead_only_if_several_members_agree(agreeing, task):
    rows = [f"甲,{name}" for name in ("停车堵路", "路边乱停车", "夜间停车堵路")[:agreeing]]
    found = by_name("\n".join(["大类,小类", *rows, "甲,乙"]))["乙"]
    assert (found.lead, found.limit) == task


def test_a_lead_that_is_stated_is_no_guess():
    found = by_name("大类,小类,责任单位\n甲,乙,区社会服务管理指导中心\n")["乙"]
    assert (found.lead, found.lead_guessed, found.unassigned) == ("DDC", False, False)


def test_a_sheet_says_which_categories_are_answered_in_writing():
    found = plan("大类,小类,办理方式\n甲,乙,书面答复\n甲,丙,现场处置\n").categories
    assert [each.name_zh for each in found if each.traits.has(Flag.WRITTEN)] == ["乙"]
