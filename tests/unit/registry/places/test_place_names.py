"""Communities and grids are found by their names as people type them."""

from datetime import date

import pytest

from contracts.registry.events import Tier
from services.registry.places.organisation.names import PlaceNames
from services.registry.places.organisation.place import Place


def place(code, name):
    parent = code.rpartition("-")[0]
    tier = Tier.GRID if parent else Tier.COMMUNITY
    day = date(2020, 1, 1)
    return Place(
        code=code,
        tier=tier,
        parent=parent or "d",
        name_zh=name,
        name_en=name,
        fictional=False,
        valid_from=day,
    )


NAMES = PlaceNames(
    place(*each)
    for each in {
        "c01": "东风社区",
        "c01-g01": "东风社区第一网格",
        "c01-g02": "东风社区第十二网格",
        "c01-g03": "东风社区河西A网格",
        "c02": "东风二社区",
        "c02-g01": "第1网格",
        "c03": "东风村",
        "c04": "南湾社区（筹）",
        "c04-g01": "南湾第二网格",
        "c04-g02": "南湾社区（筹）第三网格",
        "c05": "北岭社区(东区)",
        "c06": "北岭社区(西区)",
        "c07": "东风社区(筹)",
    }.items()
)


def codes(found):
    return [each.code for each in found]


@pytest.mark.parametrize("typed", ["东风社区", "东风", "东 风", "东风社区居委会", "城关街道东风社区", "C01"])
def test_a_community_is_found_in_any_spelling(typed):
    assert codes(NAMES.find_communities(typed)) == codes(NAMES.find(typed)) == ["c01"]


@pytest.mark.parametrize(
    "typed",
    [
        "第十二网格",
        "十二网格",
        "12",
        "１２",
        "012",
        "12.0",
        "1.2E+01",
        "12号网格",
        "网格12",
        "东风第12网格",
        "c01-g02",
    ],
)
def test_a_grid_is_found_in_its_community_in_any_spelling(typed):
    assert codes(NAMES.find_grids(typed, community="c01")) == ["c01-g02"]
    assert NAMES.find_grids(typed, community="c02") == []


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("一网格", ["c01-g01", "c02-g01"]),
        ("东风社区1网格", ["c01-g01"]),
        ("东风二社区-第一网格", ["c02-g01"]),
        ("河西a", ["c01-g03"]),
        ("西风社区第一网格", []),
        ("", []),
    ],
)
def test_without_its_community_a_grid_may_be_ambiguous(typed, found):
    assert codes(NAMES.find(typed)) == found


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("南湾社区", ["c04"]),
        ("南湾2网格", ["c04-g01"]),
        ("南湾社区(筹)第二网格", ["c04-g01"]),
        ("南湾社区3网格", ["c04-g02"]),
        ("北岭社区", ["c05", "c06"]),
        ("北岭社区（西区）", ["c06"]),
        ("北岭社区(南区)", []),
    ],
)
def test_a_remark_in_brackets_may_be_left_out(typed, found):
    assert codes(NAMES.find(typed)) == found


def test_a_number_names_a_grid_of_a_community_with_a_remark():
    assert codes(NAMES.find_grids("2", community="c04")) == ["c04-g01"]
    assert codes(NAMES.find_grids("3", community="c04")) == ["c04-g02"]
