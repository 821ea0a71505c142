"""The commands of dispatchers at the guidance centre: load, decide, save, outbox."""

from chassis.data.unit_of_work import UnitOfWork
from contracts.dispatch.commands import (
    DenyExtension,
    DenySuspension,
    ExcusePart,
    GrantExtension,
    GrantSuspension,
    RecallOrder,
    RedirectOrder,
    ResumeOrder,
)
from contracts.dispatch.views import OrderReceipt
from services.dispatch.deadline.clock import clock_of
from services.dispatch.work_order import handling, offering, requests
from services.dispatch.work_order.department_handlers import is_department
from services.dispatch.work_order.errors import UnknownOrder
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.persistence import keep, note, settle, to_move
from services.dispatch.work_order.repository import Cases


def redirect_order(command: RedirectOrder, uow: UnitOfWork) -> OrderReceipt:
    """改派: answered with the new order."""
    order, move = to_move(command, Step.REDIRECT, uow)
    cases = uow.store(Cases)
    memory = cases.get(order.case_id)
    if memory is None:
        raise UnknownOrder
    redirected = offering.redirect(
        order,
        memory,
        to=command.department,
        is_known=is_department(command.department, uow),
        by=move.by,
        clock=clock_of(uow),
    )
    keep(redirected.old, uow)
    note(redirected.old, uow, move, detail={"to": command.department, "next": str(redirected.new.order.id)})
    cases.put(memory.case_id, redirected.memory)
    return settle(redirected.new, uow, move, detail={"previous": str(order.id)})


def recall_order(command: RecallOrder, uow: UnitOfWork) -> OrderReceipt:
    """收回."""
    order, move = to_move(command, Step.RECALL, uow)
    return settle(
        offering.recall(order, reason=command.reason.strip(), by=move.by, now=uow.now),
        uow,
        move,
    )


def grant_extension(command: GrantExtension, uow: UnitOfWork) -> OrderReceipt:
    """准予延期."""
    order, move = to_move(command, Step.GRANT_EXTENSION, uow)
    return settle(requests.grant_extension(order, by=move.by, clock=clock_of(uow)), uow, move)


def deny_extension(command: DenyExtension, uow: UnitOfWork) -> OrderReceipt:
    """不予延期."""
    order, move = to_move(command, Step.DENY_EXTENSION, uow)
    decided = requests.deny_extension(order, reason=command.reason.strip(), by=move.by, now=uow.now)
    return settle(decided, uow, move)


def grant_suspension(command: GrantSuspension, uow: UnitOfWork) -> OrderReceipt:
    """准予挂起."""
    order, move = to_move(command, Step.GRANT_SUSPENSION, uow)
    decided = requests.grant_suspension(order, review_on=command.review_on, by=move.by, clock=clock_of(uow))
    return settle(decided, uow, move)


def deny_suspension(command: DenySuspension, uow: UnitOfWork) -> OrderReceipt:
    """不予挂起."""
    order, move = to_move(command, Step.DENY_SUSPENSION, uow)
    decided = requests.deny_suspension(order, reason=command.reason.strip(), by=move.by, now=uow.now)
    return settle(decided, uow, move)


def resume_order(command: ResumeOrder, uow: UnitOfWork) -> OrderReceipt:
    """恢复."""
    order, move = to_move(command, Step.RESUME, uow)
    return settle(requests.resume(order, by=move.by, clock=clock_of(uow)), uow, move)


def excuse_part(command: ExcusePart, uow: UnitOfWork) -> OrderReceipt:
    """协办免办."""
    order, move = to_move(command, Step.EXCUSE_PART, uow)
    decided = handling.excuse_part(
        order, department=command.department, reason=command.reason.strip(), by=move.by, now=uow.now
    )
    return settle(decided, uow, move)
