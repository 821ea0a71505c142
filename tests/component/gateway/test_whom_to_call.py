from uuid import uuid4

from chassis.rpc_client import RemoteRefusal
from contracts.intake.views.cases import ReporterToCall
from contracts.registry.views.people import PersonRevealed
from tests.component.gateway.cell import CASE_ID, Cell, code_of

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
