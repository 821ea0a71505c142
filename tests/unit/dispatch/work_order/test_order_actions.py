"""The actions that an order offers are those that it then allows."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.details import format_detail
from contracts.dispatch.commands import StatementKind
from contracts.vocabulary import SuspensionReason, Urgency
from services.dispatch.work_order import handling, offering, requests
from services.dispatch.work_order.actions import list_actions
from services.dispatch.work_order.callers import CENTRE
from services.dispatch.work_order.lifecycle import TABLE, Step
from services.dispatch.work_order.reads import OrderDetails, OrderDocuments
from services.dispatch.work_order.result import NamedStatement
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder
from tests.unit.dispatch.builders import (
    CO_HANDLER,
    LEAD,
    NOW,
    REASON,
    REVIEW_ON,
    STRANGER,
    THE_CO_HANDLER,
    THE_LEAD,
    a_clock,
    a_completed_order,
    a_memory,
    a_recalled_order,
    a_result,
    a_returned_order,
    a_signed_order,
    a_statement,
    a_suspended_order,
    an_order,
    extension_asked,
    officer,
    somebody,
    suspension_asked,
)

DISPATCHER = somebody("dispatcher", "dispatcher")
EVERYBODY = (officer(LEAD), officer(CO_HANDLER), officer(STRANGER), DISPATCHER, somebody("clerk", "clerk"))
# These orders' leads can answer for themselves, are no streets, and have no approvers.
_ELSEWHERE = {
    Step.ANSWER_FOR_UNIT,
    Step.PASS_DOWN,
    Step.SUBMIT_DRAFT,
    Step.APPROVE_DRAFT,
    Step.SEND_DRAFT_BACK,
}
ASKED_FOR = {row.step for row in TABLE if row.kind is Trigger.COMMAND} - _ELSEWHERE
NOTHING: dict[str, Any] = dict.fromkeys(("result_text", "asked_text", "ending_text", "legal_basis"))
Move = Callable[[WorkOrder, CaseRecord], object]


def found(order: WorkOrder, memory: CaseRecord | None = None) -> OrderDetails:
    known = memory or a_memory(order)
    return OrderDetails(
        order,
        OrderDocuments(**NOTHING, evidence=(), parts={}),
        reporter_id=None,
        returned_by=known.returned_by,
        is_merged=known.merged,
        is_current=known.order_id == order.id,
    )


def offered(order: WorkOrder, who: Principal, memory: CaseRecord | None = None) -> dict[str, tuple[str, ...]]:
    return {each.step: each.needs for each in list_actions(found(order, memory), who, now=NOW)}


def stated(order: WorkOrder, kind: StatementKind) -> NamedStatement:
    statement = a_statement(order, kind=kind)
    return NamedStatement(statement.id, statement.sha256, statement)


def complete(order: WorkOrder, _memory: CaseRecord) -> object:
    result = a_result(order)
    return handling.complete(order, result, result_sha256=result.sha256, by=THE_LEAD, now=NOW)


def complete_part(order: WorkOrder, _memory: CaseRecord) -> object:
    result = a_result(order, department=CO_HANDLER)
    return handling.complete_part(order, result, result_sha256=result.sha256, by=THE_CO_HANDLER, now=NOW)


# Each step as it is usually asked for, with everything that it needs.
MOVES: dict[Step, Move] = {
    Step.SIGN: lambda order, _: handling.sign(order, by=THE_LEAD, now=NOW),
    Step.RETURN: lambda order, memory: handling.return_order(
        order,
        memory,
        stated(order, StatementKind.RETURN),
        suggested=None,
        suggested_is_known=False,
        by=THE_LEAD,
        now=NOW,
    ),
    Step.REDIRECT: lambda order, memory: offering.redirect(
        order, memory, to=STRANGER, is_known=True, by=CENTRE, clock=a_clock()
    ),
    Step.RECALL: lambda order, _: offering.recall(order, reason=REASON, by=CENTRE, now=NOW),
    Step.ASK_EXTENSION: lambda order, _: requests.ask_extension(
        order, stated(order, StatementKind.EXTENSION), days=1, by=THE_LEAD, now=NOW
    ),
    Step.GRANT_EXTENSION: lambda order, _: requests.grant_extension(order, by=CENTRE, clock=a_clock()),
    Step.DENY_EXTENSION: lambda order, _: requests.deny_extension(order, reason=REASON, by=CENTRE, now=NOW),
    Step.ASK_SUSPENSION: lambda order, _: requests.ask_suspension(
        order,
        NamedStatement(None, "", None),
        reason=SuspensionReason.SEASON,
        review_on=REVIEW_ON,
        by=THE_LEAD,
        clock=a_clock(),
    ),
    Step.GRANT_SUSPENSION: lambda order, _: requests.grant_suspension(
        order, review_on=REVIEW_ON, by=CENTRE, clock=a_clock()
    ),
    Step.DENY_SUSPENSION: lambda order, _: requests.deny_suspension(order, reason=REASON, by=CENTRE, now=NOW),
    Step.RESUME: lambda order, _: requests.resume(order, by=CENTRE, clock=a_clock()),
    Step.COMPLETE_PART: complete_part,
    Step.EXCUSE_PART: lambda order, _: handling.excuse_part(
        order, department=CO_HANDLER, reason=REASON, by=CENTRE, now=NOW
    ),
    Step.COMPLETE: complete,
}


def is_allowed(order: WorkOrder, step: Step, memory: CaseRecord) -> bool:
    try:
        return MOVES[step](order, memory) is not None
    except Refusal:
        return False


def with_a_co_handler() -> WorkOrder:
    return a_signed_order(co_handlers=(CO_HANDLER,))


@pytest.mark.parametrize(
    "order",
    [
        an_order(),
        an_order(designated=True),
        a_signed_order(),
        a_signed_order(urgency=Urgency.URGENT),
        a_signed_order(clock=a_clock(NOW - timedelta(days=30))),
        with_a_co_handler(),
        handling.excuse_part(
            with_a_co_handler(), department=CO_HANDLER, reason=REASON, by=CENTRE, now=NOW
        ).order,
        extension_asked(a_signed_order()),
        suspension_asked(a_signed_order()),
        a_suspended_order(),
        a_returned_order(),
        a_recalled_order(),
        a_completed_order(),
    ],
    ids=lambda order: order.state,
)
@pytest.mark.parametrize("changes", [{}, {"returned_by": (LEAD,)}, {"merged": True}, {"order_id": NOW}])
def test_every_step_that_is_allowed_is_offered_to_somebody_and_no_other(
    order: WorkOrder, changes: dict[str, Any]
) -> None:
    memory = a_memory(order, **changes)
    steps = {step for who in EVERYBODY for step in offered(order, who, memory)}
    assert steps == {step for step in ASKED_FOR if is_allowed(order, step, memory)}


def test_an_action_says_what_it_needs() -> None:
    lead, signed = officer(LEAD), with_a_co_handler()
    assert offered(an_order(), lead) == {"sign": (), "return": ("text", "legal_basis")}
    assert offered(a_signed_order(), lead) == {
        "return": ("text", "legal_basis"),
        "ask_extension": ("days", "text"),
        "ask_suspension": ("review_on", "reason"),
        "complete": ("text", "contact", "photo"),
    }
    assert offered(signed, officer(CO_HANDLER)) == {"complete_part": ("text", "contact", "photo")}
    assert offered(signed, DISPATCHER) == {"recall": ("text",), "excuse_part": ("text", "department")}
    assert offered(a_returned_order(), DISPATCHER) == {"redirect": ("department",)}


def test_a_test_order_is_for_its_department_alone() -> None:
    order = an_order(co_handlers=())
    test = type(order)(**{name: getattr(order, name) for name in order.__struct_fields__} | {"sandbox": True})
    assert offered(test, DISPATCHER) == {}
    assert offered(test, officer(STRANGER)) == {}
    assert "sign" in offered(test, officer(LEAD))


@pytest.mark.parametrize(
    ("limit", "most", "working", "said"),
    [
        ("3wd", 3, True, "最多可申请3个工作日"),
        ("16wh", 2, True, "最多可申请2个工作日"),
        ("30d", 30, False, "最多可申请30天（含节假日）"),
    ],
)
def test_an_extension_and_its_refusal_say_the_most_that_can_be_asked(limit, most, working, said) -> None:
    order = a_signed_order(limit=limit)
    actions = {each.step: each for each in list_actions(found(order), officer(LEAD), now=NOW)}
    assert (actions["ask_extension"].most_days, actions["ask_extension"].working_days) == (most, working)
    assert extension_asked(order, days=most).extension_asked
    with pytest.raises(Refusal) as refused:
        extension_asked(order, days=most + 1)
    assert format_detail(refused.value.code, "", refused.value.fields, chinese=True) == said


def test_no_extension_is_offered_where_not_even_a_day_can_be_asked_for() -> None:
    assert "ask_extension" not in offered(a_signed_order(limit="4wh"), officer(LEAD))
