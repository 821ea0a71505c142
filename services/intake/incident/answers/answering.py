"""Records whether a merged report's problem is fixed. If it is not, the report becomes an open case again."""

from typing import Any

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Forbidden, IllegalTransition, NotFound
from contracts.intake.commands.cases import RecordDissatisfied, RecordSatisfied, ReopenCase
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.outcomes import AnswerOutcome
from contracts.intake.views.cases import Attempt, CaseReceipt, Channel
from contracts.limits import MAX_TEXT_LENGTH
from services.intake.case.access.disclosure import find_disclosure
from services.intake.case.handlers import remits
from services.intake.case.handlers.confidentiality import wrap_with_secrecy_check
from services.intake.case.handlers.corrections import leave_master
from services.intake.case.lifecycle import guards
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.lifecycle.permissions import check_version
from services.intake.case.model.case import Case
from services.intake.case.model.categorising import is_category_of
from services.intake.case.model.states import By, Step
from services.intake.case.steps import corrections, restoring
from services.intake.case.steps.classification import classify_by_rule
from services.intake.case.steps.inheritance import inherit
from services.intake.case.store.repository import Timeline
from services.intake.case.store.saving import load_for_command, save
from services.intake.incident.answers import steps
from services.intake.incident.answers.haste import find_due_day
from services.intake.incident.answers.rejoining import rejoin
from services.intake.incident.answers.repository import (
    Answer,
    Answers,
    Finishes,
    find_resumed_incident,
    list_objections,
    record_rating,
)
from services.intake.incident.answers.several import are_several, get_place
from services.intake.incident.answers.steps import Finish
from services.intake.recognition.repository import get_recogniser
from services.intake.reference.repository import find_unknown_departments

NOT_FIXED = "我这里还没有解决。 It is not fixed for me."
_KEPT_ATTEMPTS = 20


def answer(command: AnswerOutcome, uow: UnitOfWork) -> CaseReceipt:
    """Record an answer, or an attempt to get one. Raises: NotFound, IllegalTransition, TooLateToReopen."""
    case = load_for_command(uow, command.case_id)
    if find_disclosure(uow.principal, case) is None:
        raise NotFound
    restored = uow.store(Finishes).of(case)
    if (finish := restored or _find_undone_finish(case, uow, fixed=command.fixed)) is None:
        raise IllegalTransition(case.state, Step.CONFIRM_OUTCOME)
    by = steps.authorize_answer(case, finish.main, uow.principal, fixed=command.fixed)
    if command.fixed and by is not By.REPORTER and _has_own_rating(case, uow):
        raise Forbidden("the reporter has already answered; only the reporter can change that rating")
    check_version(case, command.expected_version)
    guards.check_recent(finish.at, uow.now)
    if command.score is not None:
        guards.check_score(command.score)
    answers = uow.store(Answers)
    key = (case.case_id, finish.main.case_id, finish.cycle)
    if (before := answers.get(key)) is None or not before.is_about(finish):
        before = Answer(asked_at=max(uow.now, finish.at))
    if command.fixed is None:
        attempts = (*before.attempts, Attempt(channel=command.channel, at=uow.now))
        answers.put(key, replace(before, attempts=attempts[-_KEPT_ATTEMPTS:]))
        return case.receipt()
    answers.put(
        key,
        replace(
            before, answered_at=uow.now, fixed=command.fixed, score=command.score, channel=command.channel
        ),
    )
    record_rating(command, finish.main.case_id, uow)
    actor = Actor(by, uow.now, uow.principal.account)
    if command.fixed:
        return save(steps.confirm(case, command, actor), uow)
    if restored or get_recogniser(uow).recognise(command.reason[:MAX_TEXT_LENGTH]):
        _separate(inherit(case, finish.main), actor, uow)
    _add_reason(command, actor, uow)
    if (case := load_for_command(uow, case.case_id)).master_id is None:
        _pass_on(case, finish.main, uow)
    return load_for_command(uow, case.case_id).receipt_with_danger()


def take_as_answer(said: Any, uow: UnitOfWork) -> CaseReceipt | None:
    """Treat a return visit or a reopening of a merged report as the answer to "Is it fixed?".

    `said` is any command. The result is None, which leaves the command to its usual handler, if it is of
    another kind or the work on the main case is not finished.
    """
    is_answer = isinstance(said, RecordSatisfied | RecordDissatisfied | ReopenCase)
    if not is_answer or uow.store(Finishes).of(load_for_command(uow, said.case_id)) is None:
        return None
    is_rating = isinstance(said, RecordSatisfied)
    command = AnswerOutcome(
        command_id=said.command_id,
        case_id=said.case_id,
        expected_version=said.expected_version,
        fixed=is_rating and said.resolved,
        score=said.score if is_rating else None,
        reason="" if is_rating else said.reason,
        channel=getattr(said, "channel", Channel.APP),
    )
    return answer(command, uow)


def _find_undone_finish(case: Case, uow: UnitOfWork, *, fixed: bool | None) -> Finish | None:
    """Return the earlier end of a resumed incident, since a reporter may still answer its question.

    The place is still affected, so "fixed" is accepted only from somebody who was asked and has not said No.
    """
    if case.master_id is None or (main := find_resumed_incident(uow.connection, case)) is None:
        return None
    asked = uow.store(Answers).get((case.case_id, main.case_id, steps.INCIDENT_CYCLE))
    if fixed is not False and (asked is None or asked.fixed is False):
        return None
    return Finish(main, steps.INCIDENT_CYCLE, uow.now, "")


def _has_own_rating(case: Case, uow: UnitOfWork) -> bool:
    """Return whether the reporter, rather than staff, has confirmed the outcome since last being asked."""
    timeline = reversed(uow.store(Timeline).timeline_of(case))
    last = next(
        each for each in timeline if each.step in {Step.MERGE, Step.ASK_OUTCOME, Step.CONFIRM_OUTCOME}
    )
    return last.step is Step.CONFIRM_OUTCOME and last.role is By.REPORTER


def _separate(case: Case, actor: Actor, uow: UnitOfWork) -> None:
    number, ended = leave_master(case, uow)
    save(restoring.unmerge_unfixed(case, actor, master_number=number, ended=ended), uow)


def _add_reason(command: AnswerOutcome, actor: Actor, uow: UnitOfWork) -> None:
    """Add the reason to the case as text. Like any addition, it may raise an alarm or be confidential."""

    def add(said: AddText, uow: UnitOfWork) -> CaseReceipt:
        found = get_recogniser(uow).recognise(said.text[:MAX_TEXT_LENGTH])
        return save(
            corrections.apply_addition(load_for_command(uow, said.case_id), said, actor, recognised=found),
            uow,
        )

    text = command.reason.strip() or NOT_FIXED
    wrap_with_secrecy_check(add)(
        AddText(command_id=command.command_id, case_id=command.case_id, text=text), uow
    )


def is_by_guest(case: Case, uow: UnitOfWork) -> bool:
    """Return whether a guest sent the report, who could be anybody."""
    return any("guest" in each.detail for each in uow.store(Timeline).timeline_of(case))


def _pass_on(case: Case, main: Case, uow: UnitOfWork) -> None:
    """Attach a separated case to an open incident, or else send it to a department.

    It is not sent if several households there object, because that will resume the incident.
    """
    if outcome := rejoin(case, main, uow):
        save(outcome, uow)
        return
    others = list_objections(uow.connection, main.case_id) if main.is_incident else []
    neighbours = (
        each for each in others if get_place(each) == get_place(case) and not is_by_guest(each, uow)
    )
    if not are_several([case, *neighbours]):
        _dispatch(case, main, uow)


def _dispatch(case: Case, main: Case, uow: UnitOfWork) -> None:
    """Send a separated case to whoever did the work, unless a dispatcher has to see it first."""
    if (
        case.is_private_matter
        or case.may_accuse_unread
        or case.danger.is_active
        or main.danger.is_active
        or case.unheard
    ):
        return
    if is_by_guest(case, uow):
        return
    category = remits.find_category_for(case, main.classification.category or "", uow)
    if (
        not is_category_of(main, category)
        or main.work.lead is None
        or find_unknown_departments(uow, [main.work.lead])
    ):
        return
    # A local body's remit may not cover this home.
    lead = None if remits.is_local(main.work.lead, uow) else main.work.lead
    save(classify_by_rule(case, category, lead=lead, due_on=find_due_day(main, uow), now=uow.now), uow)
