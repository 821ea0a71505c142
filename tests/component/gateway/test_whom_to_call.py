from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.rpc_client import RemoteRefusal
from contracts.dispatch.views import OrderPage, PartView
from contracts.intake.views.cases import ReporterToCall
from contracts.registry.views.people import PersonRevealed
from contracts.registry.views.watches import WatchContacts, Watches
from tests.component.gateway.cell import CASE_ID, Cell, an_order, code_of

CONTACT = f"/cases/{CASE_ID}/contact"


def test_the_clerk_of_a_return_visit_has_somebody_to_call(cell: Cell) -> None:
    reporter = uuid4()
    cell.rpc.tell("intake", "reporter_to_call", ReporterToCall(account_id=reporter, number="140303-1"))
    revealed = PersonRevealed(person_id=reporter, name="张三", phone="12000000000")
    cell.rpc.tell("registry", "reveal_person", revealed)
    told = cell.post(CONTACT, token=cell.token("clerk", community="c01"), key=None)
    assert told.get_json() == {"person_id": str(reporter), "name": "张三", "phone": "12000000000"}
    assert told.headers["Cache-Control"] == "no-store"
    asked = cell.rpc.last().said
    assert (asked["fields"], asked["reason"]) == (["name", "phone"], "回访案件 140303-1")


def test_nobody_is_revealed_where_no_return_visit_is_due(cell: Cell) -> None:
    cell.rpc.tell("intake", "reporter_to_call", RemoteRefusal("illegal_transition"))
    refused = cell.post(CONTACT, token=cell.token("clerk", community="c01"), key=None)
    assert code_of(refused) == "illegal_transition"
    assert [each.service for each in cell.rpc.asked] == ["intake"]


@pytest.mark.parametrize(
    ("state", "part", "department", "has_order"),
    [
        ("offered", "open", "GA", True),
        ("signed", "done", "GA", False),
        ("recalled", "open", "GA", False),
        ("signed", "open", "CGJ", False),
    ],
)
def test_a_department_reaches_a_watch_while_it_has_work_in_its_case(cell, state, part, department, has_order):
    parts = (PartView(department=department, part="lead", state=part, due_at=None),)
    order, token = replace(an_order(), state=state, parts=parts), cell.token("department", department="GA")
    cell.rpc.tell("dispatch", "orders_of_case", OrderPage(items=(order,), next_cursor=None))
    cell.rpc.tell("registry", "watches", Watches(items=()))
    cell.rpc.tell("registry", "reveal_watch_contacts", WatchContacts(items=()))
    assert cell.get(f"/watches?case_id={CASE_ID}", token=token).status_code == 200
    assert cell.rpc.last().said.get("has_order", False) is has_order
    path, body = f"/watches/{uuid4()}/contacts", {"case_id": str(CASE_ID)}
    told = cell.post(path, body, token=token, key=None)
    assert (told.status_code, told.headers["Cache-Control"]) == (200, "no-store")
    assert cell.rpc.last().said.get("has_order", False) is has_order
    assert code_of(cell.post(path, body | {"has_order": True}, token=token, key=None)) == "invalid"
