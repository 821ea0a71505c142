"""What the statuses, remarks and untidy cells of a roster mean."""

import pytest

from chassis.tables.reader import read
from contracts.registry.views.people import ImportKind
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.screening import screen_owners, screen_residents

PHONE = "13800000001"


def table_of(cells, kind):
    cells = {"住址": "1-1-101", "姓名": "郝守仁", "身份证号": "1", "面积": "60"} | cells
    content = f"{','.join(cells)}\n{','.join(cells.values())}\n".encode()
    return read(content, LAYOUTS[kind], max_rows=9, max_bytes=999)


def screened(cells, *present_rows):
    table, faults = table_of(cells, ImportKind.PERSONS), Faults()
    [line] = screen_residents(table.lines, table.columns, faults, present_rows=present_rows, demo=False)
    return line, [each.code for each in faults.found], [each.code for each in faults.list_warnings()]


@pytest.mark.parametrize(
    "cells",
    [
        {"人员状态": "死亡"},
        {"状态": "已迁出"},
        {"是否健在": "否"},
        {"是否迁出": "是"},
        {"姓名": "郝守仁（已故）"},
        {"姓名": "郝守仁 已故"},
        {"姓名": "郝守仁(亡)"},
    ],
)
def test_whoever_is_gone_stays_out_even_if_confirmed(cells):
    assert screened(cells, 2)[1] == ["gone"]


@pytest.mark.parametrize(
    "cells",
    [
        {"备注": "去年三月已去世"},
        {"备注": "党员", "备注2": "搬走"},
        {"状态": "配偶已故"},
        {"户籍状态": "迁出"},
        {"迁出日期": "2020.1.1"},
        {"姓名": "郝守仁（配偶已故）"},
        {"关系": "户主（已故）"},
        {"电话": "已去世"},
    ],
)
def test_a_mention_is_a_question_until_it_is_answered(cells):
    assert screened(cells)[1] == ["may_be_gone"]
    line, faults, _ = screened(cells, 2)
    assert (line.text("name"), faults) == ("郝守仁", [])


@pytest.mark.parametrize(
    "cells",
    [
        {"状态": "正常"},
        {"状态": "退休"},
        {"是否死亡": "否"},
        {"是否在职": "否"},
        {"备注": "门铃故障，户口未迁出"},
        {"姓名": "Diedrich"},
        {"状态": "死亡", "死亡日期": "2025-01-01"},
        {"电话": f"{PHONE}（本人）"},
        {"电话": PHONE, "备注": "儿子电话13900000002"},
    ],
)
def test_other_words_raise_nothing(cells):
    assert screened(cells)[1:] == ([], [])


@pytest.mark.parametrize(
    ("cells", "warning"),
    [
        ({"电话": f"{PHONE}（儿子）"}, "phone_of_another"),
        ({"电话（子女）": PHONE}, "phone_of_another"),
        ({"电话": PHONE, "备注": "电话是女儿的"}, "phone_of_another"),
        ({"电话": f"{PHONE}（非本人）"}, "phone_left_out"),
        ({"电话": "停机"}, "phone_left_out"),
        ({"电话": "7071234"}, "phone_left_out"),
        ({"关系": "父子"}, "relation_left_out"),
        ({"关系": "媳妇"}, "relation_left_out"),
    ],
)
def test_an_untidy_cell_is_left_out_with_a_warning(cells, warning):
    line, faults, warnings = screened(cells)
    assert (line.text("phone"), line.text("relation"), faults, warnings) == (None, None, [], [warning])


def test_a_relatives_phone_identifies_nobody():
    assert screened({"身份证号": "", "电话": f"{PHONE}（儿子）"})[1] == ["own_phone_needed"]


@pytest.mark.parametrize(("status", "codes"), [("已故", ["owner_died"]), ("迁出", [])])
def test_only_a_death_keeps_an_owner_out(status, codes):
    table, faults = table_of({"状态": status}, ImportKind.UNITS), Faults()
    list(screen_owners(table.lines, table.columns, faults, present_rows=()))
    assert [each.code for each in faults.found] == codes


def test_a_status_is_read_even_if_its_column_also_fills_a_field():
    table, faults = table_of({"居住状态": "迁出"}, ImportKind.PERSONS), Faults()
    columns = [*table.columns[:-1], table.columns[-1]._replace(name="tenure")]
    list(screen_residents(table.lines, columns, faults, present_rows=(), demo=False))
    assert [each.code for each in faults.found] == ["gone"]
