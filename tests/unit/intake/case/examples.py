"""For every row of the table, a case to which it applies, and somebody who takes its step."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from contracts.categories import Traits
from contracts.intake.commands import applications, mediation, nearby
from contracts.intake.commands.cases import LiftConfidentiality, MarkConfidential, NameAccused, RedactCase
from contracts.intake.commands.corrections import RuleOnResultTime
from contracts.intake.commands.danger import StateDanger
from contracts.intake.commands.outcomes import AnswerOutcome
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.events import Closure
from contracts.intake.views.absences import AbsenceCause
from contracts.intake.views.applications import Application, CatalogueItem
from contracts.intake.views.cases import Channel, TimeClaim
from contracts.intake.views.danger import DangerStatus
from contracts.intake.views.mediation import Mediation, PartyConsent
from contracts.intake.views.proceedings import CaseProceeding, Conclusion
from contracts.procedures import Finding, Procedure
from contracts.vocabulary import Evidence, Kind, MediaKind, Urgency
from services.intake.case.lifecycle import guards, procedure_guards
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.lifecycle.guard_input import Deadline, GuardInput, Implied, Meeting, Related
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.lifecycle.table import Row
from services.intake.case.model.case import Case
from services.intake.case.model.danger import Danger
from services.intake.case.model.states import By, State, Step
from services.intake.case.model.values import Absence, Accusation
from services.intake.case.steps import complaints, confidentiality, publicity, result_time, urging
from services.intake.case.steps.merging import SupportedCase, Supporter
from services.intake.danger.steps import state_danger
from services.intake.incident.answers import steps as outcome
from services.intake.proceedings.application import sending
from services.intake.proceedings.application import steps as application_steps
from services.intake.proceedings.common import conclusion
from services.intake.proceedings.mediation import steps as mediation_steps
from tests.support.categories import EMERGENCY, ENQUIRY
from tests.support.traits import traits_of
from tests.unit.chassis.calendars import CHINA
from tests.unit.intake.builders import (
    CLERK,
    DISPATCHER,
    LAMP,
    NEIGHBOUR,
    NOW,
    OFFICER,
    RESIDENT,
    a_case,
    an_id,
)
from tests.unit.intake.case.test_amending import FILES

LATER = NOW + timedelta(days=20)
Move = Callable[[Case, Principal], object]
ITEM = CatalogueItem(
    code="c",
    name="证明",
    eligibility="居民",
    papers=("甲", "乙"),
    category=ENQUIRY,
    department="COM",
    working_days=1,
    certificate_text="属实",
)
PARTIES = tuple(PartyConsent(person_id=an_id(name), agrees=True) for name in "甲乙")
AGREED = Conclusion(finding=Finding.AGREED_ORALLY, cycle=1, position=2, on=NOW.date(), department="CGJ")
_APPLICATION = {
    "category": ITEM.category,
    "stated_traits": traits_of(ITEM.category),
    "closure": Closure.SELF,
    "proceeding": CaseProceeding(
        application=Application(item=ITEM, taken_on=NOW.date(), missing=ITEM.papers)
    ),
}
_DEAD = {"absent": (Absence(person_id=RESIDENT.account, cause=AbsenceCause.DECEASED),)}
_DISPUTE = {
    "kind": Kind.DISPUTE,
    "stated_traits": Traits(procedure=Procedure.DISPUTE),
    "proceeding": CaseProceeding(mediation=Mediation(consents=PARTIES)),
}
_PETITION = {"urgency": Urgency.PETITION, "stated_traits": Traits(procedure=Procedure.PETITION)}
_ASKED = {"danger": Danger(is_active=True, status=DangerStatus.CONFIRMED), "question": "哪一栋?"}
# What a case needs besides its state, so that a step applies to it.
_FIELDS: dict[Step, dict[str, Any]] = {
    Step.ANSWER_QUESTION: _ASKED,
    Step.CLASSIFY: _ASKED,
    Step.CONFIRM_DANGER: {"danger": Danger(is_active=True, due_at=NOW)},
    Step.DISMISS_DANGER: {"danger": Danger(is_active=True, due_at=NOW)},
    Step.REMOVE_EVIDENCE: {"documents": FILES},
    Step.URGE: {"due_at": NOW},
    Step.REDACT: {"confidential_by": By.DISPATCHER},
    Step.LIFT_CONFIDENTIALITY: {"confidential_by": By.DISPATCHER},
    Step.RELEASE: {"category": EMERGENCY, "stated_traits": traits_of(EMERGENCY)},
    Step.NAME_ACCUSED: {"accusation": Accusation()},
    Step.RULE_ON_RESULT_TIME: {"time_claim": TimeClaim(done_at=NOW, received_at=LATER)},
    Step.RELEASE_PICTURE: {"documents": FILES},
    Step.WITHDRAW_PICTURE: {"documents": FILES, "released_picture": FILES[0].media_id},
    Step.SUPPLY_PAPERS: _APPLICATION,
    Step.SEND_PAPERS: _APPLICATION,
    Step.CHECK_PAPERS: _APPLICATION
    | {"proceeding": CaseProceeding(application=Application(item=ITEM, taken_on=NOW.date(), to_check=True))},
    Step.DISCONTINUE: _APPLICATION | _DEAD,
    Step.RETURN_TO_WINDOW: _APPLICATION
    | _DEAD
    | {"proceeding": replace(_APPLICATION["proceeding"], waits_until=NOW.date())},
    Step.RESUME_WAIT: _APPLICATION
    | {
        "proceeding": CaseProceeding(
            application=Application(item=ITEM, taken_on=NOW.date(), missing=ITEM.papers, to_check=True)
        )
    },
    Step.VOID_CERTIFICATE: _APPLICATION,
    Step.OPEN_MEDIATION: _DISPUTE,
    Step.RECORD_MEDIATION_MEETING: _DISPUTE,
    Step.CONCLUDE: _DISPUTE,
    Step.ACCEPT_PETITION: _PETITION,
    Step.NAME_PETITION_LEADER: _PETITION,
    Step.LINK_PETITION: _PETITION,
    Step.REQUEST_PETITION_REVIEW: _PETITION,
}


def name_row(row: Row) -> str:
    return f"{row.source}-{row.kind}-{row.step}-{row.target}"


def a_case_for_step(step: Step, state: State) -> Case:
    return a_case(**{"state": state, "closed_at": NOW, "closure": Closure.SATISFIED} | _FIELDS.get(step, {}))


def a_case_for(row: Row) -> Case:
    case = a_case_for_step(row.step, row.source or State.REPORTED)
    if row.when is procedure_guards.is_undecided_application:
        case = case.with_changes(signed=True, **_APPLICATION)
    if row.target is State.AWAITING_CONFERENCE:
        case = case.with_changes(escalation=2)
    if row.when in {guards.is_written, guards.is_written_to_reporter, guards.is_written_to_nobody}:
        case = case.with_changes(asks_written=True)
    if (
        row.step in {Step.PASS_CHECK, Step.ORDER_COMPLETED, Step.CHANGE_HANDLING}
        and row.target is State.CLOSED
    ):
        case = case.with_changes(reporter_id=None)
    if row.kind is Trigger.TIMER and row.step in {Step.WITHDRAW, Step.REOPEN}:
        case = case.with_changes(incident_id=case.case_id)
    if row.step is Step.CORRECT_RESULT and row.emits:
        case = case.with_changes(**_DISPUTE)
    if row.when is procedure_guards.has_correctable_decision:
        case = case.with_changes(**_APPLICATION | {"closure": Closure.SATISFIED}, kind=Kind.SERVICE)
    if row.step in {Step.CONCLUDE, Step.CORRECT_RESULT} and row.emits:
        case = case.with_changes(proceeding=replace(case.proceeding, conclusion=AGREED))
    return case


def facts_for(row: Row, role: By) -> GuardInput:
    """Return what selects this row among those of its state and step."""
    request = Deadline(NOW) if row.kind is Trigger.TIMER else Implied()
    if row.step is Step.RECORD_MEDIATION_MEETING:
        request = Meeting(reveals_violence=row.emits is None)
    related = Related(has_followers=row.step is Step.RESUME_TRIAGE)
    return GuardInput(Actor(role, LATER), a_case_for(row), request=request, related=related)


def asking(kind: Any, step: Callable[..., object], *more: object, **fields: object) -> Move:
    """Return a move that gives a command with these fields to a step."""
    command = kind(command_id=an_id("command"), case_id=an_id("case"), **fields)
    return lambda case, who: step(case, command, who, *more, now=LATER)


def _checking(step: Step) -> Move:
    """Return what the handler of a petition's step does before it changes the record."""
    return lambda case, who: check_step(case, step, authorize_actor(case, step, who, None, now=LATER))


def _urge(case, command, who, *, now):
    return urging.urge(SupportedCase(case, ()), None, command, who, now=now)


def _unfollow(case, who):
    own = Supporter(account_id=who.account, since=NOW, from_case=case.case_id)
    return publicity.unfollow(SupportedCase(case, (own,)), who, now=LATER)


def _confirm_outcome(case, command, who, *, now):
    by = outcome.authorize_answer(case, a_case(), who, fixed=True)
    return outcome.confirm(case, command, Actor(by, now, who.account))


def meeting(*, violence: bool) -> Move:
    fields = {"on": NOW.date(), "text": "双方到场", "violence": violence}
    return asking(mediation.RecordMediationMeeting, mediation_steps.record_meeting, **fields)


# The commands beside the loop: who usually gives each, and how.
SIDE_COMMANDS: dict[Step, tuple[Principal, Move]] = {
    Step.URGE: (DISPATCHER, asking(nearby.UrgeCase, _urge)),
    Step.REDACT: (DISPATCHER, asking(RedactCase, confidentiality.redact, text="路灯不亮")),
    Step.LIFT_CONFIDENTIALITY: (DISPATCHER, asking(LiftConfidentiality, confidentiality.lift)),
    Step.RELEASE: (DISPATCHER, asking(LiftConfidentiality, confidentiality.lift)),
    Step.MARK_CONFIDENTIAL: (DISPATCHER, asking(MarkConfidential, confidentiality.mark)),
    Step.NAME_ACCUSED: (DISPATCHER, asking(NameAccused, complaints.name_accused)),
    Step.RULE_ON_RESULT_TIME: (
        DISPATCHER,
        asking(RuleOnResultTime, result_time.rule, accepted=True, reason="照片为证"),
    ),
    Step.RELEASE_PICTURE: (
        DISPATCHER,
        asking(nearby.ReleasePicture, publicity.release_picture, {LAMP.code: 1}, media_id=FILES[0].media_id),
    ),
    Step.WITHDRAW_PICTURE: (DISPATCHER, asking(nearby.WithdrawPicture, publicity.withdraw_picture)),
    Step.WITHDRAW_SUPPORT: (NEIGHBOUR, _unfollow),
    Step.STATE_DANGER: (RESIDENT, asking(StateDanger, state_danger, in_danger=True)),
    Step.CONFIRM_OUTCOME: (
        RESIDENT,
        asking(AnswerOutcome, _confirm_outcome, fixed=True, channel=Channel.APP),
    ),
    Step.SUPPLY_PAPERS: (
        CLERK,
        asking(
            applications.SupplyPapers,
            application_steps.supply,
            application_steps.Destination(None, CHINA),
            received=("甲",),
        ),
    ),
    Step.SEND_PAPERS: (
        RESIDENT,
        asking(
            applications.SupplyPapers,
            sending.send_papers,
            evidence=(Evidence(media_id=an_id("paper"), sha256="c" * 64, kind=MediaKind.PHOTO),),
            photos=(applications.SentPhoto(paper="甲", media_id=an_id("paper")),),
        ),
    ),
    Step.CHECK_PAPERS: (
        CLERK,
        asking(
            applications.SupplyPapers,
            application_steps.supply,
            application_steps.Destination(None, CHINA),
            received=("甲",),
        ),
    ),
    Step.DISCONTINUE: (CLERK, asking(applications.SupplyPapers, application_steps.discontinue)),
    Step.VOID_CERTIFICATE: (
        CLERK,
        asking(applications.VoidCertificate, application_steps.void, reason="姓名有误"),
    ),
    Step.OPEN_MEDIATION: (
        OFFICER,
        asking(mediation.OpenMediation, mediation_steps.open_mediation, parties=PARTIES, violence=False),
    ),
    Step.RECORD_MEDIATION_MEETING: (OFFICER, meeting(violence=False)),
    Step.ACCEPT_PETITION: (DISPATCHER, _checking(Step.ACCEPT_PETITION)),
    Step.NAME_PETITION_LEADER: (DISPATCHER, _checking(Step.NAME_PETITION_LEADER)),
    Step.LINK_PETITION: (DISPATCHER, _checking(Step.LINK_PETITION)),
    Step.REQUEST_PETITION_REVIEW: (DISPATCHER, _checking(Step.REQUEST_PETITION_REVIEW)),
    Step.CONCLUDE: (
        OFFICER,
        asking(ConcludeCase, conclusion.conclude, finding=Finding.AGREED_ORALLY, text="各让一步"),
    ),
}
