"""Intake's records of generated cases: timelines, time limits and seals. Pure."""

from datetime import datetime, timedelta
from random import Random
from typing import NamedTuple

import msgspec

from chassis.lifecycle import Trigger
from chassis.working_calendar import Calendar
from contracts.intake.events import Closure
from contracts.vocabulary import Card
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.lifecycle.time_limits import Wait, start_wait
from services.intake.case.model.case import Case
from services.intake.case.model.seal import SALT_BYTES, Seal, compute_seal
from services.intake.case.model.states import By, State, Step
from services.intake.case.model.values import Stage

# The steps in their order, each with who takes it, what causes it and the state afterwards.
_STEPS = (
    (Step.REPORT, None, Trigger.COMMAND, State.REPORTED),
    (Step.CLASSIFY, By.DISPATCHER, Trigger.COMMAND, State.CLASSIFIED),
    (Step.ORDER_OFFERED, By.DISPATCH, Trigger.FACT, State.CLASSIFIED),
    (Step.ORDER_SIGNED, By.DISPATCH, Trigger.FACT, State.IN_PROGRESS),
    (Step.ORDER_COMPLETED, By.DISPATCH, Trigger.FACT, State.ANSWERED),
    (Step.PASS_CHECK, By.GRID_WORKER, Trigger.COMMAND, State.CHECKED),
    (Step.RECORD_SATISFIED, By.CLERK, Trigger.COMMAND, State.CLOSED),
    (Step.ARCHIVE, By.SYSTEM, Trigger.TIMER, State.ARCHIVED),
)
# How many of them a case has taken, and the step that led it off this way.
_STEPS_TAKEN = {
    State.REPORTED: 1,
    State.CLASSIFIED: 3,
    State.IN_PROGRESS: 4,
    State.SUSPENDED: 4,
    State.ANSWERED: 5,
    State.CHECKED: 6,
    State.AWAITING_CONFERENCE: 6,
    State.CLOSED: 7,
    State.ARCHIVED: 8,
    State.MERGED: 1,
    State.REFUSED: 1,
    State.CANCELLED: 1,
}
_SIDE_STEP = {
    State.AWAITING_CONFERENCE: (
        Step.RECORD_DISSATISFIED,
        By.CLERK,
        Trigger.COMMAND,
        State.AWAITING_CONFERENCE,
    ),
    State.SUSPENDED: (Step.ORDER_SUSPENDED, By.DISPATCH, Trigger.FACT, State.SUSPENDED),
    State.MERGED: (Step.MERGE, By.DISPATCHER, Trigger.COMMAND, State.MERGED),
    State.REFUSED: (Step.REFUSE, By.DISPATCHER, Trigger.COMMAND, State.REFUSED),
    State.CANCELLED: (Step.WITHDRAW, By.REPORTER, Trigger.COMMAND, State.CANCELLED),
}
_UNCLASSIFIED = dict.fromkeys(("category", "kind", "urgency", "stated_traits", "lead", "order_id"))
_ARCHIVED_AFTER = timedelta(days=15)


class CaseRecords(NamedTuple):
    """A case with all related records that intake stores.

    `entries` are its timeline. `wait` is its running time limit, if any. Only an archived case has a `seal`.
    """

    case: Case
    entries: tuple[Entry, ...]
    wait: Wait | None
    seal: Seal | None


def build_case_records(case: Case, calendar: Calendar, random: Random, *, now: datetime) -> CaseRecords:
    """Return a generated case with its timeline, and with its time limit or its seal, as of `now`.

    A case that is only reported loses its classification and its later photos. So that more states occur, a
    third of the recent checked cases become closed, and a tenth of the other checked ones await the
    conference.
    """
    changes: dict[str, object] = {"updated_at": min(case.updated_at, now)}
    changes["state_since"] = changes["updated_at"]
    if case.state is State.REPORTED:
        shown = tuple(each for each in case.documents if each.stage is Stage.REPORT)
        changes |= {**_UNCLASSIFIED, "documents": shown}
    if (
        case.state is State.CHECKED
        and now - case.report.reported_at < _ARCHIVED_AFTER
        and random.random() < 1 / 3
    ):
        changes |= {"state": State.CLOSED, "closed_at": changes["updated_at"], "closure": Closure.SATISFIED}
        changes |= {"score": 5, "resolved": True}
    elif case.state is State.CHECKED and random.random() < 1 / 10:
        changes |= {"state": State.AWAITING_CONFERENCE, "escalation": 2, "conferences": 1}
    case = case.with_changes(**changes)
    entries = _build_timeline(case)
    case = case.with_changes(version=len(entries))
    if case.ending.archived_at is None:
        return CaseRecords(case, entries, _build_time_limit(case, calendar, now), None)
    seal = compute_seal(
        case_id=case.case_id,
        number=case.number,
        text=case.report.text,
        evidence=case.documents,
        entries=(each.shown() for each in entries),
        salt=random.randbytes(SALT_BYTES),
        now=case.ending.archived_at,
    )
    return CaseRecords(case.with_changes(seal=seal.seal), entries, None, seal)


def _build_timeline(case: Case) -> tuple[Entry, ...]:
    """Return the steps that led to a case's state, spread evenly from its report to its last change."""
    steps = list(_STEPS[: _STEPS_TAKEN[case.state]])
    if case.state in _SIDE_STEP:
        steps.append(_SIDE_STEP[case.state])
    pause = (case.updated_at - case.report.reported_at) / max(1, len(steps) - 1)
    details = _build_details(case)
    return tuple(
        Entry(
            case_id=case.case_id,
            position=number + 1,
            at=case.report.reported_at + number * pause,
            kind=kind,
            step=step,
            state=state,
            cycle=1,
            role=by or case.report.reported_by,
            actor=None,
            late=False,
            detail=details.get(step, {}),
        )
        for number, (step, by, kind, state) in enumerate(steps)
    )


def _build_details(case: Case) -> dict[Step, dict[str, str]]:
    lead, at = case.work.lead or "", case.updated_at.isoformat()
    return {
        Step.REPORT: {"channel": case.report.channel.value},
        Step.CLASSIFY: {"category": case.classification.category or "", "lead": lead, "co_handlers": ""},
        Step.ORDER_OFFERED: {"department": lead, "due_at": at},
        Step.ORDER_SIGNED: {"department": lead},
        Step.RECORD_DISSATISFIED: {"reason": "三次处理后仍未解决。", "channel": "phone"},
        Step.ORDER_COMPLETED: {"department": lead, "answered_at": at},
        Step.RECORD_SATISFIED: {"resolved": "true", "score": str(case.ending.score)},
    }


def _build_time_limit(case: Case, calendar: Calendar, now: datetime) -> Wait | None:
    """Return the time limit of a case's state, or None if it has none.

    The yellow or red card that is due by `now` is already set, so that no reminders are sent during a run.
    """
    wait = None if case.ending.aside_at or case.ending.closed_at else start_wait(case, calendar)
    if wait is None or now < wait.yellow_at:
        return wait
    return msgspec.structs.replace(wait, card=Card.RED if wait.due_at < now else Card.YELLOW)
