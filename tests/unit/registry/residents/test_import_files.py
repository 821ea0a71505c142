"""What the cells of an imported file mean."""

import csv
from datetime import date
from pathlib import Path

import pytest

from chassis.tables.errors import Unreadable
from chassis.tables.reader import Line, read
from chassis.tables.values import (
    normalise_code,
    normalise_id_number,
    normalise_name,
    normalise_number,
    normalise_phone,
    parse_day,
)
from contracts.registry.views.people import ImportKind, Relation
from contracts.row_faults import COLUMNS, REASONS, describe_row_fault, describe_row_faults
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.merged import fill_households
from services.registry.residents.imports.newcomer import parse_newcomer
from services.registry.residents.imports.relations import parse_relation
from tests.unit.registry.neighbours import an_id_number

SERVICE = Path(__file__).parents[4] / "services" / "registry"


def lines(text: str, kind: ImportKind = ImportKind.PERSONS) -> list[Line]:
    return read(text.encode(), LAYOUTS[kind], max_rows=100, max_bytes=10_000).lines


def test_columns_are_known_by_their_headings_in_both_languages() -> None:
    for heading in ("户编码,与户主关系,姓名", "household,relation,name", "户 编 码*,与户主的关系：,名字"):
        (line,) = lines(f"{heading}\nh1,户主,王\n")
        assert (line.number, line.text("household"), line.text("relation")) == (2, "h1", "户主")
        assert line.text("phone") is None


@pytest.mark.parametrize("kind", list(ImportKind))
def test_no_heading_means_two_columns(kind: ImportKind) -> None:
    columns = LAYOUTS[kind].columns
    headings = [heading for name, others in columns.items() for heading in (name, *others)]
    assert len(set(headings)) == len(headings)
    assert all(LAYOUTS[kind].find_column(each) == name for name, others in columns.items() for each in others)


@pytest.mark.parametrize(
    "text",
    [
        "2012-06-01",
        "2012/6/1",
        "2012.6.1",
        "２０１２．６．１",
        "20120601",
        "2012年6月1日",
        "2012 年 6 月 1 日",
        "2012-06-01 00:00:00",
        "2012-06-01T00:00:00",
        "41061",
    ],
)
def test_a_day_is_read_in_the_ways_that_people_write_it(text: str) -> None:
    assert parse_day(text) == date(2012, 6, 1)


@pytest.mark.parametrize("text", ["2012111", "2012-13-01", "", "昨天"])
def test_what_is_no_day_is_none(text: str) -> None:
    assert parse_day(text) is None


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("01/02/2012", "day_or_month"),
        ("12-6-1", "short_year"),
        ("2012年6月", "day_missing"),
        ("2012", "day_missing"),
    ],
)
def test_a_day_that_could_be_another_is_asked_about(text: str, code: str) -> None:
    with pytest.raises(Unreadable) as refusal:
        parse_day(text)
    assert refusal.value.code == code


def test_day_and_month_are_told_apart_where_one_of_them_is_above_twelve() -> None:
    assert parse_day("13/02/2012") == parse_day("2/13/2012") == date(2012, 2, 13)


@pytest.mark.parametrize(
    ("text", "digits"),
    [
        ("138 0000 0001", "13800000001"),
        ("13800000001.0", "13800000001"),
        ("138-0000-0001", "13800000001"),
        ("+8613800000001", "13800000001"),
        ("0086 138 0000 0001", "13800000001"),
        ("86-13800000001", "13800000001"),
        ("１３８００００００01", "13800000001"),
        ("13800861234", "13800861234"),
        ("8613800860086", "13800860086"),
        ("+86-353-2021234", "03532021234"),
        ("(0353) 2021234", "03532021234"),
        ("0353－2021234", "03532021234"),
    ],
)
def test_a_phone_is_its_digits(text: str, digits: str) -> None:
    assert normalise_phone(text) == digits


def test_one_of_several_phones_is_not_guessed() -> None:
    with pytest.raises(Unreadable) as refusal:
        normalise_phone("13800000001/13800000002")
    assert refusal.value.code == "several_phones"


def test_numbers_codes_and_names_are_read_as_typed() -> None:
    assert normalise_id_number("'990303 19700101 901ｘ") == "99030319700101901X"
    assert normalise_code("Ｃ02－g01 ") == "c02-g01"
    assert [normalise_name(each) for each in ("李　明", " 李 明 ", "阿依古丽•买买提", "Mary  Ann Li")] == [
        "李明",
        "李明",
        "阿依古丽·买买提",
        "Mary Ann Li",
    ]
    assert [normalise_number(each) for each in ("1,068.50", "68.25㎡", "68 平方米", "68,25")] == [
        "1068.50",
        "68.25",
        "68",
        "68,25",
    ]


@pytest.mark.parametrize(
    ("words", "relation"),
    [
        ("户主 01 02户主 head", Relation.HEAD),
        ("妻 夫 妻子 丈夫 配偶 10 12.妻", Relation.SPOUSE),
        ("子 女 儿子 女儿 长子 次女 儿媳 20 其它儿子", Relation.CHILD),
        ("父 母 母亲 岳父", Relation.PARENT),
        ("孙子 外孙女", Relation.GRANDCHILD),
        ("奶奶 外公", Relation.GRANDPARENT),
        ("兄 弟弟", Relation.SIBLING),
        ("其他 租客 侄子", Relation.OTHER),
    ],
)
def test_relations_are_known_by_the_words_and_codes_of_household_registers(
    words: str, relation: Relation
) -> None:
    assert {parse_relation(word) for word in words.split()} == {relation}


def test_a_relation_with_several_meanings_is_asked_about_and_an_unknown_one_is_none() -> None:
    with pytest.raises(Unreadable):
        parse_relation("媳妇")
    assert parse_relation("邻居") is None
    assert parse_relation("55号") is None


def test_no_word_names_two_relations() -> None:
    with (SERVICE / "data" / "relations.csv").open(encoding="utf-8") as stream:
        words = [word for row in csv.DictReader(stream) for word in row["words"].split()]
    assert len(set(words)) == len(words)


MERGED = "户编码,与户主关系,姓名\nh1,户主,甲\n,妻,乙\nh2,户主,丙\n,子,丁\n"


def test_households_that_a_merged_cell_named_once_are_filled_in() -> None:
    assert [line.text("household") for line in fill_households(lines(MERGED))] == ["h1", "h1", "h2", "h2"]


@pytest.mark.parametrize("more", ["h2,子,戊\n", ",户主,戊\n", "h3,妻,戊\n"])
def test_a_household_that_may_have_been_forgotten_is_not_filled_in(more: str) -> None:
    found = [line.text("household") for line in fill_households(lines(MERGED + more))]
    assert found[:4] == ["h1", None, "h2", None]


@pytest.mark.parametrize(
    "number", ["1403031970", "140303197001010010", "140303197002300010", an_id_number(date(1970, 1, 1))]
)
def test_an_invalid_number_is_not_also_said_to_differ_from_the_birthday(number: str) -> None:
    faults = Faults()
    (line,) = lines(f"户编码,与户主关系,姓名,身份证号\nh1,户主,王,{number}\n")
    parse_newcomer(line, faults, demo=False, today=date(2026, 3, 1))
    assert [each.column for each in faults.found] == ["id_number"]


def test_every_fault_has_words_that_say_what_to_do() -> None:
    said = "".join(
        path.read_text(encoding="utf-8")
        for folder in (
            "places/calendar",
            "places/reference",
            "residents/imports",
            "residents/imports/addresses",
            "residents/people",
            "../../chassis/tables",
        )
        for path in sorted((SERVICE / folder).glob("*.py"))
    )
    assert [code for code in REASONS if f'"{code}"' not in said] == []
    assert {name for layout in LAYOUTS.values() for name in layout.columns} <= set(COLUMNS)
    assert describe_row_fault("phone", "several_phones", chinese=True) == "电话：有几个号码，请只保留一个"
    assert describe_row_faults({"3.name": "required", "4.area_m2": "?"}, chinese=False) == (
        "row 3, name: is missing; row 4, area: is not right"
    )


def test_a_reason_does_not_continue_the_name_of_its_column_across_the_colon() -> None:
    assert [code for code, text in REASONS.items() if text.zh[0] in "和的" or text.en.startswith("of ")] == []


def test_a_missing_birthday_says_why_it_is_needed() -> None:
    assert "年满18周岁" in describe_row_fault("birthday", "required", chinese=True)
    assert describe_row_fault("name", "required", chinese=True) == "姓名：没有填写"
