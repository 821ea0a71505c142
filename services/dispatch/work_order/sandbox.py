"""Sandbox orders 演练 for testing departments' software; dispatch plays intake and the centre."""

from uuid import uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from contracts.dispatch.commands import MakeSandboxOrder
from contracts.dispatch.views import OrderReceipt
from contracts.intake.events import CaseClassified, Classifier
from contracts.procedures import Restriction
from contracts.vocabulary import DeadlineReason, Kind, Urgency
from services.dispatch.deadline.clock import get_clock
from services.dispatch.responsibility.matrix import SANDBOX, Assignment, find_assignment
from services.dispatch.responsibility.repository import Responsibilities
from services.dispatch.work_order import offering, requests
from services.dispatch.work_order.callers import CENTRE, SYSTEM, require_department
from services.dispatch.work_order.errors import NotTheSandbox, OrderConflict
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.offering import Handlers, Terms
from services.dispatch.work_order.party import RequestKind
from services.dispatch.work_order.persistence import StepInfo, save_outcome
from services.dispatch.work_order.repository import Cases, Orders
from services.refusals import UnknownCategory

# Not a place of the district, so that no list of a community shows it.
_NOWHERE = "sandbox"


def make_sandbox_order(command: MakeSandboxOrder, uow: UnitOfWork) -> OrderReceipt:
    """Make an order in a real category, as if intake had classified a case.

    Raises: Forbidden, NotTheSandbox, OrderConflict, UnknownCategory.
    """
    if require_department(uow.principal) != SANDBOX:
        raise NotTheSandbox
    if uow.store(Orders).get(command.order_id) is not None:
        raise OrderConflict
    assignment = _find_current_assignment(command, uow)
    case = _simulate_classification(command, assignment, uow)
    terms = Terms(assignment.limit, DeadlineReason.INITIAL)
    outcome = offering.offer(
        case,
        Step.CASE_CLASSIFIED,
        None,
        handlers=Handlers(SANDBOX),
        terms=terms,
        clock=get_clock(uow),
        sandbox_id=command.order_id,
    )
    assert outcome is not None, "the order does not exist yet"
    record = offering.build_case_record(outcome.order, terms, None, case)
    uow.store(Cases).put(record.case_id, record)
    return save_outcome(outcome, uow, StepInfo(Step.CASE_CLASSIFIED, SYSTEM, Trigger.FACT))


def grant_requests(receipt: OrderReceipt, uow: UnitOfWork) -> None:
    """Grant the request of a sandbox order at once, in place of the guidance centre."""
    order = uow.store(Orders).get(receipt.order_id)
    if order is None or not order.sandbox or order.request is None:
        return
    clock = get_clock(uow)
    if order.request.kind is RequestKind.EXTENSION:
        outcome = requests.grant_extension(order, by=CENTRE, clock=clock)
        step = Step.GRANT_EXTENSION
    else:
        review_on = order.request.review_on or clock.today
        outcome = requests.grant_suspension(
            order,
            review_on=review_on,
            public_reason="演练 Drill" if order.request.planned else "",
            by=CENTRE,
            clock=clock,
        )
        step = Step.GRANT_SUSPENSION
    save_outcome(outcome, uow, StepInfo(step, SYSTEM))


def _find_current_assignment(command: MakeSandboxOrder, uow: UnitOfWork) -> Assignment:
    """Return today's assignment of the command's category. Raises: UnknownCategory."""
    known = "\0" not in command.category
    matrix = uow.store(Responsibilities).get(command.category) if known else None
    assignment = find_assignment(matrix, to_local_day(uow.now))
    if assignment is None:
        raise UnknownCategory
    return assignment


def _simulate_classification(
    command: MakeSandboxOrder, assignment: Assignment, uow: UnitOfWork
) -> CaseClassified:
    """Return the event that intake would have sent if the sandbox order had a real case."""
    return CaseClassified(
        case_id=uuid5(command.order_id, "sandbox case"),
        number=f"{SANDBOX}-{to_local_day(uow.now):%Y%m%d}-{command.order_id.hex[-6:]}",
        community=_NOWHERE,
        grid=_NOWHERE,
        cycle=1,
        reporter_id=None,
        at=uow.now,
        category=command.category,
        kind=Kind(assignment.kind),
        urgency=Urgency(assignment.urgency),
        lead=SANDBOX,
        by=Classifier.RULE,
        restriction=Restriction(procedure=assignment.traits.procedure),
    )
