"""What the city changes in a known ticket reaches its case, once."""

import io
from uuid import uuid4

import pytest
from openpyxl import load_workbook

from gateway.tickets import importing
from services.registry.demo import HOME_GRID
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_city_deadlines_and_returns import confirm, finish, import_ticket, send
from tests.integration.loop.test_stopped_writes import API, DISPATCHER
from tests.integration.loop.test_ticket_replies import export as export_today
from tests.integration.loop.todo_lists import CITY_OFFICER, HOTLINE, change
from tools.bench.generated.tickets import make_workbook

desk = test_stopped_writes.desk
WORDS, ADDRESS = "补充：家有90岁老人，请加急。", "松园三区2号楼"


def list_additions(desk, case):
    return [each["text"] for each in desk.get(DISPATCHER, case)["additions"]]


@pytest.mark.parametrize("was_secret", [False, True])
def test_new_words_and_a_new_address_of_a_confidential_ticket_reach_the_dispatcher_once(desk, was_secret):
    ticket, case = import_ticket(desk, confidential=was_secret)
    row = ticket | {"text": f"{ticket['text']}。{WORDS}", "address": ADDRESS, "confidential": True}
    assert [send(desk, row, dry_run=each)["updated"] for each in (True, False)] == [1, 1]
    assert [send(desk, each)["updated"] for each in (row, ticket)] == [0, 0]
    assert list_additions(desk, case) == [f"市12345更新内容：{WORDS}", f"市12345更新地址：{ADDRESS}"]
    assert WORDS not in str(desk.get(HOTLINE, case))


@pytest.mark.parametrize(
    ("address", "text"), [("调度员改过的地址", "北门的路灯不亮"), ("北门", "██的路灯不亮")]
)
def test_a_repeated_row_brings_back_neither_a_corrected_address_nor_erased_words(desk, address, text):
    ticket, case = import_ticket(desk, address="北门")
    statement = "UPDATE cases SET address = :address, text = :text WHERE case_id = :id"
    change(desk, "intake", statement, address=address, text=text, id=case.rpartition("/")[2])
    assert (send(desk, ticket)["updated"], list_additions(desk, case)) == (0, [])


def test_a_closed_case_gets_the_changes_only_with_a_return_and_its_reason_once(desk):
    ticket, case = import_ticket(desk)
    finish(desk, case)
    row = ticket | {"address": ADDRESS}
    assert [each["is_added"] for each in send(desk, row)["reworded"]] == [False]
    send(desk, row | {"remarks": "【退回重办】仍未修好"})
    assert list_additions(desk, case) == ["市12345退回重办：仍未修好", f"市12345更新地址：{ADDRESS}"]


def test_a_return_that_is_not_imported_yet_is_exported_without_the_rejected_reply(desk):
    ticket, case = import_ticket(desk)
    finish(desk, case)
    confirm(desk, case, "路灯已修复。")

    def export(reason):
        file = make_workbook(
            [
                ["工单编号", "诉求内容", "退回原因", "办理结果"],
                [ticket["number"], ticket["text"], reason, "上次的结果"],
            ]
        )
        answer = desk._client._browser.post(
            f"{API}/city-tickets/results",
            headers={"Authorization": f"Bearer {desk._token(HOTLINE)}"},
            data={"file": (io.BytesIO(file), "tickets.xlsx")},
        )
        row = dict(zip(*load_workbook(io.BytesIO(answer.data)).worksheets[0].values, strict=True))
        return row["办理结果"], row["区答复"], row["区答复确认"].split()[0]

    assert export("") == ("路灯已修复。", "路灯已修复。", "已确认")
    assert export("仍未修好") == (None, None, "未确认")


def test_a_ticket_keeps_its_title_source_kind_and_time_of_receipt(desk):
    origin = {"source": "市长信箱", "kind": "咨询"}
    ticket, case = import_ticket(desk, title="夜里太黑", reported="2026-01-11 20:42", **origin)
    view = desk.get(DISPATCHER, case)
    assert (view["title"], view["excerpt"]) == ("夜里太黑", "夜里太黑")
    assert view["text"] == f"【标题】夜里太黑\n{ticket['text']}"
    assert view["city_ticket"].items() >= (origin | {"received_at": "2026-01-11T12:42:00Z"}).items()
    assert view["reported_at"] > "2026-01-12"


def test_only_a_changed_title_is_news_and_it_is_the_same_matter(desk):
    ticket, case = import_ticket(desk, title="夜里太黑")
    reports = [send(desk, ticket | {"title": each}) for each in ("夜里太黑", "", "老人摔倒过", "老人摔倒过")]
    assert [(each["updated"], each["faulty"]) for each in reports] == [(0, 0), (0, 0), (1, 0), (0, 0)]
    assert list_additions(desk, case) == ["市12345更新内容：老人摔倒过。"]
    untitled, _ = import_ticket(desk)
    assert send(desk, untitled | {"title": "夜里太黑"})["updated"] == 0


def test_the_table_filters_by_source_kind_and_day_of_receipt(desk):
    source = uuid4().hex[:8]
    given = (("咨询", "2026-01-11 23:59"), ("投诉", "2026-01-12"))
    first, second = (import_ticket(desk, source=source, kind=kind, reported=at)[1] for kind, at in given)

    def find(**filters):
        page = desk.post(DISPATCHER, "/cases/table", {"source": source} | filters)
        return {f"/cases/{each['case_id']}" for each in page["items"]}

    assert find() == {first, second}
    assert find(ticket_kind="咨询") == find(received_until="2026-01-12") == {first}
    assert find(received_since="2026-01-12") == {second}
    assert source in desk.get(DISPATCHER, "/cases/table/ticket-labels")["sources"]
    assert source not in desk.get(CITY_OFFICER, "/cases/table/ticket-labels")["sources"]


def test_the_download_of_a_day_has_its_returned_tickets_without_the_rejected_result(desk):
    ticket, case = import_ticket(desk)
    finish(desk, case)
    confirm(desk, case, "路灯已修复。")
    case_id = case.rpartition("/")[2]
    earlier = "UPDATE cases SET reported_at = reported_at - interval '3 days' WHERE case_id = :id"
    change(desk, "intake", earlier, id=case_id)
    send(desk, ticket | {"return_reason": "仍未修好"})
    assert export_today(desk, case) == (None, None, "未确认")


def test_a_rejected_result_stays_out_when_the_conference_closes_its_case(desk):
    ticket, case = import_ticket(desk)
    finish(desk, case)
    statement, case_id = "UPDATE cases SET state = :state WHERE case_id = :id", case.rpartition("/")[2]
    change(desk, "intake", statement, state="awaiting_conference", id=case_id)
    send(desk, ticket | {"return_reason": "仍未修好"})
    change(desk, "intake", statement, state="closed", id=case_id)
    assert export_today(desk, case) == (None, None, "未确认")


def test_an_import_that_stops_halfway_counts_each_ticket_once(desk, monkeypatch):
    monkeypatch.setattr(importing, "_WITHIN_S", 0)
    tickets = [
        {"number": uuid4().hex, "text": "长椅断了", "place": HOME_GRID, "return_count": 1} for _ in range(3)
    ]
    reports = [send(desk, *tickets) for _ in tickets]
    counts = [(each["new"], each["known"], each["left"], len(each["returned"])) for each in reports]
    assert counts == [(1, 0, 2, 1), (1, 1, 1, 1), (1, 2, 0, 1)]


def test_new_tickets_go_in_together_and_a_bad_phone_or_name_concerns_only_its_row(desk, monkeypatch):
    monkeypatch.setattr(importing, "_WITHIN_S", 0)
    callers = [("王女士", "12070000001"), ("李先生", "139****0002"), ("王" * 200, "12070000003")]
    tickets = [{"number": uuid4().hex, "text": "长椅断了", "name": n, "phone": p} for n, p in callers]
    report = send(desk, *tickets)
    faults = [(each["row"], each["cause"]) for each in report["faults"]]
    assert (report["new"], report["left"], faults) == (3, 0, [(2, "phone")])
