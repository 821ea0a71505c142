"""Phone and identity numbers are masked as people type them, and nothing else is."""

import re

import pytest

from chassis.masking import INDEXED_NUMBER, find_phones, mask_numbers
from services.intake.case.access.disclosure import WHOLE, Access, hide_unreadable
from services.intake.search.terms import normalise
from tests.unit.intake.builders import a_case

NUMBERS = [
    "13800000000",
    "138 0000 0000",
    "138-0000-0000",
    "138 - 0000 - 0000",
    "138.0000.0000",
    "138—0000—0000",
    "138\n0000\n0000",
    "1 3 8 0 0 0 0 0 0 0 0",
    "１３８００００００００",
    "１３８－００００　００００",
    "一三八零零零零零零零零",
    "幺三八 〇〇〇〇 〇〇〇〇",
    "86 138 0000 0000",
    "138 0000 000",
    "0353-2000000",
    "010 6000 0000",
    "0353）2000000",
    "2000000",
    "6000 0000",
    "400-000-0000",
    "110101199003070011",
    "11010119900307001X",
    "11010119900307001ｘ",
    "110101 19900307 001X",
    "110101-1990-03-07-0011",
    "1101 0119 9003 0700 11",
    "110101900307001",
]


@pytest.mark.parametrize("number", NUMBERS)
def test_a_number_is_masked_in_a_text_and_cannot_be_searched_for(number: str) -> None:
    text = f"请联系{number}，谢谢"
    assert mask_numbers(text) == "请联系****，谢谢"
    assert re.sub(INDEXED_NUMBER, "", normalise(text)).split() == ["请联系", "谢谢"]


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("张三13800000000一直打不通", "张三****一直打不通"),
        ("12-3-1502 13800000000", "12-3-1502 ****"),
        ("13800000000/13900000000", "****/****"),
        ("13800000000 13900000000 13700000000", "**** **** ****"),
        ("2012-06-18 13800000000", "2012-06-18 ****"),
        ("13800000000 502室", "**** 502室"),
    ],
)
def test_what_stands_beside_a_number_stays(text: str, shown: str) -> None:
    assert mask_numbers(text) == shown


@pytest.mark.parametrize(
    "text",
    [
        "3栋502室，12-3-1502也是",
        "2012-06-18 09:30打过12345和110",
        "2012.6.18起，2010-2012年都这样",
        "欠薪1500000元",
        "上次的编号是140303-20120618-000001",
        "位置113.581234, 37.861234",
        "一二三号楼的101、102、103",
    ],
)
def test_flats_dates_amounts_and_case_numbers_stay(text: str) -> None:
    assert mask_numbers(text) == text


@pytest.mark.parametrize("address", ["长安路288-1502", "238/1502室", "28栋302 1501"])
def test_a_house_number_with_a_flat_is_no_phone_number(address: str) -> None:
    assert mask_numbers(f"{address}，电话2881502，3号楼138 0000 0000") == f"{address}，电话****，3号楼****"


@pytest.mark.parametrize(
    ("text", "phones"),
    [
        ("电话199 0000 0007，下午在家", ["19900000007"]),
        ("+86 １９９００００００07 或 0353-2012345", ["19900000007", "03532012345"]),
        ("5号楼502，2026-03-02 在家，身份证140303199001011234", []),
    ],
)
def test_the_phone_numbers_of_a_text_can_be_dialled(text, phones):
    assert find_phones(text) == phones


def test_a_department_reads_the_account_number_that_redactions_and_neighbours_do_not_get() -> None:
    text = "供热户号30012345，电话2881502"
    seen = hide_unreadable(a_case(text=text), WHOLE._replace(access=Access.MASKED))
    assert (seen.report.text, mask_numbers(text)) == ("供热户号30012345，电话****", "供热户号****，电话****")


def test_an_account_number_does_not_give_an_anonymous_reporter_away() -> None:
    case = a_case(text="供热户号30012345", reporter_id=None)
    assert hide_unreadable(case, WHOLE._replace(access=Access.MASKED)).report.text == "供热户号****"
