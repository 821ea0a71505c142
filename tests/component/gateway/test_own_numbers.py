"""The city's files name categories, units and grids by the district's own numbers, and so do the replies."""

from datetime import date

import pytest
from msgspec.structs import replace

from contracts.categories import Traits
from contracts.registry.views.reference import CategoryView, DepartmentView, EarlierName, PlaceView
from gateway.place_names import PlaceNames
from gateway.tickets import workbook
from gateway.tickets.labels import CodeFinder, build_labels
from tests.component.gateway.test_ticket_sheets import a_case


def a_place(code, parent, name, number):
    tier, days = "grid" if parent else "community", {"valid_from": date.min, "valid_to": None}
    return PlaceView(
        code=code,
        tier=tier,
        parent=parent,
        name_zh=name,
        name_en=name,
        fictional=False,
        number=number,
        **days,
    )


def a_category(code, parent, name):
    task = dict.fromkeys(("kind", "department", "urgency", "limit"))
    return CategoryView(code=code, parent=parent, name_zh=name, name_en=name, small=False, **task)


PLACES = [
    a_place("c01", None, "柳林社区", "71"),
    a_place("c01-g01", "c01", "柳林社区第一网格", "007101"),
    a_place("c02", None, "杏花社区", "72"),
    a_place("c02-g01", "c02", "杏花社区第一网格", "007201"),
    a_place("c02-g02", "c02", "杏花社区第二网格", "71"),
]
CATEGORIES = [a_category("5", None, "市容"), a_category("51", "5", "照明"), a_category("0101", "51", "路灯")]
DEPARTMENTS = [DepartmentView(code="ZJJ", name_zh="建设局", name_en="-", former="区住建局", number="0155")]


@pytest.mark.parametrize(
    ("place", "grid"),
    [
        ("007201", "c02-g01"),
        ("7201", None),
        ("柳林社区", "c01"),
        ("杏花", "c02"),
        ("72", "c02"),
        ("71", None),
    ],
)
def test_a_ticket_is_placed_by_the_code_or_name_in_its_column(place, grid):
    assert PlaceNames(PLACES).read_cell(place) == grid


def test_a_number_is_taken_whole_and_never_padded():
    categories, departments = CodeFinder(CATEGORIES), CodeFinder(DEPARTMENTS)
    assert [categories.find([each]) for each in ("0101", "101", "路灯")] == ["0101", None, "0101"]
    assert [departments.find([each]) for each in ("0155", "155", "区住建局")] == ["ZJJ", None, "ZJJ"]


def test_a_reply_has_the_districts_numbers_and_all_levels_of_the_category():
    ticket = a_case(lead="ZJJ", category="0101", grid="c01-g01")
    cells = workbook.format_result(ticket, build_labels(CATEGORIES, DEPARTMENTS, PLACES), result="")
    assert dict(zip(workbook.HEADINGS, cells, strict=False)).items() >= {
        ("区类别编码", "0101"),
        ("区类别", "市容/照明/路灯"),
        ("区承办部门编号", "0155"),
        ("区网格编码", "007101"),
    }


@pytest.mark.parametrize(("meaning", "name"), [(1, "井盖缺失"), (2, "0101"), (3, "市容/照明/路灯")])
def test_a_reply_names_the_category_in_the_meaning_that_the_case_got(meaning, name):
    earlier = [
        EarlierName(until=date.min, name_zh=each, name_en="", meaning=1) for each in ("井盖", "井盖缺失")
    ]
    redefined = replace(CATEGORIES[2], traits=Traits(meaning=3), earlier_names=tuple(earlier))
    labels = build_labels([*CATEGORIES[:2], redefined], DEPARTMENTS, PLACES)
    cells = workbook.format_result(a_case(category="0101", meaning=meaning), labels, result="")
    assert cells[workbook.HEADINGS.index("区类别")] == name
