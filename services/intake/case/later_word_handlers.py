"""Command handlers for additions and objections, whose words may tell of a danger to life."""

from operator import attrgetter

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.envelope import uuid7
from contracts.intake.commands.cases import RecordDissatisfied, ReopenCase
from contracts.intake.commands.corrections import AddText
from contracts.intake.views.cases import CaseReceipt
from contracts.limits import LONGEST_TEXT
from contracts.vocabulary import Evidence
from services.intake.case.case import Case, Outcome
from services.intake.case.persistence import current_grid, load_for_command, next_case_number, save
from services.intake.case.repository import CaseStore
from services.intake.case.steps import corrections, later_danger, return_visit
from services.intake.case.steps.splitting import SecondCase
from services.intake.danger.repository import recogniser_of


def add_text(command: AddText, uow: UnitOfWork) -> CaseReceipt:
    """补充说明: add words to a report."""
    case = load_for_command(uow, command.case_id)
    recognised = later_danger.is_disputed(case, uow.principal) or _is_danger(command.text, uow)
    step = corrections.add_text(case, command, uow.principal, recognised=recognised, now=uow.now)
    if not recognised:
        return save(step, uow)
    return _save_danger(step, step.case.additions[-1].text, command.evidence, uow)


def record_dissatisfied(command: RecordDissatisfied, uow: UnitOfWork) -> CaseReceipt:
    """回访不满意: send a checked case back."""
    case = load_for_command(uow, command.case_id)
    return _save_objection(return_visit.record_dissatisfied(case, command, uow.principal, now=uow.now), uow)


def reopen(command: ReopenCase, uow: UnitOfWork) -> CaseReceipt:
    """重新办理: send a closed case back."""
    case = load_for_command(uow, command.case_id)
    return _save_objection(return_visit.reopen(case, command, uow.principal, now=uow.now), uow)


def _is_danger(text: str, uow: UnitOfWork) -> bool:
    return bool(recogniser_of(uow).recognise(text[:LONGEST_TEXT]))


def _save_objection(step: Outcome, uow: UnitOfWork) -> CaseReceipt:
    reason = step.entries[-1].detail["reason"]
    is_danger = step.case.danger or _is_danger(reason, uow)
    return _save_danger(step, reason, (), uow) if is_danger else save(step, uow)


def _save_danger(step: Outcome, text: str, evidence: tuple[Evidence, ...], uow: UnitOfWork) -> CaseReceipt:
    """Save a step whose words tell of a danger, and report that unless somebody is dealing with it."""
    siblings = (load_for_command(uow, each) for each in step.case.split_with)
    if later_danger.is_live(_main_case(step.case, uow)):
        receipt = save(step, uow)
    elif live := next(filter(later_danger.is_live, siblings), None):
        receipt = save(later_danger.with_link(step, live), uow)
    else:
        grid = current_grid(uow, step.case)
        second = SecondCase(uuid7(), next_case_number(uow, grid.district), grid, text)
        outcome = later_danger.report(step, second, evidence, now=uow.now)
        receipt = save(outcome.first, uow)
        save(outcome.second, uow)
    return msgspec.structs.replace(receipt, danger=True)


def _main_case(case: Case, uow: UnitOfWork) -> Case:
    while case.master_id is not None:
        case = load_for_command(uow, case.master_id)
    return case


_OF_CASE = ((CaseStore, attrgetter("case_id")),)
COMMANDS = (
    command(AddText, add_text, loads=_OF_CASE),
    command(RecordDissatisfied, record_dissatisfied, loads=_OF_CASE),
    command(ReopenCase, reopen, loads=_OF_CASE),
)
