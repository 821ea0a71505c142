"""The handlers that the procedures share; each procedure adds its own rules."""

from collections.abc import Sequence
from uuid import UUID

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.masking import mask_numbers
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from contracts.intake.commands.proceedings import ConcludeCase, FollowUpCase
from contracts.intake.proceeding_queries import GetProceeding
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.proceedings import CaseProceeding, Conclusion, ProceedingView
from contracts.procedures import STAFF, Finding, Procedure
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import Access, Disclosure
from services.intake.case.handlers.later_words import save_objection
from services.intake.case.lifecycle import procedure_guards
from services.intake.case.lifecycle.actions import list_procedure_actions
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.lifecycle.permissions import is_lead
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_mediation, get_record
from services.intake.case.model.states import SIX_STEPS, State, Step
from services.intake.case.queries.cases import load_visible
from services.intake.case.store import reads
from services.intake.case.store.repository import OF_CASE
from services.intake.case.store.saving import load_for_command, save
from services.intake.changes.disclosure import list_visible_absences
from services.intake.proceedings.application import rules as application
from services.intake.proceedings.common import absences, conclusion
from services.intake.proceedings.common.loading import load_for_caller
from services.intake.proceedings.mediation import other_parties
from services.intake.proceedings.mediation import rules as mediation
from services.intake.proceedings.mediation.handlers import report_violence
from services.intake.proceedings.petition import rules as petition

_RULES = {Procedure.APPLICATION: application, Procedure.DISPUTE: mediation, Procedure.PETITION: petition}


def conclude(command: ConcludeCase, uow: UnitOfWork) -> CaseReceipt:
    """作出结论: record a conclusion that the case's procedure allows."""
    case = load_for_caller(uow, command.case_id)
    outcome = conclusion.conclude(case, command, uow.principal, now=uow.now)
    procedure_guards.check_reviewers(case, [case.work.lead])
    absences.check_conclusion(case, command, list_visible_absences(uow.connection, case, uow.principal))
    if command.finding is not Finding.DISCONTINUED:
        _RULES[case.procedure].check_conclusion(case, command)
    if command.violence and not get_mediation(case).violence:
        outcome = report_violence(outcome, command.text, uow)
    return save(outcome, uow)


def follow_up(command: FollowUpCase, uow: UnitOfWork) -> CaseReceipt:
    """回访: record whether the result holds."""
    outcome = conclusion.follow_up(
        load_for_command(uow, command.case_id), command, uow.principal, now=uow.now
    )
    if command.violence:
        outcome = report_violence(outcome, command.text, uow)
    return save(outcome, uow) if command.holds else save_objection(outcome, uow)


def get_proceeding(database: Database, principal: Principal, query: GetProceeding) -> ProceedingView:
    """Return a case's record as far as the caller may read it. Raises: NotFound."""
    with database.reading() as connection:
        if (of_party := _find_view_of_party(connection, principal, query.case_id)) is not None:
            return of_party
        case, disclosure = load_visible(connection, principal, query.case_id, to_departments=True)
        if disclosure.access is Access.PROGRESS or case.procedure not in _RULES:
            return ProceedingView(case_id=case.case_id, procedure=case.procedure, proceeding=CaseProceeding())
        record = _filter_record(case, principal, disclosure)
        findings = absences.list_findings(case, list_visible_absences(connection, case, principal))
        is_masked = not (disclosure.access is Access.ORIGINAL or is_lead(case, principal))
        view = _load_view(connection, case, record, is_masked=is_masked)
    return replace(
        view,
        findings=findings,
        actions=(
            *list_procedure_actions(case, principal),
            *conclusion.list_follow_up(case, principal),
        ),
    )


def _find_view_of_party(connection: Connection, principal: Principal, case_id: UUID) -> ProceedingView | None:
    """Return a mediation as a party other than its reporter may read it; None for any other caller."""
    case = None if principal.has(*STAFF, Role.DEPARTMENT) else reads.find_case(connection, case_id)
    if case is None or (record := other_parties.build_record(case, principal.account)) is None:
        return None
    return _load_view(connection, case, record, is_masked=True)


def _load_view(
    connection: Connection, case: Case, record: CaseProceeding, *, is_masked: bool
) -> ProceedingView:
    """Return a record with the texts of its conclusion and of its broken agreement."""
    has_texts = record.conclusion or record.broken_agreement
    entries = reads.load_timeline(connection, case.case_id) if has_texts else ()

    def find(of: Conclusion | None, name: str) -> str:
        text = "" if of is None else _find_text(entries, of, name)
        return mask_numbers(text) if is_masked else text

    return ProceedingView(
        case_id=case.case_id,
        procedure=case.procedure,
        proceeding=record,
        conclusion_text=find(record.conclusion, "text"),
        facts=find(record.conclusion, "facts"),
        broken_terms=find(record.broken_agreement, "text"),
        broken_facts=find(record.broken_agreement, "facts"),
    )


def _find_text(entries: Sequence[Entry], of: Conclusion, name: str) -> str:
    """Return the detail `name` of a conclusion from the timeline, or "" if there is none.

    A correction may leave a text out. The text then comes from the latest earlier conclusion of that cycle.
    """
    # Positions count from 1, so the slice ends with the conclusion's own entry.
    *before, own = entries[: of.position]
    earlier = (each for each in reversed(before) if (each.step, each.cycle) == (Step.CONCLUDE, of.cycle))
    return next((each.detail[name] for each in (own, *earlier) if name in each.detail), "")


def _filter_record(case: Case, principal: Principal, disclosure: Disclosure) -> CaseProceeding:
    """Return the record without a conclusion that is not yet valid, and without a former procedure's data."""
    record = get_record(case)
    counts = SIX_STEPS[case.state] >= SIX_STEPS[State.ANSWERED]
    if not (disclosure.results and (counts or is_lead(case, principal))):
        record = replace(record, conclusion=None, waits_until=case.waits_until)
    if not disclosure.results or case.procedure is not Procedure.DISPUTE:
        record = replace(record, broken_agreement=None)
    if disclosure.access is Access.REDACTED:
        return CaseProceeding(
            waits_until=record.waits_until,
            conclusion=record.conclusion,
            petition=petition.get_visible_part(case, principal),
        )
    return replace(
        record,
        application=record.application if case.procedure is Procedure.APPLICATION else None,
        mediation=mediation.get_visible_part(case, principal)
        if case.procedure is Procedure.DISPUTE
        else None,
        petition=petition.get_visible_part(case, principal),
    )


COMMANDS = (
    command(ConcludeCase, conclude, loads=(OF_CASE,)),
    command(FollowUpCase, follow_up, loads=(OF_CASE,)),
)
QUERIES = (answer(GetProceeding, get_proceeding),)
