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


def redirect_order(asked: RedirectOrder, uow: UnitOfWork) -> OrderReceipt:
    """改派: answered with the new order."""
    order, move = to_move(asked, Step.REDIRECT, uow)
    cases = uow.store(Cases)
    memory = cases.get(order.case_id)
    if memory is None:
        raise UnknownOrder
    redirected = offering.redirect(
        order,
        memory,
        to=asked.department,
        is_known=is_department(asked.department, uow),
        by=move.by,
        clock=clock_of(uow),
    )
    keep(redirected.old, uow)
    note(redirected.old, uow, move, detail={"to": asked.department, "next": str(redirected.new.order.id)})
    cases.put(memory.case_id, redirected.memory)
    return settle(redirected.new, uow, move, detail={"previous": str(order.id)})


def recall_order(asked: RecallOrder, uow: UnitOfWork) -> OrderReceipt:
    """收回."""
    order, move = to_move(asked, Step.RECALL, uow)
    return settle(
        offering.recall(order, reason=asked.reason.strip(), by=move.by, now=uow.now),
        uow,
        move,
    )


def grant_extension(asked: GrantExtension, uow: UnitOfWork) -> OrderReceipt:
    """准予延期."""
    order, move = to_move(asked, Step.GRANT_EXTENSION, uow)
    return settle(requests.grant_extension(order, by=move.by, clock=clock_of(uow)), uow, move)


def deny_extension(asked: DenyExtension, uow: UnitOfWork) -> OrderReceipt:
    """不予延期."""
    order, move = to_move(asked, Step.DENY_EXTENSION, uow)
    decided = requests.deny_extension(order, reason=asked.reason.strip(), by=move.by, now=uow.now)
    return settle(decided, uow, move)


def grant_suspension(asked: GrantSuspension, uow: UnitOfWork) -> OrderReceipt:
    """准予挂起."""
    order, move = to_move(asked, Step.GRANT_SUSPENSION, uow)
    decided = requests.grant_suspension(order, review_on=asked.review_on, by=move.by, clock=clock_of(uow))
    return settle(decided, uow, move)


def deny_suspension(asked: DenySuspension, uow: UnitOfWork) -> OrderReceipt:
    """不予挂起."""
    order, move = to_move(asked, Step.DENY_SUSPENSION, uow)
    decided = requests.deny_suspension(order, reason=asked.reason.strip(), by=move.by, now=uow.now)
    return settle(decided, uow, move)


def resume_order(asked: ResumeOrder, uow: UnitOfWork) -> OrderReceipt:
    """恢复."""
    order, move = to_move(asked, Step.RESUME, uow)
    return settle(requests.resume(order, by=move.by, clock=clock_of(uow)), uow, move)


def excuse_part(asked: ExcusePart, uow: UnitOfWork) -> OrderReceipt:
    """协办免办."""
    order, move = to_move(asked, Step.EXCUSE_PART, uow)
    decided = handling.excuse_part(
        order, department=asked.department, reason=asked.reason.strip(), by=move.by, now=uow.now
    )
    return settle(decided, uow, move)
