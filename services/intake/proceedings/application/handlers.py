"""The command and query handlers of an application 申请办事."""

import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.data.sql import equals, equals_any, text_at
from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden, Invalid
from contracts.intake.application_queries import GetCatalogue, ListApplications
from contracts.intake.commands.applications import (
    OnAbsence,
    SaveCatalogueItem,
    SupplyPapers,
    TakeApplication,
    VoidCertificate,
)
from contracts.intake.views.applications import Application, ApplicationList, ApplicationSummary
from contracts.intake.views.cases import CaseReceipt
from contracts.procedures import Finding
from contracts.vocabulary import Role, Urgency
from services.intake.case.access.disclosure import is_kept_from_session
from services.intake.case.handlers.loop import check_id_unused, load_report_context
from services.intake.case.lifecycle.permissions import is_window
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_OPEN
from services.intake.case.model.proceeding import get_application, get_decision
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.store.repository import OF_CASE, CaseStore, WaitStore
from services.intake.case.store.saving import find_own_category, load_for_command, save
from services.intake.proceedings.application import catalogue, sending, steps
from services.intake.recognition.repository import get_recogniser
from services.intake.reference.repository import find_unknown_departments

c = tables.cases.c
_LISTED = CaseStore.select().where(c.proceeding.is_not(None)).order_by(c.reported_at.desc()).limit(500)


def take(command: TakeApplication, uow: UnitOfWork) -> CaseReceipt:
    """一口受理: create the case of an application, checking its remark for a danger to life."""
    check_id_unused(uow, command.case_id)
    items = catalogue.load_catalogue(uow.connection, to_local_day(uow.now)).items
    item = next((each for each in items if each.code == command.item and each.offered), None)
    if item is None:
        raise Invalid("not one of the choices", field="item")
    context = load_report_context(uow, command.grid or command.found_grid or None, item.category)
    context = context._replace(recognised=get_recogniser(uow).recognise(command.text))
    create = steps.take
    if sending.is_from_home(command, uow.principal):
        if context.recognised is None:
            _check_not_repeated(command, uow)
        create = sending.submit
    outcome = create(command, uow.principal, item, context, uow.store(WorkingYears).calendar, now=uow.now)
    save(outcome, uow)
    return outcome.case.receipt_with_danger()


def _check_not_repeated(command: TakeApplication, uow: UnitOfWork) -> None:
    """Refuse a second application while the first is open, if the caller may know of the first.

    Somebody who was refused may apply again at once, and so may somebody who needs urgent relief again.
    """
    for case in CaseStore.fetch(uow.connection, _LISTED.where(IS_OPEN, c.reporter_id == command.applicant)):
        application = get_application(case)
        decision = get_decision(case)
        if application is None or application.item.code != command.item or not _is_own(case, uow.principal):
            continue
        if case.state in UNRESOLVED:
            raise Invalid("this application is already under way; open it in your records", field="item")
        if (
            decision
            and decision.finding is Finding.APPROVED
            and case.classification.urgency is not Urgency.URGENT
        ):
            raise Invalid(
                "this service has just been approved for this person; open the decision in your records",
                field="item",
            )


def _is_own(case: Case, principal: Principal) -> bool:
    return case.is_reported_by(principal.account) and not is_kept_from_session(principal, case)


def supply(command: SupplyPapers, uow: UnitOfWork) -> CaseReceipt:
    """补交材料: record the documents that an applicant has supplied.

    If the service's department no longer exists, a dispatcher chooses another department.
    """
    case = load_for_command(uow, command.case_id)
    if command.on_absence is OnAbsence.DISCONTINUE:
        return save(steps.discontinue(case, command, uow.principal, now=uow.now), uow)
    if case.is_reported_by(uow.principal.account) and (command.photos or not is_window(case, uow.principal)):
        return save(sending.send_papers(case, command, uow.principal, now=uow.now), uow)
    application = get_application(case)
    is_routable = application is not None and not find_unknown_departments(uow, [application.item.department])
    category = find_own_category(uow, case) if is_routable else None
    destination = steps.Destination(category, uow.store(WorkingYears).calendar)
    return save(steps.supply(case, command, uow.principal, destination, now=uow.now), uow)


def void(command: VoidCertificate, uow: UnitOfWork) -> CaseReceipt:
    """作废证明: void a certificate."""
    return save(steps.void(load_for_command(uow, command.case_id), command, uow.principal, now=uow.now), uow)


def list_applications(database: Database, principal: Principal, query: ListApplications) -> ApplicationList:
    """Return the applications of the caller's community or grids, except confidential ones.

    The gateway has checked that an `applicant` lives in the clerk's community. Raises: Forbidden.
    """
    if query.mine:
        return _list_own(database, principal, query)
    if not principal.has(Role.CLERK, Role.GRID_WORKER):
        raise Forbidden
    listed = _LISTED.where(
        sa.or_(equals(c.community, principal.working_community), equals_any(c.grid, principal.grids))
    )
    if query.applicant:
        if not principal.has(Role.CLERK):
            raise Forbidden
        listed = _LISTED.where(c.reporter_id == query.applicant, c.audience.is_(None))
    elif query.errand:
        listed = listed.where(text_at(c.proceeding, "application", "errand_id") == str(query.errand))
    else:
        listed = listed.where(IS_OPEN, text_at(c.proceeding, "application").is_not(None))
    with database.reading() as connection:
        cases = CaseStore.fetch(connection, listed)
        waits = WaitStore.find(connection, [case.case_id for case in cases if case.awaits_window])
    return ApplicationList(
        items=tuple(
            _build_summary(
                case, application, waits.get(case.case_id), in_full=bool(query.applicant), principal=principal
            )
            for case in cases
            if (application := get_application(case)) and not case.confidential
        )
    )


def _list_own(database: Database, principal: Principal, query: ListApplications) -> ApplicationList:
    """Return those applications of the `applicant`, or else the caller, that are the caller's own."""
    with database.reading() as connection:
        cases = CaseStore.fetch(
            connection, _LISTED.where(equals(c.reporter_id, query.applicant or principal.account))
        )
    summaries = (
        _build_summary(case, application, None, in_full=True, principal=principal)
        for case in cases
        if (application := get_application(case)) and _is_own(case, principal)
    )
    return ApplicationList(items=tuple(replace(each, elsewhere=UNSET) for each in summaries))


def _build_summary(
    case: Case, application: Application, wait: Wait | None, *, in_full: bool, principal: Principal
) -> ApplicationSummary:
    """Return an application's progress, with details for its window or if it is wanted `in_full`."""
    to_check = case.state in UNRESOLVED and application.to_check
    needs_papers = case.state in UNRESOLVED and (bool(application.missing) or case.report.question_open)
    progress = ApplicationSummary(
        case_id=case.case_id,
        number=case.number,
        state=case.state,
        needs_papers=needs_papers and not to_check,
        to_check=to_check or UNSET,
    )
    is_own = is_window(case, principal)
    if not (is_own or in_full):
        return progress
    decision = get_decision(case)
    summary = replace(
        progress,
        name=application.item.name,
        item=application.item.code if in_full else UNSET,
        check_by=wait.due_at if wait else UNSET,
        finding=decision.finding if decision else UNSET,
        decided_on=decision.on if decision else UNSET,
        elsewhere=not is_own or UNSET,
    )
    return replace(summary, address=case.place.address, household=case.place.household) if is_own else summary


COMMANDS = (
    command(SaveCatalogueItem, catalogue.save_item),
    command(TakeApplication, take, loads=(OF_CASE,)),
    command(SupplyPapers, supply, loads=(OF_CASE,)),
    command(VoidCertificate, void, loads=(OF_CASE,)),
)
QUERIES = (answer_anyone(GetCatalogue, catalogue.get_catalogue), answer(ListApplications, list_applications))
