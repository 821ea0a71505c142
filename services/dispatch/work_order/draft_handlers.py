"""Handlers for passing an order down, for reviewing a draft, and for choosing who approves."""

from uuid import uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from chassis.processing.loading import Load
from chassis.refusal import Forbidden
from contracts.dispatch import drafts as commands
from contracts.dispatch.commands import CompleteOrder, CompletePart, HandInResult
from contracts.dispatch.views import OrderReceipt
from services.dispatch.deadline.clock import get_clock
from services.dispatch.responsibility.repository import Departments
from services.dispatch.work_order import department_handlers, handling, result
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.decision import check_step
from services.dispatch.work_order.drafts import steps
from services.dispatch.work_order.drafts.approvers import (
    ChosenApprovers,
    UnitApprovers,
    require_unit,
)
from services.dispatch.work_order.lifecycle import By, State, Step
from services.dispatch.work_order.persistence import StepInfo, add_timeline_entry, load_for_step, save_outcome
from services.dispatch.work_order.repository import Orders, Results
from services.dispatch.work_order.result import Result
from services.dispatch.work_order.work_order import WorkOrder


def pass_down(command: commands.PassDownOrder, uow: UnitOfWork) -> OrderReceipt:
    """转派: let a street office give an order's work to a community, or take it back.

    If the street has not signed for the order yet, this signs for it too. The gateway has checked the
    community.
    """
    order, move = load_for_step(command, Step.PASS_DOWN, uow)
    is_street = uow.store(Departments).is_street(order.lead)
    outcome = steps.pass_down(order, command, is_street=is_street, by=move.by, clock=get_clock(uow))
    receipt = save_outcome(outcome, uow, move)
    if order.state is not State.OFFERED:
        return receipt
    lead = Caller(By.DEPARTMENT, order.lead)
    return save_outcome(handling.sign(outcome.order, by=lead, now=uow.now), uow, StepInfo(Step.SIGN, lead))


def approve(command: commands.ApproveDraft, uow: UnitOfWork) -> OrderReceipt:
    """审核通过: complete the caller's part with its draft."""
    order, move = load_for_step(command, Step.APPROVE_DRAFT, uow)
    draft = steps.find_waiting_draft(order, move.by.department, command.result_id)
    facts = {"has_waiting_draft": draft is not None, "needs_approval": not _may_approve(order, uow)}
    check_step(order, Step.APPROVE_DRAFT, by=move.by, now=uow.now, **facts)
    approved = _apply_edit(command, uow)
    is_edited = approved.id != command.result_id
    add_timeline_entry(
        order, uow, move, detail={"party": move.by.department, "edited": str(is_edited).lower()}
    )
    completion_type = CompleteOrder if move.by.department == order.lead else CompletePart
    completion = completion_type(
        command_id=command.command_id, order_id=order.id, result_id=approved.id, result_sha256=approved.sha256
    )
    if isinstance(completion, CompletePart):
        return department_handlers.complete_part(completion, uow)
    return department_handlers.complete_order(completion, uow)


def send_back(command: commands.SendDraftBack, uow: UnitOfWork) -> OrderReceipt:
    """退回重办: return a draft to its author."""
    order, move = load_for_step(command, Step.SEND_DRAFT_BACK, uow)
    may_approve = _may_approve(order, uow)
    outcome = steps.send_back(order, command, may_approve=may_approve, by=move.by, clock=get_clock(uow))
    return save_outcome(outcome, uow, move)


def set_approvers(command: commands.SetApprovers, uow: UnitOfWork) -> commands.Approvers:
    """Choose a unit's approvers. The gateway has checked that they are its members. Raises: Forbidden."""
    unit = require_unit(uow.principal)
    account = uow.principal.account
    present = uow.store(ChosenApprovers).list_present(unit)
    if present and account not in present:
        raise Forbidden("only your unit's approvers may do this")
    accounts = tuple(sorted(set(command.accounts)))
    chosen = UnitApprovers(unit=unit, accounts=accounts, set_at=uow.now, set_by=account)
    uow.store(ChosenApprovers).put(unit, chosen)
    return commands.Approvers(accounts=accounts)


def _may_approve(order: WorkOrder, uow: UnitOfWork) -> bool:
    approvers = uow.store(ChosenApprovers).list_present(require_unit(uow.principal))
    return not steps.needs_approval(order, uow.principal, approvers)


def _apply_edit(command: commands.ApproveDraft, uow: UnitOfWork) -> Result:
    """Return the result to approve: the draft's own or, if the reviewer changed the text, a saved copy.

    The copy still names the draft's author as the one who handed it in.
    """
    draft = uow.store(Results).get(command.result_id)
    assert draft is not None, "a draft names a stored result"
    if command.text is None or command.text.strip() == draft.text:
        return draft
    copy = HandInResult(
        command_id=command.command_id,
        result_id=uuid5(command.command_id, "result"),
        order_id=draft.order_id,
        text=command.text,
        contact=draft.contact,
        evidence=draft.evidence,
    )
    edited = result.hand_in(copy, department=draft.department, by=draft.handed_in_by, now=uow.now)
    uow.store(Results).put(edited.id, edited)
    return edited


_ORDER: tuple[Load, ...] = ((Orders, lambda each: each.order_id),)
COMMANDS = (
    command(commands.PassDownOrder, pass_down, loads=_ORDER),
    command(commands.ApproveDraft, approve, loads=_ORDER),
    command(commands.SendDraftBack, send_back, loads=_ORDER),
    command(commands.SetApprovers, set_approvers),
)
