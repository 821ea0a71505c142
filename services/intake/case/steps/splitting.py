"""分件: splitting a report about two matters into two linked cases. Pure."""

from datetime import datetime
from typing import NamedTuple

from chassis.principal import Principal
from contracts.intake.commands.cases import SplitCase
from contracts.vocabulary import Evidence
from services.intake.case import validation
from services.intake.case.case import Case, CaseId, Outcome, Stage, actor_for, advance
from services.intake.case.guards import GuardInput
from services.intake.case.lifecycle import By, State, Step, transition
from services.intake.case.steps import danger
from services.intake.case.steps.reporting import record_report
from services.intake.reference.values import Grid

# What both cases have from the one report.
_SAME = (
    "community",
    "grid",
    "address",
    "point",
    "building",
    "household",
    "occurred_at",
    "channel",
    "reported_by",
    "reporter_id",
    "reported_at",
)


class SplitOutcome(NamedTuple):
    """The outcomes for the original case and for the new one."""

    first: Outcome
    second: Outcome


def split(
    case: Case,
    command: SplitCase,
    principal: Principal,
    grid: Grid,
    number: str,
    *,
    recognised: bool = False,
    now: datetime,
) -> SplitOutcome:
    """分件: split off a second case, which awaits classification like a separate report.

    A danger flag stays with the original case. The second case is flagged only if `recognised` is true, which
    means that the danger rules match its own text.
    """
    actor = actor_for(case, Step.SPLIT, principal, command.expected_version, now=now)
    text = validation.cleaned(command.text, "text")
    row = transition(case.state, Step.SPLIT, GuardInput(by=actor.by, now=now, text=text))
    first = advance(
        case,
        row,
        actor,
        changes={"split_with": (*case.split_with, command.second_id)},
        detail={"other_id": str(command.second_id), "other": number},
        event_fields={"other_id": command.second_id},
    )
    return SplitOutcome(
        first, _second_case(case, command, text, grid, number, recognised=recognised, now=now)
    )


def _second_case(
    case: Case, command: SplitCase, text: str, grid: Grid, number: str, *, recognised: bool, now: datetime
) -> Outcome:
    """Create the second case as if its reporter had reported it separately."""
    facts = GuardInput(by=case.reported_by, now=now, grid=grid, occurred_at=case.occurred_at, text=text)
    row = transition(None, Step.REPORT, facts)
    new = Case(
        case_id=CaseId(command.second_id),
        number=number,
        state=State.REPORTED,
        text=text,
        updated_at=case.reported_at,
        state_since=case.reported_at,
        split_with=(case.case_id,),
        confidential_by=case.confidential_by or (By.DISPATCHER if case.confidential else None),
        **{name: getattr(case, name) for name in _SAME},
    )
    new = danger.flag_report(new, ticked=False, recognised=recognised, now=now)
    report_files = (each for each in case.documents if each.stage is Stage.REPORT)
    evidence = tuple(
        Evidence(media_id=each.media_id, sha256=each.sha256, kind=each.kind) for each in report_files
    )
    detail = {"channel": case.channel.value, "other_id": str(case.case_id), "other": case.number}
    return record_report(new, row, account=None, evidence=evidence, detail=detail, now=case.reported_at)
