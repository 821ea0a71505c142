"""How the sheets of categories that districts keep are read, and what is proposed for them."""

from datetime import date

import pytest

from chassis.tables.reader import read
from contracts.categories import Flag, Purpose, Traits
from contracts.procedures import AUDIENCES, Procedure
from contracts.registry.views.category_sheets import CategoryChoice, CategoryChoices
from contracts.vocabulary import Kind, Role, Urgency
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
        ("一级,二级,三级\n甲,乙,丙\n甲,丁,/\n戊,,\n", "K01甲 K01-01乙 K01-01-01丙 K01-02丁 K02戊 K02-01戊"),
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
    ("group", "name", "procedure", "flags"),
    [
        ("设施", "路灯故障", Procedure.REPAIR, ()),
        ("干部作风", "迟到早退", Procedure.COMPLAINT, (Flag.COUNTED_AS_PETITION,)),
        ("民事", "宅基地争议", Procedure.DISPUTE, (Flag.COUNTED_AS_DISPUTE,)),
        ("信访", "重复来信", Procedure.PETITION, (Flag.COUNTED_AS_PETITION,)),
        ("民政", "高龄津贴申请", Procedure.REPAIR, (Flag.PERSONAL,)),
        ("民政", "殡葬服务", Procedure.REPAIR, ()),
    ],
)
def test_names_only_narrow_the_readers(group, name, procedure, flags):
    found = by_name(f"大类,小类\n{group},{name}\n")[name]
    assert (found.traits, found.unassigned) == (Traits(procedure=procedure, flags=flags), True)


def test_a_person_may_give_a_personal_category_back_to_grid_workers():
    found = by_name("大类,小类编号,小类\n甲,5,流浪犬救助\n", items={"5": CategoryChoice(personal=False)})
    assert found["流浪犬救助"].traits == Traits()


def test_a_category_that_is_chosen_for_watch_alarms_is_read_by_grid_workers():
    found = by_name("大类,小类编号,小类\n甲,5,独居老人\n", purposes={Purpose.WATCH_ALARM: "5"})
    assert not found["独居老人"].traits.has(Flag.PERSONAL)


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
    assert shown == [(False, "street"), (False, "DDC"), (True, "street")]
    assert found["工作作风"].traits.procedure is Procedure.COMPLAINT


def test_a_category_that_is_chosen_to_rescue_becomes_urgent():
    found = by_name("大类,小类编号,小类\n甲,5,消防警情\n", purposes={Purpose.FIRE: "5"})["消防警情"]
    assert (found.traits.purposes, found.urgency, found.limit) == ((Purpose.FIRE,), Urgency.URGENT, "2h")
    assert found.lead == "XFD"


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


def test_every_default_changes_no_rescuer_publishes_nothing_and_keeps_private_matters_from_grid_workers():
    alike = (
        "应急,应急救援包",
        "消防,火灾事故调查",
        "燃气,燃气泄漏",
        "照明,路灯故障",
        "民政,低保",
        "纪检,干部作风",
    )
    found = plan(write_list(*alike))
    after = OURS | {each.code: each for each in found.categories}
    own = {each.name_zh: each.traits for each in found.preview.items if each.traits}
    assert {code: after[code] for code, each in OURS.items() if not each.is_group}.items() <= OURS.items()
    assert not any(each.purposes or each.procedure is Procedure.APPLICATION for each in own.values())
    assert not any(each.has(Flag.PUBLISHABLE) or each.has(Flag.OUTAGE) for each in own.values())
    unread = [name for name, each in own.items() if Role.GRID_WORKER not in AUDIENCES[each.audience].reads]
    assert unread == ["低保", "干部作风"]


def test_a_similar_name_under_a_built_in_code_does_not_become_the_rescuer():
    preview = plan("大类编号,大类,小类编号,小类\n04,公共安全,0402,燃气泄漏宣传\n").preview
    assert [each.code for each in preview.purposes if each.purpose is Purpose.GAS_LEAK] == ["S-0402"]


def test_a_built_in_category_is_closed_when_a_person_replaces_it():
    text = "大类,小类编号,小类\n甲,5,低保申请\n甲,6,干部问题\n甲,7,景观灯\n"
    items = {"5": CategoryChoice(resembles="0801"), "7": CategoryChoice(resembles="0202")}
    preview = plan(text, items=items, purposes={Purpose.STAFF_COMPLAINT: "6"}).preview
    assert [each.code for each in preview.closed] == ["0702", "0801"]
    assert [(each.traits.procedure, each.lead) for each in preview.items[1:3]] == [
        (Procedure.APPLICATION, "MZJ"),
        (Procedure.COMPLAINT, "XFJ"),
    ]


def test_closing_the_rest_leaves_every_procedure_a_category():
    found = [each for each in plan(write_list(), close_rest=True).categories if each.valid_to is None]
    assert {each.traits.procedure for each in found if not each.is_group} == set(Procedure)
    assert "盗窃或可疑情况" not in {each.name_zh for each in found}


def test_the_built_in_groups_that_stay_are_gathered_once():
    after = OURS | {each.code: each for each in plan(write_list()).categories}
    tops = {each.name_zh for each in after.values() if each.parent is None and each.valid_to is None}
    assert tops == {"其他事项", *(f"组{number}" for number in range(5))}
    assert all(after[each.code] == each for each in plan(write_list(), after).categories)


def test_a_sheet_says_which_categories_are_answered_in_writing():
    found = plan("大类,小类,办理方式\n甲,乙,书面答复\n甲,丙,现场处置\n").categories
    assert [each.name_zh for each in found if each.traits.has(Flag.WRITTEN)] == ["乙"]
