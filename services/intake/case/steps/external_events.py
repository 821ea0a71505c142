"""The effects of events of dispatch and governance on a case. Pure; nothing here raises."""

from datetime import datetime
from typing import NamedTuple

from chassis.lifecycle import Trigger
from contracts.dispatch.events import (
    WorkOrderCompleted,
    WorkOrderEvent,
    WorkOrderExtended,
    WorkOrderOffered,
    WorkOrderRecalled,
    WorkOrderResumed,
    WorkOrderReturned,
    WorkOrderSigned,
    WorkOrderSuspended,
)
from contracts.governance.events import ResolutionAdopted, ResolutionCertified, ResolutionDeclined
from contracts.intake.events import Closure, ReopenCause
from services.intake.case.case import (
    Case,
    Decided,
    Mover,
    Stage,
    Values,
    advance,
    next_cycle,
    note_late,
    with_documents,
)
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import By, Step, transition

ORDER_STEPS: dict[type[WorkOrderEvent], Step] = {
    WorkOrderOffered: Step.ORDER_OFFERED,
    WorkOrderReturned: Step.ORDER_RETURNED,
    WorkOrderRecalled: Step.ORDER_RECALLED,
    WorkOrderSigned: Step.ORDER_SIGNED,
    WorkOrderExtended: Step.ORDER_EXTENDED,
    WorkOrderSuspended: Step.ORDER_SUSPENDED,
    WorkOrderResumed: Step.ORDER_RESUMED,
    WorkOrderCompleted: Step.ORDER_COMPLETED,
}
_NO_DEADLINE: dict[str, object] = {"due_at": None, "due_provisional": False}


class Effect(NamedTuple):
    """The changes of a fact to the case, and what it adds to the timeline and to the event."""

    changes: Values
    detail: dict[str, str]
    event_fields: Values


def order_moved(case: Case, fact: WorkOrderEvent, *, now: datetime) -> Decided:
    """Take an event about a work order."""
    effect = _effect_of(case, fact)
    mover = Mover(By.DISPATCH, now)
    if isinstance(fact, WorkOrderSigned | WorkOrderCompleted):
        mover = mover.since(fact.done_at, case)
    return _taken(case, ORDER_STEPS[type(fact)], mover, effect, counts=_counts(case, fact))


def resolution_adopted(case: Case, fact: ResolutionAdopted, *, now: datetime) -> Decided:
    """Take the joint conference's resolution: it names the lead and the date of the next cycle."""
    effect = Effect(
        changes=next_cycle(case) | {"lead": fact.lead, "co_handlers": ()},
        detail={
            "resolution_id": str(fact.resolution_id),
            "lead": fact.lead,
            "due_on": fact.due_on.isoformat(),
        },
        event_fields={
            "cause": ReopenCause.CONFERENCE,
            "escalation": case.escalation,
            "lead": fact.lead,
            "due_on": fact.due_on,
        },
    )
    return _taken(case, Step.RESOLUTION_ADOPTED, Mover(By.GOVERNANCE, now), effect)


def resolution_declined(case: Case, fact: ResolutionDeclined, *, now: datetime) -> Decided:
    """Take the joint conference's decision to end the case."""
    effect = Effect(
        changes={"closure": Closure.CONFERENCE, "closed_at": now},
        detail={"resolution_id": str(fact.resolution_id)},
        event_fields={"closure": Closure.CONFERENCE},
    )
    return _taken(case, Step.RESOLUTION_DECLINED, Mover(By.GOVERNANCE, now), effect)


def certified_again(case: Case, fact: ResolutionCertified, *, now: datetime) -> Decided:
    """Record a repeated event of a resolution that has its case already."""
    detail = {"resolution_id": str(fact.resolution_id), "meeting_id": str(fact.meeting_id)}
    return _taken(case, Step.RESOLUTION_CERTIFIED, Mover(By.GOVERNANCE, now), Effect({}, detail, {}))


def _taken(case: Case, step: Step, mover: Mover, effect: Effect, *, counts: bool = True) -> Decided:
    row = None
    if counts:
        row = transition(case.state, step, Facts(by=mover.by, now=mover.now), kind=Trigger.FACT)
    if row is None:
        return note_late(case, mover, kind=Trigger.FACT, step=step, detail=effect.detail)
    return advance(
        case, row, mover, changes=effect.changes, detail=effect.detail, event_fields=effect.event_fields
    )


def _counts(case: Case, fact: WorkOrderEvent) -> bool:
    """Whether a fact is about this cycle and its order; an offer makes its order the current one."""
    return fact.cycle == case.cycle and (isinstance(fact, WorkOrderOffered) or fact.order_id == case.order_id)


def _effect_of(case: Case, fact: WorkOrderEvent) -> Effect:
    detail = {"order_id": str(fact.order_id), "department": fact.department}
    event_fields: dict[str, object] = {"department": fact.department}
    match fact:
        case WorkOrderOffered():
            offered: dict[str, object] = {
                "order_id": fact.order_id,
                "lead": fact.department,
                "co_handlers": fact.co_handlers,
            }
            return Effect(offered | _due(fact), detail | _due_text(fact.due_at), event_fields)
        case WorkOrderReturned() | WorkOrderRecalled():
            return Effect({"order_id": None} | _NO_DEADLINE, detail, event_fields)
        case WorkOrderExtended() | WorkOrderResumed():
            return Effect(_due(fact), detail | _due_text(fact.due_at), event_fields)
        case WorkOrderSuspended():
            review = {"review_on": fact.review_on}
            return Effect(
                _NO_DEADLINE, detail | {"review_on": fact.review_on.isoformat()}, event_fields | review
            )
        case WorkOrderCompleted():
            return _completed(case, fact, detail, event_fields)
        case _:
            return Effect({}, detail, event_fields)


def _due(fact: WorkOrderOffered | WorkOrderExtended | WorkOrderResumed) -> dict[str, object]:
    """Return the department's due time, as dispatch has it."""
    return {"due_at": fact.due_at, "due_provisional": fact.provisional}


def _due_text(due_at: datetime | None) -> dict[str, str]:
    return {} if due_at is None else {"due_at": due_at.isoformat()}


def _completed(
    case: Case, fact: WorkOrderCompleted, detail: dict[str, str], event_fields: dict[str, object]
) -> Effect:
    changes = {
        "handler_id": fact.handler_id,
        "documents": with_documents(case, fact.evidence, Stage.RESULT),
    }
    # Whether the answer was in time depends on when dispatch accepted it, not on when the event arrives.
    result = {
        "result_id": str(fact.result_id),
        "result_sha256": fact.result_sha256,
        "answered_at": (fact.done_at or fact.at).isoformat(),
    }
    if fact.contacted_at is not None:
        result["contacted_at"] = fact.contacted_at.isoformat()
    return Effect(changes, detail | result, event_fields)
