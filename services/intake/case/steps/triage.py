"""Triage of a new report: classifying, refusing or withdrawing it, or asking the reporter. Pure."""

from datetime import datetime
from functools import partial

from msgspec.structs import replace

from chassis.principal import Principal
from chassis.working_calendar import Calendar
from contracts.intake.commands.cases import (
    AnswerQuestion,
    AskReporter,
    ClassifyCase,
    RefuseCase,
    WithdrawCase,
)
from contracts.intake.commands.corrections import ResumeTriage
from contracts.intake.events import CancelCause
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, chain_step, describe_limit_end
from services.intake.case.lifecycle.guard_input import Deadline, NewCategory, Related
from services.intake.case.lifecycle.permissions import authorize_actor, check_step, find_timer_row
from services.intake.case.lifecycle.table import Row
from services.intake.case.lifecycle.time_limits import Wait, compute_answer_due
from services.intake.case.model import validation
from services.intake.case.model.case import Case, add_documents, filter_new_evidence
from services.intake.case.model.states import By, Step
from services.intake.case.model.values import Stage
from services.intake.case.steps import alarms
from services.intake.case.steps.classification import apply_classification
from services.intake.case.steps.placing import accept_place
from services.intake.recognition.recogniser import Recognition
from services.intake.reference.values import Area, Category


def withdraw(
    case: Case, command: WithdrawCase, principal: Principal, *, followed: bool = False, now: datetime
) -> Outcome:
    """撤回: the reporter withdraws the case; `followed` is true if it has merged reports or supporters."""
    actor = authorize_actor(case, Step.WITHDRAW, principal, command.expected_version, now=now)
    row = check_step(case, Step.WITHDRAW, actor, related=Related(has_followers=followed))
    return _apply_withdrawal(case, row, actor, now=now)


def _apply_withdrawal(case: Case, row: Row, actor: Actor, *, now: datetime) -> Outcome:
    cause = CancelCause.WITHDRAWN
    called_off = {"incident_id": case.case_id} if case.incident_id == case.case_id else {}
    return advance(
        case,
        row,
        actor,
        changes={"cancelled_for": cause, "aside_at": now},
        detail={"cause": cause} | describe_limit_end(case, now),
        event_fields={"cause": cause, **called_off},
    )


def call_off(case: Case, *, now: datetime) -> Outcome | None:
    """Cancel the main case of an incident that is called off; None if its lead has answered."""
    row = find_timer_row(case, Step.WITHDRAW, now)
    return None if row is None else _apply_withdrawal(case, row, Actor(By.SYSTEM, now), now=now)


def ask_reporter(
    case: Case, command: AskReporter, principal: Principal, calendar: Calendar, *, now: datetime
) -> Outcome:
    """请上报人补充: ask the reporter a question, to be answered within two working days."""
    actor = authorize_actor(case, Step.ASK_REPORTER, principal, command.expected_version, now=now)
    question = validation.clean_text(command.question, "question")
    row = check_step(case, Step.ASK_REPORTER, actor, text=question)
    due_at = compute_answer_due(now, calendar).at
    return advance(
        case,
        row,
        actor,
        changes={"question": question, "answer": None},
        detail={"question": question, "due_at": due_at.isoformat()},
        event_fields={"due_at": due_at},
    )


def answer_question(
    case: Case,
    command: AnswerQuestion,
    principal: Principal,
    *,
    recognised: Recognition | None = None,
    now: datetime,
) -> Outcome:
    """上报人补充: record the reporter's answer, so that triage resumes.

    `recognised` is the danger found in the answer.
    """
    actor = authorize_actor(case, Step.ANSWER_QUESTION, principal, command.expected_version, now=now)
    answer = validation.clean_text(command.text, "text")
    evidence = filter_new_evidence(case, validation.clean_evidence(command.evidence))
    row = check_step(case, Step.ANSWER_QUESTION, actor, text=answer, evidence=evidence)
    return advance(
        case,
        row,
        actor,
        changes={
            "answer": answer,
            "documents": add_documents(case, evidence, Stage.REPORT),
            "danger": alarms.add_recognition(case, recognised, now=now),
        },
        detail={"answer": answer},
        event_fields={"evidence": evidence, "lead": case.work.lead, "co_handlers": case.work.co_handlers},
    )


def resume_triage(case: Case, command: ResumeTriage, principal: Principal, *, now: datetime) -> Outcome:
    """不再等待答复: a dispatcher goes on without the answer; the question stays open."""
    actor = authorize_actor(case, Step.RESUME_TRIAGE, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    row = check_step(case, Step.RESUME_TRIAGE, actor, text=reason)
    return advance(case, row, actor, detail={"reason": reason})


def resume_unanswered(case: Case, wait: Wait, *, followed: bool = False, now: datetime) -> Outcome | None:
    """不再等待答复: return a case to the dispatcher without an answer; None if it keeps waiting or lapses."""
    related = Related(has_followers=followed)
    row = find_timer_row(case, Step.RESUME_TRIAGE, now, request=Deadline(wait.due_at), related=related)
    if row is None:
        return None
    return advance(case, row, Actor(By.SYSTEM, now), detail={"due_at": wait.due_at.isoformat()})


def give_up(case: Case, wait: Wait, *, followed: bool = False, now: datetime) -> Outcome | None:
    """逾期未补充: stop waiting for a reporter who has not answered in time; None if time remains.

    The case is normally cancelled. It goes back to the dispatcher instead if others follow it (`followed`),
    if it is a danger, or if staff entered it for a caller, who may never have heard the question.
    """
    if (resumed := resume_unanswered(case, wait, followed=followed, now=now)) is not None:
        return resumed
    deadline = Deadline(wait.due_at)
    related = Related(has_followers=followed)
    row = find_timer_row(case, Step.GIVE_UP, now, request=deadline, related=related)
    if row is None:
        return None
    cause = CancelCause.NO_ANSWER
    return advance(
        case,
        row,
        Actor(By.SYSTEM, now),
        changes={"cancelled_for": cause, "aside_at": now},
        detail={"cause": cause, "due_at": wait.due_at.isoformat()},
        event_fields={"cause": cause},
    )


def refuse(case: Case, command: RefuseCase, principal: Principal, *, now: datetime) -> Outcome:
    """不予受理: refuse a case, giving a reason code and the lawful channel to use instead."""
    actor = authorize_actor(case, Step.REFUSE, principal, command.expected_version, now=now)
    row = check_step(case, Step.REFUSE, actor)
    return advance(
        case,
        row,
        actor,
        changes={"refusal": command.reason, "lawful_channel": command.channel, "aside_at": now},
        detail={"reason": command.reason, "channel": command.channel},
        event_fields={"reason": command.reason, "channel": command.channel},
    )


def classify(
    case: Case,
    command: ClassifyCase,
    principal: Principal,
    category: Category | None,
    *,
    unknown_departments: tuple[str, ...] = (),
    area: Area | None = None,
    is_rescue: bool = False,
    now: datetime,
) -> Outcome:
    """分类: a dispatcher sets the category, optionally lead and co-handlers, and accepts `area` as the place.

    Classifying also confirms a danger that is rated as certain. It confirms a merely possible danger only if
    the category is a rescue category (`is_rescue`).
    """
    actor = authorize_actor(case, Step.CLASSIFY, principal, command.expected_version, now=now)
    former = case.place.grid
    case = accept_place(case, area)
    choice = NewCategory(category, unknown_departments)
    case = case.with_changes(asks_written=command.written if isinstance(command.written, bool) else None)
    classify_it = partial(
        apply_classification, choice=choice, actor=actor, lead=command.lead, co_handlers=command.co_handlers
    )
    confirmed = (
        alarms.confirm_implicitly(case, actor)
        if case.certain or (case.danger.is_active and is_rescue)
        else None
    )
    outcome = classify_it(case) if confirmed is None else chain_step(confirmed, classify_it)
    if case.place.grid == former:
        return outcome
    *earlier, entry = outcome.entries
    detail = entry.detail | {"grid": case.place.grid, "from_grid": former}
    return outcome._replace(entries=(*earlier, replace(entry, detail=detail)))


DECISIONS = {ResumeTriage: resume_triage, RefuseCase: refuse}
