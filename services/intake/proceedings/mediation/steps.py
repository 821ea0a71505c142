"""The steps of a mediation 人民调解. Pure."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK, Principal, require_account_id
from chassis.refusal import Forbidden, Invalid
from contracts.intake.commands.cases import ReportCase
from contracts.intake.commands.mediation import (
    MIN_PARTIES,
    OpenMediation,
    RecordDispute,
    RecordMediationMeeting,
)
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.views.cases import Channel
from contracts.intake.views.mediation import Mediation, MediationMeeting, PartyConsent
from contracts.intake.views.proceedings import CasePerson, CaseProceeding, PersonPart
from contracts.procedures import Finding, Procedure
from contracts.vocabulary import Role
from services.intake.case.lifecycle import guards
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, chain_step
from services.intake.case.lifecycle.guard_input import Implied, Meeting
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import add_worker, get_mediation, get_record
from services.intake.case.model.states import Step
from services.intake.case.steps import reporting
from services.intake.case.steps.classification import classify_by_rule, waits_for_dispatcher
from services.intake.case.steps.reporting import ReportContext
from services.intake.proceedings.common.conclusion import record_conclusion
from services.refusals import OccurredInFuture


def record_dispute(
    command: RecordDispute, principal: Principal, context: ReportContext, *, now: datetime
) -> Outcome:
    """登记纠纷: report a dispute.

    The dispute goes to the community, unless it is already settled or the centre has to handle it.
    """
    terms = validation.clean_text(command.terms, "terms")
    if terms:
        guards.check_length(terms)
    outcome = _report(command, _grant_recorder_role(principal), context, now=now)
    is_held = context.category is None or waits_for_dispatcher(outcome.case)
    actor = Actor(outcome.case.report.reported_by, now, principal.account)
    if terms and not (is_held or command.violence or outcome.case.danger.is_active):
        agreement = ConcludeCase(
            command_id=command.command_id,
            case_id=command.case_id,
            finding=Finding.AGREED_ORALLY,
            text=terms,
            # The phone may have been offline until after that day.
            follow_up_on=command.follow_up_on and max(command.follow_up_on, to_local_day(now)),
        )
        outcome = chain_step(outcome, lambda case: mediate_at_door(case, principal, now=now))
        return chain_step(outcome, lambda case: record_conclusion(case, agreement, actor))
    if terms:
        talk = RecordMediationMeeting(
            command_id=command.command_id, case_id=command.case_id, on=to_local_day(now), text=terms
        )
        outcome = chain_step(outcome, lambda case: _add_meeting(add_worker(case, principal), talk, actor))
    if is_held:
        return outcome
    return chain_step(
        outcome, lambda case: classify_by_rule(case, context.category, lead=COMMUNITY_WORK, now=now)
    )


def _grant_recorder_role(principal: Principal) -> Principal:
    """Return the caller with the clerk's role added if they are on the committee and not a grid worker.

    The committee records a dispute in the same way as a clerk at its window.
    """
    if principal.has(Role.COMMITTEE) and not principal.has(Role.GRID_WORKER):
        return replace(principal, roles=principal.roles | {Role.CLERK})
    return principal


def _report(
    command: RecordDispute, principal: Principal, context: ReportContext, *, now: datetime
) -> Outcome:
    """Report a dispute with its parties and the category of `context`, without classifying it."""
    if not principal.has(Role.CLERK, Role.GRID_WORKER):
        raise Forbidden
    category = context.category
    is_clerk = principal.has(Role.CLERK)
    if category and category.traits.procedure is not Procedure.DISPUTE:
        raise Invalid("choose a category of disputes", field="category")
    shared = {*command.__struct_fields__} & {*ReportCase.__struct_fields__} - {"category"}
    report = ReportCase(
        **{name: getattr(command, name) for name in shared},
        channel=Channel.COUNTER if is_clerk else Channel.DOOR,
        caller=command.parties[0] if is_clerk and command.parties else None,
    )
    outcome = reporting.report(report, principal, context._replace(form_of_staff=True), now=now)
    record = CaseProceeding(
        persons=_build_persons(command.parties, PersonPart.PARTY),
        mediation=Mediation(violence=command.violence),
    )
    return outcome._replace(case=outcome.case.with_changes(proceeding=record))


def mediate_at_door(case: Case, principal: Principal, *, now: datetime) -> Outcome:
    """当场调解: answer a new dispute as the community's work, without an order."""
    actor = authorize_actor(case, Step.MEDIATE_AT_DOOR, _grant_recorder_role(principal), None, now=now)
    row = check_step(case, Step.MEDIATE_AT_DOOR, actor, request=Implied())
    record = get_record(case)
    consents = tuple(PartyConsent(person_id=each.person_id, agrees=True) for each in record.persons)
    mediation = Mediation(
        consents=consents if len(consents) >= MIN_PARTIES else (), mediator_id=principal.account
    )
    return advance(
        add_worker(case, principal),
        row,
        actor,
        changes={"lead": COMMUNITY_WORK, "proceeding": replace(record, mediation=mediation)},
        event_fields={"department": COMMUNITY_WORK},
    )


def open_mediation(case: Case, command: OpenMediation, principal: Principal, *, now: datetime) -> Outcome:
    """受理调解: record or correct the parties and the mediator, who then may not do the follow-up."""
    actor = authorize_actor(case, Step.OPEN_MEDIATION, principal, command.expected_version, now=now)
    row = check_step(case, Step.OPEN_MEDIATION, actor)
    parties = [each.person_id for each in command.parties]
    lay = command.lay_mediator_id
    mediator = lay or command.mediator_id or require_account_id(principal)
    if len(parties) < MIN_PARTIES or len({*parties, mediator}) <= len(parties):
        raise Invalid(
            "name at least two different parties, and a mediator who is not one of them", field="parties"
        )
    if lay is None:
        colleague = Principal(subject=str(mediator), roles=frozenset(command.mediator_roles))
        case = add_worker(case, principal if mediator == principal.account else colleague)
    before = get_mediation(case)
    record = replace(
        get_record(case),
        persons=_build_persons(parties, PersonPart.PARTY)
        + _build_persons(filter(None, [lay]), PersonPart.MEDIATOR),
        mediation=replace(
            before,
            consents=command.parties,
            mediator_id=None if lay else mediator,
            violence=before.violence or command.violence,
        ),
    )
    detail = {
        "department": case.work.lead or "",
        "parties": str(len(parties)),
        "consenting": str(sum(each.agrees for each in command.parties)),
    }
    return advance(
        case,
        row,
        actor,
        changes={"proceeding": record},
        detail=detail,
        event_fields={"news": "mediation_opened"},
    )


def record_meeting(
    case: Case, command: RecordMediationMeeting, principal: Principal, *, now: datetime
) -> Outcome:
    """调解记录: record a meeting of parties who have all consented."""
    actor = authorize_actor(case, Step.RECORD_MEDIATION_MEETING, principal, command.expected_version, now=now)
    return _add_meeting(add_worker(case, principal), command, actor)


def _add_meeting(case: Case, command: RecordMediationMeeting, actor: Actor) -> Outcome:
    text = validation.clean_text(command.text, "text")
    before = get_mediation(case)
    row = check_step(case, Step.RECORD_MEDIATION_MEETING, actor, text=text, request=Meeting(command.violence))
    if command.on > to_local_day(actor.now):
        raise OccurredInFuture
    meetings = (*before.meetings, MediationMeeting(on=command.on, position=case.version + 1))
    mediation = replace(before, meetings=meetings, violence=before.violence or command.violence)
    detail = {"met_on": command.on.isoformat()} | ({"department": case.work.lead} if case.work.lead else {})
    # The reporter may be the aggressor, so an account of violence goes only into the confidential case.
    detail |= {} if command.violence else {"text": text}
    changes = {"proceeding": replace(get_record(case), mediation=mediation)}
    return advance(
        case, row, actor, changes=changes, detail=detail, event_fields={"news": "mediation_meeting"}
    )


def mark_violence(case: Case) -> Case:
    """Return a dispute whose record says that violence has been reported."""
    mediation = replace(get_mediation(case), violence=True)
    return case.with_changes(proceeding=replace(get_record(case), mediation=mediation))


def _build_persons(ids: Iterable[UUID], part: PersonPart) -> tuple[CasePerson, ...]:
    return tuple(CasePerson(person_id=each, part=part) for each in dict.fromkeys(ids))
