"""The work orders of generated cases, as dispatch stores them. Pure."""

from datetime import datetime, timedelta
from random import Random
from typing import NamedTuple
from uuid import UUID

from contracts.department import Part
from contracts.dispatch.commands import ContactRecord
from contracts.states import PartState
from contracts.vocabulary import Card, DeadlineReason
from services.dispatch.deadline.deadline import Deadline, Term
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.party import Ending, Party, Request, RequestKind
from services.dispatch.work_order.result import Result
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder, order_id_of
from services.intake.case.model.case import Case
from services.intake.case.model.states import State as CaseState

_STATES = {
    CaseState.CLASSIFIED: State.OFFERED,
    CaseState.IN_PROGRESS: State.SIGNED,
    CaseState.SUSPENDED: State.SUSPENDED,
    **dict.fromkeys(
        (
            CaseState.ANSWERED,
            CaseState.CHECKED,
            CaseState.AWAITING_CONFERENCE,
            CaseState.CLOSED,
            CaseState.ARCHIVED,
        ),
        State.COMPLETED,
    ),
}
_GRANTED = timedelta(days=5)
# Of the orders that are not signed yet, and of those that are.
_RETURNED_SHARE, _EXTENSION_SHARE = 0.1, 0.1


class OrderRecords(NamedTuple):
    """An order with all related records that dispatch stores."""

    order: WorkOrder
    memory: CaseRecord
    deadline: Deadline
    result: Result | None


def build_order_records(case: Case, limit: str, random: Random) -> OrderRecords | None:
    """Return the work order of a case, or None if it was never dispatched."""
    state = _STATES.get(case.state)
    if state is None or case.work.lead is None or case.classification.category is None:
        return None
    assert case.classification.kind is not None, "a case with a category has its kind"
    assert case.classification.urgency is not None, "a case with a category has its urgency"
    offered_at, done = case.report.reported_at, state is State.COMPLETED
    term = Term(
        due_at=offered_at + _GRANTED, provisional=False, yellow_at=offered_at + _GRANTED * 0.75, card=Card.RED
    )
    part = PartState.DONE if done else PartState.OPEN
    returned = state is State.OFFERED and random.random() < _RETURNED_SHARE
    asks_extension = state is State.SIGNED and random.random() < _EXTENSION_SHARE
    extension = Request(kind=RequestKind.EXTENSION, asked_at=case.updated_at, days=2)
    order_id, result_id = order_id_of(case.case_id, 1), UUID(int=random.getrandbits(128), version=4)
    order = WorkOrder(
        id=order_id,
        case_id=case.case_id,
        number=case.number,
        cycle=1,
        redirect=0,
        state=State.RETURNED if returned else state,
        lead=case.work.lead,
        parties=(Party(department=case.work.lead, part=Part.LEAD, term=term, state=part),),
        category=case.classification.category,
        kind=case.classification.kind,
        urgency=case.classification.urgency,
        limit=limit,
        community=case.place.community,
        grid=case.place.grid,
        designated=False,
        sandbox=False,
        offered_at=offered_at,
        signed_at=None if state is State.OFFERED else offered_at + timedelta(hours=1),
        completed_at=case.updated_at if done else None,
        ended_at=case.updated_at if done or returned else None,
        result_id=result_id if done else None,
        request=extension if asks_extension else None,
        ending=Ending(at=case.updated_at, text="不属于本部门职责范围。") if returned else None,
        emitted=3 if done else 1,
        version=3 if done else 1,
        restriction=case.restriction,
        procedure=case.procedure,
    )
    return OrderRecords(
        order,
        _build_case_record(order, case),
        _build_initial_deadline(order, term),
        _make_result(order, case) if done else None,
    )


def _build_case_record(order: WorkOrder, case: Case) -> CaseRecord:
    return CaseRecord(
        case_id=order.case_id,
        reporter_id=case.report.reporter_id,
        number=order.number,
        category=order.category,
        community=order.community,
        grid=order.grid,
        limit=order.limit,
        cycle=1,
        order_id=order.id,
        redirects=0,
        lead=order.lead,
        co_handlers=(),
        reason=DeadlineReason.INITIAL,
        due_on=None,
        designated=False,
        is_complaint=case.is_complaint,
    )


def _build_initial_deadline(order: WorkOrder, term: Term) -> Deadline:
    return Deadline(
        case_id=order.case_id,
        cycle=1,
        party=order.lead,
        order_id=order.id,
        due_at=term.due_at,
        reason=DeadlineReason.INITIAL,
        calendar_version="bench",
        provisional=False,
        granted_at=order.offered_at,
    )


def _make_result(order: WorkOrder, case: Case) -> Result:
    assert order.result_id is not None, "a completed order has a result"
    at: datetime = case.updated_at
    return Result(
        id=order.result_id,
        order_id=order.id,
        department=order.lead,
        text="已到现场处理完毕，并告知上报人。",
        contact=ContactRecord(at=at, channel="phone", note=""),
        evidence=(),
        sha256="00" * 32,
        handed_in_at=at,
        handed_in_by=None,
    )
