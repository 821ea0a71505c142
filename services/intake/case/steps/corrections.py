"""更正地点 and 补充佐证: correcting a case's place, and adding files after their step. Pure."""

from datetime import datetime

from chassis.principal import Principal
from contracts.intake.commands.cases import AddEvidence, CorrectPlace
from services.distance import distance_m
from services.intake.case import validation
from services.intake.case.case import (
    Case,
    Decided,
    Mover,
    Stage,
    advance,
    mover_of,
    not_yet_in,
    with_documents,
)
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import By, Step, transition
from services.intake.reference.values import Grid


def correct_place(
    case: Case, command: CorrectPlace, principal: Principal, grid: Grid | None, *, now: datetime
) -> Decided:
    """更正地点: the state stays. The timeline says what was changed, and not where the case is."""
    mover = mover_of(case, Step.CORRECT_PLACE, principal, command.expected_version, now=now)
    reason = validation.cleaned(command.reason, "reason")
    point = validation.checked_point(command.point)
    address = None if command.address is None else validation.checked_address(command.address)
    given: dict[str, object] = {"point": point, "address": address, "grid": command.grid}
    changes = {name: new for name, new in given.items() if new is not None and new != getattr(case, name)}
    facts = Facts(by=mover.by, now=now, text=reason, grid=grid, corrected=frozenset(changes))
    row = transition(case.state, Step.CORRECT_PLACE, facts)
    detail = {"reason": reason, "changed": ",".join(changes)}
    if "grid" in changes and grid is not None:
        changes["community"] = grid.community
        detail["grid"] = grid.code
    if point is not None and case.point is not None:
        detail["moved_m"] = str(round(distance_m(case.point, point)))
    from_grid = case.grid if "grid" in changes else None
    return advance(case, row, mover, changes=changes, detail=detail, event_fields={"from_grid": from_grid})


def add_evidence(case: Case, command: AddEvidence, principal: Principal, *, now: datetime) -> Decided:
    """补充佐证: the case keeps its state, and nobody is told."""
    mover = mover_of(case, Step.ADD_EVIDENCE, principal, command.expected_version, now=now)
    evidence = not_yet_in(case, validation.checked_evidence(command.evidence))
    facts = Facts(by=mover.by, now=now, evidence=evidence, files=len(case.documents) + len(evidence))
    row = transition(case.state, Step.ADD_EVIDENCE, facts)
    stage = _stage(case, mover)
    return advance(
        case,
        row,
        mover,
        changes={"documents": with_documents(case, evidence, stage)},
        detail={"files": str(len(evidence)), "stage": stage},
        event_fields={},
    )


def _stage(case: Case, mover: Mover) -> Stage:
    """Return what files of somebody belong to: the reporter's to the report, a department's to its result."""
    if mover.account is not None and mover.account == case.reporter_id:
        return Stage.REPORT
    return Stage.RESULT if mover.by is By.DEPARTMENT else Stage.CHECK
