"""Desks, the ledger, the matrix, supporters: thin lists, each asked for its keeper."""

from typing import Any
from uuid import uuid4

import msgspec
import pytest

from chassis.rpc_client import RemoteRefusal, ServiceUnavailable
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.dispatch.views import DeadlineView, Ledger, OrderPage, Responsibilities, ResponsibilityView
from contracts.governance.views.conference import AttendanceReceipt, CertifiedReceipt
from contracts.intake.views.cases import (
    CasePage,
    CaseSummary,
    SimilarCase,
    Suggestion,
    Supporters,
    TriageItem,
    TriagePage,
)
from tests.component.gateway.cell import CASE_ID, ORDER_ID, THEN, Cell, a_view, an_order, code_of

CASE = f"/cases/{CASE_ID}"
WAITING = CaseSummary(
    case_id=CASE_ID,
    number="140303-20260302-000001",
    state="checked",
    step=4,
    category="0202",
    urgency="N",
    community="c01",
    grid="c01-g01",
    lead="CGJ",
    cycle=1,
    reported_at=THEN,
    updated_at=THEN,
    version=5,
    due_at=THEN,
    attempts=2,
)
LED = ResponsibilityView(
    category="0202",
    department="CGJ",
    kind="C",
    urgency="N",
    limit="3wd",
    valid_from=THEN.date(),
    valid_to=None,
)
CERTIFIED = {"grid": "c01-g01", "category": "0204", "text": "在南门外增设一处公交候车亭。"}


@pytest.mark.parametrize(
    ("desk", "role", "said"),
    [
        ("checks", "grid_worker", {"state": "answered", "grid": "c01-g01", "follow_up": True}),
        ("visits", "clerk", {"state": "checked", "community": "c01", "follow_up": True}),
        ("archive", "archivist", {"state": "closed", "archivable": True}),
    ],
)
def test_a_desk_shows_what_waits_for_its_keeper_oldest_first(
    cell: Cell, desk: str, role: str, said: dict[str, Any]
) -> None:
    cell.rpc.tell("intake", "list_cases", CasePage(items=(WAITING,), next_cursor="next"))
    token = cell.token(role, community="c01", grid="c01-g01")
    response = cell.get(f"/desks/{desk}", token=token)
    assert response.status_code == 200, response.data
    (item,) = response.get_json()["items"]
    assert (item["due_at"], item["attempts"]) == ("2026-03-02T11:30:00Z", 2)
    assert cell.rpc.last().said == {**said, "order": "oldest"}
    cell.get(f"/desks/{desk.partition('?')[0]}?cursor=next&limit=50", token=token)
    assert (cell.rpc.last().said["cursor"], cell.rpc.last().said["limit"]) == ("next", 50)


def test_the_triage_desk_shows_suggestions_with_their_names(cell: Cell) -> None:
    item = TriageItem(
        **msgspec.structs.asdict(WAITING) | {"state": "reported", "category": None, "lead": None},
        text="街口的路灯不亮了",
        suggestions=(Suggestion(category="0202", lead="CGJ", share=0.9),),
        similar=(SimilarCase(case_id=ORDER_ID, number="1", excerpt="路灯", distance_m=20),),
    )
    cell.rpc.tell("intake", "list_triage", TriagePage(items=(item,), next_cursor=None))
    response = cell.get("/desks/triage?community=c02&limit=50", token=cell.token("dispatcher"))
    shown = response.get_json()
    assert cell.rpc.last().said == {"community": "c02", "limit": 50}
    assert shown["items"][0]["text"] == "街口的路灯不亮了"
    assert shown["items"][0]["suggestions"] == [{"category": "0202", "lead": "CGJ", "share": 0.9}]
    assert shown["items"][0]["similar"][0]["case_id"] == str(ORDER_ID)
    assert set(shown["names"]) == {"0202", "c01-g01"}


def test_colleagues_see_who_is_at_work_on_a_case(cell: Cell) -> None:
    cell.rpc.tell("intake", "get_case", a_view())
    item = TriageItem(**msgspec.structs.asdict(WAITING))
    cell.rpc.tell("intake", "list_triage", TriagePage(items=(item,), next_cursor=None))
    first, second = cell.token("dispatcher", name="周敏"), cell.token("dispatcher", name="陈刚")
    held = cell.ask("PUT", f"{CASE}/hold", token=first).get_json()
    assert held == {"held_by": None, "until": "2026-03-02T11:31:00Z"}
    assert cell.ask("PUT", f"{CASE}/hold", token=second).get_json()["held_by"] == "周敏"
    shown = [
        cell.get("/desks/triage", token=each).get_json()["items"][0]["held_by"] for each in (first, second)
    ]
    assert shown == [None, "周敏"]
    for token in (second, first):
        assert cell.ask("DELETE", f"{CASE}/hold", token=token).status_code == 204
    assert cell.ask("PUT", f"{CASE}/hold", token=second).get_json()["held_by"] is None


def test_nobody_holds_a_case_that_they_may_not_see(cell: Cell) -> None:
    cell.rpc.tell("intake", "get_case", RemoteRefusal("not_found"))
    clerk = cell.token("clerk", community="c01")
    assert code_of(cell.ask("PUT", f"{CASE}/hold", token=clerk)) == "not_found"
    assert cell.ask("PUT", f"{CASE}/hold", token=cell.token("resident")).status_code == 403
    assert cell.holds.held == {}


def test_the_desks_of_somebody_are_counted_by_both_services(cell: Cell) -> None:
    triage = DeskCount(desk=Desk.TRIAGE, waiting=3, oldest=THEN, late=1)
    approvals = DeskCount(desk=Desk.APPROVALS, waiting=0, oldest=None, late=0)
    archive = DeskCount(desk=Desk.ARCHIVE, waiting=7, oldest=THEN, late=0)
    cell.rpc.tell("intake", "desk_counts", DeskCounts(items=(archive, triage)))
    cell.rpc.tell("dispatch", "desk_counts", DeskCounts(items=(approvals,)))
    shown = cell.get("/desks", token=cell.token("dispatcher")).get_json()["items"]
    assert [each["desk"] for each in shown] == ["triage", "approvals", "archive"]
    assert shown[0] == {"desk": "triage", "waiting": 3, "oldest": "2026-03-02T11:30:00Z", "late": 1}


@pytest.mark.parametrize(
    ("role", "services"),
    [
        ("archivist", ["intake"]),
        ("clerk", ["intake", "dispatch"]),
        ("department", ["dispatch"]),
        ("resident", []),
    ],
)
def test_only_services_where_somebody_has_desks_are_asked(cell: Cell, role: str, services: list[str]) -> None:
    for service in ("intake", "dispatch"):
        cell.rpc.tell(service, "desk_counts", DeskCounts(items=()))
    assert cell.get("/desks", token=cell.token(role)).get_json() == {"items": []}
    assert [each.service for each in cell.rpc.asked] == services


def test_the_other_desks_are_counted_while_a_service_does_not_answer(cell: Cell) -> None:
    triage = DeskCount(desk=Desk.TRIAGE, waiting=3, oldest=THEN, late=1)
    cell.rpc.tell("intake", "desk_counts", DeskCounts(items=(triage,)))
    cell.rpc.tell("dispatch", "desk_counts", ServiceUnavailable())
    shown = cell.get("/desks", token=cell.token("dispatcher")).get_json()["items"]
    assert [each["desk"] for each in shown] == ["triage"]


def test_who_looks_after_several_grids_sees_the_checks_of_all(cell: Cell) -> None:
    cell.rpc.tell("intake", "list_cases", CasePage(items=(), next_cursor=None))
    assert cell.get("/desks/checks", token=cell.worker_of("c01-g01", "c02-g03")).status_code == 200
    asked = cell.rpc.last()
    assert asked.said == {"state": "answered", "follow_up": True, "order": "oldest"}
    assert asked.context.require_principal().grids == ("c01-g01", "c02-g03")


@pytest.mark.parametrize(("desk", "role"), [("checks", "grid_worker"), ("visits", "clerk")])
def test_an_account_without_a_place_has_no_desk(cell: Cell, desk: str, role: str) -> None:
    response = cell.get(f"/desks/{desk}", token=cell.token(role))
    assert (response.status_code, code_of(response)) == (403, "forbidden")
    assert cell.rpc.asked == []


@pytest.mark.parametrize("query", ["grid=c01-g02", "community=c02", "state=closed"])
def test_nobody_sits_at_anothers_desk(cell: Cell, query: str) -> None:
    response = cell.get(f"/desks/checks?{query}", token=cell.worker())
    assert (response.status_code, code_of(response)) == (422, "invalid")
    assert cell.rpc.asked == []


def test_the_dispatcher_sees_what_is_asked_and_what_is_to_be_redirected(cell: Cell) -> None:
    asked = OrderPage(items=(an_order(),), next_cursor="more")
    pages = {"approval": asked, "redirect": OrderPage(items=(), next_cursor=None)}
    cell.rpc.tell("dispatch", "list_orders", lambda question: pages[question.said["waiting"]])
    shown = cell.get("/desks/approvals", token=cell.token("dispatcher")).get_json()
    assert [item["order_id"] for item in shown["asked"]["items"]] == [str(ORDER_ID)]
    assert shown["asked"]["next_cursor"] == "more"
    assert shown["redirect"]["items"] == []
    orders = [question.said for question in cell.rpc.asked if question.service == "dispatch"]
    assert [said["order"] for said in orders] == ["oldest", "oldest"]


def test_the_ledger_of_a_case_is_for_whoever_may_see_the_case(cell: Cell) -> None:
    row = DeadlineView(
        order_id=ORDER_ID,
        cycle=1,
        party="CGJ",
        due_at=THEN,
        reason="initial",
        recorded_at=THEN,
        calendar_version="cn-2026",
        provisional=True,
    )
    cell.rpc.tell("dispatch", "deadlines_of_case", Ledger(case_id=CASE_ID, items=(row,)))
    cell.rpc.tell("intake", "get_case", RemoteRefusal("not_found"))
    assert code_of(cell.get(f"{CASE}/deadlines", token=cell.worker())) == "not_found"
    assert [question.service for question in cell.rpc.asked] == ["intake"]
    cell.rpc.tell("intake", "get_case", a_view())
    (shown,) = cell.get(f"{CASE}/deadlines", token=cell.worker()).get_json()["items"]
    assert (shown["party"], shown["reason"], shown["provisional"]) == ("CGJ", "initial", True)


def test_supporters_are_a_number_and_nobody(cell: Cell) -> None:
    cell.rpc.tell("intake", "supporters", Supporters(case_id=CASE_ID, number=3, since=THEN))
    shown = cell.get(f"{CASE}/supporters", token=cell.token("clerk", community="c01")).get_json()
    assert shown == {"case_id": str(CASE_ID), "number": 3, "since": "2026-03-02T11:30:00Z"}


def test_anybody_signed_in_may_ask_who_is_responsible(cell: Cell) -> None:
    was = msgspec.structs.replace(LED, department="ZJJ", valid_to=THEN.date())
    cell.rpc.tell("dispatch", "responsibility", Responsibilities(items=(LED,)))
    cell.rpc.tell("dispatch", "responsibility_history", Responsibilities(items=(was, LED)))
    token = cell.token("resident")
    now = cell.get("/responsibility?category=0202&on=2026-03-02", token=token).get_json()
    assert now["items"][0]["department"] == "CGJ"
    assert cell.rpc.last().said == {"category": "0202", "on": "2026-03-02"}
    cell.get("/responsibility", token=token)
    assert cell.rpc.last().said == {}
    ever = cell.get("/responsibility/0202", token=token).get_json()["items"]
    assert [each["department"] for each in ever] == ["ZJJ", "CGJ"]
    assert cell.rpc.last().said == {"category": "0202"}


@pytest.mark.parametrize("query", ["on=2026-02-30", "on=1066-10-14", "category=", "department=CGJ"])
def test_a_question_about_the_matrix_that_makes_no_sense_is_named(cell: Cell, query: str) -> None:
    response = cell.get(f"/responsibility?{query}", token=cell.token("resident"))
    assert (response.status_code, code_of(response)) == (422, "invalid")
    assert list(response.get_json()["fields"]) == [query.partition("=")[0]]


@pytest.mark.parametrize("category", ["02 02", "%00", "路灯", "x" * 65])
def test_a_category_in_an_address_that_can_be_none_is_nothing_found(cell: Cell, category: str) -> None:
    assert code_of(cell.get(f"/responsibility/{category}", token=cell.token("resident"))) == "not_found"
    assert cell.rpc.asked == []


def test_a_certified_resolution_answers_where_its_case_is(cell: Cell) -> None:
    receipt = CertifiedReceipt(resolution_id=uuid4(), case_id=CASE_ID)
    cell.rpc.tell("governance", "certify_resolution", receipt)
    meeting_id = uuid4()
    for _ in range(2):
        response = cell.post(
            f"/conference/meetings/{meeting_id}/resolutions",
            CERTIFIED,
            token=cell.token("dispatcher"),
            key="k",
        )
        assert response.status_code == 201, response.data
        assert response.headers["Location"] == f"/api/v1/cases/{CASE_ID}"
    first, again = (question.command for question in cell.rpc.asked)
    assert first == again
    assert (first.meeting_id, first.grid, first.category) == (meeting_id, "c01-g01", "0204")


@pytest.mark.parametrize("missing", sorted(CERTIFIED))
def test_a_certification_says_what_where_and_in_which_words(cell: Cell, missing: str) -> None:
    body = {name: value for name, value in CERTIFIED.items() if name != missing}
    path = f"/conference/meetings/{uuid4()}/resolutions"
    response = cell.post(path, body, token=cell.token("dispatcher"))
    assert response.get_json()["fields"] == {missing: "required"}


def test_who_is_at_a_conference_is_recorded_as_it_was_said(cell: Cell) -> None:
    meeting_id = uuid4()
    cell.rpc.tell("governance", "take_attendance", AttendanceReceipt(meeting_id=meeting_id, quorum=True))
    body = {"members": 15, "present": 12, "departments": ["CGJ", "ZJJ"]}
    path = f"/conference/meetings/{meeting_id}/attendance"
    response = cell.post(path, body, token=cell.token("dispatcher"))
    assert (response.status_code, response.get_json()["quorum"]) == (200, True)
    command = cell.rpc.last().command
    assert (command.meeting_id, command.present, command.departments) == (meeting_id, 12, ("CGJ", "ZJJ"))
