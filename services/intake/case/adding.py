"""补充佐证: files that arrive after the step that they belong to. Pure."""

from datetime import datetime

from chassis.principal import Principal
from contracts.intake.commands.cases import AddEvidence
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


def add_evidence(case: Case, asked: AddEvidence, principal: Principal, *, now: datetime) -> Decided:
    """补充佐证: the case keeps its state, and nobody is told."""
    mover = mover_of(case, Step.ADD_EVIDENCE, principal, asked.expected_version, now=now)
    evidence = not_yet_in(case, validation.checked_evidence(asked.evidence))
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
