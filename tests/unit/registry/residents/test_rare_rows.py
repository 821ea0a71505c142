"""Rows of a roster with rare characters and old identity numbers."""

from datetime import date

import pytest

from chassis.tables.cells import Cell
from chassis.tables.reader import Line
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.newcomer import parse_newcomer

# The example of GB 11643-1999, and its old form.
NUMBER, OLD_NUMBER = "11010519491231002X", "110105491231002"


def parsed(name="陈示例", number=NUMBER, *, numeric=False):
    cells = {"household": Cell("h101"), "relation": Cell("户主"), "name": Cell(name)}
    faults = Faults()
    line = Line(2, cells | {"id_number": Cell(number, numeric)})
    person = parse_newcomer(line, faults, demo=False, today=date(2026, 3, 2)).person
    return person, [each.code for each in faults.found]


@pytest.mark.parametrize("name", ["陈\U0003158e", "陈\U0002ebf0", "刘\ue863"], ids=["H", "I", "private use"])
def test_a_name_keeps_its_rare_character(name):
    person, faults = parsed(name)
    assert (person.name, faults) == (name, [])


@pytest.mark.parametrize(
    ("name", "fault"), [("陈?", "character_lost"), ("陈\ufffd明", "character_lost"), ("陈\x1b明", "length")]
)
def test_a_damaged_name_is_pointed_out(name, fault):
    assert parsed(name)[1] == [fault]


@pytest.mark.parametrize("numeric", [False, True])
def test_an_old_identity_number_is_the_same_as_its_present_form(numeric):
    assert parsed(number=OLD_NUMBER, numeric=numeric) == (parsed()[0], [])


@pytest.mark.parametrize("number", [NUMBER[:15], "110105200101010"])
def test_a_number_that_was_cut_off_is_not_taken_for_an_old_one(number):
    assert parsed(number=number)[1] == ["not_an_id_number"]
