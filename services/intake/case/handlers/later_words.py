"""Command handlers for answers, additions and objections, whose text may describe a danger to life."""

from functools import partial
from typing import Any

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.envelope import uuid7
from contracts.intake.commands.cases import AnswerQuestion, ClassifyCase, RecordDissatisfied, ReopenCase
from contracts.intake.commands.corrections import AddText
from contracts.intake.views.cases import CaseReceipt
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Evidence, Role
from services.intake.case.handlers import remits
from services.intake.case.handlers.confidentiality import Handler, wrap_with_secrecy_check
from services.intake.case.hooks import REPEAT_STEP, TAKE_OVER
from services.intake.case.lifecycle import procedure_guards
from services.intake.case.lifecycle.advancing import Actor, Outcome
from services.intake.case.model.case import Case
from services.intake.case.model.states import State
from services.intake.case.steps import corrections, later_danger, return_visit, screening, triage
from services.intake.case.steps.later_danger import was_dismissed
from services.intake.case.steps.splitting import SecondCase
from services.intake.case.store.repository import OF_CASE, Timeline
from services.intake.case.store.saving import (
    get_current_area,
    load_for_command,
    load_staff,
    save,
    take_case_number,
)
from services.intake.recognition.recogniser import Recognition
from services.intake.recognition.repository import get_recogniser


def add_text(command: AddText, uow: UnitOfWork) -> CaseReceipt:
    """补充说明: add text to a report."""
    case = load_for_command(uow, command.case_id)
    found = _recognise_danger(command.text, uow, is_disputed=later_danger.is_disputed(case, uow.principal))
    if found and uow.principal.has(Role.DISPATCHER) and was_dismissed(case, found):
        found = None
    step = corrections.add_text(case, command, uow.principal, recognised=found, now=uow.now)
    _notify_rescuer(case, command, found, uow)
    return _save_text(step, found, step.case.report.additions[-1].text, command.evidence, uow)


def write_down(command: ClassifyCase, uow: UnitOfWork) -> ClassifyCase:
    """Add what a dispatcher has `heard` to a report, and return the rest of her command."""
    if command.heard is msgspec.UNSET:
        return command
    addition = AddText(
        command_id=command.command_id,
        case_id=command.case_id,
        text=command.heard,
        expected_version=command.expected_version,
    )
    wrap_with_secrecy_check(add_text)(addition, uow)
    return msgspec.structs.replace(command, heard=msgspec.UNSET, expected_version=None)


def answer_question(command: AnswerQuestion, uow: UnitOfWork) -> CaseReceipt:
    """上报人补充: record the reporter's answer."""
    case = load_for_command(uow, command.case_id)
    found = _recognise_danger(command.text, uow)
    step = triage.answer_question(case, command, uow.principal, recognised=found, now=uow.now)
    _notify_rescuer(case, command, found, uow)
    return _save_text(step, found, command.text, command.evidence, uow)


def record_dissatisfied(command: RecordDissatisfied, uow: UnitOfWork) -> CaseReceipt:
    """回访不满意: send a checked case back for more work, because the reporter is dissatisfied."""
    case = load_for_command(uow, command.case_id)
    return save_objection(return_visit.record_dissatisfied(case, command, uow.principal, now=uow.now), uow)


def reopen(command: ReopenCase, uow: UnitOfWork) -> CaseReceipt:
    """重新办理: reopen a closed case. If its result stands, a danger in the reason is still reported."""
    case = load_for_command(uow, command.case_id)
    is_own = case.is_reported_by(uow.principal.account)
    if is_own and procedure_guards.result_stands(case) and _recognise_danger(command.reason, uow):
        addition = AddText(command_id=command.command_id, case_id=case.case_id, text=command.reason)
        return wrap_with_secrecy_check(add_text)(addition, uow)
    return save_objection(return_visit.reopen(case, command, uow.principal, now=uow.now), uow)


def add_reason(reason: AddText, uow: UnitOfWork) -> CaseReceipt:
    """Add the reason for a rating to the merged report that was just rated, in the role of whoever rated."""
    case = load_for_command(uow, reason.case_id)
    danger = _recognise_danger(reason.text, uow)
    rating = uow.store(Timeline).timeline_of(case)[-1]
    actor = Actor(rating.role, uow.now, uow.principal.account)
    step = corrections.apply_addition(case, reason, actor, recognised=danger)
    return _save_text(step, danger, reason.text, (), uow)


def allow_takeover(handler: Handler) -> Handler:
    """Wrap a handler so that a feature may handle the command in its place."""

    def handle(command: Any, uow: UnitOfWork) -> CaseReceipt:
        for take_over in TAKE_OVER.collect():
            if receipt := take_over(command, uow):
                return receipt
        return handler(command, uow)

    return handle


def _recognise_danger(text: str, uow: UnitOfWork, *, is_disputed: bool = False) -> Recognition | None:
    """Return the danger found in a text, if any.

    With `is_disputed`, the text objects to the result of a rescue, and always counts as a certain danger.
    """
    found = get_recogniser(uow).recognise(text[:MAX_TEXT_LENGTH])
    return (found or Recognition(""))._replace(certain=True) if is_disputed else found


def _notify_rescuer(
    case: Case, said: AddText | AnswerQuestion, found: Recognition | None, uow: UnitOfWork
) -> None:
    """Copy an addition or answer to the case's separate rescue case, unless the case is a complaint."""
    if case.is_complaint:
        return
    addition = AddText(
        command_id=said.command_id, case_id=said.case_id, text=said.text, evidence=said.evidence
    )

    def add(rescue: Case) -> Outcome:
        return _hold_personal_danger(
            corrections.add_text(rescue, addition, uow.principal, now=uow.now), found, uow
        )

    for repeat in REPEAT_STEP.collect():
        repeat(case, add, uow)


def _hold_personal_danger(step: Outcome, found: Recognition | None, uow: UnitOfWork) -> Outcome:
    """Hold a step's text for the centre if it reports a danger to a person in an ordinary case."""
    if found is None or not found.words or found.public or step.case.is_personal_danger:
        return step
    before = load_for_command(uow, step.case.case_id)
    staff = partial(load_staff, uow, step.case)
    return step._replace(case=screening.screen_step(step, before, staff, tells_of_person=True))


def save_objection(step: Outcome, uow: UnitOfWork) -> CaseReceipt:
    """Save a step that sends a case back, and report any danger in its reason."""
    reason = step.entries[-1].detail["reason"]
    found = _recognise_danger(reason, uow, is_disputed=step.case.holds_danger)
    return _save_text(step, found, reason, (), uow)


def _save_text(
    step: Outcome, found: Recognition | None, text: str, evidence: tuple[Evidence, ...], uow: UnitOfWork
) -> CaseReceipt:
    if found is None and step.case.state is State.REPORTED and get_recogniser(uow).resembles_danger(text):
        step = step._replace(case=step.case.with_danger(resembles=True))
    receipt = save(step, uow) if found is None else _save_danger(step, found, text, evidence, uow)
    return remits.reassign_if_blamed(receipt, text, uow)


def _save_danger(
    step: Outcome, found: Recognition, text: str, evidence: tuple[Evidence, ...], uow: UnitOfWork
) -> CaseReceipt:
    """Save a step whose text describes a danger, and report the danger as a new case.

    No new case is created if this case, its main case or a case split from it is already a live danger.
    """

    def covers(case: Case) -> bool:
        return later_danger.is_live(case) and not case.danger_denied

    step = _hold_personal_danger(step, found, uow)
    siblings = (load_for_command(uow, each) for each in step.case.split_with)
    if covers(_load_main_case(step.case, uow)):
        receipt = save(step, uow)
    elif live := next(filter(covers, siblings), None):
        receipt = save(later_danger.add_link(step, live), uow)
    else:
        grid = get_current_area(uow, step.case)
        second = SecondCase(uuid7(), take_case_number(uow, grid.district), grid, text)
        outcome = later_danger.report(step, second, found, evidence, now=uow.now)
        receipt = save(outcome.first, uow)
        save(outcome.second, uow)
    return msgspec.structs.replace(receipt, danger=True, certain=found.certain or step.case.certain)


def _load_main_case(case: Case, uow: UnitOfWork) -> Case:
    while case.master_id is not None and case.current_incident is None:
        case = load_for_command(uow, case.master_id)
    return case


COMMANDS = (
    command(AnswerQuestion, wrap_with_secrecy_check(answer_question), loads=(OF_CASE,)),
    command(AddText, wrap_with_secrecy_check(add_text), loads=(OF_CASE,)),
    command(RecordDissatisfied, allow_takeover(record_dissatisfied), loads=(OF_CASE,)),
    command(ReopenCase, allow_takeover(reopen), loads=(OF_CASE,)),
)
