"""The command handlers of a mediation 人民调解."""

from msgspec import UNSET
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from chassis.refusal import Invalid
from contracts.categories import Purpose
from contracts.envelope import uuid7
from contracts.intake.commands.mediation import OpenMediation, RecordDispute, RecordMediationMeeting
from contracts.intake.views.cases import CaseReceipt
from contracts.limits import MAX_TEXT_LENGTH
from contracts.procedures import Procedure
from services.intake.case.handlers.loop import check_id_unused, load_report_context
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_mediation
from services.intake.case.model.validation import clean_text
from services.intake.case.steps.splitting import SecondCase
from services.intake.case.store.repository import OF_CASE
from services.intake.case.store.saving import get_current_area, save, take_case_number
from services.intake.proceedings.common.loading import load_for_caller
from services.intake.proceedings.mediation import steps, violence
from services.intake.proceedings.mediation.other_parties import mark_danger
from services.intake.recognition.recogniser import Recognition
from services.intake.recognition.repository import get_recogniser
from services.intake.reference.repository import find_category_serving


def record_dispute(command: RecordDispute, uow: UnitOfWork) -> CaseReceipt:
    """登记纠纷: create a dispute, checking its text for a danger to life."""
    check_id_unused(uow, command.case_id)
    context = load_report_context(uow, command.grid or command.found_grid or None, command.category)
    found = get_recogniser(uow).recognise(command.text[:MAX_TEXT_LENGTH], command.terms[:MAX_TEXT_LENGTH])
    outcome = steps.record_dispute(command, uow.principal, context._replace(recognised=found), now=uow.now)
    save(outcome, uow)
    if command.violence:
        _report_separately(outcome.case, uow)
    return outcome.case.receipt_with_danger()


def open_mediation(command: OpenMediation, uow: UnitOfWork) -> CaseReceipt:
    """受理调解: record the parties and the mediator; a correction does not call the police again."""
    case = load_for_caller(uow, command.case_id)
    outcome = steps.open_mediation(case, command, uow.principal, now=uow.now)
    signature = {"department": case.work.lead, "signed_by": uow.principal.account or UNSET}
    receipt = save(outcome._replace(events=tuple(replace(each, **signature) for each in outcome.events)), uow)
    if command.violence and not get_mediation(case).violence:
        _report_separately(case, uow)
    return receipt


def record_meeting(command: RecordMediationMeeting, uow: UnitOfWork) -> CaseReceipt:
    """调解记录: record a meeting, and report any violence or danger that came up in it."""
    case = load_for_caller(uow, command.case_id)
    step = steps.record_meeting(case, command, uow.principal, now=uow.now)
    found = get_recogniser(uow).recognise(command.text)
    receipt = save(step if found is None else mark_danger(step), uow)
    if command.violence or found is not None:
        _report_separately(case, uow, text=command.text, found=found, to_police=command.violence)
    return receipt


def report_violence(step: Outcome, text: str, uow: UnitOfWork) -> Outcome:
    """Report the violence that came up in a step of a dispute; the step has not been saved yet.

    Raises: Invalid.
    """
    if step.case.procedure is not Procedure.DISPUTE:
        raise Invalid("not one of the choices", field="violence")
    _report_separately(step.case, uow, text=text, found=get_recogniser(uow).recognise(text[:MAX_TEXT_LENGTH]))
    return step._replace(case=steps.mark_violence(step.case))


def _report_separately(
    dispute: Case,
    uow: UnitOfWork,
    *,
    text: str = "",
    found: Recognition | None = None,
    to_police: bool = True,
) -> None:
    """Report violence or a danger from a dispute as a separate case."""
    grid = get_current_area(uow, dispute)
    category = find_category_serving(uow, Purpose.VIOLENCE) if to_police else None
    # Without the category, nothing else would tell the dispatcher why there is a second case.
    reason = violence.FOR_POLICE if to_police and category is None else ""
    words = f"{reason}\n{clean_text(text, 'text')}".strip()
    second = SecondCase(uuid7(), take_case_number(uow, grid.district), grid, words, len(reason))
    save(violence.report(dispute, second, category, found, now=uow.now), uow)


COMMANDS = (
    command(RecordDispute, record_dispute, loads=(OF_CASE,)),
    command(OpenMediation, open_mediation, loads=(OF_CASE,)),
    command(RecordMediationMeeting, record_meeting, loads=(OF_CASE,)),
)
