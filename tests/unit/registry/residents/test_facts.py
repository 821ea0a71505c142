from datetime import date
from typing import Any

import pytest

from chassis.tables.reader import read
from contracts.registry.views.facts import MAX_CONTACT_NAME_LENGTH, PersonFacts, Sex
from contracts.registry.views.people import ImportKind
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.newcomer import parse_newcomer
from services.registry.residents.imports.screening import screen_residents
from services.registry.residents.people.facts import (
    CARE_NEEDS,
    NO_FACTS,
    decode_facts,
    encode_facts,
    get_known_facts,
)

CONTACT = {"emergency_name": "李强", "emergency_phone": "12000000002"}


def parsed(heading: str, cells: str) -> tuple[dict[str, Any], Faults]:
    content = f"户编码,姓名,出生日期,电话,{heading}\nh1,王小花,1940-01-01,12000000001,{cells}\n".encode()
    table, faults = read(content, LAYOUTS[ImportKind.PERSONS], max_rows=9, max_bytes=999), Faults()
    (line,) = screen_residents(table.lines, table.columns, faults, present_rows=(), demo=True)
    return get_known_facts(
        parse_newcomer(line, faults, demo=True, today=date(2026, 1, 1)).person.facts
    ), faults


@pytest.mark.parametrize(
    ("heading", "cells", "expected", "warns"),
    [
        (
            "性别,户籍类型,居住类型",
            "女,流动人口,租住",
            {"sex": "female", "hukou": "elsewhere", "tenure": "tenant"},
            False,
        ),
        ("是否独居,是否残疾,是否低保", "√,否,", {"lives_alone": True, "has_disability": False}, False),
        ("是否残疾,残疾等级", "是（二级）,肢体二级", {"has_disability": True}, False),
        ("是否低保,是否特困", "否,是", {"on_allowance": True}, False),
        ("是否特困", "否", {}, False),
        ("人员类别", "独居老人、信访人员/低保户", {"lives_alone": True, "on_allowance": True}, True),
        ("人员类别", "非低保、低保边缘户、残疾人家属", {}, True),
        ("人员类别", "低保（已取消）", {}, True),
        ("是否独居", "#N/A", {}, True),
        ("是否独居", "是\n,,,,否", {"lives_alone": True}, False),
        ("紧急联系人", "李强 120-0000-0002", CONTACT, False),
        ("紧急联系人,紧急联系电话", "李强,12000000002（儿子）", CONTACT, False),
        ("紧急联系电话", "停机", {}, True),
        ("紧急联系人,\n,,,,姓名,电话", "李强,12000000002", CONTACT, False),
        ("人员类别,\n,,,,党员,独居", "√,√", {"lives_alone": True}, False),
    ],
)
def test_known_facts_are_read_and_the_rest_only_warns(
    heading: str, cells: str, expected: dict[str, Any], *, warns: bool
) -> None:
    facts, faults = parsed(heading, cells)
    assert (facts, bool(faults.list_warnings()), faults.found) == (expected, warns, [])


def test_a_death_among_the_categories_is_still_noticed() -> None:
    assert parsed("人员类别", "死亡")[1].found


def test_encoded_facts_have_one_length() -> None:
    fullest = PersonFacts(
        sex=Sex.FEMALE,
        emergency_name="𠀀" * MAX_CONTACT_NAME_LENGTH,
        emergency_phone="0" * 20,
        **dict.fromkeys(CARE_NEEDS, True),
    )
    for facts in (fullest, PersonFacts(emergency_name="a|b", lives_alone=False)):
        assert len(encode_facts(facts).encode()) == len(encode_facts(NO_FACTS).encode())
        assert decode_facts(encode_facts(facts)) == facts
