"""A list of communities and grids gives the same places however a district keeps it."""

import io
from datetime import date

import pytest
from msgspec.structs import replace
from openpyxl import Workbook

from chassis.refusal import Refusal
from contracts.details import format_detail
from contracts.registry.events import Tier
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.names import PlaceNames
from services.registry.places.organisation.place import Place
from services.registry.places.reference import communities
from services.registry.places.reference.adding import Tree
from services.registry.places.reference.errors import InvalidReference
from services.registry.places.reference.listed_places import build_places
from services.registry.places.reference.sheets import read_sheet

TODAY = date(2026, 3, 2)
DISTRICT = Place(
    code="410102",
    tier=Tier.DISTRICT,
    parent=None,
    name_zh="河东区",
    name_en="-",
    fictional=False,
    valid_from=TODAY,
)
CLEAN = """街道,社区,网格
城关街道,东风社区,第一网格
城关街道,东风社区,第十二网格
城关街道,新华社区,第一网格
北山镇,王家村,河西网格
"""
EXPECTED = [
    ("s01", "城关街道", "410102"),
    ("s02", "北山镇", "410102"),
    ("c01", "东风社区", "s01"),
    ("c01-g01", "东风社区第一网格", "c01"),
    ("c01-g02", "东风社区第十二网格", "c01"),
    ("c02", "新华社区", "s01"),
    ("c02-g01", "新华社区第一网格", "c02"),
    ("c03", "王家村", "s02"),
    ("c03-g01", "王家村河西网格", "c03"),
]
OFFICIAL = """县（区）,镇（街道）,村（社区）,统计用区划代码
河东区,城关街道,东风社区居民委员会,410102001001
河东区,城关街道,王村委会,410102001200
河东区,北山镇,王村委会,410102100200
河东区,北山镇,白音嘎查,410102100201
"""
OFFICIAL_VARIANTS = {
    "as published": OFFICIAL,
    "with another county": OFFICIAL + "河西县,北山镇,王村委会,410103100200\n",
    "merged cells": OFFICIAL.replace("河东区,城关街道,王", ",,王").replace("河东区,北山镇,白", ",,白"),
    "other headings": OFFICIAL.replace("镇（街道）,村（社区）,统计用", "乡镇(街道)名称,行政村,行政"),
    "rows of towns": OFFICIAL.replace("河东区,北山镇,王", "河东区,北山镇,,410102100000\n河东区,北山镇,王"),
    "codes as text": OFFICIAL.replace(",4101", ",'4101"),
    "the county's code too": OFFICIAL.replace("县（区）", "县级区划代码").replace("河东区", "410102000000"),
}
AS_KEPT = """河东区网格划分一览表,,,,,
填报单位：区委政法委,,,,,
序号,所属街道,社区名称,网格名称,编码,网格员电话
1,城关街道办事处,东风社区居委会,一网格,4.10102E+11,13800000001
2,,,东风社区第12网格,4.10102E+11,
,,小计,2,,
序号,所属街道,社区名称,网格名称,编码,网格员电话
3,同上,新　华社区,０１,,
4,北山镇,王家村村委会,河西,,
合计,,3,4,,
,填表人：张三,,日期：2026年3月2日,,
"""


def merged_workbook():
    book, stream = Workbook(), io.BytesIO()
    rows = [
        ["网格一览表"],
        ["序号", "街道", "社区", "网格"],
        [1, "城关街道", "东风社区", 1],
        [2, None, None, 12.0],
    ]
    for row in (*rows, [3, None, "新华社区", 1], [4, "北山镇", "王家村", "河西"]):
        book.active.append(row)
    for cells in ("A1:D1", "B3:B5", "C3:C4"):
        book.active.merge_cells(cells)
    book.save(stream)
    return stream.getvalue()


VARIANTS = {
    **{each: CLEAN.encode(each) for each in ("utf-8", "utf-8-sig", "gb18030", "utf-16")},
    **{f"sign {ord(each)}": CLEAN.replace(",", each).encode() for each in ";\t|，"},
    "line ends": CLEAN.replace("\n", "\r\n\r\n").encode(),
    "letter case": CLEAN.replace("街道,社区,网格", "STREET,Community, grid ").encode(),
    "exponents": CLEAN.replace("第十二网格", "1.20E+01").replace("第一网格", "1.0").encode(),
    "one cell": CLEAN.replace("\n城关街道,东风社区,第十二", "、第十二").encode(),
    "a row twice": (CLEAN + "城关街道,东风,1\n").encode(),
    "as kept": AS_KEPT.encode("gb18030"),
}


def added(content, known=(DISTRICT,)):
    tree = Tree({each.code: each for each in known}, TODAY)
    try:
        return list(build_places(list(communities.parse_entries(read_sheet(content).table)), tree))
    except ReferenceDataError as error:
        raise InvalidReference.from_error(error) from error


def told(places):
    return [(each.code, each.name_zh, each.parent) for each in places]


@pytest.mark.parametrize("variant", VARIANTS)
def test_a_variant_gives_the_places_of_the_clean_file(variant):
    assert told(added(VARIANTS[variant])) == EXPECTED


def test_a_workbook_with_merged_cells_gives_them_too():
    assert told(added(merged_workbook())) == EXPECTED


@pytest.mark.parametrize(
    "grid", ["东风路", "A-01", "网格东区", "东风", "0", "120", "第一网格(东)", "二十", "410102001"]
)
def test_a_grid_of_any_name_is_found_again(grid):
    content = f"社区,网格\n东风,{grid}\n".encode()
    first = added(content)
    assert len(first) == 2
    assert added(content, [DISTRICT, *first]) == []
    assert added(communities.format_csv(first).encode(), [DISTRICT, *first]) == []


@pytest.mark.parametrize(
    "content", [CLEAN + ",直管社区,1\n", "街道,社区,网格\n城关街道,东风社区,1\n无,直管社区,1\n"]
)
def test_a_community_without_a_street_does_not_get_the_one_above(content):
    assert [each.parent for each in added(content.encode()) if each.name_zh == "直管社区"] == ["410102"]


@pytest.mark.parametrize("variant", OFFICIAL_VARIANTS)
def test_an_official_list_gives_towns_and_namesakes_with_their_real_names_and_codes(variant):
    content = OFFICIAL_VARIANTS[variant].encode()
    first = added(content)
    assert [(each.name_zh, each.parent, each.number) for each in first if each.tier is not Tier.GRID] == [
        ("城关街道", "410102", "410102001"),
        ("北山镇", "410102", "410102100"),
        ("东风社区", "s01", "410102001001"),
        ("王村", "s01", "410102001200"),
        ("王村", "s02", "410102100200"),
        ("白音嘎查", "s02", "410102100201"),
    ]
    assert added(content, [DISTRICT, *first]) == []
    assert added(communities.format_csv(first).encode(), [DISTRICT, *first]) == []
    assert set(added(communities.format_csv(first).encode())) == set(first)


@pytest.mark.parametrize(
    ("rows", "changed"),
    [
        ("南湖乡,王村,", [("s03", "410102"), ("c05", "s03"), ("c05-g01", "c05")]),
        ("北山镇,东风社区,410102001001", [("c01", "s02")]),
        ("北山镇,直管社区,", [("c09", "s02")]),
        ("北山镇,直管社区,\n无,直管社区,", [("c05", "s02"), ("c05-g01", "c05")]),
    ],
)
def test_a_later_list_moves_a_community_only_by_its_code_or_into_its_first_street(rows, changed):
    direct = replace(DISTRICT, code="c09", tier=Tier.COMMUNITY, parent="410102", name_zh="直管社区")
    grid = replace(direct, code="c09-g01", tier=Tier.GRID, parent="c09")
    known = [DISTRICT, direct, grid, *added(OFFICIAL.encode())]
    found = added(f"街道,社区,社区编码\n{rows}\n".encode(), known)
    assert [(each.code, each.parent) for each in found] == changed


@pytest.mark.parametrize(
    ("content", "says"),
    [
        ("社区,网格\n王村,2\n", "第2行：城关街道、北山镇都有“王村”，请加一列"),
        (
            "街道,社区\n城关街道,王村\n北山镇,东风社区\n",
            "第3行：“东风社区”现在属于城关街道，这里却写在北山镇",
        ),
        ("县,镇,村\n甲县,北山镇,王村\n乙县,南湖乡,王村\n", "列的是甲县、乙县，其中没有河东区"),
    ],
)
def test_a_list_that_leaves_open_which_place_it_means_is_refused(content, says):
    with pytest.raises(Refusal) as refused:
        added(content.encode(), [DISTRICT, *added(OFFICIAL.encode())])
    assert says in format_detail(refused.value.code, refused.value.detail, refused.value.fields, chinese=True)


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("王村", ["c02", "c03"]),
        ("北山镇王村", ["c03"]),
        ("河东区城关街道办事处王村村委会", ["c02"]),
        ("王村（北山镇）", ["c03"]),
        ("北山镇东风社区", []),
    ],
)
def test_a_town_beside_a_name_settles_namesakes(typed, found):
    assert [each.code for each in PlaceNames(added(OFFICIAL.encode())).find_communities(typed)] == found


@pytest.mark.parametrize(
    ("content", "says"),
    [
        ("社区,网格\n,第一网格\n", "第2行：没有填写社区"),
        ("社区,网格\n东风,4.10102E+11\n", "第2行：“4.10102E+11”是丢失了末几位的数字"),
        ("社区,网格\n东?社区,1\n", "第2行：“东?社区”中有生僻字"),
        ("社区,网格\n#NAME?,1\n", "第2行：“#NAME?”是没有得出结果的公式"),
        (f"社区,网格\n{'东' * 51},1\n", "第2行：名称须为1至50个字"),
        ("街道,社区,责任网格\n城关,东风,1\n", "缺少必需的列 (网格)"),
        ("社区,人数\n东风,1\n", "缺少必需的列 (网格)；文件里的列是：社区、人数"),
        ("花名册\n姓名,性别,住址\n王示例,女,东风小区\n", "或编码)；文件里的列是：姓名、性别、住址"),
        ("小区,人数\n东风,1\n", "缺少必需的列 (社区、网格，或编码)"),
    ],
)
def test_a_refusal_says_in_chinese_where_and_why(content, says):
    with pytest.raises(Refusal) as refused:
        added(content.encode())
    assert says in format_detail(refused.value.code, refused.value.detail, refused.value.fields, chinese=True)


def test_a_district_without_a_name_is_told_to_enter_it_first():
    with pytest.raises(Refusal) as refused:
        added(CLEAN.encode(), known=())
    assert "填写区名和行政区划代码" in format_detail(
        refused.value.code, "", refused.value.fields, chinese=True
    )


@pytest.mark.parametrize(
    "content", ["王示例,女,东风社区\n", "姓名,王示例\n", "姓名,王示例,电话,13800000001\n"]
)
def test_a_refusal_does_not_quote_people_as_columns(content):
    with pytest.raises(Refusal) as refused:
        added(content.encode())
    assert "王示例" not in str(refused.value.fields)


@pytest.mark.parametrize(
    ("content", "unused"),
    [
        ("序号,社区,网格,备注\n1,东风,1,\n", ()),
        ("社区,网格,网格编码,网格员\n东风,1,510107001,王示例\n", ("网格员",)),
        ("社区,网格编号,网格名称\n东风,WH-01,河西网格\n", ()),
        ("社区,网格编号,网格名称\n东风,1,河西网格\n新华,1,河东网格\n", ("网格编号",)),
        ("社区,网格,网格编码\n东风,1,4.10102E+11\n", ("网格编码",)),
        ("社区,网格编号\n东风,1\n", ()),
    ],
)
def test_columns_whose_content_is_not_kept_are_named(content, unused):
    assert communities.list_unused_columns(read_sheet(content.encode()).table) == unused
