"""Only an open case is supervised, and the centre's list shows what each is about."""

import pytest
from msgspec.structs import replace

from contracts.dispatch.steering import (
    CentreSupervision,
    CentreSupervisions,
    SupervisionEntry,
    SupervisionReceipt,
)
from contracts.intake.views.cases import CaseExcerpt, CaseExcerpts
from contracts.intake.views.notes import Colleague, Colleagues
from tests.component.gateway.cell import CASE_ID, THEN, Cell, a_view


@pytest.mark.parametrize(("state", "status"), [("reported", 200), ("refused", 409)])
def test_only_an_open_case_is_supervised(cell: Cell, state: str, status: int) -> None:
    cell.rpc.tell("intake", "get_case", replace(a_view(), state=state))
    cell.rpc.tell("dispatch", "supervise_case", SupervisionReceipt(case_id=CASE_ID))
    body = {"text": "今天派遣", "due_on": "2026-03-20"}
    assert (
        cell.post(f"/cases/{CASE_ID}/supervision", body, token=cell.token("inspector")).status_code == status
    )


def test_the_list_has_the_words_of_each_case(cell: Cell) -> None:
    given = CentreSupervision(
        case_id=CASE_ID, number="1", text="今天派遣", due_on=THEN.date(), at_centre=True, entries=()
    )
    case = CaseExcerpt(case_id=CASE_ID, excerpt="路灯不亮", address=None, picture=None)
    cell.rpc.tell("dispatch", "centre_supervisions", CentreSupervisions(items=(given,)))
    cell.rpc.tell("intake", "case_excerpts", CaseExcerpts(items=(case,)))
    (listed,) = cell.get("/centre-supervisions", token=cell.token("inspector")).get_json()["items"]
    assert listed["excerpt"] == "路灯不亮"


def test_an_archivist_reads_who_gave_an_instruction_unless_the_report_is_withheld(cell: Cell) -> None:
    entry = SupervisionEntry(at=THEN, by=CASE_ID, role="inspector", text="今天派遣")
    given = CentreSupervision(
        case_id=CASE_ID, number="1", text="今天派遣", due_on=THEN.date(), at_centre=True, entries=(entry,)
    )
    author = Colleague(account_id=entry.by, name="王芳", roles=())
    cell.rpc.tell("dispatch", "case_supervision", CentreSupervisions(items=(given,)))
    cell.rpc.tell("registry", "name_colleagues", Colleagues(items=(author,)))
    cell.rpc.tell("intake", "get_case", a_view())
    (found,) = cell.get(f"/cases/{CASE_ID}/supervision", token=cell.token("archivist")).get_json()["items"]
    assert found["entries"][0]["name"] == "王芳"
    cell.rpc.tell("intake", "get_case", replace(a_view(), withheld=True))
    assert cell.get(f"/cases/{CASE_ID}/supervision", token=cell.token("archivist")).get_json()["items"] == []
