"""The steps that confirm or dismiss a danger. `rescue_plan.py` sends the rescuer. Pure."""

from datetime import datetime

from msgspec import UNSET
from msgspec.structs import replace

from chassis.principal import Principal
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger, StateDanger
from contracts.intake.views.danger import DangerStatus
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.guard_input import Deadline
from services.intake.case.lifecycle.permissions import authorize_actor, check_step, find_timer_row
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, Step
from services.intake.case.steps.alarms import (
    ANSWER_WITHIN,
    add_recognition,
    apply_confirmation,
    build_answer_fields,
    dispatch_if_possible,
)
from services.intake.case.steps.classification import waits_for_dispatcher
from services.intake.recognition.recogniser import Recognition
from services.intake.reference.values import Category


def state_danger(case: Case, command: StateDanger, principal: Principal, *, now: datetime) -> Outcome:
    """答复有无危险: record whether the reporter sees a danger. Raises: Forbidden, ForeignGrid, NoLiveDanger.

    Yes counts like the ticked box, even after a dismissal. No changes nothing about a certain danger.
    """
    actor = authorize_actor(case, Step.STATE_DANGER, principal, None, now=now)
    row = check_step(case, Step.STATE_DANGER, actor)
    if case.certain or not (command.in_danger or (case.danger.is_active and not case.danger_denied)):
        return Outcome(case, (), ())
    if command.in_danger:
        stated = add_recognition(case, Recognition("", certain=True), now=now)
        stated = stated if stated.beyond_limit else replace(stated, status=DangerStatus.ALERTED)
    else:
        stated = replace(case.danger, due_at=None, alarm=replace(case.current_alarm, denied=True))
    return advance(
        case,
        row,
        actor,
        changes={"danger": stated},
        detail={"in_danger": str(command.in_danger).lower()},
        event_fields={"in_danger": command.in_danger},
    )


def confirm(case: Case, command: ConfirmDanger, principal: Principal, *, now: datetime) -> Outcome:
    """确认危险: a dispatcher confirms the danger."""
    actor = authorize_actor(case, Step.CONFIRM_DANGER, principal, command.expected_version, now=now)
    row = check_step(case, Step.CONFIRM_DANGER, actor)
    return apply_confirmation(case, row, actor, DangerStatus.CONFIRMED)


def time_out(case: Case, *, now: datetime) -> Outcome:
    """Treat an unanswered danger as confirmed after its timeout; it stays on the dispatcher's desk."""
    actor = Actor(By.SYSTEM, now)
    row = find_timer_row(case, Step.CONFIRM_DANGER, now, request=Deadline(case.danger.due_at))
    if row is None:
        return Outcome(case.with_danger(due_at=None), (), ())
    status = DangerStatus.CONFIRMED if case.danger.status is DangerStatus.CONFIRMED else DangerStatus.ALERTED
    return apply_confirmation(case, row, actor, status)


def confirm_at_once(case: Case, *, now: datetime) -> Outcome:
    """Confirm a danger without waiting for its timer."""
    return time_out(case.with_danger(due_at=now - ANSWER_WITHIN), now=now)


def dismiss(
    case: Case,
    command: DismissDanger,
    principal: Principal,
    named: Category | None,
    *,
    is_only_rescue: bool = False,
    now: datetime,
) -> Outcome:
    """排除危险: dismiss the danger.

    A repair continues with the category `named`, and a rescue is called off.
    """
    actor = authorize_actor(case, Step.DISMISS_DANGER, principal, command.expected_version, now=now)
    row = check_step(case, Step.DISMISS_DANGER, actor)
    was_routed = (
        case.classification.category is not None
        and case.classification.category == case.current_alarm.routed_to
    )
    is_called_off = is_only_rescue or was_routed or case.danger.rescue_of is not None
    dismissed = replace(
        case.danger, is_active=False, status=DangerStatus.DISMISSED, due_at=None, rescue_id=None
    )
    changes = {"danger": dismissed}
    fields = build_answer_fields(case) | {"called_off": is_called_off or UNSET}
    outcome = advance(case, row, actor, changes=changes, event_fields=fields)
    if is_called_off or waits_for_dispatcher(outcome.case):
        return outcome
    return dispatch_if_possible(outcome, named, now=now)
