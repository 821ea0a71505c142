"""核查: the procedure's verifier checks the department's result. Pure."""

from datetime import datetime
from typing import NamedTuple

from chassis.principal import Principal, require_account_id
from contracts.intake.commands.cases import FailCheck, PassCheck
from contracts.intake.events import Closure
from contracts.vocabulary import Evidence
from services.distance import measure_distance_m
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, start_next_cycle
from services.intake.case.lifecycle.guard_input import GuardInput, SiteVisit
from services.intake.case.lifecycle.guards import is_from_afar
from services.intake.case.lifecycle.permissions import authorize_actor
from services.intake.case.lifecycle.table import Row, transition
from services.intake.case.model import validation
from services.intake.case.model.case import Case, add_documents, filter_new_evidence
from services.intake.case.model.states import State, Step
from services.intake.case.model.values import Stage
from services.intake.reference.values import is_code


class ValidatedCheck(NamedTuple):
    """A check that passed its guards: its table row, actor, new evidence and timeline details."""

    row: Row
    actor: Actor
    evidence: tuple[Evidence, ...]
    detail: dict[str, str]


def pass_check(case: Case, command: PassCheck, principal: Principal, *, now: datetime) -> Outcome:
    """核查通过: pass the check. The return visit follows; an anonymous case closes at once."""
    row, actor, evidence, detail = _validate_check(case, command, principal, Step.PASS_CHECK, now=now)
    if reason := validation.clean_text(command.reason or "", "reason"):
        detail |= {"reason": reason}
    changes: dict[str, object] = {"documents": add_documents(case, evidence, Stage.CHECK)}
    event_fields: dict[str, object] = {"checked_by": actor.account}
    if row.target is State.CLOSED:
        changes |= {"closure": Closure.ANONYMOUS, "closed_at": actor.now}
        event_fields = {"closure": Closure.ANONYMOUS}
    return advance(case, row, actor, changes=changes, detail=detail, event_fields=event_fields)


def fail_check(case: Case, command: FailCheck, principal: Principal, *, now: datetime) -> Outcome:
    """核查不通过: fail the check, which starts another cycle with the same lead."""
    reason = validation.clean_text(command.reason, "reason")
    row, actor, evidence, detail = _validate_check(
        case, command, principal, Step.FAIL_CHECK, reason=reason, now=now
    )
    if case.is_incident and command.still_affected:
        detail |= {"still_affected": " ".join(filter(is_code, command.still_affected))}
    return advance(
        case,
        row,
        actor,
        changes=start_next_cycle(case) | {"documents": add_documents(case, evidence, Stage.CHECK)},
        detail=detail | {"reason": reason},
        event_fields={"lead": case.work.lead, "checked_by": actor.account},
    )


def _validate_check(
    case: Case,
    command: PassCheck | FailCheck,
    principal: Principal,
    step: Step,
    *,
    reason: str = "",
    now: datetime,
) -> ValidatedCheck:
    actor = authorize_actor(case, step, principal, command.expected_version, now=now, done_at=command.done_at)
    require_account_id(principal)
    own_point = validation.clean_point(command.point)
    afar_reason = validation.clean_text(command.afar_reason or "", "afar_reason")
    evidence = filter_new_evidence(case, validation.clean_evidence(command.evidence))
    facts = GuardInput(actor, case, reason, evidence, SiteVisit(own_point, afar_reason))
    row = transition(case.state, step, facts)
    detail = {}
    if case.place.point is not None and own_point is not None:
        detail["distance_m"] = str(round(measure_distance_m(case.place.point, own_point)))
    if is_from_afar(facts):
        detail |= {"afar": "true", "afar_reason": afar_reason}
    return ValidatedCheck(row, actor, evidence, detail)


DECISIONS = {PassCheck: pass_check, FailCheck: fail_check}
