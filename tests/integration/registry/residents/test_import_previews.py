"""The preview of a roster shows its people and changes, and asks about what is probably wrong."""

import io
from collections.abc import Sequence
from uuid import UUID

import pytest
import sqlalchemy as sa
from openpyxl import Workbook
from openpyxl.styles import Font

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.registry.queries.imports import GetImport
from contracts.registry.views.import_previews import PreviewList, PreviewRow
from contracts.registry.views.imports import ImportView
from contracts.registry.views.people import ImportKind
from contracts.tables import TableChoice
from services.registry.residents.imports.background import get_import
from services.registry.residents.imports.excerpts import erase_mentions
from tests.integration.registry.residents.test_import_jobs import result
from tests.integration.registry.residents.test_imports import CLERK, WIFE, a_csv
from tests.integration.registry.residents.test_rosters import ASK, OPERATOR, imported
from tests.support.messages import rows

NAMES = ("王小花", "李建国", "赵秀兰", "孙有财", "周桂英")
HEADING = ("网格", "住址", "姓名", "出生日期", "电话")


def home(number: int) -> str:
    return f"示例里1号楼1单元{101 + number}"


def phone(number: int) -> str:
    return f"1200000{number:04}"


def roster(phones: Sequence[int]) -> bytes:
    return a_csv(HEADING, *((1, home(at), NAMES[at], "1950-03-02", phone(n)) for at, n in enumerate(phones)))


def workbook(*table: Sequence[object], struck: Sequence[str] = (), merged: Sequence[str] = ()) -> bytes:
    book = Workbook()
    sheet = book.worksheets[0]
    for row in table:
        sheet.append(row)
    for cell in struck:
        sheet[cell].font = Font(strike=True)
    for cells in merged:
        sheet.merge_cells(cells)
    book.save(file := io.BytesIO())
    return file.getvalue()


def checked(database: Database, content: bytes, **terms: object) -> ImportView:
    return imported(database, content, CLERK, choice=ASK, dry_run=True, skip_faulty=True, **terms)


def listed(database: Database, job: ImportView, shown: str = "all", offset: int = 0) -> Sequence[PreviewRow]:
    query = GetImport(import_id=UUID(str(job.import_id)), rows=PreviewList(shown), offset=offset)
    page = get_import(database, CLERK, query).preview
    assert page is not None
    return page.items


def column(database: Database, job: ImportView, field: str) -> list[str | None]:
    return [each.values.get(field) for each in listed(database, job)]


def asked(job: ImportView) -> dict[str, list[int]]:
    return {each.code: [item.row for item in each.items] for each in job.doubts}


def test_rows_are_shown_masked_as_they_were_understood_and_are_stored_encrypted(founded: Database) -> None:
    heading = ("网格", "现住小区", "门牌地址", "业主名称", "关系", "身份证号", "出生日期", "电话", "低保")
    content = a_csv(heading, (1, "示例里", "1-1-101", "王小花", "夫妻", "未办理", "1950.3.2", phone(1), "是"))
    (row,) = listed(founded, checked(founded, content))
    assert (row.outcome, row.notes) == ("new", ())
    assert row.values == {
        "name": "王*",
        "home": home(0),
        "relation": "spouse",
        "birthday": "1950",
        "phone": "120****0001",
        "on_allowance": "true",
    }
    ((stored,),) = rows(founded, "SELECT excerpts FROM import_job")
    assert "王".encode() not in bytes(stored)


def test_every_faulty_row_is_on_a_page(founded: Database) -> None:
    people = [(1, home(at), f"王{at}", "不记得" if at else "1950-03-02", "") for at in range(121)]
    job = checked(founded, a_csv(HEADING, *people))
    assert job.preview is not None
    assert job.preview.totals == {"all": 121, "changed": 0, "faulty": 120, "warned": 0}
    pages = [each for offset in (0, 50, 100) for each in listed(founded, job, "faulty", offset)]
    assert [each.row for each in pages] == list(range(3, 123))
    assert (pages[-1].values["name"], pages[-1].quotes) == ("王120", {"birthday": "不记得"})


def test_a_correction_is_shown_from_what_to_what_until_its_person_is_deleted(founded: Database) -> None:
    imported(founded, roster([0, 1]), CLERK)
    job = checked(founded, roster([0, 7]), correct=True)
    assert [each.outcome for each in listed(founded, job)] == ["known", "corrected"]
    ((change,),) = (each.changes for each in listed(founded, job, "changed"))
    assert (change.field, change.before, change.after) == ("phone", "120****0001", "120****0007")
    with founded.engine.begin() as connection:
        erase_mentions(connection, ["李建国"])
    assert [each.row for each in listed(founded, job)] == [2]


def test_a_sale_is_shown_with_the_owners_before_and_after(founded: Database) -> None:
    heading = ("网格", "门牌地址", "建筑面积", "业主名称", "身份证号", "产权单位", "取得日期")
    first = a_csv(heading, (1, home(0), 60, "王小花", WIFE, "", "1999-01-01"))
    imported(founded, first, CLERK, kind=ImportKind.UNITS)
    second = a_csv(heading, (1, home(0), 60, "", "", "甲公司", "2005-01-01"))
    (row,) = listed(founded, checked(founded, second, kind=ImportKind.UNITS), "changed")
    assert [(each.before, each.after) for each in row.changes] == [("王*", "甲公司")]


def test_a_deleted_buyers_name_leaves_the_row_of_the_other_buyer(founded: Database) -> None:
    heading = ("网格", "门牌地址", "建筑面积", "业主名称", "身份证号", "产权单位", "取得日期")
    first = a_csv(heading, (1, home(0), 60, "", "", "甲公司", "1999-01-01"))
    imported(founded, first, CLERK, kind=ImportKind.UNITS)
    buyers = [(1, home(0), 60, *each, "2005-01-01") for each in (("王小花", WIFE, ""), ("", "", "乙公司"))]
    job = checked(founded, a_csv(heading, *buyers), kind=ImportKind.UNITS)
    assert "王小花" in str(listed(founded, job)[1])
    with founded.engine.begin() as connection:
        erase_mentions(connection, ["王小花"])
    assert "王小花" not in str(listed(founded, job))


def a_resident(number: int, allowance: str) -> bytes:
    heading = ("网格", "住址", "姓名", "身份证号", "电话", "是否低保")
    return a_csv(heading, ("c02-g01", home(0), "王小花", WIFE, phone(number), allowance))


def test_a_preview_that_shows_a_care_need_on_record_is_in_the_access_log(founded: Database) -> None:
    log = "SELECT revealed_to, fields, cardinality(person_ids) FROM list_reveal"
    imported(founded, a_resident(1, "是"), CLERK)
    checked(founded, a_resident(2, ""), correct=True)
    assert rows(founded, log) == []
    ((change,),) = (
        each.changes for each in listed(founded, checked(founded, a_resident(1, "否"), correct=True))
    )
    assert (change.field, change.before) == ("on_allowance", "true")
    assert rows(founded, log) == [(CLERK.subject, ["facts"], 1)]


@pytest.mark.parametrize("by", [OPERATOR, CLERK])
def test_the_record_of_a_former_resident_is_not_shown_to_whoever_lists_them(
    founded: Database, by: Principal
) -> None:
    imported(founded, a_resident(1, "是"), CLERK)
    with founded.engine.begin() as connection:
        connection.execute(sa.text("UPDATE residence SET valid_to = valid_from + 1"))
    page = imported(founded, a_resident(2, "否"), by, choice=ASK, dry_run=True).preview
    assert page is not None
    (row,) = page.items
    assert {each.field: each.before for each in row.changes} == {
        "home": None,
        "relation": None,
        "phone": "****",
        "on_allowance": "****",
    }


def test_phones_that_slipped_by_a_row_are_written_only_when_confirmed(founded: Database) -> None:
    imported(founded, roster([0, 1, 2, 3]), CLERK)
    slipped = roster([1, 2, 3, 4, 5])
    assert asked(checked(founded, slipped, correct=True)) == {"phones_slipped": [2, 3, 4, 5, 6]}
    assert asked(checked(founded, slipped)) == {"phones_slipped": [6]}
    unasked = imported(founded, slipped, CLERK, correct=True)
    assert (unasked.corrected, unasked.warned) == (0, 5)
    assert imported(founded, slipped, CLERK, correct=True, answers={"phones_slipped": "yes"}).corrected == 5


def test_swapped_columns_are_named_and_nobody_is_imported(founded: Database) -> None:
    content = a_csv(HEADING, *((1, home(at), phone(at), "1950-03-02", name) for at, name in enumerate(NAMES)))
    job = checked(founded, content)
    assert [(each.heading, each.looks_like) for each in job.misplaced] == [
        ("姓名", "phone"),
        ("电话", "name"),
    ]
    assert (job.new, checked(founded, content, answers={"misplaced_column": "yes"}).new) == (0, 0)


def test_struck_rows_and_cells_count_only_when_confirmed(founded: Database) -> None:
    people = [(1, home(at), NAMES[at], "1950-03-02", phone(at)) for at in range(3)]
    content = workbook(HEADING, *people, struck=("C2", "C3", "E4"))
    job = checked(founded, content)
    assert (job.new, asked(job)) == (1, {"struck_cell": [4], "struck_row": [2, 3]})
    assert column(founded, job, "phone")[2] is None
    job = checked(founded, content, answers={"struck_row": "yes", "3.row.struck_row": "no"})
    assert [each.outcome for each in listed(founded, job)] == ["new", "faulty", "new"]


def test_a_merged_care_need_counts_only_for_those_confirmed(founded: Database) -> None:
    heading = (*HEADING[:4], "备注", "行动不便")
    people = [(1, home(0), name, "1950-03-02", "残疾", "是") for name in NAMES[:2]]
    content = workbook(heading, *people, merged=("E2:E3", "F2:F3"))
    job = checked(founded, content, answers={"3.remark.care_merged": "yes"})
    assert column(founded, job, "has_disability") == [None, "true"]
    assert column(founded, job, "limited_mobility") == [None, None]


def test_living_alone_is_questioned_beside_others_in_the_file_or_on_record(founded: Database) -> None:
    imported(founded, roster([0]), CLERK)
    people = [
        (1, home(at), name, "1951-03-02", "是") for at, name in zip((0, 1, 1, 2), NAMES[1:], strict=True)
    ]
    job = checked(founded, a_csv((*HEADING[:4], "独居"), *people))
    assert asked(job) == {"alone_with_others": [2, 3, 4]}
    assert column(founded, job, "lives_alone") == [None, None, None, "true"]


def test_stand_in_and_impossible_birthdays_keep_their_rows_out(founded: Database) -> None:
    days = ("1900-01-01", "1970-01-01", "1970-01-01", "1970-01-01", "2999-01-01", "1950-01-01")
    people = [(1, home(at), f"王{at}", day, "") for at, day in enumerate(days)]
    content = a_csv((*HEADING[:4], "身份证号"), *people, (1, home(9), "王小花", "1951-02-03", WIFE))
    job = checked(founded, content)
    assert (job.new, asked(job)) == (1, {"unlikely_birthday": [2, 3, 4, 5], "differs_from_id_number": [8]})
    job = checked(founded, content, answers={"differs_from_id_number": "yes"})
    assert (job.new, column(founded, job, "birthday")[-1]) == (2, WIFE[6:10])


def test_of_two_phones_only_the_chosen_one_is_the_persons_own(founded: Database) -> None:
    content = a_csv(
        HEADING, *((1, home(at), NAMES[at], "1950-03-02", f"{phone(1)}/{phone(2)}") for at in (0, 1))
    )
    job = checked(founded, content, answers={"2.phone.two_phones": "second"})
    assert column(founded, job, "phone") == ["120****0002", None]
    assert column(founded, job, "emergency_phone") == ["120****0001", "120****0001"]
    assert [(each.row, each.code) for each in job.warnings] == [(3, "two_phones")]


def test_an_unknown_column_that_every_row_needs_is_asked_for(founded: Database) -> None:
    for heading, needed in (
        (("户编号", "所住何处", "姓名", "生日"), "home"),
        (("序", "住址", "姓名", "生辰"), "birthday"),
    ):
        job = checked(founded, a_csv(heading, ("017", home(0), "王小花", "1950-03-02")), grid="c02-g01")
        assert job.match is not None
        assert (job.match.missing, job.faults) == ((needed,), ())


def test_the_result_file_does_not_bring_in_what_was_struck_or_merged(founded: Database) -> None:
    people = [(1, home(0), name, f"195{at}-03-02", "残疾") for at, name in enumerate(NAMES[:3])]
    job = checked(founded, workbook((*HEADING[:4], "备注"), *people, struck=("C4",), merged=("E2:E3",)))
    again = checked(founded, a_csv(*result(founded, {"import_id": str(job.import_id)})))
    assert [each.code for each in again.faults] == ["may_be_gone"]
    assert column(founded, again, "has_disability") == [None, None, None]


def test_a_swap_that_put_one_file_right_is_not_applied_to_the_next(founded: Database) -> None:
    content = a_csv(HEADING, (1, home(3), phone(3), "1950-03-02", NAMES[3]))
    choice = TableChoice(ask=True, columns={"name": "电话", "phone": "姓名"})
    assert imported(founded, content, CLERK, choice=choice).new == 1
    assert checked(founded, roster([0])).new == 1
