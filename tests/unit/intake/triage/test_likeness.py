from datetime import timedelta

import pytest

from contracts.vocabulary import Point
from services.distance import compute_bounding_box, measure_distance_m
from services.intake.case.model.case import Case, copy_fields
from services.intake.search.similarity import LATELY, DraftReport, OpenCase, find_best_matches
from services.intake.search.wording import Rarity, TextComparer
from tests.unit.intake.builders import LAMP_POST, NOW, a_case, an_id

SAME_WORDS = "路灯不亮，晚上走路很黑"


def beside(metres: float) -> Point:
    return Point(
        longitude_deg=LAMP_POST.longitude_deg, latitude_deg=LAMP_POST.latitude_deg + metres / 111_195
    )


def numbers(cases: list[Case], sketch: DraftReport) -> list[str]:
    compared = [OpenCase(**copy_fields(each, OpenCase._fields)) for each in cases]
    return [
        each.case.number
        for each in find_best_matches(compared, sketch, comparer=TextComparer(Rarity()), now=NOW, limit=5)
    ]


@pytest.mark.parametrize(
    ("sketch", "may_be"),
    [
        (DraftReport("0202", beside(40)), True),
        (DraftReport("0202", beside(299)), True),
        (DraftReport("0202", beside(301)), False),
        (DraftReport("0202", None, "c01-g01"), True),
        (DraftReport("0202", None, "c01-g02"), False),
        (DraftReport("0202"), False),
        (DraftReport("0101", beside(40)), False),
        (DraftReport("0101", beside(40), None, SAME_WORDS), True),
        (DraftReport("0101", beside(40), None, "楼道口堆了很多垃圾"), False),
        (DraftReport(None, beside(40), None, SAME_WORDS), True),
        (DraftReport(None, beside(40)), True),
    ],
)
def test_the_same_is_near_and_of_the_same_category_or_in_similar_words(
    sketch: DraftReport,
    may_be: bool,  # noqa: FBT001
) -> None:
    assert numbers([a_case()], sketch) == ([a_case().number] if may_be else [])


def test_the_likeliest_comes_first_and_five_are_enough() -> None:
    others = [a_case(number=f"far {n}", point=beside(250), case_id=an_id(f"{n}")) for n in range(5)]
    near = a_case(number="near", point=beside(10))
    old = a_case(number="old", point=beside(10), reported_at=NOW - LATELY + timedelta(days=1))
    other_words = a_case(number="other words", point=beside(10), text="小区南门的井盖坏了")
    found = numbers([*others, other_words, old, near], DraftReport("0202", beside(0), None, SAME_WORDS))
    assert found[:3] == ["near", "old", "other words"]
    assert len(found) == 5


def test_a_square_holds_every_point_so_near() -> None:
    west, east, south, north = compute_bounding_box(LAMP_POST, 300)
    middle = {"longitude_deg": LAMP_POST.longitude_deg, "latitude_deg": LAMP_POST.latitude_deg}
    for edge in (
        {"longitude_deg": west},
        {"longitude_deg": east},
        {"latitude_deg": south},
        {"latitude_deg": north},
    ):
        assert measure_distance_m(LAMP_POST, Point(**(middle | edge))) == pytest.approx(300, rel=1e-3)


@pytest.mark.parametrize(
    ("one", "other", "alike"),
    [
        ("四矿小区3号楼水管爆了", "四矿小区3号楼健身器材松动", False),
        ("金色阳光三栋水管爆了", "金色阳光三栋电梯停运", False),
        ("井盖松动，希望有关部门尽快处理", "有人养鸡，希望有关部门尽快处理", False),
        ("四矿小区水管爆了，满地是水", "桃河小区水管爆了", False),
        ("四矿小区3号楼水管爆了", "东门水管爆了，满地是水", True),
        ("四矿小区3号楼水管爆了", "四矿小区5号楼前的自来水管爆裂", True),
        ("四矿小区路灯坏了", "路灯不亮", True),
    ],
)
def test_calls_are_alike_by_their_matter_in_an_empty_district(one: str, other: str, *, alike: bool) -> None:
    assert bool(TextComparer(Rarity()).measure_likeness(one, other)) is alike


def test_coordinates_outweigh_different_names_of_a_place() -> None:
    case = a_case(text="四矿小区水管爆了，满地是水")
    assert numbers([case], DraftReport(None, beside(40), None, "桃北路水管爆了")) == [case.number]


def test_the_same_building_is_the_better_match() -> None:
    likeness = TextComparer(Rarity()).measure_likeness
    assert likeness("3号楼停水", "3号楼停水") > likeness("3号楼停水", "5号楼停水") > 0


def test_everyday_words_count_for_little_but_those_of_one_flood_keep_their_weight() -> None:
    everyday = [["网格员巡查发现杂物"]] * 600
    likeness = TextComparer(Rarity([*everyday, ["水管爆了"] * 400])).measure_likeness
    assert not likeness("网格员巡查发现井盖松动", "网格员巡查发现有人养鸡")
    assert likeness("水管爆了，满地是水", "自来水管爆了")


def test_letters_need_to_share_less_than_calls() -> None:
    one = (
        "河边那家搅拌站每天半夜开工，机器轰鸣，孩子整晚睡不着觉，白天上课打瞌睡。"
        "老人血压也升高了，找厂方交涉过三回，负责人总是推说订单太紧，至今不肯调整生产时间。"
    )
    other = (
        "自从去年搬来，家里就不敢开窗，搅拌站扬起的粉尘落满阳台，晾的衣服全是灰。"
        "运料罐车半夜还排着长队按喇叭，想知道它是否通过环评，能不能迁到远离住宅的地方。"
    )
    unrelated = "".join(map(chr, range(ord("一"), ord("一") + 3000)))
    letters = [unrelated[start : start + 150] for start in range(0, 3000, 150)]
    assert TextComparer(Rarity([letters] * 30)).measure_likeness(one, other)
    assert not TextComparer(Rarity()).measure_likeness(one, other)
