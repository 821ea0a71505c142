"""Urging, supervision, and what stays inside a department."""

from datetime import timedelta
from functools import partial
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.dispatch import steering
from contracts.dispatch.commands import RecallOrder, RedirectOrder
from contracts.dispatch.events import WorkOrderSupervisionDue
from contracts.dispatch.queries import EraseInOrders, GetOrder, ListOrders
from contracts.dispatch.views import OrderView
from contracts.intake.erasure import Wording
from contracts.intake.events import CaseUrged
from contracts.registry.events import DepartmentDefined
from services.dispatch.erasure import erase_in_orders
from services.dispatch.steering import reminders
from services.dispatch.steering.queries import _CREWS, list_duty_phones, list_order_notes
from services.dispatch.work_order import queries
from services.dispatch.work_order.errors import UnknownOrder
from tests.integration.dispatch.district import (
    DISPATCHER,
    ORDER,
    ask,
    complete,
    define,
    do_part,
    hear,
    let_pass,
    sign,
)
from tests.support.messages import data_of, sent, sent_of
from tests.unit.dispatch.builders import CO_HANDLER, LEAD, STRANGER, classified, officer, reworked, somebody

INSPECTOR = somebody("inspector", "inspector")
CLASSIFIED = classified(co_handlers=(CO_HANDLER,))
WORKER = Principal(subject=str(uuid4()), roles=frozenset({"grid_worker"}), scope={"grid": CLASSIFIED.grid})


@pytest.fixture(autouse=True)
def _signed_order(database: Database) -> None:
    codes = (LEAD, CO_HANDLER, STRANGER)
    define(database, *(DepartmentDefined(code=code, name_zh=code, name_en=code) for code in codes))
    hear(database, CLASSIFIED)
    sign(database)


def do(database: Database, kind: Any, who: Principal, order_id: UUID = ORDER, **fields: Any) -> str:
    """Send a command on an order; return `ok` or the code of its refusal."""
    return str(ask(database, kind(command_id=uuid4(), order_id=order_id, **fields), who).get("code", "ok"))


def seen(database: Database, who: Principal) -> OrderView:
    return queries.get_order(database, who, GetOrder(order_id=ORDER))


def listed(database: Database, who: Principal, **filters: Any) -> list[UUID]:
    return [each.order_id for each in queries.list_orders(database, who, ListOrders(**filters)).items]


def urge(database: Database, role: str, *, first_today: bool) -> None:
    fields = msgspec.structs.asdict(CLASSIFIED) | {"role": role, "first_today": first_today}
    hear(database, CaseUrged(**{k: v for k, v in fields.items() if k in CaseUrged.__struct_fields__}))


def supervise(database: Database, who: Principal = INSPECTOR, order_id: UUID = ORDER, days: int = 5) -> str:
    due_on = to_local_day(let_pass(database, timedelta())) + timedelta(days=days)
    return do(database, steering.SuperviseOrder, who, order_id, text="周五前办结", due_on=due_on)


def heard(database: Database, department: str, kind: str) -> list[dict[str, Any]]:
    return [data_of(each) for each in sent(database, to=department) if f".{kind}." in each.type]


def test_an_urging_reaches_those_who_are_still_at_work_but_not_each_neighbours(database: Database) -> None:
    urge(database, "reporter", first_today=True)
    urge(database, "resident", first_today=False)
    do_part(database, CO_HANDLER)
    urge(database, "dispatcher", first_today=False)
    assert [each["role"] for each in heard(database, LEAD, "urged")] == ["reporter", "dispatcher"]
    assert [each["role"] for each in heard(database, CO_HANDLER, "urged")] == ["reporter"]


def test_an_erasure_reaches_the_answer_to_an_urging(database: Database) -> None:
    urge(database, "dispatcher", first_today=True)
    do(database, steering.ReportProgress, officer(), text="已联系欧阳素琴")
    erasing = EraseInOrders(case_id=CLASSIFIED.case_id, wording=Wording(passages=("欧阳素琴",)), marks=())
    erase_in_orders(database, Context.for_system(), erasing)
    assert seen(database, DISPATCHER).parts[0].progress == "已联系████"


def test_each_department_answers_an_urging_for_itself_and_to_the_centre_alone(database: Database) -> None:
    urge(database, "dispatcher", first_today=True)
    assert do(database, steering.ReportProgress, officer(STRANGER), text="不是我们") == "unknown_order"
    assert do(database, steering.ReportProgress, officer(), text=" ") == "text_too_short"
    assert do(database, steering.ReportProgress, officer(), text="今晚修好") == "ok"
    order = seen(database, DISPATCHER)
    assert [(bool(each.urged_at), each.progress) for each in order.parts] == [
        (False, "今晚修好"),
        (True, None),
    ]
    assert [each.detail for each in order.history] == [{"text": "今晚修好"}]
    for other in (WORKER, officer(CO_HANDLER)):
        assert "今晚修好" not in str(seen(database, other))


def test_a_supervision_follows_its_case_to_another_department_until_it_is_ended(database: Database) -> None:
    assert [supervise(database, officer()), supervise(database, days=-2)] == ["forbidden", "invalid"]
    assert supervise(database) == "ok"
    assert seen(database, officer(CO_HANDLER)).supervision is not None
    assert "周五前" not in str(seen(database, WORKER))
    inside, outside = (seen(database, who).history[-1].detail for who in (DISPATCHER, officer()))
    assert (inside["role"], inside["account"]) == ("inspector", str(INSPECTOR.account))
    assert (outside["role"], outside.get("account")) == ("inspector", None)
    do(database, RecallOrder, DISPATCHER, reason="另派")
    redirect = RedirectOrder(command_id=uuid4(), order_id=ORDER, department=STRANGER)
    new = UUID(ask(database, redirect)["order_id"])
    assert listed(database, INSPECTOR, supervised=True) == [new]
    assert supervise(database) == "not_current"
    assert do(database, steering.EndSupervision, INSPECTOR, new) == "ok"
    assert listed(database, INSPECTOR, supervised=True) == []
    assert [bool(each["due_on"]) for each in heard(database, LEAD, "supervised")] == [True]
    assert [each["due_on"] for each in heard(database, STRANGER, "supervised")] == [None]


def test_a_completed_order_takes_no_assignment_and_a_report_only_for_a_supervisor(database: Database) -> None:
    do_part(database, CO_HANDLER)
    complete(database)
    assert do(database, steering.AssignOrder, officer(), crew="一班") == "part_not_open"
    assert do(database, steering.ReportProgress, officer(), text="已排查") == "part_not_open"
    supervise(database)
    assert do(database, steering.ReportProgress, officer(), text="已排查") == "ok"


def test_rework_stays_with_the_colleague_and_the_crew(database: Database) -> None:
    colleague = msgspec.structs.replace(officer(), subject=str(uuid4()))
    do(database, steering.AssignOrder, officer(), assignee=colleague.account, crew="抢修一班")
    do_part(database, CO_HANDLER)
    complete(database)
    hear(database, reworked())
    (again,) = set(listed(database, colleague, mine=True)) - {ORDER}
    query = GetOrder(order_id=again)
    crews = [queries.get_order(database, who, query).crew for who in (officer(), officer(CO_HANDLER))]
    assert crews == ["抢修一班", None]


def test_an_assignment_and_notes_stay_inside_the_department(database: Database) -> None:
    colleague, notes = (
        msgspec.structs.replace(officer(), subject=str(uuid4())),
        steering.ListOrderNotes(order_id=ORDER),
    )
    do(database, steering.AssignOrder, officer(), assignee=colleague.account, crew="抢修一班")
    do(database, steering.AddOrderNote, officer(), text="带扳手")
    assert [listed(database, who, mine=True) for who in (colleague, officer())] == [[ORDER], []]
    of_colleague = partial(listed, database, assignee=colleague.account)
    assert [of_colleague(officer()), of_colleague(officer(CO_HANDLER))] == [[ORDER], []]
    assert listed(database, officer(), assignee=uuid4()) == []
    with pytest.raises(Forbidden):
        of_colleague(DISPATCHER, department=LEAD)
    crews = [seen(database, who).crew for who in (officer(), officer(CO_HANDLER), DISPATCHER)]
    assert crews == ["抢修一班", None, None]
    own = list_order_notes(database, colleague, notes)
    assert ([each.text for each in own.items], own.crews) == (["带扳手"], ("抢修一班",))
    assert list_order_notes(database, officer(CO_HANDLER), notes) == steering.OrderNotes(items=(), crews=())
    with pytest.raises(UnknownOrder):
        list_order_notes(database, officer(STRANGER), notes)
    do(database, steering.AssignOrder, officer())
    assert listed(database, colleague, mine=True) == []


_COPIES = """
WITH copies AS (
    INSERT INTO work_order
    SELECT (jsonb_populate_record(o, jsonb_build_object('id', md5(n::text), 'case_id', md5(n::text)))).*
    FROM work_order o, generate_series(1, 5000) n RETURNING id, lead, offered_at
)
INSERT INTO work_order_part (order_id, department, part, offered_at, open)
SELECT id, lead, 'lead', offered_at, false FROM copies
"""


def test_recent_crews_are_found_without_reading_all_orders(database: Database) -> None:
    with database.engine.begin() as connection:
        connection.exec_driver_sql(_COPIES)
        connection.exec_driver_sql("ANALYZE work_order, work_order_part")
        plan = connection.execute(sa.text(f"EXPLAIN {_CREWS}"), {"department": LEAD, "community": None}).all()
    assert "work_order_part_newest" in str(plan)
    assert "Seq Scan" not in str(plan)


def test_a_duty_number_is_set_by_its_department_or_a_dispatcher(database: Database) -> None:
    def put(who: Principal, unit: str, phone: str) -> str:
        command = steering.SetDutyPhone(command_id=uuid4(), unit=unit, phone=phone)
        return str(ask(database, command, who).get("code", "ok"))

    assert [put(officer(), LEAD, "０３５３-2296000"), put(DISPATCHER, CO_HANDLER, "95598")] == ["ok", "ok"]
    assert [put(officer(), CO_HANDLER, "110"), put(officer(), LEAD, "找老王")] == ["forbidden", "invalid"]
    assert list_duty_phones(database, officer(), steering.ListDutyPhones()).phones == {LEAD: "0353-2296000"}
    put(officer(), LEAD, "")
    assert list_duty_phones(database, DISPATCHER, steering.ListDutyPhones()).phones == {CO_HANDLER: "95598"}


def reminded_after(database: Database, days: int) -> list[bool]:
    """Let days pass; return for each new reminder whether it says that the date has passed."""
    before = len(sent_of(database, WorkOrderSupervisionDue))
    let_pass(database, timedelta(days=days))
    reminders.send_due(database)
    return [each["passed"] for each in sent_of(database, WorkOrderSupervisionDue)[before:]]


def test_each_supervision_date_is_reminded_of_once_before_and_once_after(database: Database) -> None:
    let_pass(database, timedelta(days=7 - to_local_day(let_pass(database, timedelta())).weekday()))
    supervise(database, days=7)
    from_tuesday = [reminded_after(database, 1) for _ in range(9)]
    assert from_tuesday == [[], [], [], [False], [], [], [], [True], []]
    last = sent_of(database, WorkOrderSupervisionDue)[-1]
    assert (last["supervisor"], last["co_handlers"]) == (str(INSPECTOR.account), [CO_HANDLER])
    supervise(database, days=1)
    assert [reminded_after(database, days) for days in (0, 1, 1, 1)] == [[], [False], [True], []]


def test_an_ended_supervision_and_completed_work_get_no_reminder(database: Database) -> None:
    supervise(database)
    do(database, steering.EndSupervision, INSPECTOR)
    assert reminded_after(database, 6) == []
    supervise(database)
    do_part(database, CO_HANDLER)
    complete(database)
    assert reminded_after(database, 6) == []


def test_a_date_that_passes_while_the_order_is_back_at_the_centre_is_reminded_of(database: Database) -> None:
    supervise(database)
    do(database, RecallOrder, DISPATCHER, reason="另派")
    assert [reminded_after(database, days) for days in (5, 1)] == [[], [True]]
    assert sent_of(database, WorkOrderSupervisionDue)[0]["at_centre"]
