"""回访: the reporter is asked for their opinion, and may have a closed case reopened. Pure."""

from datetime import datetime

import msgspec

from chassis.principal import Principal
from contracts.intake.commands.cases import (
    RecordAttempt,
    RecordDissatisfied,
    RecordSatisfied,
    RecordUnreachable,
    ReopenCase,
)
from contracts.intake.events import Closure, ReopenCause
from contracts.intake.views.cases import Attempt
from services.intake.case import validation
from services.intake.case.case import Case, Decided, Mover, Values, advance, mover_of, next_cycle
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import Row, State, Step, transition

# Fields that closing sets and reopening clears.
_NOT_CLOSED: Values = {"closure": None, "score": None, "resolved": None, "closed_at": None}


def record_attempt(case: Case, command: RecordAttempt, principal: Principal, *, now: datetime) -> Decided:
    """未接通: one more attempt of this cycle, without an event."""
    mover = mover_of(case, Step.RECORD_ATTEMPT, principal, command.expected_version, now=now)
    at = validation.checked_instant(command.at, "at", now=now)
    facts = Facts(by=mover.by, now=now, occurred_at=at, waits_since=case.state_since)
    row = transition(case.state, Step.RECORD_ATTEMPT, facts)
    return advance(
        case,
        row,
        mover,
        changes={"attempts": (*case.attempts, Attempt(channel=command.channel, at=at))},
        detail={"channel": command.channel, "at": at.isoformat()},
        event_fields={},
    )


def record_satisfied(case: Case, command: RecordSatisfied, principal: Principal, *, now: datetime) -> Decided:
    """回访满意: 结案."""
    mover = mover_of(
        case, Step.RECORD_SATISFIED, principal, command.expected_version, now=now, done_at=command.done_at
    )
    facts = Facts(by=mover.by, now=now, score=command.score)
    row = transition(case.state, Step.RECORD_SATISFIED, facts)
    answer = {"closure": Closure.SATISFIED, "resolved": command.resolved, "score": command.score}
    return advance(
        case,
        row,
        mover,
        changes={**answer, "closed_at": mover.now},
        detail={
            "resolved": str(command.resolved).lower(),
            "score": str(command.score),
            "channel": command.channel,
        },
        event_fields=answer,
    )


def record_unreachable(
    case: Case, command: RecordUnreachable, principal: Principal, *, now: datetime
) -> Decided:
    """三次未联系上: 结案 without a satisfaction score."""
    mover = mover_of(case, Step.RECORD_UNREACHABLE, principal, command.expected_version, now=now)
    facts = Facts(by=mover.by, now=now, attempts=tuple(each.at for each in case.attempts))
    row = transition(case.state, Step.RECORD_UNREACHABLE, facts)
    return advance(
        case,
        row,
        mover,
        changes={"closure": Closure.UNREACHABLE, "closed_at": now},
        detail={"attempts": str(len(case.attempts))},
        event_fields={"closure": Closure.UNREACHABLE},
    )


def record_dissatisfied(
    case: Case, command: RecordDissatisfied, principal: Principal, *, now: datetime
) -> Decided:
    """回访不满意: another cycle; the third time, the joint conference decides."""
    mover = mover_of(
        case, Step.RECORD_DISSATISFIED, principal, command.expected_version, now=now, done_at=command.done_at
    )
    reason = validation.cleaned(command.reason, "reason")
    facts = Facts(by=mover.by, now=now, text=reason, escalation=case.escalation)
    row = transition(case.state, Step.RECORD_DISSATISFIED, facts)
    detail = {"reason": reason, "channel": str(command.channel)}
    return _next_round(case, row, mover, cause=ReopenCause.DISSATISFIED, detail=detail)


def reopen(case: Case, command: ReopenCase, principal: Principal, *, now: datetime) -> Decided:
    """重新办理: a new fact leads a closed case into another cycle, or to the joint conference."""
    mover = mover_of(case, Step.REOPEN, principal, command.expected_version, now=now)
    reason = validation.cleaned(command.reason, "reason")
    facts = Facts(by=mover.by, now=now, text=reason, escalation=case.escalation, closed_at=case.closed_at)
    row = transition(case.state, Step.REOPEN, facts)
    open_again = msgspec.structs.replace(case, **_NOT_CLOSED)
    return _next_round(open_again, row, mover, cause=ReopenCause.NEW_FACT, detail={"reason": reason})


def _next_round(case: Case, row: Row, mover: Mover, *, cause: ReopenCause, detail: dict[str, str]) -> Decided:
    if row.target is State.CLASSIFIED:
        escalation = case.escalation + 1
        changes = next_cycle(case) | {"escalation": escalation}
        event_fields: Values = {"escalation": escalation, "cause": cause}
    else:
        # The count identifies the conference's item: a case may come before it twice in one cycle.
        conferences = case.conferences + 1
        changes = {"conferences": conferences}
        event_fields = {"escalation": case.escalation, "conference": conferences}
    return advance(case, row, mover, changes=changes, detail=detail, event_fields=event_fields)
