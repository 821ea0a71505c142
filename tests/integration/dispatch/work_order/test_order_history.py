"""What was asked, denied and reported about an order stays readable, for those whom it concerns."""

from datetime import timedelta

import pytest

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.department import AskExtension, AskSuspension
from contracts.dispatch.commands import DenyExtension, DenySuspension, ExcusePart, StatementKind
from contracts.dispatch.queries import GetOrder, ListOrders, ListOrdersOfCase
from contracts.vocabulary import SuspensionReason
from services.dispatch.work_order import queries
from tests.integration.dispatch.district import (
    DISPATCHER,
    ORDER,
    ask,
    complete,
    do_part,
    hear,
    let_pass,
    reply,
    sign,
    state,
)
from tests.unit.dispatch.builders import (
    CO_HANDLER,
    LEAD,
    STRANGER,
    TEXT,
    an_id,
    classified,
    officer,
    said,
    somebody,
)


@pytest.fixture(autouse=True)
def _eventful_order(database: Database) -> None:
    hear(database, classified(co_handlers=(CO_HANDLER, STRANGER)))
    sign(database)
    statement = state(database, kind=StatementKind.EXTENSION, text="配件未到")
    reply(database, said(AskExtension(order_id=ORDER, days=2, **statement)))
    ask(database, DenyExtension(command_id=an_id("deny"), order_id=ORDER, reason="本市有售"))
    review_on = let_pass(database, timedelta()).date() + timedelta(days=5)
    reply(database, said(AskSuspension(order_id=ORDER, reason=SuspensionReason.BUDGET, review_on=review_on)))
    ask(database, DenySuspension(command_id=an_id("deny again"), order_id=ORDER, reason="预算已批"))
    ask(
        database, ExcusePart(command_id=an_id("excuse"), order_id=ORDER, department=STRANGER, reason="已断电")
    )
    do_part(database, CO_HANDLER)
    complete(database)


def read_by(database: Database, reader: Principal) -> list[tuple[str, str, str | None, str | None]]:
    history = queries.get_order(database, reader, GetOrder(order_id=ORDER)).history
    [listed] = queries.list_orders_of_case(database, reader, ListOrdersOfCase(case_id=an_id("case"))).items
    assert listed.history == history
    return [
        (each.step, each.department, each.detail.get("text"), each.detail.get("contact_note"))
        for each in history
    ]


def test_the_lead_and_the_dispatcher_read_every_reason_after_the_order_has_ended(database: Database) -> None:
    for reader in (officer(), DISPATCHER):
        assert read_by(database, reader) == [
            ("ask_extension", LEAD, "配件未到", None),
            ("deny_extension", LEAD, "本市有售", None),
            ("ask_suspension", LEAD, None, None),
            ("deny_suspension", LEAD, "预算已批", None),
            ("excuse_part", STRANGER, "已断电", None),
            ("complete_part", CO_HANDLER, TEXT, "已告知"),
            ("complete", LEAD, TEXT, "已告知"),
        ]
    assert [each.history for each in queries.list_orders(database, DISPATCHER, ListOrders()).items] == [()]


def test_a_co_handler_reads_its_own_part_and_the_result(database: Database) -> None:
    result = ("complete", LEAD, TEXT, None)
    assert read_by(database, officer(STRANGER)) == [("excuse_part", STRANGER, "已断电", None), result]
    assert read_by(database, officer(CO_HANDLER)) == [("complete_part", CO_HANDLER, TEXT, "已告知"), result]


def test_the_reporter_reads_the_results_and_local_staff_also_the_note(database: Database) -> None:
    def results(note: str | None) -> list[tuple[str, str, str | None, str | None]]:
        return [("complete_part", CO_HANDLER, TEXT, note), ("complete", LEAD, TEXT, note)]

    assert read_by(database, somebody("resident", "resident")) == results(None)
    assert read_by(database, somebody("clerk", "clerk", community="c01")) == results("已告知")


def test_the_reporter_reads_when_and_how_she_was_called_and_another_department_does_not(
    database: Database,
) -> None:
    def contact_for(reader: Principal) -> set[str]:
        [order] = queries.list_orders_of_case(database, reader, ListOrdersOfCase(case_id=an_id("case"))).items
        return {name for name in order.history[-1].detail if name.startswith("contact_")}

    assert contact_for(somebody("resident", "resident")) == {"contact_channel", "contact_at"}
    assert contact_for(officer(CO_HANDLER)) == set()
