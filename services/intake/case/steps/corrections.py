"""更正地点 and 补充佐证: correcting the location of a case, and adding evidence later. Pure."""

from datetime import datetime

from chassis.principal import Principal
from contracts.intake.commands.cases import AddEvidence, CorrectPlace
from services.distance import distance_m
from services.intake.case import validation
from services.intake.case.case import (
    Actor,
    Case,
    Outcome,
    Stage,
    actor_for,
    advance,
    new_evidence,
    with_documents,
)
from services.intake.case.guards import GuardInput
from services.intake.case.lifecycle import By, Step, transition
from services.intake.reference.values import Grid


def correct_place(
    case: Case, command: CorrectPlace, principal: Principal, grid: Grid | None, *, now: datetime
) -> Outcome:
    """更正地点: correct the location. The timeline names the changed fields, but no address or point."""
    actor = actor_for(case, Step.CORRECT_PLACE, principal, command.expected_version, now=now)
    reason = validation.cleaned(command.reason, "reason")
    point = validation.checked_point(command.point)
    address = None if command.address is None else validation.checked_address(command.address)
    requested: dict[str, object] = {"point": point, "address": address, "grid": command.grid}
    changes = {name: new for name, new in requested.items() if new is not None and new != getattr(case, name)}
    facts = GuardInput(by=actor.by, now=now, text=reason, grid=grid, corrected=frozenset(changes))
    row = transition(case.state, Step.CORRECT_PLACE, facts)
    detail = {"reason": reason, "changed": ",".join(changes)}
    if "grid" in changes and grid is not None:
        changes["community"] = grid.community
        detail["grid"] = grid.code
    if point is not None and case.point is not None:
        detail["moved_m"] = str(round(distance_m(case.point, point)))
    from_grid = case.grid if "grid" in changes else None
    return advance(case, row, actor, changes=changes, detail=detail, event_fields={"from_grid": from_grid})


def add_evidence(case: Case, command: AddEvidence, principal: Principal, *, now: datetime) -> Outcome:
    """补充佐证: add files to a case, without a change of state or an event."""
    actor = actor_for(case, Step.ADD_EVIDENCE, principal, command.expected_version, now=now)
    evidence = new_evidence(case, validation.checked_evidence(command.evidence))
    facts = GuardInput(by=actor.by, now=now, evidence=evidence, files=len(case.documents) + len(evidence))
    row = transition(case.state, Step.ADD_EVIDENCE, facts)
    stage = _evidence_stage(case, actor)
    return advance(
        case,
        row,
        actor,
        changes={"documents": with_documents(case, evidence, stage)},
        detail={"files": str(len(evidence)), "stage": stage},
        event_fields={},
    )


def _evidence_stage(case: Case, actor: Actor) -> Stage:
    """Return the stage of added files: report for the reporter, result for a department, else check."""
    if actor.account is not None and actor.account == case.reporter_id:
        return Stage.REPORT
    return Stage.RESULT if actor.by is By.DEPARTMENT else Stage.CHECK
