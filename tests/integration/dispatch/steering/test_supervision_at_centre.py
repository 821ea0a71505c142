"""The supervision of a case that no department has."""

from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest

from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.dispatch import steering
from contracts.dispatch.commands import RecallOrder, RedirectOrder
from contracts.dispatch.events import SupervisionChanged
from contracts.dispatch.queries import GetOrder, ListOrders
from contracts.intake import events as intake
from contracts.registry.events import DepartmentDefined
from services.dispatch.steering import reminders
from services.dispatch.steering.queries import list_supervisions
from services.dispatch.work_order.queries import get_order, list_orders
from tests.integration.dispatch.district import DISPATCHER, ORDER, ask, define, hear, let_pass
from tests.support.messages import sent, sent_of
from tests.unit.dispatch.builders import LEAD, STRANGER, classified, officer, somebody
from tests.unit.notify.builders import an_event

INSPECTOR, CASE = somebody("inspector", "inspector"), classified()


@pytest.fixture(autouse=True)
def _departments(database: Database) -> None:
    define(database, *(DepartmentDefined(code=code, name_zh=code, name_en=code) for code in (LEAD, STRANGER)))


def do(database: Database, kind: Any, who: Principal, **fields: Any) -> str:
    return str(ask(database, kind(command_id=uuid4(), case_id=CASE.case_id, **fields), who).get("code", "ok"))


def supervise(database: Database, who: Principal = INSPECTOR) -> str:
    due_on = to_local_day(let_pass(database, timedelta())) + timedelta(days=5)
    label = {"number": CASE.number, "community": CASE.community, "grid": CASE.grid}
    return do(
        database, steering.SuperviseCase, who, text="今天派遣", instructed_by="王区长", due_on=due_on, **label
    )


def waiting(database: Database) -> list[str]:
    return [
        each.number
        for each in list_supervisions(database, DISPATCHER, steering.ListCentreSupervisions()).items
    ]


def changes(database: Database) -> list[str]:
    return [each["change"] for each in sent_of(database, SupervisionChanged)]


def times_told(database: Database, department: str) -> int:
    reminders.send_due(database)
    return sum(".supervised." in each.type for each in sent(database, to=department))


def test_the_centre_answers_for_a_supervision_until_a_department_gets_the_order(database: Database) -> None:
    assert [supervise(database, officer()), supervise(database)] == ["forbidden", "ok"]
    assert do(database, steering.ReportCentreProgress, DISPATCHER, text="正在核实") == "ok"
    assert (waiting(database), changes(database)) == ([CASE.number], ["given", "progress"])
    hear(database, CASE)
    assert (waiting(database), times_told(database, LEAD), times_told(database, LEAD)) == ([], 1, 1)
    order = get_order(database, officer(), GetOrder(order_id=ORDER))
    assert order.supervision is not None
    assert (order.supervision.text, order.history[-1].detail["role"]) == ("今天派遣", "inspector")
    archivist = somebody("archivist", "archivist")
    (kept,) = list_supervisions(database, archivist, steering.GetCaseSupervision(case_id=CASE.case_id)).items
    assert [each.text for each in kept.entries] == ["今天派遣", "正在核实"]


def test_whose_instruction_it_is_reaches_the_department_but_not_the_bus(database: Database) -> None:
    supervise(database)
    (listed,) = list_supervisions(database, DISPATCHER, steering.ListCentreSupervisions()).items
    assert (listed.instructed_by, listed.entries[0].instructed_by) == ("王区长", "王区长")
    hear(database, CASE)
    assert times_told(database, LEAD) == 1
    order = get_order(database, officer(), GetOrder(order_id=ORDER))
    assert order.supervision is not None
    assert order.supervision.instructed_by == order.history[-1].detail["instructed_by"] == "王区长"
    assert "王区长" not in repr((sent(database), sent(database, to=LEAD)))


def test_an_instruction_on_a_recalled_order_reaches_the_centre_and_the_next_department(
    database: Database,
) -> None:
    hear(database, CASE)
    ask(database, RecallOrder(command_id=uuid4(), order_id=ORDER, reason="另派"))
    supervise(database)
    assert (waiting(database), changes(database)) == ([CASE.number], ["given"])
    ask(database, RedirectOrder(command_id=uuid4(), order_id=ORDER, department=STRANGER))
    assert [times_told(database, each) for each in (LEAD, STRANGER)] == [0, 1]


def test_the_centre_is_reminded_once_before_the_date_and_once_after(database: Database) -> None:
    supervise(database)
    for days in (5, 0, 1, 1):
        let_pass(database, timedelta(days=days))
        reminders.send_due(database)
    do(database, steering.EndCaseSupervision, INSPECTOR)
    assert (waiting(database), changes(database)) == ([], ["given", "date_near", "date_passed", "ended"])


@pytest.mark.parametrize(
    ("kind", "has_order", "change"),
    [
        (intake.CaseMerged, False, "case_merged"),
        (intake.CaseMerged, True, "case_merged"),
        (intake.CaseCancelled, True, "case_dropped"),
        (intake.CaseRefused, False, "case_dropped"),
        (intake.CaseClosed, True, "case_closed"),
    ],
)
def test_a_supervision_ends_with_its_case(
    database: Database, *, kind: Any, has_order: bool, change: str
) -> None:
    supervise(database)
    if has_order:
        hear(database, CASE)
    hear(database, an_event(kind, case_id=CASE.case_id))
    assert (waiting(database), changes(database)) == ([], ["given", change])
    assert not list_orders(database, INSPECTOR, ListOrders(supervised=True)).items


def test_a_supervision_without_an_order_says_when_it_ended(database: Database) -> None:
    def ended_at() -> object:
        (found,) = list_supervisions(
            database, DISPATCHER, steering.GetCaseSupervision(case_id=CASE.case_id)
        ).items
        return found.ended_at

    assert (supervise(database), ended_at()) == ("ok", None)
    assert do(database, steering.EndCaseSupervision, DISPATCHER) == "ok"
    assert ended_at() is not None
