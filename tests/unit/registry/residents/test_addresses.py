"""Rosters name homes by address, in many spellings."""

from collections.abc import Iterable
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from chassis.tables.errors import InvalidFile
from chassis.tables.reader import read
from contracts.registry.events import Tier
from contracts.registry.views.people import ImportKind
from contracts.row_faults import REASONS
from services.registry.places.organisation.place import Place, check_tree
from services.registry.residents.imports.addresses.areas import Areas
from services.registry.residents.imports.addresses.directory import Directory, Site
from services.registry.residents.imports.addresses.placing import Written, resolve_homes
from services.registry.residents.imports.addresses.preview import preview_new_places
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.plan import fill_lines

TODAY = date(2026, 6, 1)
HOME = "幸福小区3号楼2单元101"
SITES = [
    Site(code, tier, parent, name, name, TODAY)
    for code, tier, parent, name in (
        ("990101", "district", "", "河东区"),
        ("c1", "community", "990101", "示例社区"),
        ("c1-g1", "grid", "c1", "第一网格"),
        ("c2", "community", "990101", "东风社区"),
        ("c2-g1", "grid", "c2", "东风第一网格"),
        ("c2-g2", "grid", "c2", "东风第二网格"),
        ("c3", "community", "990101", "新建社区"),
        ("b3", "building", "c2-g1", "幸福小区3号楼"),
        ("b3-d2", "doorway", "b3", "二单元"),
        ("b3-d2-h101", "household", "b3-d2", "101室"),
    )
]


def places_of(sites: Iterable[Site]) -> list[Place]:
    return [
        Place(
            code=code,
            tier=Tier(tier),
            parent=parent or None,
            name_zh=zh,
            name_en=en,
            valid_from=since,
            fictional=False,
        )
        for code, tier, parent, zh, en, since, _ in sites
    ]


def a_directory(*more: Site) -> Directory:
    sites = [*SITES, *more]
    return Directory(Areas(places_of(SITES)), sites, [each.code for each in sites], today=TODAY)


def placed(text: str, directory: Directory | None = None, community: str | None = None) -> list[str]:
    """Return for each row of a table the name of its home, or its fault."""
    directory, faults = directory or a_directory(), Faults()
    heading, *rows = text.split("\n")
    content = "\n".join([f"姓名,{heading}", *(f"某人,{row}" for row in rows)]).encode()
    table = read(content, LAYOUTS[ImportKind.PERSONS], max_rows=100, max_bytes=10**6)
    written = {
        line.number: Written._make(line.text(name) or "" for name in Written._fields)
        for line in fill_lines(table, ImportKind.PERSONS)
    }
    homes = resolve_homes(written, directory, faults, community=community)
    assert all(each.code in REASONS for each in faults.found)
    said = {each.row: f"{each.column}.{each.code}" for each in faults.found}
    return [said.get(row) or directory.sites[homes[row]].name_zh for row in written]


@pytest.mark.parametrize(
    "table",
    [
        *(
            f"住址\n{each}"
            for each in (
                HOME,
                "幸福小区三栋二单元一零一室",
                "幸福3幢2门101号",
                "幸福小区3#2-101",
                "幸福小区3#楼2单元1层101",
                "幸福小区 ３－２－１０１",
                "幸福小区03栋02单元0101",
                "幸福小区3号2单元101",
                "某省某市河东区朝阳街道东风社区幸福小区3号楼2单元101(租住)",
                "3-2-101",
            )
        ),
        f"地址\n{HOME}",
        f"地址,现住址\n别处1-1-1,{HOME}",
        "小区,楼,单元,门牌\n幸福小区,3,2,101",
        "小区,楼,单元,门牌\n幸福小区,3.0,2.0,101.0",
        "小区,楼号,单元,房号\n幸福,三号楼,二单元,3-2-101",
        "小区,楼栋,门牌\n幸福小区,3#,2-101",
        "楼栋,单元,楼层,门牌\n幸福小区3号楼,2,1,101",
        "小区,住址\n幸福小区,3-2-101",
        "住址,门牌\n幸福小区3号楼2单元,101",
        f"住址,门牌\n{HOME},101",
        f"社区,网格,住址\n东风社区居委会,1,{HOME}",
    ],
)
def test_every_spelling_finds_the_home_on_record(table: str) -> None:
    directory = a_directory()
    assert (placed(table, directory), directory.added) == (["101室"], [])


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("阳光花园十二栋一单元1203", "阳光花园12号楼1单元1203"),
        ("阳光花园二期A座1203", "阳光花园二期A座1203"),
        ("八一小区3-1号楼东单元五楼西户", "八一小区3-1号楼东单元5层西"),
        ("八一小区3-2-5-1", "八一小区3号楼2单元5-1"),
        ("8-101", "示例社区8号楼101"),
        ("河边平房三排5号", "河边平房3排5号"),
        ("平房12", "示例社区平房12号"),
        ("建设路12号", "建设路12号"),
        ("建设路12号院2单元301", "建设路12号2单元301"),
        ("建设路12号3栋2单元301", "建设路12号3号楼2单元301"),
        ("红星大厦2单元5楼501", "红星大厦2单元501号"),
        ("阳光花园3栋附1号2单元101", "阳光花园3号楼附1号2单元101"),
        ("阳光花园3号楼附1号楼101", "阳光花园3号楼附1号楼101"),
        ("阳光花园3栋附1号", "阳光花园3号楼附1"),
        ("阳光花园3栋1单元101号附1号", "阳光花园3号楼1单元101附1"),
        ("建设路12号附1号", "建设路12号附1号"),
        ("阳光花园3栋1单元负一楼2号", "阳光花园3号楼1单元负1层2"),
        ("阳光花园3栋1单元地下1层101室", "阳光花园3号楼1单元负1层101"),
        ("阳光花园3栋1单元B2层02", "阳光花园3号楼1单元负2层2"),
        ("阳光花园3栋1单元半地下3号", "阳光花园3号楼1单元半地下3"),
        ("阳光花园3栋1单元地下室", "阳光花园3号楼1单元地下室"),
        ("阳光花园3栋1单元阁楼", "阳光花园3号楼1单元阁楼"),
    ],
)
def test_a_new_home_is_added_once(written: str, name: str) -> None:
    first = a_directory()
    assert placed(f"住址\n{written}\n{name}", first, "c1") == [name, name]
    assert [each.tier for each in first.added] == ["building", "doorway", "household"]
    check_tree(places_of(first.sites.values()))
    again = a_directory(*first.added)
    assert (placed(f"住址\n{written}", again, "c1"), again.added) == ([name], [])


WORDS = (
    "幸福 小区 平房 路 3 12 101 三 十 A 东 号楼 栋 # - 单元 排 层 楼 号 室 院 示例社区 河东区 (旧) "
    "附 附1号 负 地下 B1 阁楼"
)


@given(st.lists(st.sampled_from(WORDS.split()), min_size=1, max_size=8).map("".join))
def test_whatever_adds_a_home_finds_it_the_next_time(written: str) -> None:
    first = a_directory()
    (name,) = placed(f"住址\n{written}", first, "c1")
    again = a_directory(*first.added)
    assert (placed(f"住址\n{written}", again, "c1"), again.added) == ([name], [])


@pytest.mark.parametrize(
    ("row", "fault"),
    [
        ("西风,,甲小区1-1-101", "community.no_such_community"),
        (",,甲小区1-1-101", "community.community_needed"),
        (",1,甲小区1-1-101", "community.community_needed"),
        ("东风,,甲小区1-1-101", "grid.grid_needed"),
        ("新建,,甲小区1-1-101", "grid.no_grids"),
        ("东风,第九网格,甲小区1-1-101", "grid.no_such_grid"),
        (f"东风,第二网格,{HOME}", "grid.building_elsewhere"),
        ("东风,,幸福小区3号楼101", "home.doorway_missing"),
        ("东风,,幸福小区3号楼2单元", "home.flat_missing"),
        ("示例,,幸福小区101", "home.building_missing"),
        ("示例,,2单元101", "home.building_missing"),
        ("示例,,在外打工", "home.not_an_address"),
        ("示例,,2003/2/1", "home.address_is_a_date"),
        ("示例,,?福小区1-1-101", "home.character_lost"),
        (f"示例,,{'1-' * 5000}", "home.length"),
        ("示例,,", "home.required"),
    ],
    ids=lambda each: each[:30],
)
def test_what_is_unclear_is_named_and_never_guessed(row: str, fault: str) -> None:
    assert placed(f"社区,网格,住址\n{row}") == [fault]


def test_a_number_that_two_estates_have_is_ambiguous_whatever_the_order() -> None:
    assert (
        placed("网格,住址\n无,3-2-101\n2,甲小区3-2-101\n2,甲小区3-2-102", community="c2")[0]
        == "home.several_buildings"
    )


def test_a_clerk_adds_nothing_to_another_community() -> None:
    assert placed("住址\n东风社区甲小区1-1-101", community="c1") == ["community.another_community"]


def test_nothing_is_added_to_a_grid_that_closes() -> None:
    directory = a_directory(SITES[2]._replace(closes=True))
    assert placed("住址\n甲小区1-1-101", directory, "c1") == ["home.place_closes"]


def test_flats_of_the_same_number_on_two_floors_are_two_homes() -> None:
    assert placed("楼,楼层,门牌\n甲1栋,1,01\n甲1栋,2,01", community="c1") == ["甲1号楼1层1", "甲1号楼2层1"]


def test_merged_cells_and_ditto_marks_count_for_the_rows_below() -> None:
    table = "社区,小区,楼,单元,门牌\n示例,甲,1,1,101\n,,,,\n,,,,\n,,,,102\n,,,2,101\n,,2,,101\n,同上,〃,,102"
    homes = [*["1号楼1单元101"] * 3, "1号楼1单元102", "1号楼2单元101", "2号楼101", "2号楼102"]
    assert placed(table) == [f"甲{each}" for each in homes]


@pytest.mark.parametrize("rows", ["户主,甲1-101\n户主,", "户主,甲1-101\n妻,甲1-101\n子,"])
def test_an_address_that_may_have_been_forgotten_is_not_filled_in(rows: str) -> None:
    assert placed(f"关系,住址\n{rows}", community="c1")[-1] == "home.required"


def test_the_parts_of_an_address_may_stand_below_one_heading() -> None:
    content = "姓名,家庭住址,,\n,小区,楼,门牌\n某人,甲,1,101".encode()
    table = read(content, LAYOUTS[ImportKind.PERSONS], max_rows=9, max_bytes=999)
    assert [each.name for each in table.columns] == ["name", "estate", "building", "flat"]


def test_a_roster_without_homes_is_told_which_columns_would_do() -> None:
    with pytest.raises(InvalidFile) as refusal:
        placed("户籍地址\n某处")
    assert refusal.value.fields["columns"] == "住址/门牌/户编码"


def test_a_misspelt_estate_resembles_the_one_that_differs_in_one_character() -> None:
    directory, estates = a_directory(), ("镜湖小区", "镜湖小区", "镜湖公馆", "镜湖公馆", "镜湖工馆")
    rows = [f"1,{estate}{number}-1-101" for number, estate in enumerate(estates, start=1)]
    placed("\n".join(["网格,住址", *rows]), directory, "c2")
    found = preview_new_places(directory)
    assert found is not None
    assert {each.name: each.resembles for each in found.items}["镜湖工馆5号楼"] == "镜湖公馆"


@pytest.mark.parametrize(
    ("right", "written", "is_similar"),
    [
        ("镜湖小区", "静湖小区", True),
        ("康乐里", "康东里", True),
        ("新华家园", "欣华家园", True),
        ("四矿小区", "四旷小区", True),
        ("镜湖小区", "镜湖小去", True),
        ("东苑", "西苑", False),
        ("一矿小区", "四矿小区", False),
        ("镜湖小区", "湖滨小区", False),
    ],
)
def test_one_wrong_character_is_noticed_in_any_name(right: str, written: str, *, is_similar: bool) -> None:
    directory = a_directory()
    placed(f"网格,住址\n1,{written}1-1-101\n1,{right}1-1-102\n1,{right}1-1-103", directory, "c2")
    found = preview_new_places(directory)
    assert found is not None
    assert [each.resembles for each in found.items] == [right if is_similar else None, None]


def test_the_preview_points_out_names_that_may_be_misspelt() -> None:
    directory = a_directory()
    estates = ("阳光花园", "阳光花园", "阳光花圆", "幸福花园", "和平东区", "和平西区")
    rows = [f"1,{estate}{number}-1-101" for number, estate in enumerate(estates, start=1)]
    placed("\n".join(["网格,住址", *rows, "1,幸福小区3-2-102"]), directory, "c2")
    found = preview_new_places(directory)
    assert found is not None
    assert (found.buildings, found.doorways, found.homes) == (6, 6, 7)
    assert [(each.name, each.is_new, each.resembles) for each in found.items[:3]] == [
        ("阳光花圆3号楼", True, "阳光花园"),
        ("幸福花园4号楼", True, "幸福小区"),
        ("幸福小区3号楼", False, None),
    ]
