"""Who may take a step of a work order is what its table says, and nothing else."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any
from uuid import UUID

import msgspec
import pytest

from chassis.data.working_years import WorkingYears
from chassis.lifecycle import Trigger
from chassis.principal import Principal
from contracts.dispatch import commands as asks
from contracts.dispatch import drafts
from contracts.intake.events import CaseCategoryCorrected, CaseHandlingChanged
from contracts.vocabulary import SuspensionReason
from services.dispatch.responsibility.repository import Departments
from services.dispatch.work_order import draft_handlers, handlers, offering, requests, routes
from services.dispatch.work_order.corrections import handlers as corrections
from services.dispatch.work_order.drafts.approvers import ChosenApprovers
from services.dispatch.work_order.lifecycle import ORDER, TABLE, State, Step
from services.dispatch.work_order.repository import Cases, Orders
from services.dispatch.work_order.work_order import WorkOrder
from tests.support.memory import MemoryService
from tests.support.roles import check_roles_count
from tests.unit.chassis.calendars import MONDAY_TO_FRIDAY
from tests.unit.dispatch.builders import (
    CO_HANDLER,
    NOW,
    REASON,
    REVIEW_ON,
    a_clock,
    a_memory,
    a_recalled_order,
    a_returned_order,
    a_signed_order,
    a_suspended_order,
    an_id,
    an_order,
    classified,
    merged,
    officer,
    reopened,
    reworked,
    somebody,
)

CENTRE = somebody("dispatcher", "dispatcher")
ORDERS: dict[State, Callable[[], WorkOrder]] = {
    State.OFFERED: an_order,
    State.SIGNED: lambda: a_signed_order(co_handlers=(CO_HANDLER,)),
    State.SUSPENDED: a_suspended_order,
    State.RETURNED: a_returned_order,
    State.RECALLED: a_recalled_order,
}
RESULT = {"result_id": an_id("result"), "result_sha256": ""}
STATEMENT = {"statement_id": an_id("statement"), "statement_sha256": ""}
COMMANDS: dict[Step, tuple[type[Any], dict[str, Any]]] = {
    Step.SIGN: (asks.SignOrder, {}),
    Step.RETURN: (asks.ReturnOrder, STATEMENT),
    Step.ASK_EXTENSION: (asks.AskExtension, {**STATEMENT, "days": 1}),
    Step.ASK_SUSPENSION: (asks.AskSuspension, {"reason": SuspensionReason.SEASON, "review_on": REVIEW_ON}),
    Step.COMPLETE_PART: (asks.CompletePart, RESULT),
    Step.COMPLETE: (asks.CompleteOrder, RESULT),
    Step.PASS_DOWN: (drafts.PassDownOrder, {}),
    Step.SUBMIT_DRAFT: (asks.CompleteOrder, RESULT),
    Step.APPROVE_DRAFT: (drafts.ApproveDraft, {"result_id": an_id("result")}),
    Step.SEND_DRAFT_BACK: (drafts.SendDraftBack, {"result_id": an_id("result"), "reason": REASON}),
    Step.REDIRECT: (asks.RedirectOrder, {"department": "ZJJ"}),
    Step.RECALL: (asks.RecallOrder, {"reason": REASON}),
    Step.GRANT_EXTENSION: (asks.GrantExtension, {}),
    Step.DENY_EXTENSION: (asks.DenyExtension, {"reason": REASON}),
    Step.GRANT_SUSPENSION: (asks.GrantSuspension, {"review_on": REVIEW_ON}),
    Step.DENY_SUSPENSION: (asks.DenySuspension, {"reason": REASON}),
    Step.RESUME: (asks.ResumeOrder, {}),
    Step.ANSWER_FOR_UNIT: (
        asks.AnswerForUnit,
        {"text": REASON, "contact": asks.ContactRecord(at=NOW, channel="phone")},
    ),
    Step.EXCUSE_PART: (asks.ExcusePart, {"department": CO_HANDLER, "reason": REASON}),
}
OF_DEPARTMENTS = (
    Step.SIGN,
    Step.RETURN,
    Step.ASK_EXTENSION,
    Step.ASK_SUSPENSION,
    Step.COMPLETE_PART,
    Step.COMPLETE,
    Step.PASS_DOWN,
    Step.SUBMIT_DRAFT,
    Step.APPROVE_DRAFT,
    Step.SEND_DRAFT_BACK,
)


def recategorised() -> CaseCategoryCorrected:
    fields = {name: getattr(classified(), name) for name in CaseCategoryCorrected.__struct_fields__}
    return CaseCategoryCorrected(**fields | {"category": "0206"})


FACTS: dict[Step, Callable[[Any], None]] = {
    Step.CASE_CLASSIFIED: lambda uow: handlers.offer_first_order(classified(), uow),
    Step.CASE_REWORKED: lambda uow: handlers.offer_rework(reworked(), uow),
    Step.CASE_REOPENED: lambda uow: handlers.offer_reopened_case(reopened(), uow),
    Step.CASE_CORRECTED: lambda uow: corrections.correct_category(recategorised(), uow),
    Step.HANDLING_CHANGED: lambda uow: corrections.change_handling(
        msgspec.convert(msgspec.to_builtins(classified()), CaseHandlingChanged), uow
    ),
    Step.CASE_MERGED: lambda uow: handlers.recall_merged_case(merged(), uow),
}


def dispatch(order: WorkOrder | None, approvers: tuple[UUID, ...] = ()) -> MemoryService:
    service = MemoryService(
        "dispatch",
        events=handlers.EVENTS,
        commands=(*routes.COMMANDS, *draft_handlers.COMMANDS),
        methods={
            WorkingYears: {"calendar": property(lambda _: MONDAY_TO_FRIDAY)},
            Departments: {"has_queue": lambda *_: True, "is_street": lambda *_: True},
            ChosenApprovers: {"list_present": lambda *_: approvers},
        },
    )
    if order is not None:
        service.tables[Orders][order.id] = order
        service.tables[Cases][order.case_id] = a_memory(order)
    return service


@pytest.mark.parametrize("row", TABLE, ids=lambda row: f"{row.source}-{row.kind}-{row.step}")
def test_the_table_says_who_takes_a_step(row: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    order = None if row.source is None else ORDERS[row.source]()
    monkeypatch.setattr(
        "services.dispatch.work_order.dispatcher_handlers.has_unattended_lead", lambda *_: False
    )

    def attempt(principal: Principal) -> None:
        if row.kind is Trigger.FACT:
            with dispatch(order).writing(now=NOW, principal=principal) as uow:
                FACTS[row.step](uow)
        elif row.kind is Trigger.TIMER:
            assert order is not None
            later = a_clock(NOW + timedelta(days=60))
            resumed = row.step is Step.RESUME
            assert (
                requests.resume_on_review_date(order, clock=later)
                if resumed
                else offering.offer_again(order, later)
            )
        else:
            assert order is not None
            kind, fields = COMMANDS[row.step]
            command = kind(command_id=an_id("command"), order_id=order.id, **fields)
            approvers = (an_id("head"),) if row.step is Step.SUBMIT_DRAFT else ()
            dispatch(order, approvers).carry_out(command, principal, now=NOW)

    asked = CO_HANDLER if row.step is Step.COMPLETE_PART else "CGJ"
    usual = officer(asked) if row.step in OF_DEPARTMENTS else CENTRE
    check_roles_count(monkeypatch, ORDER, row, attempt, usual)
