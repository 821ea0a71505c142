"""A dispatcher settles a help request, or makes it a danger."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import require_account_id
from chassis.processing.commands import command
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.envelope import uuid7
from contracts.intake.commands.corrections import AddText, AnswerHelpRequest
from contracts.intake.commands.danger import ConfirmDanger
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.danger import DangerStatus
from contracts.intake.views.needs import HelpDecision
from contracts.vocabulary import Role
from services.intake.case.access.authority import is_staff_for
from services.intake.case.handlers import later_words
from services.intake.case.lifecycle import guards
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.steps import later_danger
from services.intake.case.steps.splitting import SecondCase
from services.intake.case.store.repository import OF_CASE
from services.intake.case.store.saving import get_current_area, load_for_command, save, take_case_number
from services.intake.danger.handlers import confirm
from services.intake.incident.needs.repository import HelpRequests
from services.intake.recognition.recogniser import Recognition

_NEEDS_HELP = "家里有人需要帮助。 Somebody at home needs help."


def answer_request(message: AnswerHelpRequest, uow: UnitOfWork) -> CaseReceipt:
    """Record what was done about a help request. Raises: Forbidden, NotFound, Invalid, TextTooLong."""
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    case = load_for_command(uow, message.case_id)
    store = uow.store(HelpRequests)
    request = store.get(case.case_id)
    if request is None or not is_staff_for(uow.principal, case.access_scope):
        raise NotFound
    text = validation.clean_text(message.text, "text")
    if text:
        guards.check_length(text)
    elif not message.danger:
        raise Invalid("write a few words", field="text")
    danger_id = _raise_danger(case, text, uow) if message.danger else None
    decision = HelpDecision(
        at=uow.now, actor=require_account_id(uow.principal), text=text, danger_id=danger_id
    )
    store.put(case.case_id, replace(request, due_at=None, decisions=(*request.decisions, decision)))
    return load_for_command(uow, danger_id or case.case_id).receipt()


def _raise_danger(case: Case, text: str, uow: UnitOfWork) -> UUID:
    """Send a rescuer to a home with the dispatcher's words, and return the case of the danger."""
    others = (load_for_command(uow, each) for each in case.split_with)
    danger = next(filter(later_danger.is_live, others), None)
    if danger is None:
        danger = case if case.state in UNRESOLVED else _report_apart(case, uow)
    if text:
        later_words.add_text(AddText(command_id=uuid7(), case_id=danger.case_id, text=text), uow)
    if danger.danger.status is not DangerStatus.CONFIRMED:
        confirm(ConfirmDanger(command_id=uuid7(), case_id=danger.case_id), uow)
    return danger.case_id


def _report_apart(case: Case, uow: UnitOfWork) -> Case:
    """Create a separate case for a danger, so that the original report can stay in its incident."""
    grid = get_current_area(uow, case)
    second = SecondCase(uuid7(), take_case_number(uow, grid.district), grid, _NEEDS_HELP, len(_NEEDS_HELP))
    outcome = later_danger.report(
        Outcome(case, (), ()), second, Recognition("", certain=True), (), now=uow.now
    )
    save(outcome.first, uow)
    save(outcome.second, uow)
    return load_for_command(uow, second.case_id)


COMMANDS = (command(AnswerHelpRequest, answer_request, loads=(OF_CASE,)),)
