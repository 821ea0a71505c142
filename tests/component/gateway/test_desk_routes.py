"""Desks, the ledger, the matrix, supporters: thin lists, each asked for its keeper."""

from uuid import uuid4

import msgspec
import pytest

from chassis.rpc_client import RemoteRefusal
from contracts.dispatch.views import DeadlineView, Ledger
from contracts.governance.views.conference import AttendanceReceipt, CertifiedReceipt
from contracts.intake.views.cases import (
    CasePage,
    CaseSummary,
    SimilarCase,
    Suggestion,
    TriageItem,
    TriagePage,
)
from tests.component.gateway.cell import CASE_ID, ORDER_ID, THEN, Cell, a_view, code_of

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
CERTIFIED = {
    "grid": "c01-g01",
    "category": "0204",
    "lead": "CGJ",
    "text": "在南门外增设一处公交候车亭。",
    "due_on": "2026-04-30",
}


def test_a_grid_worker_sees_the_checks_that_wait_oldest_first(cell: Cell) -> None:
    cell.rpc.tell("intake", "list_cases", CasePage(items=(WAITING,), next_cursor="next"))
    token = cell.token("grid_worker", community="c01", grid="c01-g01")
    response = cell.get("/desks/checks", token=token)
    assert response.status_code == 200, response.data
    (item,) = response.get_json()["items"]
    assert (item["due_at"], item["attempts"]) == ("2026-03-02T11:30:00Z", 2)
    assert cell.rpc.last().said == {
        "state": "answered",
        "grid": "c01-g01",
        "follow_up": True,
        "order": "oldest",
    }
    cell.get("/desks/checks?cursor=next&limit=50", token=token)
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


def test_who_looks_after_several_grids_sees_the_checks_of_all(cell: Cell) -> None:
    cell.rpc.tell("intake", "list_cases", CasePage(items=(), next_cursor=None))
    assert cell.get("/desks/checks", token=cell.worker_of("c01-g01", "c02-g03")).status_code == 200
    asked = cell.rpc.last()
    assert asked.said == {"state": "answered", "follow_up": True, "order": "oldest"}
    assert asked.context.require_principal().grids == ("c01-g01", "c02-g03")


def test_an_account_without_a_place_has_no_desk(cell: Cell) -> None:
    response = cell.get("/desks/checks", token=cell.token("grid_worker"))
    assert (response.status_code, code_of(response)) == (403, "forbidden")
    assert cell.rpc.asked == []


@pytest.mark.parametrize("query", ["grid=c01-g02", "community=c02", "state=closed"])
def test_nobody_sits_at_anothers_desk(cell: Cell, query: str) -> None:
    response = cell.get(f"/desks/checks?{query}", token=cell.worker())
    assert (response.status_code, code_of(response)) == (422, "invalid")
    assert cell.rpc.asked == []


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
