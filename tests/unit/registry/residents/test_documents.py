"""Passports and travel permits in place of identity numbers."""

from datetime import date
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.tables.cells import Cell
from chassis.tables.reader import Line
from contracts.registry.views.people import UNKNOWN_BIRTHDAY, IdKind, Relation
from contracts.row_faults import REASONS
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.newcomer import parse_newcomer
from services.registry.residents.people import masking
from services.registry.residents.people.errors import InvalidPerson
from services.registry.residents.people.person import Person, Resident, check_person, merge_details, move

TODAY = date(2026, 3, 2)
OWNER = Person(
    person_id=uuid4(),
    name="陈示例",
    birthday=UNKNOWN_BIRTHDAY,
    id_number="X00000001",
    id_kind=IdKind.PASSPORT,
)


def parsed(kind, number, *, birthday="1980-01-01", numeric=False, hidden=False):
    texts = {"household": "h101", "relation": "户主", "name": "陈示例", "id_kind": kind, "birthday": birthday}
    cells = {name: Cell(text) for name, text in texts.items() if text} | {"id_number": Cell(number, numeric)}
    faults = Faults()
    person = parse_newcomer(Line(2, cells, hidden=hidden), faults, demo=False, today=TODAY).person
    assert all(each.code in REASONS for each in faults.found)
    return [each.code for each in faults.found] or (person.id_kind, person.id_number)


@pytest.mark.parametrize(
    ("kind", "number", "expected"),
    [
        ("外国护照", "x0000 0001", (IdKind.PASSPORT, "X00000001")),
        ("港澳居民来往内地通行证", "H00000001", (IdKind.HONG_KONG_MACAO_PERMIT, "H00000001")),
        ("回乡证", "M0000000102", (IdKind.HONG_KONG_MACAO_PERMIT, "M0000000102")),
        ("台胞证", "00000001", (IdKind.TAIWAN_PERMIT, "00000001")),
        ("居民身份证", "11010519491231002X", ["differs_from_id_number"]),
        ("", "X00000001", ["not_an_id_number"]),
        ("驾驶证", "X00000001", ["not_a_document"]),
        ("护照", "X1", ["not_a_passport"]),
        ("回乡证", "X00000001", ["not_a_hong_kong_macao_permit"]),
        ("台湾居民来往大陆通行证", "123", ["not_a_taiwan_permit"]),
    ],
)
def test_a_number_is_checked_as_the_document_that_its_row_names(kind, number, expected):
    assert parsed(kind, number) == expected


def test_a_numeric_cell_is_taken_only_if_it_has_lost_no_zero():
    assert parsed("台胞证", "10000001", numeric=True) == (IdKind.TAIWAN_PERMIT, "10000001")
    assert parsed("护照", "10000001", numeric=True) == ["numeric_cell"]


def test_a_resident_with_a_passport_needs_a_birthday():
    assert parsed("护照", "X00000001", birthday="") == ["required"]


def test_a_hidden_row_is_a_faulty_row():
    assert parsed("护照", "X00000001", hidden=True) == ["hidden_row"]


def test_a_mask_hides_most_of_a_short_number():
    assert masking.mask_id_number("H12345678") == "H******78"


def test_a_row_without_a_number_leaves_the_kind_of_document():
    row = Person(person_id=uuid4(), name=OWNER.name, birthday=date(1980, 1, 1))
    assert merge_details(OWNER, row).id_kind is IdKind.PASSPORT


def test_an_owner_without_a_birthday_can_be_corrected_but_not_move_in():
    check_person(replace(OWNER, phone="13800000001"), demo=False, today=TODAY, before=OWNER)
    with pytest.raises(InvalidPerson):
        check_person(OWNER, demo=False, today=TODAY)
    with pytest.raises(InvalidPerson):
        move(Resident(person=OWNER), to="h101", relation=Relation.HEAD, on=TODAY, today=TODAY)
