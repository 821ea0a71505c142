"""网上申请: a resident sends an application, or a paper for one, to the window. Pure."""

from datetime import datetime

from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.principal import Principal, require_account_id
from chassis.refusal import Forbidden, Invalid
from chassis.working_calendar import Calendar
from contracts.intake.commands.applications import SentPhoto, SupplyPapers, TakeApplication
from contracts.intake.events import PAPERS_SENT
from contracts.intake.views.applications import Application, CatalogueItem, PaperPhoto
from contracts.intake.views.cases import Channel
from contracts.intake.views.proceedings import CasePerson, CaseProceeding, PersonPart
from contracts.vocabulary import Evidence, Role, Urgency
from services.intake.case.lifecycle.advancing import Outcome, advance, chain_step
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model import validation
from services.intake.case.model.case import Case, add_documents, filter_new_evidence
from services.intake.case.model.proceeding import get_application
from services.intake.case.model.states import Step
from services.intake.case.model.values import Stage
from services.intake.case.steps import reporting
from services.intake.case.steps.reporting import ReportContext
from services.intake.proceedings.application import steps


def is_from_home(command: TakeApplication, principal: Principal) -> bool:
    """Return whether the caller applies as a resident. A clerk at the window always names a place."""
    at_window = principal.has(Role.CLERK) and bool(command.household or command.grid)
    return principal.has(Role.RESIDENT) and not at_window


def submit(
    command: TakeApplication,
    principal: Principal,
    item: CatalogueItem,
    context: ReportContext,
    calendar: Calendar,
    *,
    now: datetime,
) -> Outcome:
    """Create the case of an application that waits for the window. An urgent one is passed on at once.

    The gateway has checked that the applicant lives in the caller's household, which is `found_place`.

    Raises: Forbidden, Invalid, and the refusals of a report.
    """
    is_of_window = command.household or command.grid or command.received or command.errand
    if is_of_window or not (principal.is_proven and command.found_place):
        raise Forbidden
    application = Application(item=item, taken_on=to_local_day(now), missing=item.papers)
    application = _add_photos(application, command.photos or (), command.evidence)
    report = replace(steps.build_report(command, item, context, now), channel=Channel.APP, caller=None)
    as_resident = replace(principal, roles=frozenset({Role.RESIDENT}))
    reported = reporting.report(report, as_resident, context._replace(form_of_staff=True), now=now)
    accounts = {"reporter_id": command.applicant, "submitter_id": require_account_id(principal)}
    applicant = CasePerson(person_id=command.applicant, part=PersonPart.APPLICANT)
    record = CaseProceeding(persons=(applicant,), application=application)
    sent = reported._replace(
        case=reported.case.with_changes(proceeding=record, **accounts),
        events=tuple(replace(each, **accounts) for each in reported.events),
    )
    if sent.case.classification.urgency is not Urgency.URGENT:
        return sent
    destination = steps.Destination(context.category, calendar)
    return chain_step(sent, lambda case: steps.pass_on(case, application, principal, now, destination))


def send_papers(case: Case, command: SupplyPapers, principal: Principal, *, now: datetime) -> Outcome:
    """上传材料: add photos of papers, for the window to check."""
    actor = authorize_actor(case, Step.SEND_PAPERS, principal, command.expected_version, now=now)
    evidence = filter_new_evidence(case, validation.clean_evidence(command.evidence))
    row = check_step(case, Step.SEND_PAPERS, actor, evidence=evidence)
    before = get_application(case)
    assert before is not None, "only an application has this row"
    if command.received or command.text:
        raise Forbidden
    if not (evidence and command.photos):
        raise Invalid("add a photo of at least one paper", field="photos")
    papers = "、".join(dict.fromkeys(each.paper for each in command.photos))
    return advance(
        steps.set_application(case, _add_photos(before, command.photos, command.evidence)),
        row,
        actor,
        changes={"documents": add_documents(case, evidence, Stage.REPORT)},
        detail={"text": papers},
        event_fields={"news": PAPERS_SENT},
    )


def _add_photos(
    application: Application, photos: tuple[SentPhoto, ...], evidence: tuple[Evidence, ...]
) -> Application:
    shown = {each.paper for each in photos}
    if not shown <= set(application.item.papers):
        raise Invalid("the list of papers has changed; reload the page", field="photos")
    if not {each.media_id for each in photos} <= {each.media_id for each in evidence}:
        raise Invalid("this file is not, or no longer, attached here; reload the page", field="photos")
    added = (PaperPhoto(paper=each.paper, media_id=each.media_id) for each in photos)
    return replace(
        application,
        missing=tuple(each for each in application.missing if each not in shown),
        photos=tuple(dict.fromkeys((*application.photos, *added))),
        to_check=True,
        unchecked=tuple(each for each in application.item.papers if each in {*application.unchecked, *shown}),
    )
