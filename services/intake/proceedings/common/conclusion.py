"""作出结论 and 回访: how an application, a mediation or a petition ends. Pure."""

from datetime import date, datetime, timedelta

from msgspec import UNSET
from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import IllegalTransition, Invalid, Refusal
from contracts.intake.commands.cases import FailCheck, PassCheck, RecordSatisfied
from contracts.intake.commands.proceedings import MAX_REFERENCE_LENGTH, ConcludeCase, FollowUpCase
from contracts.intake.events import CONCLUSION_CORRECTED
from contracts.intake.views.cases import CaseAction
from contracts.intake.views.proceedings import Conclusion
from contracts.procedures import AGREEMENTS, Finding
from services.intake.case.access import timeline_details
from services.intake.case.lifecycle import guards
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, chain_step
from services.intake.case.lifecycle.permissions import (
    authorize_actor,
    check_step,
    find_role,
    find_verifier_role,
)
from services.intake.case.model import validation
from services.intake.case.model.absence import is_reporter_absent
from services.intake.case.model.case import Case, add_documents
from services.intake.case.model.proceeding import add_worker, get_record
from services.intake.case.model.states import SIX_STEPS, By, State, Step
from services.intake.case.model.values import Stage
from services.intake.case.steps import checking, return_visit

FOLLOW_UP = "follow_up"
_UNSETTLED = "纠纷尚未解决。 The dispute is not settled."
_USUAL_FOLLOW_UP, _MAX_FOLLOW_UP = timedelta(days=7), timedelta(days=366)


def conclude(case: Case, command: ConcludeCase, principal: Principal, *, now: datetime) -> Outcome:
    """作出结论: record a conclusion.

    The lead may record or correct the conclusion. The verifier may copy it from the lead's result.
    """
    actor = authorize_actor(case, Step.CONCLUDE, principal, command.expected_version, now=now)
    is_copied = actor.by is not By.DEPARTMENT
    return record_conclusion(
        case if is_copied else add_worker(case, principal), command, actor, copied=is_copied
    )


def record_conclusion(case: Case, command: ConcludeCase, actor: Actor, *, copied: bool = False) -> Outcome:
    """Record a conclusion; the actor is already authorized. Raises: Invalid, TextTooShort, TextTooLong."""
    text = validation.clean_text(command.text, "text")
    reference = validation.clean_text(command.reference, "reference")
    evidence = validation.clean_evidence(command.evidence)
    row = check_step(case, Step.CONCLUDE, actor, text=text, evidence=evidence)
    if command.finding not in (*case.restriction.rules.findings, Finding.DISCONTINUED):
        raise Invalid("not one of the choices", field="finding")
    if len(reference) > MAX_REFERENCE_LENGTH:
        raise Invalid(f"at most {MAX_REFERENCE_LENGTH} characters", field="reference")
    conclusion = Conclusion(
        finding=command.finding,
        cycle=case.work.cycle,
        position=case.version + 1,
        on=to_local_day(case.state_since if copied else actor.now),
        department=case.work.lead or "",
        reference=reference,
        copied=copied,
    )
    record = replace(
        get_record(case),
        conclusion=conclusion,
        waits_until=_compute_follow_up_day(case, command, to_local_day(actor.now)),
    )
    if record.mediation is not None and command.finding in AGREEMENTS:
        record = replace(record, mediation=replace(record.mediation, kept=None), broken_agreement=None)
    detail = {"finding": command.finding.value, "text": text, "department": conclusion.department}
    detail |= {"absence_noted": "true"} if command.absence_noted and case.absent else {}
    detail |= {} if command.facts is UNSET else {"facts": _clean_facts(command.facts)}
    detail |= {"reference": reference} if reference else {}
    detail |= {"follow_up_on": record.waits_until.isoformat()} if record.waits_until else {}
    # Before the answer, the files arrive with the order's result.
    is_answered = SIX_STEPS[case.state] >= SIX_STEPS[State.ANSWERED]
    documents = add_documents(case, evidence if is_answered else (), Stage.RESULT)
    changes = {"proceeding": record, "documents": documents}
    return advance(
        case, row, actor, changes=changes, detail=detail, event_fields={"news": CONCLUSION_CORRECTED}
    )


def _clean_facts(facts: str) -> str:
    """Return the cleaned facts of a conclusion, which may be empty. Raises: Invalid, TextTooLong."""
    if cleaned := validation.clean_text(facts, "facts"):
        guards.check_length(cleaned)
    return cleaned


def _compute_follow_up_day(case: Case, command: ConcludeCase, today: date) -> date | None:
    if command.finding not in AGREEMENTS:
        return None
    # A correction must not put off a follow-up that is due.
    if case.waits_until is not None and case.waits_until <= today:
        return case.waits_until
    day = command.follow_up_on or case.waits_until or today + _USUAL_FOLLOW_UP
    if not today <= day <= today + _MAX_FOLLOW_UP:
        raise Invalid("choose a day between today and a year from now", field="follow_up_on")
    return day


def follow_up(case: Case, command: FollowUpCase, principal: Principal, *, now: datetime) -> Outcome:
    """回访: fail or pass the check. After a pass, also enter the rating if the caller may rate the case."""
    command_id, case_id, version = command.command_id, command.case_id, command.expected_version
    find_role(case, principal, Step.PASS_CHECK)
    if not case.restriction.rules.findings:
        raise IllegalTransition(case.state, Step.PASS_CHECK)
    text = validation.clean_text(command.text, "text")
    if command.violence:
        # The reporter may be the aggressor, so the account goes only into the confidential case.
        text = "" if command.holds else _UNSETTLED
    if not command.holds:
        failure = FailCheck(command_id=command_id, case_id=case_id, reason=text, expected_version=version)
        return _mark_follow_up(checking.fail_check(case, failure, principal, now=now))
    if text:
        guards.check_length(text)
    check = PassCheck(command_id=command_id, case_id=case_id, reason=text, expected_version=version)
    checked = _mark_follow_up(checking.pass_check(case, check, principal, now=now))
    if command.score is None or not _may_rate(case, principal):
        return checked
    rating = RecordSatisfied(
        command_id=command_id, case_id=case_id, resolved=True, score=command.score, channel=command.channel
    )
    return chain_step(checked, lambda case: return_visit.record_satisfied(case, rating, principal, now=now))


def _mark_follow_up(check: Outcome) -> Outcome:
    """Mark the timeline entries of a check as a follow-up 回访. The mark decides who may read their text."""
    mark = {timeline_details.FOLLOW_UP: "true"}
    return check._replace(entries=tuple(replace(each, detail=each.detail | mark) for each in check.entries))


def list_follow_up(case: Case, principal: Principal) -> list[CaseAction]:
    """Return the follow-up action if the caller may check the result.

    If the caller may also enter the rating, the action requires a score.
    """
    if find_verifier_role(case, principal) is None:
        return []
    return [CaseAction(step=FOLLOW_UP, needs=("score",) if _may_rate(case, principal) else ())]


def _may_rate(case: Case, principal: Principal) -> bool:
    try:
        find_role(case.with_changes(state=State.CHECKED), principal, Step.RECORD_SATISFIED)
    except Refusal:
        return False
    return not (case.report.anonymous or is_reporter_absent(case))
