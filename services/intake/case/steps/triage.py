"""The steps of a report before it goes to a department: 分类, or what takes its place. Pure."""

from datetime import datetime
from functools import partial

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.working_calendar import Calendar
from contracts.intake.commands.cases import (
    AnswerQuestion,
    AskReporter,
    ClassifyCase,
    RefuseCase,
    WithdrawCase,
)
from contracts.intake.events import CancelCause
from services.intake.case import validation
from services.intake.case.case import (
    Case,
    Decided,
    Mover,
    Stage,
    advance,
    followed_by,
    mover_of,
    not_yet_in,
    with_documents,
)
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import By, Step, transition
from services.intake.case.steps import danger
from services.intake.case.steps.classification import classified
from services.intake.case.time_limits import Wait, answer_due
from services.intake.reference.values import Category


def withdraw(case: Case, command: WithdrawCase, principal: Principal, *, now: datetime) -> Decided:
    """撤回 by the reporter."""
    mover = mover_of(case, Step.WITHDRAW, principal, command.expected_version, now=now)
    row = transition(case.state, Step.WITHDRAW, Facts(by=mover.by, now=now))
    cause = CancelCause.WITHDRAWN
    return advance(
        case,
        row,
        mover,
        changes={"cancelled_for": cause, "aside_at": now},
        detail={"cause": cause},
        event_fields={"cause": cause},
    )


def ask_reporter(
    case: Case, command: AskReporter, principal: Principal, calendar: Calendar, *, now: datetime
) -> Decided:
    """请上报人补充: the reporter has two working days to answer."""
    mover = mover_of(case, Step.ASK_REPORTER, principal, command.expected_version, now=now)
    question = validation.cleaned(command.question, "question")
    facts = Facts(by=mover.by, now=now, text=question, anonymous=case.anonymous)
    row = transition(case.state, Step.ASK_REPORTER, facts)
    due_at = answer_due(now, calendar).at
    return advance(
        case,
        row,
        mover,
        changes={"question": question, "answer": None},
        detail={"question": question, "due_at": due_at.isoformat()},
        event_fields={"due_at": due_at},
    )


def answer_question(
    case: Case, command: AnswerQuestion, principal: Principal, *, recognised: bool = False, now: datetime
) -> Decided:
    """上报人补充: the case can be classified again. If `recognised`, the answer speaks of a danger."""
    mover = mover_of(case, Step.ANSWER_QUESTION, principal, command.expected_version, now=now)
    answer = validation.cleaned(command.text, "text")
    evidence = not_yet_in(case, validation.checked_evidence(command.evidence))
    facts = Facts(by=mover.by, now=now, text=answer, evidence=evidence, question_open=case.question_open)
    row = transition(case.state, Step.ANSWER_QUESTION, facts)
    return advance(
        case,
        row,
        mover,
        changes={
            "answer": answer,
            "documents": with_documents(case, evidence, Stage.REPORT),
            **danger.of_answer(case, recognised=recognised, now=now),
        },
        detail={"answer": answer},
        event_fields={"evidence": evidence},
    )


def give_up(case: Case, wait: Wait, *, now: datetime) -> Decided | None:
    """逾期未补充: cancel a case whose reporter has not answered in time; None where there is time left."""
    facts = Facts(by=By.SYSTEM, now=now, due_at=wait.due_at)
    row = transition(case.state, Step.GIVE_UP, facts, kind=Trigger.TIMER)
    if row is None:
        return None
    cause = CancelCause.NO_ANSWER
    return advance(
        case,
        row,
        Mover(By.SYSTEM, now),
        changes={"cancelled_for": cause, "aside_at": now},
        detail={"cause": cause, "due_at": wait.due_at.isoformat()},
        event_fields={"cause": cause},
    )


def refuse(case: Case, command: RefuseCase, principal: Principal, *, now: datetime) -> Decided:
    """不予受理, with the reason's code and the lawful channel."""
    mover = mover_of(case, Step.REFUSE, principal, command.expected_version, now=now)
    row = transition(case.state, Step.REFUSE, Facts(by=mover.by, now=now))
    return advance(
        case,
        row,
        mover,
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
    now: datetime,
) -> Decided:
    """分类 by the dispatcher, who may designate the lead and name co-handlers; it confirms a danger."""
    mover = mover_of(case, Step.CLASSIFY, principal, command.expected_version, now=now)
    facts = Facts(
        by=mover.by, now=now, category=category, danger=case.danger, unknown_departments=unknown_departments
    )
    classify_it = partial(
        classified, facts=facts, mover=mover, lead=command.lead, co_handlers=command.co_handlers
    )
    confirmed = danger.confirmed_by_step(case, mover) if case.danger else None
    return classify_it(case) if confirmed is None else followed_by(confirmed, classify_it)
