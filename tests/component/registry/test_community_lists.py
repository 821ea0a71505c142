"""A list of communities and grids gives the same places however a district keeps it."""

import io
from datetime import date

import pytest
from openpyxl import Workbook

from chassis.refusal import Refusal
from contracts.details import format_detail
from contracts.registry.events import Tier
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place
from services.registry.places.reference import communities
from services.registry.places.reference.adding import Tree
from services.registry.places.reference.errors import InvalidReference
from services.registry.places.reference.tables import read_reference_table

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
    ("c01", "东风社区", "城关街道"),
    ("c01-g01", "东风社区第一网格", None),
    ("c01-g02", "东风社区第十二网格", None),
    ("c02", "新华社区", "城关街道"),
    ("c02-g01", "新华社区第一网格", None),
    ("c03", "王家村", "北山镇"),
    ("c03-g01", "王家村河西网格", None),
]
AS_KEPT = """河东区网格划分一览表,,,,,
填报单位：区委政法委,,,,,
序号,所属街道,社区名称,网格名称,编码,网格员电话
1,城关街道办事处,东风社区居委会,一网格,4.10102E+11,13800000001
2,,,东风社区第12网格,4.10102E+11,
,,小计,2,,
序号,所属街道,社区名称,网格名称,编码,网格员电话
3,同上,新　华,０１,,
4,北山镇,王家村村委会,河西,,
合计,,3,4,,
,填表人：张三,,日期：2026年3月2日,,
"""


def merged_workbook():
    book, stream = Workbook(), io.BytesIO()
    rows = [["网格一览表"], ["序号", "街道", "社区", "网格"], [1, "城关", "东风", 1], [2, None, None, 12.0]]
    for row in (*rows, [3, None, "新华", 1], [4, "北山镇", "王家村", "河西"]):
        book.active.append(row)
    for cells in ("A1:D1", "B3:B5", "C3:C4"):
        book.active.merge_cells(cells)
    book.save(stream)
    return stream.getvalue()


VARIANTS = {
    **{each: CLEAN.encode(each) for each in ("utf-8", "utf-8-sig", "gb18030", "utf-16", "utf-16-le")},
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
        return list(communities.build_places(communities.parse_entries(read_reference_table(content)), tree))
    except ReferenceDataError as error:
        raise InvalidReference.from_error(error) from error


def told(places):
    return [(each.code, each.name_zh, each.street) for each in places]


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
def test_a_community_without_a_street_office_does_not_get_the_one_above(content):
    assert [each.street for each in added(content.encode()) if each.name_zh == "直管社区"] == [None]


@pytest.mark.parametrize(
    ("content", "says"),
    [
        ("社区,网格\n,第一网格\n", "第2行：没有填写社区"),
        (CLEAN + "南湖街道,东风社区,3\n", "第6行：“东风社区”在这里属于南湖街道，在第2行却属于城关街道"),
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
    assert communities.list_unused_columns(read_reference_table(content.encode())) == unused
