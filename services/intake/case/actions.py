"""The steps that a caller may take on a case now, and the input that each requires. Pure."""

from datetime import datetime

from chassis.principal import Principal
from chassis.refusal import Invalid, Refusal
from contracts.intake.events import CancelCause
from contracts.intake.views.cases import CaseAction
from contracts.intake.views.danger import DangerStatus
from contracts.procedures import CENTRE
from services.intake.case.case import Case
from services.intake.case.errors import MasterNotOpen
from services.intake.case.guards import GuardInput
from services.intake.case.lifecycle import CASE
from services.intake.case.permissions import find_role
from services.intake.case.states import By, Step
from services.intake.case.steps import complaints, confidentiality, result_time
from services.refusals import EvidenceMissing, OccurredInFuture, TextTooShort, UnknownCategory

# What has to be handed in where a condition refuses a step without it.
_NEEDS: dict[type[Refusal], str] = {
    TextTooShort: "text",
    UnknownCategory: "category",
    MasterNotOpen: "master",
    OccurredInFuture: "at",
}


def actions_of(
    case: Case, principal: Principal, *, follows: bool, followed: bool = False, now: datetime
) -> tuple[CaseAction, ...]:
    """Return the steps that the caller may take on a case, in the order of the life-cycle table.

    `follows` is true if the caller reported or already supports the case; 附议 (support) is then left out.
    `followed` is true if the case has merged reports or supporters.
    """
    steps = (step for step in CASE.commands_in(case.state) if not (follows and step is Step.SUPPORT))
    found = (_action_if_allowed(case, step, principal, followed=followed, now=now) for step in steps)
    return (
        *(each for each in found if each is not None),
        *confidentiality.actions_of(case, principal),
        *complaints.actions_of(case, principal),
        *result_time.actions_of(case, principal),
    )


def _action_if_allowed(
    case: Case, step: Step, principal: Principal, *, followed: bool, now: datetime
) -> CaseAction | None:
    """Return a step with the inputs that it needs, or None if the caller cannot take it now."""
    try:
        by = find_role(case, principal, step)
    except Refusal:
        return None
    # The reporting side leaves a main case by commands of its own.
    if step is Step.UNMERGE and not principal.has(*CENTRE):
        return None
    refusals = CASE.refusals(
        case.state, step, _guard_input(case, step, by, principal, followed=followed, now=now)
    )
    if refusals is None:
        return None
    needs = [_missing_input(each) for each in refusals]
    if None in needs:
        return None
    return CaseAction(step=step, needs=tuple(dict.fromkeys(each for each in needs if each is not None)))


def _missing_input(refusal: Refusal) -> str | None:
    """Return the name of the input that would avoid a refusal, or None if no input would."""
    if isinstance(refusal, EvidenceMissing):
        return str(refusal.fields["missing"])
    if isinstance(refusal, Invalid) and "reason" not in refusal.fields:
        return str(refusal.fields["field"])
    return _NEEDS.get(type(refusal))


def _guard_input(
    case: Case, step: Step, by: By, principal: Principal, *, followed: bool, now: datetime
) -> GuardInput:
    """Return the guards' input for a command whose own fields are still empty."""
    return GuardInput(
        by=by,
        now=now,
        account=principal.account,
        kind=case.kind,
        urgency=case.urgency,
        files=len(case.documents) + (step is Step.ADD_EVIDENCE),
        waits_since=case.state_since,
        attempts=tuple(each.at for each in case.attempts),
        place=case.point,
        workers=case.workers,
        on_site=case.is_checked_on_site(by),
        anonymous=case.anonymous,
        confidential=case.restriction.is_private,
        escalation=case.escalation,
        question_open=case.question_open,
        awaits_papers=case.awaits_papers,
        danger=case.danger,
        danger_confirmed=case.danger_status is DangerStatus.CONFIRMED,
        closure=case.closure,
        closed_at=case.closed_at,
        documents_present=True,
        is_resident=principal.has(By.RESIDENT),
        followed=followed,
        unsigned=case.unsigned,
        withdrawn=case.cancelled_for is CancelCause.WITHDRAWN,
        additions=len(case.additions),
        report_files=len(case.report_files),
    )
