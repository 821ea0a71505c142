"""签收, 退回, 办结: the steps of departments. Pure."""

from datetime import datetime

import msgspec
from msgspec import UnsetType

from chassis.refusal import IllegalTransition
from contracts.department import Change, Part
from contracts.dispatch.commands import StatementKind
from contracts.dispatch.events import (
    WorkOrderCompleted,
    WorkOrderPartCompleted,
    WorkOrderPartExcused,
    WorkOrderReturned,
    WorkOrderSigned,
)
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.decision import Decided, changed, event, moved, permitted
from services.dispatch.work_order.errors import NotTheLead, PartNotOpen
from services.dispatch.work_order.lifecycle import OPEN, State, Step
from services.dispatch.work_order.party import Ending, PartState, Party
from services.dispatch.work_order.result import CLOCK_TOLERANCE, NamedStatement, Result
from services.dispatch.work_order.work_order import CaseMemory, WorkOrder
from services.offline import counted_at

# When a client says that a step was done, if it says so.
DoneAt = datetime | UnsetType | None


def sign(order: WorkOrder, *, by: Caller, now: datetime, done_at: DoneAt = None) -> Decided:
    """签收. Raises: IllegalTransition, NotTheLead."""
    row = permitted(order, Step.SIGN, by=by, now=now)
    done = _counted(order, done_at, now)
    signed = moved(order, row, signed_at=done or now)
    return Decided(signed, event(WorkOrderSigned, signed, at=now, done_at=done), detail=_told(done))


def return_order(
    order: WorkOrder,
    memory: CaseMemory,
    named: NamedStatement,
    *,
    suggested: str | None,
    suggested_is_known: bool,
    by: Caller,
    now: datetime,
) -> tuple[Decided, CaseMemory]:
    """退回 with the statement that the lead handed in.

    Raises: IllegalTransition, NotTheLead, Designated, ReturnedBefore, UnknownStatement,
    StatementDiffers, UnknownDepartment.
    """
    row = permitted(
        order,
        Step.RETURN,
        by=by,
        now=now,
        returned_by=memory.returned_by,
        statement=named.statement,
        statement_kind=StatementKind.RETURN,
        statement_sha256=named.sha256,
        named=suggested,
        named_is_known=suggested_is_known,
    )
    ending = Ending(at=now, statement_id=named.id, suggested=suggested)
    returned = moved(order, row, ended_at=now, ending=ending)
    decided = Decided(returned, event(WorkOrderReturned, returned, at=now, suggested=suggested))
    return decided, msgspec.structs.replace(memory, returned_by=(*memory.returned_by, by.department))


def complete_part(
    order: WorkOrder,
    result: Result | None,
    *,
    result_sha256: str,
    by: Caller,
    now: datetime,
    done_at: DoneAt = None,
) -> Decided:
    """协办办结 with the result that the co-handler handed in.

    Raises: IllegalTransition, NotACoHandler, PartNotOpen, UnknownResult, ResultDiffers, EvidenceMissing.
    """
    row = permitted(
        order,
        Step.COMPLETE_PART,
        by=by,
        now=now,
        part=part_of(order, by.department),
        result=result,
        result_sha256=result_sha256,
    )
    parties = _settled(order, by.department, state=PartState.DONE, result_id=result and result.id)
    done = moved(order, row, parties=parties)
    events = event(
        WorkOrderPartCompleted,
        done,
        at=now,
        party=by.department,
        result_id=result and result.id,
        result_sha256=result_sha256,
        evidence=result.evidence if result else (),
    )
    detail = {"party": by.department} | _told(_counted(order, done_at, now))
    return Decided(done, events, detail=detail)


def excuse_part(order: WorkOrder, *, department: str, reason: str, by: Caller, now: datetime) -> Decided:
    """协办免办 by the dispatcher.

    Raises: IllegalTransition, PartNotOpen, TextTooShort, TextTooLong, Invalid.
    """
    part = part_of(order, department)
    row = permitted(order, Step.EXCUSE_PART, by=by, now=now, named=department, part=part, reason=reason)
    excused = moved(order, row, parties=_settled(order, department, state=PartState.EXCUSED))
    return Decided(
        excused,
        event(WorkOrderPartExcused, excused, at=now, party=department),
        messages=changed(excused, Change.PART_EXCUSED, department, excused.lead),
        detail={"party": department},
    )


def complete(
    order: WorkOrder,
    result: Result | None,
    *,
    result_sha256: str,
    by: Caller,
    now: datetime,
    done_at: DoneAt = None,
) -> Decided:
    """办结反馈 with the result that the lead handed in.

    Raises: IllegalTransition, NotTheLead, PartsOpen, UnknownResult, ResultDiffers, EvidenceMissing.
    """
    row = permitted(
        order,
        Step.COMPLETE,
        by=by,
        now=now,
        other_parts_open=any(party.is_open for party in order.parties[1:]),
        result=result,
        result_sha256=result_sha256,
    )
    done = _counted(order, done_at, now)
    completed = moved(
        order,
        row,
        parties=_settled(order, by.department, state=PartState.DONE),
        completed_at=done or now,
        ended_at=now,
        result_id=result and result.id,
        request=None,
    )
    events = event(
        WorkOrderCompleted,
        completed,
        at=now,
        result_id=completed.result_id,
        result_sha256=result_sha256,
        evidence=result.evidence if result else (),
        handler_id=result and result.handed_in_by,
        contacted_at=_contacted_at(order, result),
        done_at=done,
    )
    return Decided(completed, events, detail=_told(done))


def check_takes_result(order: WorkOrder, *, by: str) -> None:
    """Check that `by` may hand in a result; it changes no state. Raises: IllegalTransition, PartNotOpen."""
    if order.state not in OPEN:
        raise IllegalTransition(order.state, "hand_in_result")
    party = order.party(by)
    if party is None or not party.is_open:
        raise PartNotOpen(department=by)


def check_takes_statement(order: WorkOrder, *, by: str) -> None:
    """Check that `by` may hand in a statement; it changes no state. Raises: NotTheLead, IllegalTransition."""
    if by != order.lead:
        raise NotTheLead
    if order.state not in (State.OFFERED, State.SIGNED):
        raise IllegalTransition(order.state, "hand_in_statement")


def _counted(order: WorkOrder, done_at: DoneAt, now: datetime) -> datetime | None:
    return counted_at(done_at, after=order.signed_at or order.offered_at, now=now)


def _contacted_at(order: WorkOrder, result: Result | None) -> datetime | None:
    """Return when the reporter was contacted, None if that was before the order was offered."""
    if result is None or result.contact.at < order.offered_at - CLOCK_TOLERANCE:
        return None
    return result.contact.at


def _told(done: datetime | None) -> dict[str, str]:
    """Return what an order's timeline says beside the time of arrival."""
    return {} if done is None else {"done_at": done.isoformat()}


def part_of(order: WorkOrder, department: str) -> PartState | None:
    """Return the state of a co-handler's part; the lead has none apart from the order's."""
    party = order.party(department)
    return party.state if party is not None and party.part is Part.CO_HANDLER else None


def _settled(order: WorkOrder, department: str, **changes: object) -> tuple[Party, ...]:
    return tuple(
        msgspec.structs.replace(party, **changes) if party.department == department else party
        for party in order.parties
    )
