"""撤销并案 and 恢复受理: a merged, refused or cancelled case goes back to the dispatcher. Pure."""

from datetime import datetime

from msgspec.structs import replace

from chassis.principal import Principal
from chassis.refusal import IllegalTransition
from contracts.intake.commands.corrections import RestoreCase, UnmergeCase
from contracts.intake.events import EndedSupport
from services.intake.case.access.authority import authorize
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.lifecycle.table import Row
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, Step
from services.intake.case.steps.alarms import ANSWER_WITHIN

# Dispatch has recalled the order, if there was one, and offers a new one after the next classification.
_UNASSIGNED: dict[str, object] = {
    "aside_at": None,
    "master_id": None,
    "refusal": None,
    "lawful_channel": None,
    "cancelled_for": None,
    "lead": None,
    "co_handlers": (),
    "order_id": None,
    "due_at": None,
    "due_provisional": False,
    "returned": False,
}
STILL_AFFECTED = "问题仍未解决，本件单独办理。 The problem is not fixed; this report goes on by itself."
APART_FROM_INCIDENT = "本件不随事件处理，单独办理。 This report is handled apart from the incident."
MASTER_CANCELLED = "主案已撤销，本件单独办理。 The main case was cancelled; this report goes on by itself."


def restore(case: Case, command: RestoreCase, principal: Principal, *, now: datetime) -> Outcome:
    """恢复受理: undo a refusal, a lapse or a withdrawal."""
    actor = authorize_actor(case, Step.RESTORE, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    row = check_step(case, Step.RESTORE, actor, text=reason)
    return _return_to_triage(case, row, actor, detail={"from_state": case.state, "reason": reason}, ended=())


def restore_for_city(case: Case, reason: str, actor: Actor) -> Outcome:
    """退回重办: undo a refusal or a withdrawal that the city has not accepted."""
    by = By.DISPATCHER if case.ending.refusal else By.HOTLINE
    row = check_step(case, Step.RESTORE, Actor(by, actor.now), text=reason)
    return _return_to_triage(case, row, actor, detail={"from_state": case.state, "reason": reason}, ended=())


def unmerge(
    case: Case,
    command: UnmergeCase,
    principal: Principal,
    *,
    master_number: str,
    ended: tuple[EndedSupport, ...] = (),
    now: datetime,
) -> Outcome:
    """撤销并案: take a case out of its main case; `ended` is the support that ends with the merge."""
    authorize(principal, frozenset({By.DISPATCHER}), case.access_scope)
    actor = authorize_actor(case, Step.UNMERGE, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    row = check_step(case, Step.UNMERGE, actor, text=reason)
    return _return_to_triage(
        case, row, actor, detail=_describe_merge(case, master_number, reason), ended=ended
    )


def unmerge_unfixed(
    case: Case, actor: Actor, *, master_number: str, ended: tuple[EndedSupport, ...]
) -> Outcome:
    """Take a case out of a finished main case, because its reporter is still affected."""
    row = check_step(case, Step.UNMERGE, Actor(By.REPORTER, actor.now), text=STILL_AFFECTED)
    detail = _describe_merge(case, master_number, STILL_AFFECTED)
    return _return_to_triage(case, row, actor, detail=detail, ended=ended)


def leave_incident(case: Case, principal: Principal, *, master_number: str, now: datetime) -> Outcome:
    """不是这件事: the reporting side takes a report out of its incident. Raises: IllegalTransition."""
    actor = authorize_actor(case, Step.UNMERGE, principal, None, now=now)
    if case.current_incident is None:
        raise IllegalTransition(case.state, Step.UNMERGE)
    row = check_step(case, Step.UNMERGE, actor, text=APART_FROM_INCIDENT)
    detail = _describe_merge(case, master_number, APART_FROM_INCIDENT)
    return _return_to_triage(case, row, actor, detail=detail, ended=())


def release(
    case: Case,
    *,
    master_number: str,
    ended: tuple[EndedSupport, ...],
    reason: str = MASTER_CANCELLED,
    now: datetime,
) -> Outcome:
    """Take a case out of a main case that was cancelled, or of an incident to which it does not belong."""
    row = check_step(case, Step.UNMERGE, Actor(By.DISPATCHER, now), text=reason)
    detail = _describe_merge(case, master_number, reason)
    return _return_to_triage(case, row, Actor(By.SYSTEM, now), detail=detail, ended=ended)


def _describe_merge(case: Case, master_number: str, reason: str) -> dict[str, str]:
    return {"master_id": str(case.master_id), "master": master_number, "reason": reason}


def _return_to_triage(
    case: Case, row: Row, actor: Actor, *, detail: dict[str, str], ended: tuple[EndedSupport, ...]
) -> Outcome:
    """Apply a row that returns a case to the dispatcher.

    If the case is a danger and no dispatcher classifies it within five minutes, it is dispatched by rule.
    """
    due_at = actor.now + ANSWER_WITHIN if case.danger.is_active else None
    changes = _UNASSIGNED | {"danger": replace(case.danger, due_at=due_at)}
    fields = {"from_state": case.state, "ended": ended}
    return advance(case, row, actor, changes=changes, detail=detail, event_fields=fields)


DECISIONS = {RestoreCase: restore}
