import csv
import io
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest
from structlog.testing import capture_logs

from chassis.rpc_client import NoAnswer, RemoteRefusal
from contracts.dispatch.queries import OrderOutcome
from contracts.intake.commands.exports import MakeExport
from contracts.intake.views.cases import CasePart, Channel
from contracts.intake.views.exports import (
    Encoding,
    ExportChunk,
    ExportReceipt,
    ExportState,
    ExportView,
    Language,
)
from contracts.intake.views.table import ExportedCase, ExportedCases
from contracts.vocabulary import Name
from tests.component.gateway.cell import NAMES, THEN, Cell, code_of

EXPORT_ID = UUID("22222222-2222-5222-8222-222222222222")
EXPORT = f"/exports/{EXPORT_ID}"


def a_view(**changes: Any) -> ExportView:
    view = ExportView(
        export_id=EXPORT_ID,
        state=ExportState.READY,
        encoding=Encoding.UTF_8,
        rows=2,
        chunks=1,
        language=Language.EN,
        plain_codes=False,
        requested_at=THEN,
        expires_at=THEN,
    )
    return msgspec.structs.replace(view, **changes)


@pytest.fixture
def clerk(cell: Cell) -> str:
    return cell.token("clerk", community="c01")


def test_an_export_is_asked_for_once_a_key(cell: Cell, clerk: str) -> None:
    receipt = ExportReceipt(export_id=EXPORT_ID, state=ExportState.QUEUED)
    cell.rpc.tell("intake", "make_export", receipt)
    body = {"state": "archived", "q": "路灯", "encoding": "gb18030", "language": "en"}
    for _ in range(2):
        response = cell.post("/exports", body, token=clerk, key="k")
        assert (response.status_code, response.get_json()["state"]) == (202, "queued")
        assert response.headers["Location"] == f"/api/v1{EXPORT}"
    first, again = (asked.command for asked in cell.rpc.asked)
    assert first == again
    assert isinstance(first, MakeExport)
    assert (first.filters.state, first.filters.q, first.filters.grid) == ("archived", "路灯", None)
    assert (first.encoding, first.language) == (Encoding.GB18030, Language.EN)


def test_an_export_of_everything_is_in_utf_8_with_chinese_names(cell: Cell, clerk: str) -> None:
    cell.rpc.tell("intake", "make_export", ExportReceipt(export_id=EXPORT_ID, state=ExportState.QUEUED))
    assert cell.post("/exports", token=clerk).status_code == 202
    asked = cell.rpc.last().command
    assert (asked.encoding, asked.language) == (Encoding.UTF_8, Language.ZH)


@pytest.mark.parametrize(
    "body",
    [{"encoding": "big5"}, {"language": "fr"}, {"mine": True}, {"q": ""}, {"q": "灯\0灯"}, {"cursor": "x"}],
)
def test_what_makes_no_sense_is_named(cell: Cell, clerk: str, body: dict[str, Any]) -> None:
    response = cell.post("/exports", body, token=clerk)
    assert (response.status_code, code_of(response)) == (422, "invalid")
    assert list(response.get_json()["fields"]) == list(body)


def test_residents_export_nothing(cell: Cell) -> None:
    token = cell.token("resident")
    refused = [cell.post("/exports", token=token), cell.get(EXPORT, token=token)]
    refused.append(cell.get(f"{EXPORT}/file", token=token))
    assert [code_of(response) for response in refused] == ["forbidden"] * 3
    assert cell.rpc.asked == []


def test_how_far_it_has_come_is_told_and_another_is_not_found(cell: Cell, clerk: str) -> None:
    cell.rpc.tell("intake", "export_state", a_view(state=ExportState.QUEUED))
    assert cell.get(EXPORT, token=clerk).get_json()["state"] == "queued"
    assert cell.rpc.last().said == {"export_id": str(EXPORT_ID)}
    cell.rpc.tell("intake", "export_state", RemoteRefusal("not_found"))
    assert code_of(cell.get(EXPORT, token=clerk)) == "not_found"
    assert code_of(cell.get(f"/exports/{uuid4()}/file", token=clerk)) == "not_found"


@pytest.mark.parametrize("state", [ExportState.QUEUED, ExportState.TOO_LARGE])
def test_there_is_no_file_before_it_is_whole(cell: Cell, clerk: str, state: ExportState) -> None:
    cell.rpc.tell("intake", "export_state", a_view(state=state))
    response = cell.get(f"{EXPORT}/file", token=clerk)
    assert (response.status_code, code_of(response)) == (409, "export_not_ready")
    assert response.get_json()["fields"] == {"state": state}


def fetch_row(cell: Cell, view: ExportView, query: str = "", **changes: Any) -> dict[str, str]:
    unknown = dict.fromkeys(("lead", "due_at", "waits_for", "closed_at", "closure", "score", "order_id"))
    usual = {"state": "closed", "category": "0202", "community": "c01", "grid": "c01-g01", "text": "路灯不亮"}
    fields: dict[str, Any] = {**unknown, **usual, "address": "1号楼", "reported_at": THEN, **changes}
    case = ExportedCase(case_id=EXPORT_ID, number="140303-20260302-000001", **fields)
    cell.rpc.tell("intake", "export_state", view)
    cell.rpc.tell("intake", "export_chunk", ExportChunk(case_ids=(case.case_id,)))
    cell.rpc.tell("intake", "exported_cases", ExportedCases(items=(case,)))
    response = cell.get(f"{EXPORT}/file{query}", token=cell.token("dispatcher"))
    assert response.headers["Cache-Control"] == "private, no-store"
    text = response.data.decode(view.encoding)
    assert text.startswith("\ufeff") is (view.encoding is Encoding.UTF_8)
    (row,) = csv.DictReader(io.StringIO(text.removeprefix("\ufeff"), newline=""))
    return row


@pytest.mark.parametrize("encoding", Encoding)
def test_a_file_has_texts_names_and_local_times_and_is_logged(cell: Cell, encoding: Encoding) -> None:
    with capture_logs() as logged:
        row = fetch_row(
            cell, a_view(encoding=encoding, language=Language.ZH), text='𠮷,"灯"\n不亮', late=True
        )
    assert (row["案件编号"], row["内容"], row["现已超期"]) == (
        "140303-20260302-000001",
        '𠮷,"灯"\n不亮',
        "已超期",
    )
    assert (row["上报时间"], row["结案时间"], row["状态"]) == ("2026-03-02 19:30:00", "", "closed")
    assert [each["rows"] for each in logged if each["event"] == "cases.exported"] == [1]


@pytest.mark.parametrize(("code", "name"), [("140303", "全区"), ("unknown", "地点不明")])
def test_a_case_without_a_grid_has_the_name_of_its_wider_place_and_of_no_grid(
    cell: Cell, monkeypatch: pytest.MonkeyPatch, code: str, name: str
) -> None:
    for key, label in {"140303/label": "全区", "unknown": "地点不明"}.items():
        monkeypatch.setitem(NAMES, key, Name(zh=label, en="Whole district"))
    row = fetch_row(cell, a_view(language=Language.ZH), community=code, grid=code)
    assert (row["社区名称"], row["网格名称"]) == (name, "")


@pytest.mark.parametrize(
    ("text", "written"), [("=1+1", "'=1+1"), ("@A1", "'@A1"), ("0012", "0012\t"), ("3-2-101", "3-2-101\t")]
)
def test_what_people_wrote_stays_text_in_a_spreadsheet(cell: Cell, text: str, written: str) -> None:
    row = fetch_row(cell, a_view(), text=text, address=text)
    assert (row["text"], row["address"]) == (written, written)


@pytest.mark.parametrize(("plain", "code"), [(False, "0202\t"), (True, "0202")])
def test_a_code_ends_in_a_tab_unless_plain_codes_are_asked_for(cell: Cell, code: str, *, plain: bool) -> None:
    assert fetch_row(cell, a_view(plain_codes=plain))["category"] == code


def test_a_file_has_the_chosen_columns_in_their_order(cell: Cell) -> None:
    outcome = OrderOutcome(signed_at=THEN, answered_at=None, result=None)
    cell.rpc.tell("dispatch", "order_outcomes", {EXPORT_ID: outcome})
    chosen = "?columns=signed_at,answered_at,source,city_number"
    fields = {"order_id": EXPORT_ID, "channel": Channel.COUNTER, "city_number": "0123"}
    assert list(fetch_row(cell, a_view(language=Language.ZH), chosen, **fields).items()) == [
        ("签收时间", "2026-03-02 19:30:00"),
        ("办结时间", ""),
        ("来源", "窗口"),
        ("市工单编号", "0123\t"),
    ]


@pytest.mark.parametrize("columns", ["", "number,phone"])
def test_a_column_that_does_not_exist_is_refused(cell: Cell, clerk: str, columns: str) -> None:
    assert code_of(cell.get(f"{EXPORT}/file?columns={columns}", token=clerk)) == "invalid"


def test_a_file_has_no_words_of_a_confidential_case(cell: Cell) -> None:
    row = fetch_row(cell, a_view(), confidential=True)
    assert (row["text"], row["address"]) == ("(Confidential; not exported)",) * 2


def test_a_file_does_not_leave_empty_what_is_withheld_or_guess_that_the_reporter_was_satisfied(
    cell: Cell,
) -> None:
    row = fetch_row(cell, a_view(), text="", address="", closure="satisfied", withheld_parts=tuple(CasePart))
    assert {row[each] for each in ("text", "address", "result", "score")} == {"(Withheld from you)"}
    assert row["closure"] == "rated"


@pytest.mark.parametrize(("score", "written"), [(1, "rated"), (3, "rated"), (4, "satisfied")])
def test_a_low_score_is_not_called_satisfied(cell: Cell, score: int, written: str) -> None:
    assert fetch_row(cell, a_view(), closure="satisfied", score=score)["closure"] == written


def test_a_file_that_breaks_off_is_not_taken_for_a_whole_one(cell: Cell, clerk: str) -> None:
    cell.rpc.tell("intake", "export_state", a_view())
    cell.rpc.tell("intake", "export_chunk", NoAnswer())
    with pytest.raises(NoAnswer):
        cell.get(f"{EXPORT}/file", token=clerk)
