"""回访: recording the reporter's feedback, and reopening a closed case. Pure."""

from datetime import date, datetime

from chassis.principal import Principal
from contracts.intake.commands.cases import (
    RecordAttempt,
    RecordDissatisfied,
    RecordSatisfied,
    RecordUnreachable,
    ReopenCase,
)
from contracts.intake.commands.corrections import CorrectRating
from contracts.intake.events import Closure, ReopenCause
from contracts.intake.views.cases import Attempt
from services.intake.case.lifecycle import guards
from services.intake.case.lifecycle.advancing import Actor, Outcome, Values, advance, start_next_cycle
from services.intake.case.lifecycle.guard_input import CallAttempt, Rating, Resumption
from services.intake.case.lifecycle.permissions import (
    authorize_actor,
    check_step,
    check_timer_step,
    find_timer_row,
)
from services.intake.case.lifecycle.procedure_guards import result_stands
from services.intake.case.lifecycle.table import Row
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, State, Step

# Fields that closing sets and reopening clears.
_NOT_CLOSED: Values = {"closure": None, "score": None, "resolved": None, "closed_at": None}
# 不满意 on the scale of 1 to 5.
_DISSATISFIED_SCORE = 2


def record_attempt(case: Case, command: RecordAttempt, principal: Principal, *, now: datetime) -> Outcome:
    """未接通: record a failed attempt to reach the reporter. No event is emitted."""
    actor = authorize_actor(case, Step.RECORD_ATTEMPT, principal, command.expected_version, now=now)
    at = validation.clean_instant(command.at, "at", now=now)
    row = check_step(case, Step.RECORD_ATTEMPT, actor, request=CallAttempt(at))
    return advance(
        case,
        row,
        actor,
        changes={"attempts": (*case.work.attempts, Attempt(channel=command.channel, at=at))},
        detail={"channel": command.channel, "at": at.isoformat()},
    )


def record_satisfied(case: Case, command: RecordSatisfied, principal: Principal, *, now: datetime) -> Outcome:
    """回访满意: close the case because the reporter is satisfied."""
    return _close_with_rating(case, command, principal, {}, now=now)


def _close_with_rating(
    case: Case, command: RecordSatisfied, principal: Principal, remarks: dict[str, str], *, now: datetime
) -> Outcome:
    actor = authorize_actor(
        case, Step.RECORD_SATISFIED, principal, command.expected_version, now=now, done_at=command.done_at
    )
    row = check_step(case, Step.RECORD_SATISFIED, actor, request=Rating(command.score))
    answer = {"closure": Closure.SATISFIED, "resolved": command.resolved, "score": command.score}
    return advance(
        case,
        row,
        actor,
        changes={**answer, "closed_at": actor.now},
        detail={
            "resolved": str(command.resolved).lower(),
            "score": str(command.score),
            "channel": command.channel,
            **remarks,
        },
        event_fields=answer,
    )


def record_unreachable(
    case: Case, command: RecordUnreachable, principal: Principal, *, now: datetime
) -> Outcome:
    """三次未联系上: close the case without a score after three failed attempts."""
    actor = authorize_actor(case, Step.RECORD_UNREACHABLE, principal, command.expected_version, now=now)
    row = check_step(case, Step.RECORD_UNREACHABLE, actor)
    return advance(
        case,
        row,
        actor,
        changes={"closure": Closure.UNREACHABLE, "closed_at": now},
        detail={"attempts": str(len(case.work.attempts))},
        event_fields={"closure": Closure.UNREACHABLE},
    )


def record_dissatisfied(
    case: Case, command: RecordDissatisfied, principal: Principal, *, now: datetime
) -> Outcome:
    """回访不满意: start another cycle or, the third time, refer the case to the joint conference.

    If the result stands, the answer is a low rating of the service, which closes the case.
    """
    actor = authorize_actor(
        case, Step.RECORD_DISSATISFIED, principal, command.expected_version, now=now, done_at=command.done_at
    )
    reason = validation.clean_text(command.reason, "reason")
    if case.state is State.CHECKED and result_stands(case):
        guards.check_length(reason)
        rating = RecordSatisfied(
            command_id=command.command_id,
            case_id=command.case_id,
            resolved=False,
            score=_DISSATISFIED_SCORE,
            channel=command.channel,
            done_at=command.done_at,
        )
        return _close_with_rating(case, rating, principal, {"reason": reason}, now=now)
    row = check_step(case, Step.RECORD_DISSATISFIED, actor, text=reason)
    detail = {"reason": reason, "channel": str(command.channel)}
    return _reopen_or_escalate(case, row, actor, cause=ReopenCause.DISSATISFIED, detail=detail)


def reopen(case: Case, command: ReopenCase, principal: Principal, *, now: datetime) -> Outcome:
    """重新办理: reopen a closed case for a new fact, or refer it to the joint conference."""
    actor = authorize_actor(case, Step.REOPEN, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    row = check_step(case, Step.REOPEN, actor, text=reason)
    open_again = case.with_changes(**_NOT_CLOSED)
    detail = {"reason": reason} | _describe_former_rating(case)
    return _reopen_or_escalate(open_again, row, actor, cause=ReopenCause.NEW_FACT, detail=detail)


def resume_incident(main: Case, reason: str, *, due_on: date | None = None, now: datetime) -> Outcome:
    """重新办理: start another cycle of an incident's main case, because places are still affected."""
    return advance(
        main,
        check_timer_step(main, Step.REOPEN, now),
        Actor(By.SYSTEM, now),
        changes=start_next_cycle(main) | dict(_NOT_CLOSED),
        detail={"reason": reason},
        event_fields={
            "escalation": main.work.escalation,
            "cause": ReopenCause.NEW_FACT,
            "due_on": due_on,
            "resumes_incident": True,
        },
    )


def reopen_for_city(case: Case, reason: str, actor: Actor) -> Outcome:
    """退回重办: start another cycle of a case that has a result, however long ago it closed.

    It does not count towards the joint conference, which the city's deadline would not wait for.
    """
    row = find_timer_row(case, Step.REOPEN, actor.now, request=Resumption(is_returned_by_city=True))
    assert row is not None, "the case has a result, and is not archived"
    return advance(
        case,
        row,
        actor,
        changes=start_next_cycle(case) | dict(_NOT_CLOSED),
        detail={"reason": reason} | _describe_former_rating(case),
        event_fields={"escalation": case.work.escalation, "cause": ReopenCause.NEW_FACT},
    )


def correct_rating(case: Case, command: CorrectRating, principal: Principal, *, now: datetime) -> Outcome:
    """修改评价: replace the rating of a closed case, whoever entered it. No event is emitted."""
    actor = authorize_actor(case, Step.CORRECT_RATING, principal, command.expected_version, now=now)
    return advance(
        case,
        check_step(case, Step.CORRECT_RATING, actor, request=Rating(command.score)),
        actor,
        changes={"resolved": command.resolved, "score": command.score},
        detail={"resolved": str(command.resolved).lower(), "score": str(command.score)}
        | _describe_former_rating(case),
    )


def _describe_former_rating(case: Case) -> dict[str, str]:
    """Return timeline details with the case's previous rating, so that the figures can subtract it."""
    if case.ending.score is None:
        return {}
    return {"was_resolved": str(case.ending.resolved).lower(), "was_score": str(case.ending.score)}


def _reopen_or_escalate(
    case: Case, row: Row, actor: Actor, *, cause: ReopenCause, detail: dict[str, str]
) -> Outcome:
    if row.target is State.CLASSIFIED:
        escalation = case.work.escalation + 1
        changes = start_next_cycle(case) | {"escalation": escalation}
        event_fields: Values = {"escalation": escalation, "cause": cause}
    else:
        # The count identifies the conference's item: a case may come before it twice in one cycle.
        conferences = case.work.conferences + 1
        changes = {"conferences": conferences}
        event_fields = {"escalation": case.work.escalation, "conference": conferences}
    return advance(case, row, actor, changes=changes, detail=detail, event_fields=event_fields)


DECISIONS = {
    CorrectRating: correct_rating,
    RecordAttempt: record_attempt,
    RecordUnreachable: record_unreachable,
}
