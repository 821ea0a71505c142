"""A category says what it is, a new meaning inherits nothing, and the district keeps its rescuers."""

from typing import Any
from uuid import uuid4

import pytest
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.refusal import Refusal
from contracts.categories import REQUIRED_PURPOSES, Flag, Purpose, Traits
from contracts.details import format_detail
from contracts.procedures import Procedure
from contracts.registry.commands.departments import AddDepartment, SetDepartmentRemit
from contracts.registry.commands.reference import DefineCategory, LoadReference
from contracts.registry.queries.reference import ListCategories
from contracts.registry.remits import Remit, RemitKind
from contracts.registry.views.reference import ReferenceKind
from contracts.vocabulary import Kind, Urgency
from services.registry.places.organisation import queries
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.repository import list_all_categories, list_all_departments
from services.registry.places.reference import handlers
from services.registry.places.reference.tables import format_csv
from tests.integration.registry.places.test_reference_changes import DAY, TODAY, be_on, change, start
from tests.support.messages import data_of, sent

HEADING = "编码,上级编码,名称,责任部门,类型,紧急程度,时限"
OWN_TREE = (
    f"{HEADING},专门用途\nA,,城市安全,,,,,\n7,A,管线,,,,,\n"
    "SZ-701,7,管道气事故,RQS,事件,紧急,2小时,燃气泄漏救援\n"
)
TASK = {"kind": Kind.EVENT, "department": "CGJ", "urgency": Urgency.NORMAL, "limit": "3wd"}


@pytest.fixture
def district(founded: Database) -> Database:
    be_on(founded, TODAY)
    return founded


def define(database: Database, code: str | None, **fields: Any) -> Any:
    return change(database, DefineCategory(command_id=uuid4(), code=code, **{"on": TODAY, **fields}))


def load(database: Database, text: str) -> Any:
    return change(database, LoadReference(command_id=uuid4(), content=text.encode()))


def read(database: Database) -> dict[str, Category]:
    with database.reading() as connection:
        return {each.code: each for each in list_all_categories(connection)}


def export(database: Database) -> str:
    return format_csv(ReferenceKind.CATEGORY, read(database).values())


def last_event(database: Database, code: str) -> Any:
    return data_of([each for each in sent(database) if each.subject == f"category:{code}"][-1])


def in_chinese(refusal: Refusal) -> str:
    return format_detail(refusal.code, "", refusal.fields, chinese=True)


def test_a_file_brings_three_levels_with_any_codes_and_takes_over_a_purpose(district: Database) -> None:
    load(district, OWN_TREE)
    told = last_event(district, "SZ-701")
    assert (told["groups"], told["traits"]["purposes"]) == (["A", "7"], ["gas_leak"])
    assert last_event(district, "0402")["traits"]["purposes"] == []
    define(district, "0402", closed=True)
    start(district)
    assert [code for code, each in read(district).items() if each.traits.serves(Purpose.GAS_LEAK)] == [
        "SZ-701"
    ]
    assert load(district, export(district)).items == ()


def test_the_other_services_learn_that_a_group_above_a_category_has_moved(district: Database) -> None:
    load(district, OWN_TREE)
    define(district, "7", parent="04")
    assert last_event(district, "SZ-701")["groups"] == ["04", "7"]


def test_a_category_that_becomes_a_group_ends_for_the_other_services(district: Database) -> None:
    define(district, "0202", group=True)
    define(district, None, parent="0202", name_zh="路灯不亮", **TASK)
    assert last_event(district, "0202")["valid_to"] == TODAY.isoformat()
    assert last_event(district, "020201")["groups"] == ["02", "0202"]
    define(district, "0202", group=False, **TASK)
    assert (last_event(district, "0202")["valid_to"], read(district)["020201"].valid_to) == (None, TODAY)


def test_a_rename_keeps_everything(district: Database) -> None:
    before = read(district)
    load(district, "code,zh\n0402,燃气泄漏事故\n")
    define(district, "0201", name_zh="窨井问题", new_meaning=False)
    for code in ("0402", "0201"):
        assert (read(district)[code].traits, read(district)[code].name_en) == (
            before[code].traits,
            before[code].name_en,
        )


@pytest.mark.parametrize("how", ["own file", "edited download", "command"])
def test_a_code_with_an_unrelated_name_inherits_nothing(district: Database, how: str) -> None:
    define(district, "0102", name_en="posters")
    be_on(district, TODAY + DAY)
    if how == "command":
        changed = define(district, "0102", name_zh="疑似贩毒窝点", on=TODAY + DAY)
    else:
        own = f"{HEADING}\n0102,01,疑似贩毒窝点,GAF,E,N,5wd\n"
        edited = export(district).replace("乱张贴小广告", "疑似贩毒窝点")
        (changed,) = load(district, own if how == "own file" else edited).items
    after = read(district)["0102"]
    assert (after.traits, after.name_en, after.small, after.photos) == (
        Traits(meaning=2),
        "疑似贩毒窝点",
        False,
        False,
    )
    assert ("meaning", "1", "2") in [(each.field, each.before, each.after) for each in changed.fields]
    (view,) = (each for each in queries.list_categories(district, ListCategories()) if each.code == "0102")
    assert (view.earlier_names[-1].name_zh, view.earlier_names[-1].meaning) == ("乱张贴小广告", 1)


def test_a_file_that_states_a_new_meaning_gives_it_once(district: Database) -> None:
    text = "编码,名称,改作他用,属性\n0202,路灯故障赔偿,是,按地点名称归并\n"
    load(district, text)
    assert load(district, text).items == ()
    assert read(district)["0202"].traits == Traits(meaning=2, flags=(Flag.GROUPED_BY_NAME,))


def test_a_group_with_a_new_meaning_keeps_only_the_categories_that_the_file_names(district: Database) -> None:
    load(district, f"{HEADING}\n01,,文化旅游,,,,\n0101,01,景区秩序,WTJ,E,N,5wd\n")
    assert [code for code, each in read(district).items() if each.parent == "01" and not each.valid_to] == [
        "0101"
    ]


def test_a_change_planned_for_the_earlier_meaning_does_not_bring_it_back(district: Database) -> None:
    define(district, "0202", on=TODAY + DAY, name_zh="路灯故障报修", flags=(Flag.PUBLISHABLE,))
    define(district, "0202", name_zh="疑似贩毒窝点")
    be_on(district, TODAY + DAY)
    handlers.apply_due(district)
    assert (read(district)["0202"].name_zh, read(district)["0202"].traits) == (
        "疑似贩毒窝点",
        Traits(meaning=2),
    )


@pytest.mark.parametrize("days", [0, 1])
def test_a_new_meaning_leaves_the_remits(district: Database, days: int) -> None:
    company = change(district, AddDepartment(command_id=uuid4(), name_zh="安居物业"))
    remit = Remit(kind=RemitKind.PROPERTY, supervisor="ZJJ", places=("c01",), categories=("0101", "0202"))
    steps = [
        SetDepartmentRemit(command_id=uuid4(), code=company.code, remit=remit),
        DefineCategory(command_id=uuid4(), code="0202", on=TODAY + days * DAY, name_zh="噪声扰民"),
    ]
    for step in reversed(steps) if days else steps:
        change(district, step)
    be_on(district, TODAY + DAY)
    handlers.apply_due(district)
    with district.reading() as connection:
        assert [each.remit.categories for each in list_all_departments(connection) if each.remit] == [
            ("0101",)
        ]


def test_no_required_purpose_can_be_closed_now_or_later(district: Database) -> None:
    for purpose in REQUIRED_PURPOSES:
        (code,) = (code for code, each in read(district).items() if each.traits.serves(purpose))
        with pytest.raises(Refusal, match="choose that purpose for another category"):
            define(district, code, closed=True, on=TODAY + DAY)
        with pytest.raises(Refusal, match="choose that purpose for another category"):
            load(district, f"code,valid_to\n{code},2030-01-01\n")


@pytest.mark.parametrize(
    ("code", "fields", "words"),
    [
        ("0402", {"purposes": ()}, "没有类别负责燃气泄漏救援"),
        ("0402", {"name_zh": "图书馆开放时间"}, "只是改名"),
        ("04", {"name_zh": "文化旅游"}, "没有类别负责燃气泄漏救援、火灾爆炸救援"),
        ("0402", {"urgency": Urgency.NORMAL}, "须选“紧急”"),
        ("0402", {"procedure": Procedure.APPLICATION}, "须选“一般事项”"),
        ("0283", {"purposes": (Purpose.STAFF_COMPLAINT,)}, "须选“投诉工作人员”"),
        ("0702", {"department": "COM"}, "区直部门"),
        ("0801", {"flags": (Flag.PUBLISHABLE,)}, "可选入公开列表"),
        ("0602", {"procedure": Procedure.REPAIR}, "矛盾纠纷"),
        ("0202", {"resembles": "9999"}, "标准类别不存在"),
    ],
)
def test_a_refusal_says_what_to_choose(district: Database, code: str, fields: Any, words: str) -> None:
    with pytest.raises(Refusal) as refused:
        define(district, code, **fields)
    assert words in in_chinese(refused.value)


def test_a_purpose_is_not_given_to_two_categories_or_to_one_that_ends(district: Database) -> None:
    with pytest.raises(Refusal, match="both"):
        load(district, "编码,专门用途\n0401,燃气泄漏救援\n0406,燃气泄漏救援\n")
    define(district, "0401", closed=True, on=TODAY + DAY)
    with pytest.raises(Refusal, match="gas leaks"):
        define(district, "0401", purposes=(Purpose.GAS_LEAK,))


def test_a_district_that_closed_a_rescuer_in_an_earlier_release_can_go_on_and_repair_it(
    district: Database,
) -> None:
    with district.engine.begin() as connection:
        connection.execute(
            sa.text("UPDATE category SET valid_to = '2020-01-01' WHERE code IN ('0402', '0490')")
        )
    define(district, "0101", limit="2wd")
    define(district, "0490", closed=False)
    define(district, "0401", purposes=(Purpose.GAS_LEAK,))
    assert read(district)["0402"].traits.purposes == ()


def test_a_program_that_knows_no_traits_gets_those_of_its_release(district: Database) -> None:
    define(district, "0299", name_zh="充电桩", **TASK)
    define(district, "0799", name_zh="联名信", **TASK)
    define(district, "0298", name_zh="路牌", procedure=Procedure.REPAIR, **TASK)
    define(district, "0202", kind=Kind.DISPUTE)
    assert {code: read(district)[code].traits.flags for code in ("0299", "0799", "0298", "0202")} == {
        "0299": (Flag.PUBLISHABLE, Flag.OUTAGE),
        "0799": (Flag.COUNTED_AS_PETITION,),
        "0298": (),
        "0202": (Flag.COUNTED_AS_DISPUTE,),
    }


def test_a_lost_leading_zero_is_restored_only_where_the_code_is_ours(district: Database) -> None:
    load(
        district,
        f"{HEADING}\n1,,民生,,,,\n101,1,出行,,,,\n10101,101,公交晚点,JTJ,S,N,5wd\n202,2,路灯故障,CGJ,C,N,9wd\n",
    )
    found = read(district)
    assert (found["10101"].parent, found["0101"].name_zh, found["0202"].limit) == (
        "101",
        "暴露垃圾渣土",
        "9wd",
    )


def test_a_new_category_takes_nothing_from_the_first_digits_of_its_code(district: Database) -> None:
    define(district, "0798", parent="02", name_zh="共享单车", **TASK)
    assert read(district)["0798"].traits.procedure is Procedure.REPAIR
    define(district, "0807", name_zh="公交晚点", **TASK)
    assert read(district)["0807"].traits == Traits()
    define(district, "09", name_zh="交通运输", new_meaning=True)
    define(district, "0904", name_zh="公交改线", **TASK)
    assert not read(district)["0904"].traits.has(Flag.CATALOGUE)
    assert read(district)["0904"].traits.procedure is Procedure.REPAIR


def test_a_rename_that_adds_a_private_matter_ends_publicity(district: Database) -> None:
    load(district, "code,zh\n0101,暴露垃圾渣土纠纷\n0203,路面破损与违建\n0202,路灯故障与维修\n")
    public = [each for each in ("0101", "0203", "0202") if read(district)[each].traits.has(Flag.PUBLISHABLE)]
    assert public == ["0202"]


def test_the_new_holder_of_a_purpose_is_told_before_the_former_one_loses_it(district: Database) -> None:
    load(district, OWN_TREE)
    told = [each.subject for each in sent(district) if each.subject in {"category:0402", "category:SZ-701"}]
    assert told[-2:] == ["category:SZ-701", "category:0402"]
