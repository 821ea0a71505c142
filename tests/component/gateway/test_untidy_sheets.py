"""Untidy files are read, or say which row to correct; nothing in them is dropped silently."""

import io
from datetime import date
from uuid import uuid4
from xml.etree import ElementTree as ET

import pytest
from openpyxl import Workbook, load_workbook
from openpyxl.styles import Font

from chassis.tables.errors import InvalidFile
from chassis.working_calendar import Year
from contracts.details import format_detail
from contracts.intake.views.hotline import SheetKind
from contracts.registry.queries.reference import GetCalendarYear
from contracts.tables import TableChoice
from gateway.site import news
from gateway.tickets import dangers, importing, planning, sheet, workbook
from services.registry.places.calendar.queries import build_year_view
from services.registry.residents.imports.sample import build_workbook
from tests.component.gateway.test_ticket_sheets import known, one, read  # noqa: F401 - a fixture
from tests.component.registry.test_tables import a_workbook, fault, saved, table, texts
from tests.support.ledger import untidy_ledger

PAGE = """<html><meta charset="{}"><style>td {{}}</style><table><tr><td colspan=3>名單
<tr><th>日期<th>姓名<th>phone</tr><tr><td rowspan="2">a<br>b<td><b>王</b>小花&nbsp;<td>007
<tr><td>李&amp;<script>x</script><td></table>"""
BOOK = '<?xml version="1.0" encoding="GBK"?>{}<Workbook xmlns:ss="urn:x">{}</Workbook>'
SHEET = """<Worksheet><Table><Row><Cell MergeAcross="1"><Data>日期</Data></Cell><Cell><Data>姓名</Data></Cell>
</Row><Row ss:Index="4"><Cell ss:MergeDown="1"><Data ss:Type="DateTime">2012-06-01T00:00:00.000</Data></Cell>
<Cell ss:Index="3"><ss:Data><B>王</B>&#11;明</ss:Data><Comment><Data>批注</Data></Comment></Cell></Row>
<Row><Cell ss:Index="3"><Data ss:Type="Number">7.0</Data></Cell></Row></Table>{}</Worksheet>"""


@pytest.fixture(autouse=True)
def services(monkeypatch):
    monkeypatch.setattr(importing, "send_query", lambda _query: ())
    monkeypatch.setattr(dangers, "find_dangers", lambda found: {each for each in found if "着火" in each})


def checked(content):
    return importing.import_tickets(read(content), {}, key=uuid4(), dry_run=True)


def causes(faults):
    return [(each.row, each.cause) for each in faults]


@pytest.mark.parametrize(
    ("declared", "encoding"), [("gb2312", "utf-8-sig"), ("utf-8", "gbk"), ("", "utf-16")]
)
def test_a_web_page_is_read_with_its_merged_cells(declared, encoding):
    assert texts(PAGE.format(declared).encode(encoding)) == [
        (3, {"day": "a\nb", "name": "王小花", "phone": "007"}),
        (4, {"day": "a\nb", "name": "李&"}),
    ]


def test_a_table_without_a_heading_continues_the_one_before_it():
    page = "<table><tr><td>姓名<td>电话</table><table><tr><td>王<td>1</table>"
    assert texts(page.encode()) == [(2, {"name": "王", "phone": "1"})]
    assert len(texts(f"<table><tr><td>{page}</table>".encode())) == 1
    assert fault(page.encode() * 2) == "several_sheets"
    assert fault(page.replace("<tr><td>王", "<tr style='display: none'><td>王").encode()) == "hidden_rows"


def test_the_visible_sheets_of_an_xml_workbook_are_read():
    sheets = SHEET.format("<Visible>SheetHidden</Visible>") + SHEET.format("")
    assert texts(BOOK.format("", sheets).encode("gbk")) == [
        (4, {"day": "2012-06-01", "name": "王明"}),
        (5, {"day": "2012-06-01", "name": "7"}),
    ]
    assert fault(BOOK.format("", SHEET.format("") * 2).encode()) == "several_sheets"


@pytest.mark.parametrize(
    "text",
    [
        BOOK.format("", SHEET.format(""))[:-30],
        "<html><frameset></frameset></html>",
        "MIME-Version: 1.0\n\n<table><tr><td>=E5</table>",
    ],
    ids=["cut short", "frames", "archive"],
)
def test_other_markup_has_to_be_saved_again(text):
    assert fault(text.encode()) == "not_a_workbook"


@pytest.mark.parametrize(("row", "word"), [('"李,2', "引号"), ('"李"明,2', "引号"), ("李,明,2", "逗号")])
def test_a_stray_sign_names_its_row(row, word):
    with pytest.raises(InvalidFile) as refusal:
        table(f'姓名,电话\n"王\n明",1,\n{row}\n赵,3\n'.encode())
    detail = format_detail("invalid", "", refusal.value.fields, chinese=True)
    assert "第3行" in detail
    assert word in detail


def test_a_far_off_cell_is_read_or_named_as_the_cause():
    book = Workbook()
    for at, value in {"B2": "姓名", "C2": "电话", "B3": "王", "C3": 1, "B4": "李", "L1048576": "x"}.items():
        book.active[at] = value
    book.active.merge_cells("C3:C4")
    assert texts(saved(book)) == [(3, {"name": "王", "phone": "1"}), (4, {"name": "李", "phone": "1"})]
    book.active["XFD200000"] = "x"
    assert fault(saved(book)) == "unpacks_too_large"


def test_cells_beyond_the_heading_are_listed_as_an_unused_column():
    found = table(a_workbook((), (None, "姓名"), (None, "王", "在外地")))
    assert (found.lines[0].number, found.columns[-1]) == (3, (2, "(C)", None))


def test_surplus_cells_keep_a_ticket_out_unless_it_tells_of_a_danger():
    report = checked("工单编号,诉求内容\nA1,灯不亮,很黑\nA2,快来,着火了\nA3,漏水,\n".encode())
    assert (causes(report.faults), causes(report.warnings)) == ([(2, "surplus")], [(3, "surplus")])
    assert (report.new, [each.row for each in report.waiting_dangers]) == (2, [3])


def test_a_stray_comma_is_noticed_although_the_last_column_is_empty():
    report = checked("工单编号,诉求内容,地址\nA1,灯不亮,很黑,\nA2,漏水,\n".encode())
    assert causes(report.faults) == [(2, "surplus")]


def test_a_struck_ticket_goes_in_with_a_warning_and_its_danger_is_still_found():
    content = a_workbook(("工单编号", "诉求内容"), ("A1", "灯不亮"), ("A2", "着火了"), ("A3", "漏水"))
    book = load_workbook(io.BytesIO(content))
    for cell in ("A2", "B3"):
        book.worksheets[0][cell].font = Font(strike=True)
    book.save(file := io.BytesIO())
    report = checked(file.getvalue())
    assert sorted(causes(report.warnings)) == [(2, "struck"), (3, "struck")]
    assert (report.new, [each.row for each in report.waiting_dangers]) == (3, [3])


def test_a_cell_without_a_heading_warns_and_is_checked_for_dangers_however_far_off():
    far = ("A2", "快来", *[None] * 200, "着火了")
    report = checked(a_workbook(("工单编号", "诉求内容"), ("A1", "灯不亮", "很黑"), far))
    assert causes(report.warnings) == [(3, "no_heading"), (2, "no_heading")]
    assert (report.new, [each.row for each in report.waiting_dangers]) == (2, [3])


@pytest.mark.parametrize("text", ["5个工作日", "1月8日", "03/04/2026", "2026-03-02 25:00"])
def test_an_unclear_time_warns_and_is_not_guessed(text):
    content = f"工单编号,诉求内容,来电时间,办理期限,结案时间\nA1,灯不亮,{text},{text},{text}".encode()
    report = checked(content)
    assert (report.new, report.samples[0].at) == (1, None)
    assert causes(report.warnings) == [(2, "reported"), (2, "due")]
    found = sheet.read(content, SheetKind.HISTORY, remembered={})
    report = importing.import_history(found, key=uuid4(), import_id=uuid4(), start=0, dry_run=True)
    assert (report.new, causes(report.warnings)) == (1, [(2, "reported"), (2, "closed")])


def test_a_preview_shows_the_first_rows_and_counts_the_faults_that_it_leaves_out():
    lines = [f"A{n},灯不亮,1月8日" for n in range(2_005)] + [f"B{n},," for n in range(2_003)]
    content = "\n".join(["工单编号,诉求内容,结案时间", *lines]).encode()
    found = sheet.read(content, SheetKind.HISTORY, remembered={})
    report = importing.import_history(found, key=uuid4(), import_id=uuid4(), start=0, dry_run=True)
    assert [each.number for each in report.samples] == [f"A{n}" for n in range(20)]
    assert (len(report.faults), report.unlisted_faults) == (2_000, 3)
    assert (len(report.warnings), report.unlisted_warnings) == (2_000, 5)


@pytest.mark.parametrize("limit", ["5个工作日", "五个工作日内"])
def test_working_days_are_counted_from_the_report_by_the_calendar(monkeypatch, limit):
    def ask(query):
        if not isinstance(query, GetCalendarYear):
            return others(query)
        holidays = (date(2026, 5, 1),) if query.year == 2026 else ()
        return build_year_view(Year(year=query.year, holidays=holidays), hours="09:00-17:00")

    others = planning.send_query
    monkeypatch.setattr(planning, "send_query", ask)
    report = checked(f"工单编号,诉求内容,来电时间,办理期限\nA1,灯不亮,2026-04-28,{limit}".encode())
    assert (str(report.samples[0].at), report.warnings) == ("2026-05-06 17:00:00+08:00", ())


def test_one_of_several_sheets_is_chosen():
    columns = {"number": "序", "text": "住户"}
    choices = (TableChoice(ask=True, sheet=at, columns=columns) for at in (None, 2))
    asked, chosen = (sheet.read(untidy_ledger(), SheetKind.HISTORY, each, remembered={}) for each in choices)
    assert (asked.match.sheet, asked.lines) == (None, ())
    assert [each.text("text") for each in chosen.lines] == ["司马秋"]


def test_a_deadline_without_a_year_follows_its_report():
    assert str(one(来电时间="2026-12-30", 办理期限="1月8日17时").due_at) == "2027-01-08 17:00:00+08:00"
    assert one(来电时间="2026-12-30", 办理期限="12月8日").due_at is None


def test_a_phone_is_read_without_its_remark_unless_that_says_it_is_dead():
    assert one(联系电话="139 0000 0001（儿子）").phone == "13900000001"
    assert one(联系电话="13900000001 停机").phone == "13900000001 停机"


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        ("供热户号30012345，灯杆编号0312077，回电12000099001", "供热户号30012345，灯杆编号0312077，回电****"),
        ("电表号：３００１２３４５６７，电话2881502", "电表号：３００１２３４５６７，电话****"),
        ("户号13900000001，户号0353-2881502，户号99090919600101123X", "户号****，户号****，户号****"),
        ("住户号码2881502，证件编号30012345", "住户号码****，证件编号****"),
    ],
)
def test_numbers_of_accounts_and_equipment_stay_in_a_ticket(text, kept):
    assert one(诉求内容=text).text == kept


def test_characters_that_xml_forbids_break_no_workbook_and_no_feed():
    text, feed = "甲\x0b\ufffe\uffff\ud800乙", ET.Element("feed")
    for content, at in ((workbook.write_list({text: ()}), "A2"), (build_workbook("表", [[text]]), "A1")):
        assert load_workbook(io.BytesIO(content)).worksheets[0][at].value == "甲乙"
    news._add_text_elements(feed, title=text)
    assert feed.findtext("title") == "甲乙"
