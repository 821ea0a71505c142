"""Signs and completes the order of an application, a mediation or a petition, whose record intake has."""

from uuid import UUID, uuid5

from msgspec import UNSET

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from contracts.dispatch.commands import CompleteOrder, ConcludeOrder, ContactRecord, HandInResult, SignOrder
from contracts.dispatch.queries import FindOrderToConclude
from contracts.dispatch.views import OrderReceipt
from contracts.intake.events import CaseProceeded
from services.dispatch.work_order import department_handlers, handling
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.errors import PartsOpen
from services.dispatch.work_order.lifecycle import By, State, Step
from services.dispatch.work_order.persistence import StepInfo, find_latest_order, save_outcome
from services.dispatch.work_order.repository import Cases, Orders
from services.dispatch.work_order.work_order import find_own_party, require_party


def find_order_to_conclude(
    database: Database, principal: Principal, query: FindOrderToConclude
) -> UUID | None:
    """Return the id of a case's running order, if the caller leads it. Raises: PartsOpen."""
    with database.reading() as connection:
        record = Cases.find(connection, [query.case_id]).get(query.case_id)
        order = None if record is None else Orders.find(connection, [record.order_id]).get(record.order_id)
    if order is None or not order.is_running or find_own_party(principal, order) != order.lead:
        return None
    if order.has_open_co_handlers:
        raise PartsOpen
    return order.id


def conclude_order(command: ConcludeOrder, uow: UnitOfWork) -> OrderReceipt:
    """Sign for an order if necessary, store the conclusion as its result, and complete it.

    Raises: Forbidden, UnknownOrder, NotTheLead, PartsOpen.
    """
    order, _ = require_party(uow.store(Orders).get(command.order_id), uow.principal)
    if not order.is_running or command.case is None or command.case.cycle != order.cycle:
        return order.receipt()
    command_id = command.command_id
    if order.state is State.OFFERED:
        department_handlers.sign_order(SignOrder(command_id=command_id, order_id=order.id), uow)
    result = HandInResult(
        command_id=command_id,
        result_id=uuid5(command_id, "result"),
        order_id=order.id,
        text=command.text,
        contact=ContactRecord(at=uow.now, channel="app"),
        evidence=command.evidence,
    )
    completion = CompleteOrder(
        command_id=command_id,
        order_id=order.id,
        result_id=result.result_id,
        result_sha256=department_handlers.hand_in_result(result, uow).sha256,
        concluded=True,
    )
    return department_handlers.complete_order(completion, uow)


def sign_for_mediation(event: CaseProceeded, uow: UnitOfWork) -> None:
    """签收: sign for a mediation's order when its lead opens the mediation.

    Nothing happens unless the order is still on offer to that lead in the same cycle.
    """
    order = None if event.department is UNSET else find_latest_order(event.case_id, uow)
    if order is None or order.state is not State.OFFERED:
        return
    if order.lead != event.department or order.cycle != event.cycle:
        return
    lead = Caller(By.DEPARTMENT, order.lead)
    detail = None if event.signed_by is UNSET else {"account": str(event.signed_by)}
    outcome = handling.sign(order, by=lead, now=uow.now)
    save_outcome(outcome, uow, StepInfo(Step.SIGN, lead), detail=detail)
