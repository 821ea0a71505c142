"""分件: splitting a report about two matters into two linked cases. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from msgspec.structs import replace

from chassis.principal import Principal
from contracts.intake.commands.cases import SplitCase
from contracts.vocabulary import Evidence
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.guard_input import NewReport
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model import validation
from services.intake.case.model.case import Case, CaseId, build_case, copy_fields
from services.intake.case.model.privacy import Privacy
from services.intake.case.model.states import By, State, Step
from services.intake.case.model.values import Accusation
from services.intake.case.steps import alarms, screening
from services.intake.case.steps.inheritance import inherit
from services.intake.case.steps.reporting import record_report
from services.intake.recognition.recogniser import Recognition
from services.intake.reference.values import Area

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
    "interests",
)


class SecondCase(NamedTuple):
    """What a second case needs besides the first."""

    case_id: UUID
    number: str
    grid: Area
    text: str
    typed_from: int = 0


class SplitOutcome(NamedTuple):
    """The outcomes for the original case and for the new one."""

    first: Outcome
    second: Outcome


def split(
    case: Case,
    command: SplitCase,
    principal: Principal,
    grid: Area,
    number: str,
    *,
    recognised: Recognition | None = None,
    now: datetime,
) -> SplitOutcome:
    """分件: split off a second case, which awaits classification like a separate report.

    A danger flag stays with the original case. The second case is flagged only if a danger is `recognised` in
    its own text.
    """
    actor = authorize_actor(case, Step.SPLIT, principal, command.expected_version, now=now)
    text = validation.clean_text(command.text, "text")
    row = check_step(case, Step.SPLIT, actor, text=text)
    first = advance(
        case,
        row,
        actor,
        changes={"split_with": (*case.split_with, command.second_id)},
        detail={"other_id": str(command.second_id), "other": number},
        event_fields={"other_id": command.second_id},
    )
    new = build_second_case(case, SecondCase(command.second_id, number, grid, text))
    new = alarms.flag_report(new, recognised, now=now)
    return SplitOutcome(first, record_second(new, case, grid, list_report_evidence(case), now=now))


def list_report_evidence(case: Case) -> tuple[Evidence, ...]:
    """Return the files of a report, for a second case. An applicant's papers stay with the application."""
    files = () if case.has_papers else case.report_files
    return tuple(Evidence(media_id=each.media_id, sha256=each.sha256, kind=each.kind) for each in files)


def build_second_case(case: Case, second: SecondCase) -> Case:
    """Build a second case with the reporter, place, times and privacy of the first."""
    new = build_case(
        case_id=CaseId(second.case_id),
        number=second.number,
        state=State.REPORTED,
        text=second.text,
        typed_from=second.typed_from,
        updated_at=case.report.reported_at,
        state_since=case.report.reported_at,
        split_with=(case.case_id,),
        accusation=replace(case.accusation or Accusation(), declared=False) if case.is_complaint else None,
        privacy=Privacy(taken_by=case.privacy.taken_by, shared_phone=case.privacy.shared_phone),
        # The words that name the place are in the first case.
        mention=case.place.mention and replace(case.place.mention, start=0, end=0),
        **copy_fields(case, _SAME),
    )
    return screening.screen_report(inherit(new, case), second.grid.staff)


def record_second(
    new: Case, first: Case, grid: Area, evidence: tuple[Evidence, ...], *, now: datetime
) -> Outcome:
    """Record a second case as if its reporter had reported it separately."""
    by = By.SYSTEM if new.report.reported_by is By.GOVERNANCE else new.report.reported_by
    request = NewReport(grid, new.report.occurred_at, is_danger=new.danger.is_active)
    row = check_step(None, Step.REPORT, Actor(by, now), text=new.report.text, request=request)
    detail = {"channel": new.report.channel.value, "other_id": str(first.case_id), "other": first.number}
    return record_report(new, row, account=None, evidence=evidence, detail=detail, now=new.report.reported_at)
