"""The steps of departments: sign 签收, return 退回 and complete 办结. Pure."""

from datetime import datetime, timedelta

import msgspec
from msgspec import UnsetType

from chassis.refusal import IllegalTransition
from contracts.department import Change, Part
from contracts.dispatch.commands import NO_ANSWER, StatementKind
from contracts.dispatch.events import (
    WorkOrderCompleted,
    WorkOrderPartCompleted,
    WorkOrderPartExcused,
    WorkOrderReturned,
    WorkOrderSigned,
)
from contracts.states import OPEN_ORDER_STATES, PartState
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.decision import (
    StepOutcome,
    apply_row,
    build_change_messages,
    build_events,
    check_step,
)
from services.dispatch.work_order.errors import NotTheLead, PartNotOpen
from services.dispatch.work_order.lifecycle import State, Step
from services.dispatch.work_order.party import Ending
from services.dispatch.work_order.result import CLOCK_TOLERANCE, NamedStatement, Result
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder
from services.offline import resolve_offline_time

# When a client says that a step was done, if it says so.
DoneAt = datetime | UnsetType | None
# How long a crew may be offline before a result that arrives late needs a dispatcher's ruling.
OFFLINE_ALLOWANCE = timedelta(hours=12)


def sign(order: WorkOrder, *, by: Caller, now: datetime, done_at: DoneAt = None) -> StepOutcome:
    """签收: sign for an order. Raises: IllegalTransition, NotTheLead."""
    row = check_step(order, Step.SIGN, by=by, now=now)
    done = _accept_offline_time(order, done_at, now)
    signed = apply_row(order, row, signed_at=done or now)
    return StepOutcome(
        signed,
        build_events(WorkOrderSigned, signed, at=now, done_at=done),
        detail=_build_done_at_detail(done),
    )


def return_order(
    order: WorkOrder,
    record: CaseRecord,
    named: NamedStatement,
    *,
    suggested: str | None,
    suggested_is_known: bool,
    by: Caller,
    now: datetime,
) -> tuple[StepOutcome, CaseRecord]:
    """退回: the lead returns an order, citing a statement that it has handed in.

    A pending request lapses. Co-handlers that are at work are told to stop, as they are at a recall.
    Raises: IllegalTransition, NotTheLead, Designated, ReturnedBefore, UnknownStatement, StatementDiffers,
    UnknownDepartment.
    """
    row = check_step(
        order,
        Step.RETURN,
        by=by,
        now=now,
        returned_by=record.returned_by,
        statement=named.statement,
        statement_kind=StatementKind.RETURN,
        statement_sha256=named.sha256,
        named=suggested,
        named_is_known=suggested_is_known,
    )
    ending = Ending(at=now, statement_id=named.id, suggested=suggested)
    returned = apply_row(order, row, ended_at=now, ending=ending, request=None)
    at_work = [each.department for each in order.parties[1:] if each.is_open and order.state is State.SIGNED]
    outcome = StepOutcome(
        returned,
        build_events(WorkOrderReturned, returned, at=now, suggested=suggested),
        messages=build_change_messages(returned, Change.RECALLED, *at_work),
    )
    return outcome, msgspec.structs.replace(record, returned_by=(*record.returned_by, by.department))


def complete_part(
    order: WorkOrder,
    result: Result | None,
    *,
    result_sha256: str,
    by: Caller,
    now: datetime,
    done_at: DoneAt = None,
) -> StepOutcome:
    """协办办结: a co-handler completes its part, citing a result that it has handed in.

    Raises: IllegalTransition, NotACoHandler, PartNotOpen, UnknownResult, ResultDiffers, EvidenceMissing.
    """
    row = check_step(
        order,
        Step.COMPLETE_PART,
        by=by,
        now=now,
        part=get_part_state(order, by.department),
        result=result,
        result_sha256=result_sha256,
    )
    parties = order.change_party(by.department, state=PartState.DONE, result_id=result and result.id)
    done = apply_row(order, row, parties=parties)
    events = build_events(
        WorkOrderPartCompleted,
        done,
        at=now,
        party=by.department,
        result_id=result and result.id,
        result_sha256=result_sha256,
        evidence=result.evidence if result else (),
    )
    counted, _ = _judge_result_time(order, by.department, done_at, now)
    detail = {"party": by.department} | _build_done_at_detail(counted)
    return StepOutcome(done, events, detail=detail)


def excuse_part(order: WorkOrder, *, department: str, reason: str, by: Caller, now: datetime) -> StepOutcome:
    """协办免办: the dispatcher excuses a co-handler from its part.

    Raises: IllegalTransition, PartNotOpen, TextTooShort, TextTooLong, Invalid.
    """
    part = get_part_state(order, department)
    row = check_step(order, Step.EXCUSE_PART, by=by, now=now, named=department, part=part, reason=reason)
    excused = apply_row(order, row, parties=order.change_party(department, state=PartState.EXCUSED))
    return StepOutcome(
        excused,
        build_events(WorkOrderPartExcused, excused, at=now, party=department),
        messages=build_change_messages(excused, Change.PART_EXCUSED, department, excused.lead),
        detail={"party": department, "text": reason},
    )


def complete(
    order: WorkOrder,
    result: Result | None,
    *,
    result_sha256: str,
    by: Caller,
    now: datetime,
    done_at: DoneAt = None,
    concluded: bool = False,
) -> StepOutcome:
    """办结反馈: the lead completes an order, citing a result that it has handed in.

    Raises: IllegalTransition, NotTheLead, PartsOpen, UnknownResult, ResultDiffers, EvidenceMissing.
    """
    row = check_step(
        order,
        Step.COMPLETE,
        by=by,
        now=now,
        other_parts_open=order.has_open_co_handlers,
        result=result,
        concluded=concluded,
        result_sha256=result_sha256,
    )
    done, claimed = _judge_result_time(order, by.department, done_at, now)
    completed = apply_row(
        order,
        row,
        parties=order.change_party(by.department, state=PartState.DONE),
        completed_at=done or now,
        ended_at=now,
        result_id=result and result.id,
        request=None,
    )
    events = build_events(
        WorkOrderCompleted,
        completed,
        at=now,
        result_id=completed.result_id,
        result_sha256=result_sha256,
        evidence=result.evidence if result else (),
        handler_id=result and result.handed_in_by,
        contacted_at=_get_contact_time(order, result),
        claimed_at=claimed,
        done_at=done,
    )
    return StepOutcome(completed, events, detail=_build_done_at_detail(done))


def check_takes_result(order: WorkOrder, *, by: str) -> None:
    """Check that the caller may hand in a result for this order. Raises: IllegalTransition, PartNotOpen."""
    if order.state not in OPEN_ORDER_STATES:
        raise IllegalTransition(order.state, "hand_in_result")
    party = order.party(by)
    if party is None or not party.is_open:
        raise PartNotOpen(department=by)


def check_takes_statement(order: WorkOrder, *, by: str) -> None:
    """Check that the caller may hand in a statement for this order.

    Raises: NotTheLead, IllegalTransition.
    """
    if by != order.lead:
        raise NotTheLead
    if order.state not in (State.OFFERED, State.SIGNED):
        raise IllegalTransition(order.state, "hand_in_statement")


def _accept_offline_time(order: WorkOrder, done_at: DoneAt, now: datetime) -> datetime | None:
    """Return the time to record for an offline step, or None if its time of arrival applies."""
    return resolve_offline_time(done_at, after=order.signed_at or order.offered_at, now=now)


def _judge_result_time(
    order: WorkOrder, department: str, done_at: DoneAt, now: datetime
) -> tuple[datetime | None, datetime | None]:
    """Decide whether the time at which a result was recorded offline is accepted or needs a ruling.

    Returns `(time, None)` if the time is accepted, and `(None, time)` if it needs a dispatcher's ruling. A
    ruling is needed if the time would make a late result punctual, and is older than `OFFLINE_ALLOWANCE`.
    """
    done = _accept_offline_time(order, done_at, now)
    party = order.party(department)
    if done is None or party is None:
        return done, None
    is_doubtful = done <= party.term.due_at < now and now - done > OFFLINE_ALLOWANCE
    return (None, done) if is_doubtful else (done, None)


def _get_contact_time(order: WorkOrder, result: Result | None) -> datetime | None:
    """Return when the reporter was contacted about a result.

    Returns None if nobody answered, or if the contact took place before the order was offered.
    """
    if result is None or result.contact.channel == NO_ANSWER:
        return None
    return None if result.contact.at < order.offered_at - CLOCK_TOLERANCE else result.contact.at


def _build_done_at_detail(done: datetime | None) -> dict[str, str]:
    """Return the timeline detail that records when an offline step was taken."""
    return {} if done is None else {"done_at": done.isoformat()}


def get_part_state(order: WorkOrder, department: str) -> PartState | None:
    """Return the state of a co-handler's part; None for the lead and other departments."""
    party = order.party(department)
    return party.state if party is not None and party.part is Part.CO_HANDLER else None
