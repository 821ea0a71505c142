"""核查: the grid worker checks the department's result on the spot. Pure."""

from datetime import datetime
from typing import NamedTuple

from chassis.principal import Principal, own_account
from contracts.intake.commands.cases import FailCheck, PassCheck
from contracts.intake.events import Closure
from contracts.vocabulary import Evidence
from services.distance import distance_m
from services.intake.case import validation
from services.intake.case.case import (
    Case,
    Decided,
    Mover,
    Stage,
    advance,
    mover_of,
    next_cycle,
    not_yet_in,
    with_documents,
)
from services.intake.case.guards import Facts, from_afar
from services.intake.case.lifecycle import Row, State, Step, transition


class Checked(NamedTuple):
    """A permitted check: its row, who made it, the new evidence and the details for the timeline."""

    row: Row
    mover: Mover
    evidence: tuple[Evidence, ...]
    detail: dict[str, str]


def pass_check(case: Case, command: PassCheck, principal: Principal, *, now: datetime) -> Decided:
    """核查通过: the return visit is next, or the end where the reporter is unknown."""
    row, mover, evidence, detail = _checked(case, command, principal, Step.PASS_CHECK, now=now)
    changes: dict[str, object] = {"documents": with_documents(case, evidence, Stage.CHECK)}
    event_fields: dict[str, object] = {"checked_by": mover.account}
    if row.target is State.CLOSED:
        changes |= {"closure": Closure.ANONYMOUS, "closed_at": mover.now}
        event_fields = {"closure": Closure.ANONYMOUS}
    return advance(case, row, mover, changes=changes, detail=detail, event_fields=event_fields)


def fail_check(case: Case, command: FailCheck, principal: Principal, *, now: datetime) -> Decided:
    """核查不通过: another cycle, with the same lead."""
    reason = validation.cleaned(command.reason, "reason")
    row, mover, evidence, detail = _checked(case, command, principal, Step.FAIL_CHECK, reason=reason, now=now)
    return advance(
        case,
        row,
        mover,
        changes=next_cycle(case) | {"documents": with_documents(case, evidence, Stage.CHECK)},
        detail=detail | {"reason": reason},
        event_fields={"lead": case.lead, "checked_by": mover.account},
    )


def _checked(
    case: Case,
    command: PassCheck | FailCheck,
    principal: Principal,
    step: Step,
    *,
    reason: str = "",
    now: datetime,
) -> Checked:
    mover = mover_of(case, step, principal, command.expected_version, now=now, done_at=command.done_at)
    account = own_account(principal)
    own_point = validation.checked_point(command.point)
    afar_reason = validation.cleaned(command.afar_reason or "", "afar_reason")
    evidence = not_yet_in(case, validation.checked_evidence(command.evidence))
    facts = Facts(
        by=mover.by,
        now=mover.now,
        account=account,
        handler_id=case.handler_id,
        kind=case.kind,
        place=case.point,
        own_point=own_point,
        afar_reason=afar_reason,
        evidence=evidence,
        text=reason,
        anonymous=case.anonymous,
    )
    row = transition(case.state, step, facts)
    detail = {}
    if case.point is not None and own_point is not None:
        detail["distance_m"] = str(round(distance_m(case.point, own_point)))
    if from_afar(facts):
        detail |= {"afar": "true", "afar_reason": afar_reason}
    return Checked(row, mover, evidence, detail)
