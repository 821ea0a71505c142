"""The city's spreadsheet is read the same however it was saved, and comes back with results in its rows."""

import csv
import io
from collections.abc import Callable, Sequence
from datetime import date, datetime
from types import SimpleNamespace
from unittest.mock import Mock
from uuid import uuid4

import msgspec
import pytest
from openpyxl import load_workbook

from chassis.context import Context
from chassis.local_time import SHANGHAI
from chassis.tables.errors import InvalidFile
from contracts.dispatch.queries import ListLatestResults
from contracts.intake.commands.hotline import ChangeTicketDeadline, RememberColumns
from contracts.intake.hotline_queries import FindTicketResults
from contracts.intake.ticket_imports import SheetCause, SheetFault
from contracts.intake.views.hotline import SheetKind, TicketCase, TicketWithdrawal
from contracts.intake.views.ticket_replies import ReplyRecord
from contracts.intake.views.ticket_returns import ReturnOutcome, ReturnStanding
from contracts.naming import MAX_MESSAGE_BYTES
from contracts.tables import TableChoice
from contracts.vocabulary import RefusalReason
from gateway import emergencies
from gateway.gazetteer import Gazetteer
from gateway.tickets import exporting, importing, planning, sheet, workbook
from gateway.tickets.labels import Labels
from gateway.tickets.parsing import TicketRow
from services.intake.hotline.importing import queries
from tools.bench.generated.tickets import make_tickets, make_workbook

Rows = Sequence[Sequence[object]]
DAY = date(2026, 3, 2)
ROWS = make_tickets(60, ["桥头一区2号楼"], prefix="DH20260302", day=DAY)
TITLED = [["12345热线转办工单"], [], ["导出日期：2026-03-02"], *ROWS, ["合计", 60]]


@pytest.fixture(autouse=True)
def known(monkeypatch):
    """The tickets that intake has. Its rules are the real ones, and it finds no danger and no place."""
    found, routes = (
        SimpleNamespace(items=[], withdrawals={}),
        {each.message: each for each in queries.QUERIES},
    )

    def ask(query):
        answer = routes[type(query)].handler(None, Context.for_system(), query)
        assert max(len(msgspec.json.encode(each)) for each in (query, answer)) < MAX_MESSAGE_BYTES
        return answer

    monkeypatch.setattr(planning, "send_query", ask)
    monkeypatch.setattr(emergencies, "send_query", lambda _query: ())
    for name in ("find_tickets", "find_ticket_results", "find_raised", "find_changed"):
        monkeypatch.setattr(queries, name, lambda *_, name=name: found if "ticket" in name else set())
    return found.items


def text_file(given: Rows, encoding: str = "utf-8", delimiter: str = ",") -> bytes:
    file = io.StringIO()
    csv.writer(file, delimiter=delimiter).writerows(given)
    return file.getvalue().encode(encoding)


def with_times(spell: Callable[[datetime], object]) -> Rows:
    return [[spell(each) if isinstance(each, datetime) else each for each in row] for row in ROWS]


def read(content: bytes, remembered: dict[str, str] | None = None, **chosen: str) -> sheet.Sheet:
    return sheet.read(content, SheetKind.TICKETS, TableChoice(columns=chosen), remembered=remembered or {})


def parsed(content: bytes) -> tuple[list[TicketRow], list[SheetFault]]:
    found = planning.fetch_plan(read(content), with_dangers=False)
    return [found.tickets[row] for row in found.plan.accepted], list(found.plan.faults)


def one(**cells: object) -> TicketRow | SheetCause:
    given = {"工单编号": "A1", "诉求内容": "路灯不亮"} | cells
    found, faults = parsed(text_file([list(given), list(given.values())]))
    return found[0] if found else faults[0].cause


SAVED: dict[str, Callable[[], bytes]] = {
    "workbook": lambda: make_workbook(ROWS),
    "title and total": lambda: make_workbook(TITLED),
    "Windows": lambda: text_file(TITLED, "gb18030"),
    "byte order mark and semicolons": lambda: text_file(ROWS, "utf-8-sig", ";"),
    "Unicode text": lambda: text_file(ROWS, "utf-16", "\t"),
    "columns in another order": lambda: text_file([row[::-1] for row in ROWS]),
    "heading on each page": lambda: text_file([*ROWS[:31], ROWS[0], *ROWS[31:]]),
    "slashes": lambda: text_file(with_times(lambda at: f"{at:%Y/%-m/%-d %-H:%M}")),
    "Chinese times": lambda: text_file(with_times(lambda at: f"{at:%Y年%-m月%-d日%-H时%M分}")),
    "twelve hours": lambda: text_file(with_times(lambda at: f"{at:%Y-%m-%d %I:%M %p}")),
    "UTC": lambda: text_file(
        with_times(lambda at: f"{at.replace(tzinfo=SHANGHAI).astimezone().isoformat()}")
    ),
    "dates without their format": lambda: make_workbook(
        with_times(lambda at: (at - datetime.fromisoformat("1899-12-30")).total_seconds() / 86_400)
    ),
}


@pytest.mark.parametrize("how", SAVED)
def test_sixty_tickets_are_read_the_same_however_they_were_saved(how: str) -> None:
    found, faults = parsed(SAVED[how]())
    assert faults == []
    assert (
        [(each.number, each.reported_at, each.name, each.phone, each.text, each.due_at) for each in found]
        == [
            (
                number,
                at.replace(tzinfo=SHANGHAI),
                name,
                phone,
                text,
                datetime(2026, 3, 7, 17, tzinfo=SHANGHAI),
            )  # type: ignore[attr-defined]
            for _, number, at, name, phone, _, text, _ in ROWS[1:]
        ]
    )


@pytest.mark.parametrize(
    ("cells", "cause"),
    [
        ({"工单编号": ""}, SheetCause.NO_NUMBER),
        ({"工单编号": "2.02603E+17"}, SheetCause.NUMBER),
        ({"诉求内容": "无"}, SheetCause.NO_TEXT),
        ({"诉求内容": "长" * 5_001}, SheetCause.TOO_LONG),
    ],
)
def test_what_is_unclear_is_named_and_never_guessed(cells: dict[str, str], cause: SheetCause) -> None:
    assert one(**cells) is cause


def test_a_number_that_a_workbook_has_rounded_or_that_comes_again_is_left_out() -> None:
    found, faults = parsed(
        make_workbook([["工单编号", "诉求内容"], [202603020000000017, "甲"], ["007", "乙"], [7, "丙"]])
    )
    assert [each.number for each in found] == ["007"]
    assert [(each.row, each.cause) for each in faults] == [(2, SheetCause.NUMBER), (4, SheetCause.REPEATED)]


def test_a_deadline_without_an_hour_ends_with_its_day_and_secrecy_needs_no_exact_word() -> None:
    ticket = one(办理期限="2026.3.7", 是否保密="要求保密")
    assert isinstance(ticket, TicketRow)
    assert (ticket.due_at, ticket.confidential) == (datetime(2026, 3, 7, 23, 59, 59, tzinfo=SHANGHAI), True)


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("（市民要求保密）", True),
        ("请对个人信息 保 密", True),
        ("市民匿名反映", True),
        ("不愿透露姓名", True),
        ("请勿泄露其个人信息", True),
        ("是否保密：是", True),
        ("地址无需保密，电话要保密", True),
        ("请不要透露", True),
        ("不要向物业透露来电人信息", True),
        ("别把我的电话给他们", True),
        ("个人信息不公开", True),
        ("千万别说是我反映的", True),
        ("不想让邻居知道是她举报的", True),
        ("怕被打击报复", True),
        ("能不能保密", True),
        ("要求保密：不要回电", True),
        ("Please do not name me", True),
        ("【是否保密】否", False),
        ("要求公开物业电话", False),
        ("不要再让污水泄漏", False),
        ("是否保密：否", False),
        ("是否保密：不保密", False),
        ("市民不要求保密", False),
        ("信息无需保密", False),
        ("就在保密局对面", False),
        ("物业不愿透露收费标准", False),
    ],
)
@pytest.mark.parametrize("columns", [{}, {"是否保密": "否"}])
def test_a_ticket_whose_text_asks_for_secrecy_is_confidential(words, expected, columns):
    assert one(诉求内容=f"楼顶有人加盖房屋。{words}", **columns).confidential is expected


@pytest.mark.parametrize(
    ("heading", "secret", "plain"),
    [
        ("来电人信息是否保密", "√", "无需保密"),
        ("是否匿名", "Y", "实名"),
        ("保密标志", "1", "/"),
        ("是否公开", "否", "是"),
        ("是否同意公开个人信息", "不同意", ""),
        ("是否实名", "非实名", "实名"),
        ("来电人", "匿名", "市民"),
        ("标题", "【保密】违建", "违建"),
    ],
)
def test_secrecy_is_found_under_any_heading(heading, secret, plain):
    assert [one(**{heading: each}).confidential for each in (secret, plain)] == [True, False]


def test_the_callers_name_and_any_phone_are_taken_out_of_the_texts() -> None:
    ticket = one(
        来电人="欧阳明", 诉求内容="欧阳明（139 0000 0001）反映路灯不亮", 事发地址="2号楼 13900000002"
    )
    assert isinstance(ticket, TicketRow)
    assert (ticket.text, ticket.address) == ("****（****）反映路灯不亮", "2号楼 ****")


def test_unknown_headings_are_offered_and_what_was_chosen_serves_the_next_file() -> None:
    content = text_file(
        [["转办清单"], ["单据", "所述事项", "电话"], ["A1", "路灯不亮", "12345"]], delimiter="\t"
    )
    first = read(content)
    assert (first.match.missing, [each.heading for each in first.heading.columns]) == (
        ("number", "text"),
        ["单据", "所述事项", "电话"],
    )
    chosen = read(content, number="单据", text="所述事项", phone="")
    (line,) = read(content, chosen.columns).lines
    assert (line.text("number"), line.text("text"), line.text("phone")) == ("A1", "路灯不亮", None)
    assert read(make_workbook(ROWS), chosen.columns).columns["phone"] == "联系电话"


def test_a_column_that_the_last_file_lacked_is_read_and_one_that_was_declined_is_not(monkeypatch):
    sent: list[RememberColumns] = []
    monkeypatch.setattr(importing, "send_command", sent.append)
    monkeypatch.setattr(importing, "send_commands", lambda commands, **_: [Mock() for _ in commands])
    wide = [
        ["工单编号", "诉求内容", "来电人", "联系电话", "是否保密"],
        ["A1", "路灯不亮", "王女士", "13900000001", "是"],
    ]
    narrow = read(text_file([row[:3] for row in wide]), name="")
    importing.import_tickets(narrow, {}, key=uuid4(), dry_run=False)
    columns = read(text_file(wide), sent[0].columns).columns
    assert (columns["name"], columns["phone"], columns["confidential"]) == ("", "联系电话", "是否保密")


def test_a_file_that_is_no_table_is_refused() -> None:
    with pytest.raises(InvalidFile):
        read("请查收今天的工单".encode())


@pytest.mark.parametrize(
    ("texts", "grid"),
    [
        (("", "一区1栋门口"), "g1"),
        (("一区12号楼",), "g2"),
        (("一区12-2-501漏水",), "g2"),
        (("一区12-2-2026",), None),
        (("河边", "从一区1号楼到一区12号楼"), None),
        (("菜市场",), None),
        (("菜市场旁的一区1号楼",), "g1"),
    ],
)
def test_a_grid_is_taken_only_where_the_names_agree(texts: tuple[str, ...], grid: str | None) -> None:
    names = [("一区1号楼", "g1"), ("一区12号楼", "g2"), ("菜市场", "g1"), ("菜市场", "g2")]
    assert Gazetteer(names).find(texts) == grid


def test_results_stand_in_the_rows_of_their_tickets_as_text_and_replace_earlier_ones() -> None:
    first = workbook.write_into_sheet(read(make_workbook(TITLED)), {6: ("N1", "处置中", "城管局", *[""] * 9)})
    again = workbook.write_into_sheet(
        read(first), {6: ("N1", "已结案", "城管局", "=1+1", "", "5", "0101", *[""] * 5)}
    )
    page = load_workbook(io.BytesIO(again)).worksheets[0]
    assert (page["A1"].value, page["B6"].value, page["A65"].value) == (TITLED[0][0], ROWS[2][1], "合计")
    assert [each.value for each in page[4]] == [*ROWS[0], *workbook.HEADINGS]
    assert [each.value for each in page[6][8:15]] == ["N1", "已结案", "城管局", "=1+1", None, "5", "0101"]
    assert page["L6"].data_type == "s"


@pytest.mark.parametrize(
    ("remarks", "text", "confidential"),
    [
        ("老人耳背，请敲门", "路灯不亮\n【备注】老人耳背，请敲门", False),
        ("来电人要求保密", "路灯不亮\n【备注】来电人要求保密", True),
        ("王芳下午在家", "路灯不亮\n【备注】****下午在家", False),
        ("无", "路灯不亮", False),
    ],
)
def test_the_remarks_count_as_part_of_the_text(remarks, text, confidential):
    ticket = one(来电人="王芳", 备注=remarks)
    assert (ticket.text, ticket.confidential) == (text, confidential)


def a_case(**changes):
    empty = dict.fromkeys(("lead", "refusal", "closed_at", "score", "due_at", "handled_as"))
    usual = {"ticket": "A1", "number": "N1", "state": "reported", "excerpt": "路灯不亮", "case_id": uuid4()}
    usual["returns"] = ReturnStanding(outcome=ReturnOutcome.ADDED, has_ended=False)
    return TicketCase(**empty | usual | changes)


def answer_exports(monkeypatch, found, withdrawals=None, texts=None):
    """Answer the queries of an export, and return the list in which they are noted."""
    asked = []

    def answer(query):
        asked.append(query)
        if isinstance(query, ListLatestResults):
            return SimpleNamespace(texts={each: texts[each] for each in query.case_ids})
        replies = {each.case_id: ReplyRecord(round=1, basis="") for each in found}
        return SimpleNamespace(items=found, withdrawals=withdrawals or {}, replies=replies)

    monkeypatch.setattr(exporting, "send_query", answer)
    monkeypatch.setattr(exporting, "_fetch_labels", lambda: Labels({}, {}, {}))
    return asked


@pytest.mark.parametrize(
    ("case", "text", "is_same"),
    [
        (a_case(), "占道摆摊", False),
        (a_case(excerpt="3号楼漏水"), "5号楼漏水", False),
        (a_case(), "【催办】路灯不亮，市民再次来电", True),
        (a_case(excerpt="3号楼，\n漏水"), "３号楼, 漏水", True),
        (a_case(excerpt="路灯不亮\n【备注】急"), "路灯不亮", True),
        (a_case(excerpt="****反映漏水"), "王芳反映漏水", True),
        (a_case(excerpt="转办稿", withheld=True), "楼顶违建", True),
    ],
)
def test_another_complaint_under_a_known_number_is_not_imported(monkeypatch, known, case, text, is_same):
    known.append(case)
    answer_exports(monkeypatch, [case])
    given = read(text_file([["工单编号", "诉求内容", "办理期限"], ["A1", text, "2026-03-09"]]))
    report = importing.import_tickets(given, {}, key=uuid4(), dry_run=True)
    assert (report.known, report.rescheduled, report.faulty) == ((1, 1, 0) if is_same else (0, 0, 1))
    _, row = load_workbook(io.BytesIO(exporting.export_sheet(given))).worksheets[0].values
    assert row[3:5] == (("N1", "已上报") if is_same else (None, "未导入：编号已用于内容不同的工单"))


@pytest.mark.parametrize(("others", "renumbered"), [(["A0"], {"A1": "A0"}), (["A0", "A2"], {})])
def test_a_ticket_is_renumbered_only_if_one_new_row_has_its_words(known, others, renumbered):
    known.append(a_case())
    given = [["工单编号", "诉求内容"], ["A1", "占道摆摊"], *([each, "路灯不亮"] for each in others)]
    report = importing.import_tickets(read(text_file(given)), {}, key=uuid4(), dry_run=True)
    assert report.renumbered == renumbered


@pytest.mark.slow
def test_a_file_that_exceeds_a_message_is_still_planned_as_a_whole(known):
    known += (a_case(ticket=f"A{at}", excerpt="𠮷" if at else "旧事") for at in range(220))
    given = [*([f"A{at}", "𠮷" * 5_000, "𠮷" * 5_000] for at in range(220)), ["B", "旧事", ""]]
    content = text_file([["工单编号", "诉求内容", "退回原因"], *given])
    report = importing.import_tickets(read(content), {}, key=uuid4(), dry_run=True)
    assert (report.renumbered, len(report.returned)) == ({"A0": "B"}, 220)


def test_a_row_that_was_not_imported_says_why_and_never_shows_the_case_of_another(monkeypatch, known):
    known.append(a_case())
    answer_exports(monkeypatch, known)
    given = [["工单编号", "诉求内容"], ["A1", "无"], ["A1", "路灯不亮"], ["A1", "漏水"], ["A2", "噪声"]]
    page = load_workbook(io.BytesIO(exporting.export_sheet(read(text_file(given))))).worksheets[0]
    assert [row[2:4] for row in page.iter_rows(min_row=2, values_only=True)] == [
        (None, "未导入：没有内容"),
        ("N1", "已上报"),
        (None, "未导入：编号与上面的行重复"),
        (None, "未导入：待热线导入或登记"),
    ]


def test_the_results_of_a_day_take_one_query_of_each_service(monkeypatch):
    at, ids = datetime(2026, 3, 2, 9, tzinfo=SHANGHAI), [uuid4() for _ in range(4)]
    found = [
        a_case(
            ticket=f"A{index}", state=state, case_id=ids[index], handled_as=ids[index], corrections=("两盏",)
        )
        for index, state in enumerate(("closed", "answered", "in_progress", "cancelled"))
    ]
    withdrawals = {ids[3]: TicketWithdrawal(text="属郊区", at=at)}
    asked = answer_exports(monkeypatch, found[::-1], withdrawals, dict.fromkeys(ids, "已修好"))

    _, *written = load_workbook(io.BytesIO(exporting.export_day(DAY))).worksheets[0].values

    assert [(row[0], row[2], row[4]) for row in written] == [
        ("A0", "已结案", "已修好\n更正：两盏"),
        ("A1", "待核查", "已修好\n更正：两盏"),
        ("A2", "处置中", None),
        ("A3", "热线已处理", "属郊区"),
    ]
    assert asked == [FindTicketResults(imported_on=DAY), ListLatestResults(case_ids=tuple(sorted(ids[:2])))]


def test_every_reason_for_a_refusal_has_words_for_the_city() -> None:
    assert set(workbook.REFUSALS) == set(RefusalReason)


@pytest.mark.parametrize("dry_run", [True, False])
def test_a_second_import_takes_over_and_counts_only_changed_deadlines(monkeypatch, known, dry_run):
    due_at = datetime(2026, 3, 7, 17, tzinfo=SHANGHAI)
    cells = {"A1": "2026-03-07 17:00", "A2": "2026-03-09 17:00", "A3": ""}
    known += (a_case(ticket=each, due_at=due_at) for each in cells)
    sent: list[object] = []
    monkeypatch.setattr(importing, "send_command", sent.append)
    file = text_file([["工单编号", "办理期限", "诉求内容"], *([*each, "路灯不亮"] for each in cells.items())])
    report = importing.import_tickets(read(file), {}, key=uuid4(), dry_run=dry_run)
    assert (report.new, report.known, report.rescheduled, report.left) == (0, 3, 1, 0)
    changes = [(each.ticket, each.due_at) for each in sent if isinstance(each, ChangeTicketDeadline)]
    assert changes == ([] if dry_run else [("A2", due_at.replace(day=9))])


def check_phones(phones):
    given = [[f"A{at}", "路灯不亮", phone] for at, phone in enumerate(phones)]
    content = text_file([["工单编号", "诉求内容", "联系电话"], *given])
    return importing.import_tickets(read(content), {}, key=uuid4(), dry_run=True).faults


def test_a_check_names_the_phones_that_an_import_would_drop():
    phones = ["139****0001", "1390000", "13900000001/13900000002", "139 0000 0001", "(0353)2021234", ""]
    faults = check_phones(phones)
    assert [each.row for each in faults if each.cause is SheetCause.PHONE] == [2, 3, 4]
