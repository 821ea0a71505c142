"""Handlers for the commands of dispatchers at the guidance centre."""

from uuid import uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Invalid
from contracts.dispatch.commands import (
    AnswerForUnit,
    DenyExtension,
    DenySuspension,
    ExcusePart,
    GrantExtension,
    GrantSuspension,
    HandInResult,
    RecallOrder,
    RedirectOrder,
    ResumeOrder,
)
from contracts.dispatch.views import OrderReceipt
from services.dispatch.deadline.clock import get_clock
from services.dispatch.responsibility.repository import Departments
from services.dispatch.work_order import handling, offering, requests, result
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.decision import check_step
from services.dispatch.work_order.department_handlers import (
    add_workers,
    check_lead_may_complete,
    is_department,
)
from services.dispatch.work_order.errors import UnknownOrder
from services.dispatch.work_order.lifecycle import By, State, Step
from services.dispatch.work_order.persistence import (
    add_timeline_entry,
    load_for_step,
    save_outcome,
    save_redirect,
)
from services.dispatch.work_order.repository import Cases, Orders, Results
from services.dispatch.work_order.unattended import has_unattended_lead
from services.refusals import DepartmentAccused, OwnAnswer


def redirect_order(command: RedirectOrder, uow: UnitOfWork) -> OrderReceipt:
    """改派: redirect an order to another department; the receipt is that of the new order."""
    order, move = load_for_step(command, Step.REDIRECT, uow)
    record = uow.store(Cases).get(order.case_id)
    if record is None:
        raise UnknownOrder
    if order.restriction.bars(command.department):
        raise DepartmentAccused
    if order.restriction.recuses(command.department):
        raise OwnAnswer
    redirected = offering.redirect(
        order,
        record,
        to=command.department,
        reason=(command.reason or "").strip(),
        is_known=is_department(command.department, uow),
        by=move.by,
        clock=get_clock(uow),
    )
    # An order does not know its building, so only intake can tell whose place it is.
    if uow.store(Departments).find_supervisor(command.department):
        raise Invalid(
            "this body works in some places only; name it by correcting the category, or choose a bureau",
            field="department",
        )
    return save_redirect(redirected, uow, move)


def recall_order(command: RecallOrder, uow: UnitOfWork) -> OrderReceipt:
    """收回: recall an order."""
    order, move = load_for_step(command, Step.RECALL, uow)
    return save_outcome(
        offering.recall(order, reason=command.reason.strip(), by=move.by, now=uow.now),
        uow,
        move,
    )


def grant_extension(command: GrantExtension, uow: UnitOfWork) -> OrderReceipt:
    """准予延期: grant the requested extension."""
    order, move = load_for_step(command, Step.GRANT_EXTENSION, uow)
    return save_outcome(requests.grant_extension(order, by=move.by, clock=get_clock(uow)), uow, move)


def deny_extension(command: DenyExtension, uow: UnitOfWork) -> OrderReceipt:
    """不予延期: deny the requested extension."""
    order, move = load_for_step(command, Step.DENY_EXTENSION, uow)
    outcome = requests.deny_extension(order, reason=command.reason.strip(), by=move.by, now=uow.now)
    return save_outcome(outcome, uow, move)


def grant_suspension(command: GrantSuspension, uow: UnitOfWork) -> OrderReceipt:
    """准予挂起: grant the requested suspension."""
    order, move = load_for_step(command, Step.GRANT_SUSPENSION, uow)
    outcome = requests.grant_suspension(
        order,
        review_on=command.review_on,
        public_reason=(command.public_reason or "").strip(),
        planned_until=uow.store(Orders).find_plan_end(order.case_id) if command.public_reason else None,
        by=move.by,
        clock=get_clock(uow),
    )
    return save_outcome(outcome, uow, move)


def deny_suspension(command: DenySuspension, uow: UnitOfWork) -> OrderReceipt:
    """不予挂起: deny the requested suspension."""
    order, move = load_for_step(command, Step.DENY_SUSPENSION, uow)
    outcome = requests.deny_suspension(order, reason=command.reason.strip(), by=move.by, now=uow.now)
    return save_outcome(outcome, uow, move)


def resume_order(command: ResumeOrder, uow: UnitOfWork) -> OrderReceipt:
    """恢复: resume a suspended order."""
    order, move = load_for_step(command, Step.RESUME, uow)
    return save_outcome(requests.resume(order, by=move.by, clock=get_clock(uow)), uow, move)


def excuse_part(command: ExcusePart, uow: UnitOfWork) -> OrderReceipt:
    """协办免办: excuse a co-handler from its part."""
    order, move = load_for_step(command, Step.EXCUSE_PART, uow)
    outcome = handling.excuse_part(
        order, department=command.department, reason=command.reason.strip(), by=move.by, now=uow.now
    )
    return save_outcome(outcome, uow, move)


def answer_for_unit(command: AnswerForUnit, uow: UnitOfWork) -> OrderReceipt:
    """代录答复: let a dispatcher enter the answer of a lead that has neither an account nor software.

    The order is signed for, if necessary, and completed in the lead's name. The dispatcher is recorded as
    having worked on it, and so cannot check the result.
    """
    order, move = load_for_step(command, Step.ANSWER_FOR_UNIT, uow)
    hand_in = HandInResult(
        command_id=command.command_id,
        result_id=uuid5(command.command_id, "result"),
        order_id=order.id,
        text=command.text,
        contact=command.contact,
        evidence=command.evidence,
    )
    answer = result.hand_in(hand_in, department=order.lead, by=uow.principal.account, now=uow.now)
    check_step(
        order,
        Step.ANSWER_FOR_UNIT,
        by=move.by,
        now=uow.now,
        is_unattended=has_unattended_lead(order, uow),
        other_parts_open=order.has_open_co_handlers,
        result=answer,
    )
    check_lead_may_complete(order, uow)
    uow.store(Results).put(answer.id, answer)
    add_timeline_entry(order, uow, move)
    lead = Caller(By.DEPARTMENT, order.lead)
    if order.state is State.OFFERED:
        signed = handling.sign(order, by=lead, now=uow.now)
        save_outcome(signed, uow, move._replace(step=Step.SIGN))
        order = signed.order
    completed = handling.complete(order, answer, result_sha256=answer.sha256, by=lead, now=uow.now)
    return save_outcome(add_workers(completed, uow), uow, move._replace(step=Step.COMPLETE))
