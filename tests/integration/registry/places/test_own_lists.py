"""A district's lists of units and communities go in as they are, with its own numbers."""

from uuid import uuid4

import pytest

from contracts.registry.commands.departments import RemoveDepartment
from contracts.registry.commands.reference import DefineDepartment, DefinePlace, LoadReference
from contracts.registry.events import Tier
from contracts.registry.queries.reference import ExportCommunities, ExportReference
from contracts.registry.views.reference import ReferenceKind
from contracts.registry.views.units import UnitChoices
from services.registry.accounts.staffing.directory import Directory
from services.registry.places.organisation.department_names import find_department
from services.registry.places.organisation.names import PlaceNames
from services.registry.places.organisation.repository import list_all_departments, list_places_on
from services.registry.places.reference import handlers, queries
from services.registry.places.reference.progress import iter_without_progress
from tests.integration.registry.staffing import BY_OPERATOR, OPERATOR, do, today

UNITS = """DISPOSE_UNIT_ID,DISPOSE_UNIT_NAME
-,-
0155,住房和建设局
17,区委组织部
21,组织部（河西街道办事处）
944,城建办
946,城建办
30,河西社区
30,河西社区（河西街道办事处）
40,河西街道办事处
"""
COMMUNITIES = """STREET_ID,STREET_NAME,COMMUNITY_ID,COMMUNITY_NAME
-,-,-,-
1,河西街道,0071,柳林社区
1,河西街道,0071,柳林社区
2,河东街道,72,杏花社区
"""


def ask(database, command, **fields):
    return do(database, command(command_id=uuid4(), **fields))


def load(database, text):
    return ask(database, LoadReference, content=text.encode())


def preview(database, text, **fields):
    with database.transaction(BY_OPERATOR) as uow:
        command = LoadReference(command_id=uuid4(), content=text.encode(), **fields)
        return handlers.load_file(command, uow, iter_without_progress).outcome


def departments(database):
    with database.reading() as connection:
        return list_all_departments(connection)


def by_number(database):
    return {each.number: each for each in departments(database) if each.number}


def places(database):
    with database.reading() as connection:
        tiers = (Tier.STREET, Tier.COMMUNITY, Tier.GRID)
        return [
            p for tier in tiers for p in list_places_on(connection, None, parent=None, tier=tier, ended=False)
        ]


def place(database, name):
    (found,) = (each for each in places(database) if each.name_zh == name)
    return found


def test_the_preview_says_what_becomes_of_every_row(staffed):
    assert [
        (each.rows, each.verdict, each.name_zh, each.same_as) for each in preview(staffed, UNITS).units
    ] == [
        ((2,), "skipped", "", None),
        ((3,), "same", "住房和建设局", "住房和城乡建设局"),
        ((4,), "same", "区委组织部", "组织部"),
        ((5,), "new", "组织部（河西街道办事处）", None),
        ((6,), "new", "城建办（944）", None),
        ((7,), "new", "城建办（946）", None),
        ((8, 9), "community", "河西社区（河西街道办事处）", None),
        ((10,), "new", "河西街道办事处", None),
    ]
    assert not by_number(staffed)


def test_units_are_added_once_and_found_by_number_or_any_spelling(staffed):
    before = len(departments(staffed))
    assert len(load(staffed, UNITS)["items"]) == 6
    found = by_number(staffed)
    assert len(departments(staffed)) == before + 4
    assert (found["0155"].code, found["0155"].browser_only, found["944"].browser_only) == ("ZJJ", False, True)
    named = [
        find_department(each, departments(staffed))
        for each in ("0155", "155", "区住建局", "河西社区", "城建办")
    ]
    assert named == [found["0155"], None, found["0155"], None, None]
    ask(staffed, DefineDepartment, code=found["944"].code, on=today(staffed), name_zh="河西城建办")
    assert load(staffed, UNITS)["items"] == []
    table = queries.export_reference(staffed, OPERATOR, ExportReference(kind=ReferenceKind.DEPARTMENT))
    assert load(staffed, table.content)["items"] == []


def test_namesakes_without_numbers_are_told_apart_by_their_streets(staffed):
    sheet = "单位名称,所属街道\n组织部,河西\n组织部,河东\n组织部,\n"
    assert {each["name_zh"] for each in load(staffed, sheet)["items"]} == {
        "组织部（河西街道）",
        "组织部（河东街道）",
    }
    assert load(staffed, sheet)["items"] == []


def test_faulty_rows_are_listed_and_left_out(staffed):
    (added,) = load(staffed, "单位名称\n林业局\n")["items"]
    ask(staffed, RemoveDepartment, code=added["code"], open_orders=0)
    sheet = "单位名称,编号,主管部门\n林业局,1,\n水务局,4.1E+11,\n#REF!,3,\n河西街道办事处,4,没有这个局\n"
    reasons = [each.reason for each in preview(staffed, sheet).units]
    assert reasons == ["removed", "unfit_number", "unfit_name", "unknown_supervisor"]
    assert load(staffed, sheet)["items"] == []


@pytest.mark.parametrize("sheets", [(UNITS, COMMUNITIES), (COMMUNITIES, UNITS)])
def test_a_street_office_has_its_street_whichever_list_comes_first(staffed, sheets):
    for each in sheets:
        load(staffed, each)
    assert by_number(staffed)["40"].remit.places == (place(staffed, "河西街道").code,)


def test_communities_without_grids_get_one_each_and_keep_their_codes(staffed):
    assert len(load(staffed, COMMUNITIES)["items"]) == 8
    assert load(staffed, COMMUNITIES)["items"] == []
    community = place(staffed, "柳林社区")
    assert (community.number, place(staffed, "柳林社区第一网格").parent) == ("0071", community.code)
    load(staffed, "社区,网格,网格编码\n柳林,1,007101\n柳林,2,007102\n")
    ask(staffed, DefinePlace, code=community.code, on=today(staffed), name_zh="柳树社区")
    names = PlaceNames(places(staffed))
    assert [each.name_zh for text in ("0071", "007102", "7102") for each in names.find(text)] == [
        "柳树社区",
        "柳树社区第二网格",
    ]
    for table in (
        queries.export_communities(staffed, OPERATOR, ExportCommunities()),
        queries.export_reference(staffed, OPERATOR, ExportReference(kind=ReferenceKind.PLACE)),
    ):
        assert "007102" in table.content
        assert load(staffed, table.content)["items"] == []


def test_a_number_belongs_to_one_place_or_unit_only(staffed):
    refused = load(staffed, "社区,网格,网格编码\n柳林社区,1,007101\n柳林,2,007101\n")["fields"]
    assert (refused["why"], refused["row"], refused["other"]) == ("number_taken", 3, "柳林社区第一网格")
    load(staffed, UNITS)
    taken = ask(staffed, DefineDepartment, code="CGJ", on=today(staffed), number="0155")
    assert taken["fields"]["why"] == "number_taken"


RENAMED = """单位编号,单位名称
1,市场和食品监管分局
2,环境监测站
3,环境与林业局
4,区住建局
5,环境办（河西街道办事处）
6,河西燃气公司
6,河西燃气公司（河西街道办事处）
"""


def test_departments_that_the_list_lacks_are_shown_rescuers_first_with_a_likely_unit(staffed):
    outcome = preview(staffed, RENAMED)
    unlisted = {each.code: each for each in outcome.unlisted_departments}
    assert (unlisted["SCJ"].dangers, unlisted["SCJ"].likely) == (("lift_rescue",), 2)
    assert (unlisted["STJ"].likely, unlisted["RQS"].likely) == (4, None)
    assert not unlisted.keys() & {"ZJJ", "COM", "SBX"}
    rescues = [bool(each.dangers) for each in unlisted.values()]
    assert rescues == sorted(rescues, reverse=True)
    assert [each.guessed for each in outcome.units] == [None, None, None, "ZJJ", None, None]


def test_a_match_can_be_made_or_taken_back_and_holds_at_the_next_import(staffed):
    units = UnitChoices(same={"SCJ": 2, "ZJJ": None})
    chosen = {each.code: each.chosen for each in preview(staffed, RENAMED, units=units).unlisted_departments}
    assert (chosen["SCJ"], chosen["ZJJ"]) == (2, None)
    ask(staffed, LoadReference, content=RENAMED.encode(), units=units)
    found = by_number(staffed)
    assert (found["1"].code, found["1"].name_zh) == ("SCJ", "市场和食品监管分局")
    assert found["4"].code != "ZJJ"
    assert load(staffed, RENAMED)["items"] == []


@pytest.mark.parametrize("same", [{"SCJ": 99}, {"SCJ": 2, "STJ": 2}, {"NONE": 2}, {"COM": 2}, {"JYJ": None}])
def test_a_choice_that_does_not_fit_the_list_is_refused(staffed, same):
    content = f"{RENAMED},教育局\n".encode()
    assert "'units'" in str(ask(staffed, LoadReference, content=content, units=UnitChoices(same=same)))
    assert not by_number(staffed)


@pytest.mark.parametrize("is_on_record", [True, False])
def test_a_community_in_a_list_of_units_becomes_no_department(staffed, is_on_record):
    sheet = "单位名称\n柳林社区（河西街道办事处）\n杏花社区工作站\n柳林社区卫生服务中心\n"
    if is_on_record:
        load(staffed, COMMUNITIES)
    named = [each.community for each in preview(staffed, sheet).units if each.verdict == "community"]
    assert named == (["柳林社区", "杏花社区"] if is_on_record else [None, None])
    assert [each["name_zh"] for each in load(staffed, sheet)["items"]] == ["柳林社区卫生服务中心"]


def test_other_lists_may_name_a_community_as_the_list_of_units_does(staffed):
    load(staffed, COMMUNITIES)
    unit = "杏花社区工作站（河东街道办事处）"
    assert Directory(places(staffed), []).get_community(unit).name_zh == "杏花社区"
    sheet = f"大类,小类,责任单位\n院落,晾衣绳断了,{unit}\n"
    assert [each.lead for each in preview(staffed, sheet).categories.items if each.lead] == ["COM"]


def test_a_number_with_two_names_gets_that_of_most_rows(staffed):
    sheet = "编号,单位名称\n8,临时借用的单位名称\n8,园林所\n8,园林所\n9,绿化队\n9,绿化队\n9,绿化队（河西）\n"
    assert [(each.name_zh, each.other_names) for each in preview(staffed, sheet).units] == [
        ("园林所", ("临时借用的单位名称",)),
        ("绿化队（河西）", ()),
    ]
