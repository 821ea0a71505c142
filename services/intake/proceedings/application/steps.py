"""一口受理: the window takes an application, asks once for all that is missing, and passes it on. Pure."""

from datetime import datetime
from typing import NamedTuple

from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK, Principal
from chassis.refusal import Forbidden, Invalid
from chassis.working_calendar import Calendar
from chassis.working_time import Limit, Unit, compute_due
from contracts.intake.commands.applications import OnAbsence, SupplyPapers, TakeApplication, VoidCertificate
from contracts.intake.commands.cases import ReportCase
from contracts.intake.events import CERTIFICATE_VOIDED, PAPERS_MISSING, CancelCause, Closure
from contracts.intake.views.applications import Application, CatalogueItem
from contracts.intake.views.cases import Channel
from contracts.intake.views.proceedings import CasePerson, CaseProceeding, Conclusion, PersonPart
from contracts.procedures import Finding
from contracts.vocabulary import Role, Urgency
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, chain_step, describe_limit_end
from services.intake.case.lifecycle.guard_input import Implied
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.lifecycle.table import Row
from services.intake.case.model import validation
from services.intake.case.model.absence import has_reporter_died, is_reporter_absent
from services.intake.case.model.case import Case, add_documents
from services.intake.case.model.proceeding import TIME_FOR_PAPERS, get_application, get_record
from services.intake.case.model.states import State, Step
from services.intake.case.model.values import Stage
from services.intake.case.steps import reporting
from services.intake.case.steps.classification import classify_by_rule, waits_for_dispatcher
from services.intake.case.steps.reporting import ReportContext
from services.intake.reference.values import Category


class Destination(NamedTuple):
    """The category and calendar needed to pass an application on.

    If `category` is None, a dispatcher has to choose the category.
    """

    category: Category | None
    calendar: Calendar


def take(
    command: TakeApplication,
    principal: Principal,
    item: CatalogueItem,
    context: ReportContext,
    calendar: Calendar,
    *,
    now: datetime,
) -> Outcome:
    """Create the case of an application in its applicant's name.

    Raises: Forbidden, Invalid, and the refusals of a report.
    """
    if not principal.has(Role.CLERK):
        raise Forbidden
    application = Application(
        item=item,
        taken_on=to_local_day(now),
        missing=_list_missing(item, command.received),
        errand_id=command.errand,
    )
    context = context._replace(form_of_staff=True)
    reported = reporting.report(build_report(command, item, context, now), principal, context, now=now)
    applicant = CasePerson(person_id=command.applicant, part=PersonPart.APPLICANT)
    case = reported.case.with_changes(
        proceeding=CaseProceeding(persons=(applicant,), application=application)
    )
    destination = Destination(context.category, calendar)
    return chain_step(
        reported._replace(case=case), lambda case: pass_on(case, application, principal, now, destination)
    )


def build_report(
    command: TakeApplication, item: CatalogueItem, context: ReportContext, now: datetime
) -> ReportCase:
    """Return the report, whose text tells a department's software what is applied for."""
    papers = f"所需材料：{'、'.join(item.papers)}。" if item.papers else ""
    wording = f"申请{item.name}。{papers}"
    return ReportCase(
        command_id=command.command_id,
        case_id=command.case_id,
        grid=command.grid or command.found_grid,
        found_place=command.found_place,
        text=wording + command.text,
        typed_from=len(wording),
        occurred_at=now,
        channel=Channel.COUNTER,
        # A report that names its category is routed at once, and a danger does not wait for papers.
        category=None if context.recognised is None else item.category,
        evidence=command.evidence,
        caller=command.applicant,
    )


def supply(
    case: Case, command: SupplyPapers, principal: Principal, destination: Destination, *, now: datetime
) -> Outcome:
    """补交材料: record the papers, and pass the application on once it is complete.

    If a resident has sent papers, this is the window's check of them (核对材料).
    """
    before = get_application(case)
    step = Step.CHECK_PAPERS if before is not None and before.to_check else Step.SUPPLY_PAPERS
    actor = authorize_actor(case, step, principal, command.expected_version, now=now)
    evidence = validation.clean_evidence(command.evidence)
    note = validation.clean_text(command.text or "", "text")
    row = check_step(case, step, actor, evidence=evidence)
    assert before is not None, "only an application has this row"
    application = replace(
        before, missing=_list_missing(before.item, command.received), to_check=False, unchecked=()
    )
    if application.missing and case.state is State.REPORTED and has_reporter_died(case):
        if command.on_absence is not OnAbsence.PASS_ON:
            raise Invalid("the applicant has died; discontinue the application, or pass it on as it is")
        application = replace(application, waived=True)
    documents = add_documents(case, evidence, Stage.REPORT)
    if (application, documents) == (before, case.documents):
        raise Invalid("tick the papers that have been brought", field="received")
    case = set_application(case.with_changes(documents=documents), application)
    # If the list of missing papers follows as a step of its own, it is not given twice.
    is_listed_next = before.to_check and case.state is State.REPORTED
    missing = [] if is_listed_next else list(_describe_missing(application).values())
    text = "。".join(filter(None, [*missing, note]))
    if case.awaits_papers and not application.missing:
        row, actor = _check_implied_step(case, Step.COMPLETE_PAPERS, principal, now)
    detail = {"text": text} if text else {}
    if command.on_absence and is_reporter_absent(case):
        detail["absence_noted"] = "true"
    recorded = advance(case, row, actor, detail=detail)
    return chain_step(recorded, lambda case: pass_on(case, application, principal, now, destination))


def discontinue(case: Case, command: SupplyPapers, principal: Principal, *, now: datetime) -> Outcome:
    """终止办理: the window ends an application that it still holds, whose applicant has died or left."""
    actor = authorize_actor(case, Step.DISCONTINUE, principal, command.expected_version, now=now)
    note = validation.clean_text(command.text or "", "text")
    cause = CancelCause.APPLICANT_DIED if has_reporter_died(case) else CancelCause.APPLICANT_LEFT
    return advance(
        case,
        check_step(case, Step.DISCONTINUE, actor),
        actor,
        changes={"cancelled_for": cause, "aside_at": now},
        detail={"cause": cause} | ({"text": note} if note else {}) | describe_limit_end(case, now),
        event_fields={"cause": cause},
    )


def void(case: Case, command: VoidCertificate, principal: Principal, *, now: datetime) -> Outcome:
    """作废证明: take back the approval of a certificate, so that it cannot be printed again."""
    actor = authorize_actor(case, Step.VOID_CERTIFICATE, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    row = check_step(case, Step.VOID_CERTIFICATE, actor, text=reason)
    application = get_application(case)
    assert application is not None, "only an application has this row"
    record = replace(get_record(case), application=replace(application, voided=True), conclusion=None)
    return advance(
        case,
        row,
        actor,
        changes={"proceeding": record},
        detail={"reason": reason},
        event_fields={"news": CERTIFICATE_VOIDED},
    )


def pass_on(
    case: Case, application: Application, principal: Principal, now: datetime, destination: Destination
) -> Outcome:
    """Ask for the missing papers, issue the certificate or classify, unless a dispatcher has to act."""
    if case.state is not State.REPORTED or destination.category is None or waits_for_dispatcher(case):
        return Outcome(case, (), ())
    item = application.item
    is_urgent = case.classification.urgency is Urgency.URGENT
    if application.missing and not (is_urgent or has_reporter_died(case)):
        return _notify_missing(case, application, principal, now)
    application = replace(application, accepted_on=to_local_day(now))
    # The community has to look into somebody who is not, or no longer, on its register.
    if (
        item.certificate_text
        and item.department == COMMUNITY_WORK
        and case.place.household
        and not (application.missing or is_reporter_absent(case))
    ):
        return _issue(set_application(case, application), item, principal, now)
    limit = Limit(item.working_days, Unit.WORKING_DAYS)
    due_on = None if is_urgent else to_local_day(compute_due(now, limit, destination.calendar).at)
    accepted = set_application(case, replace(application, due_on=due_on))
    return classify_by_rule(accepted, destination.category, now=now, lead=item.department, due_on=due_on)


def _notify_missing(case: Case, application: Application, principal: Principal, now: datetime) -> Outcome:
    return advance(
        case,
        *_check_implied_step(case, Step.NOTIFY_MISSING, principal, now),
        changes={"proceeding": replace(get_record(case), waits_until=to_local_day(now) + TIME_FOR_PAPERS)},
        detail=_describe_missing(application),
        event_fields={"news": PAPERS_MISSING},
    )


def _issue(case: Case, item: CatalogueItem, principal: Principal, now: datetime) -> Outcome:
    conclusion = Conclusion(
        finding=Finding.APPROVED,
        cycle=case.work.cycle,
        position=case.version + 1,
        on=to_local_day(now),
        department=COMMUNITY_WORK,
    )
    record = replace(get_record(case), conclusion=conclusion)
    return advance(
        case,
        *_check_implied_step(case, Step.ISSUE_CERTIFICATE, principal, now),
        changes={
            "proceeding": record,
            "lead": COMMUNITY_WORK,
            "closure": Closure.SELF,
            "closed_at": now,
        },
        detail={"finding": Finding.APPROVED.value, "text": item.certificate_text, "closure": Closure.SELF},
        event_fields={"closure": Closure.SELF},
    )


def _list_missing(item: CatalogueItem, received: tuple[str, ...]) -> tuple[str, ...]:
    if not set(received) <= set(item.papers):
        raise Invalid("the list of papers has changed; reload the page", field="received")
    return tuple(each for each in item.papers if each not in received)


def _describe_missing(application: Application) -> dict[str, str]:
    return {"text": f"还缺：{'、'.join(application.missing)}"} if application.missing else {}


def set_application(case: Case, application: Application) -> Case:
    """Return the case with this application in its record."""
    return case.with_changes(proceeding=replace(get_record(case), application=application))


def _check_implied_step(case: Case, step: Step, principal: Principal, now: datetime) -> tuple[Row, Actor]:
    actor = authorize_actor(case, step, principal, None, now=now)
    return check_step(case, step, actor, request=Implied()), actor
