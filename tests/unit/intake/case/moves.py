"""One move for every step that a case can take, as it is usually asked."""

from collections.abc import Callable
from datetime import datetime
from typing import Protocol

from contracts.dispatch.events import WorkOrderEvent, WorkOrderOffered
from contracts.intake.commands.applications import SupplyPapers
from contracts.intake.commands.corrections import ChangeHandling, RestoreCase, ResumeTriage, UnmergeCase
from services.intake.case.lifecycle.advancing import Entry, Outcome
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.model.case import Case
from services.intake.case.model.states import Step
from services.intake.case.steps import (
    archiving,
    checking,
    classification,
    corrections,
    external_events,
    handling,
    merging,
    reaching,
    restoring,
    return_visit,
    splitting,
    triage,
)
from services.intake.case.steps.merging import SupportedCase
from services.intake.changes.steps import resume_wait, return_to_window
from services.intake.danger.steps import confirm, dismiss
from services.intake.proceedings.application.steps import Destination, discontinue, supply
from services.intake.proceedings.mediation.steps import mediate_at_door
from tests.unit.chassis.calendars import CHINA
from tests.unit.intake.asked import (
    a_certification,
    a_confirmation,
    a_corrected_rating,
    a_corrected_result,
    a_correction,
    a_department_question,
    a_dismissal,
    a_failed_check,
    a_merging,
    a_question,
    a_refusal,
    a_removal,
    a_reopening,
    a_split,
    a_support,
    a_withdrawal,
    an_addition,
    an_answer,
    an_attempt,
    an_unreachable,
    another_category,
    more_evidence,
    with_reason,
)
from tests.unit.intake.builders import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    GRID,
    INSPECTOR,
    LAMP,
    NEIGHBOUR,
    RESIDENT,
    RUBBISH,
    WORKER,
    a_bad_answer,
    a_check,
    a_decline,
    a_fact,
    a_good_answer,
    a_photo,
    an_adoption,
    an_id,
    somebody,
)
from tests.unit.intake.case.test_reporting import classify

ORDERS = {step: kind for kind, step in external_events.ORDER_STEPS.items()}


class Going(Protocol):
    """A case on its way; `entries` is its whole life, `wait` what limits its state."""

    case: Case
    entries: tuple[Entry, ...]
    wait: Wait | None
    master: Case
    clock: datetime

    def a_photo(self) -> str: ...


Move = Callable[[Going], Outcome | None]


def order(life: Going, kind: type[WorkOrderEvent], **fields: object) -> Outcome:
    fact = a_fact(kind, life.case, at=life.clock, **fields)
    return external_events.apply_order_event(life.case, fact, now=life.clock)


def offered(life: Going) -> Outcome:
    """Return the offer of this cycle's first order, or of the next after that was given back."""
    fields = {} if life.case.work.order_id is not None else {"order_id": an_id(f"order at {life.clock}")}
    return order(life, WorkOrderOffered, **fields)


def passed(life: Going) -> Outcome:
    asked = a_check(evidence=(a_photo(life.a_photo()),))
    return checking.pass_check(life.case, asked, WORKER, now=life.clock)


def failed(life: Going) -> Outcome:
    asked = a_failed_check(evidence=(a_photo(life.a_photo()),))
    return checking.fail_check(life.case, asked, WORKER, now=life.clock)


def added(life: Going) -> Outcome:
    asked = more_evidence(evidence=(a_photo(life.a_photo()),))
    return corrections.add_evidence(life.case, asked, RESIDENT, now=life.clock)


def corrected(life: Going) -> Outcome:
    asked = a_correction(address=f"桥头街 {life.clock:%d%H%M%S} 号")
    return corrections.correct_place(life.case, asked, DISPATCHER, None, now=life.clock)


def removed(life: Going) -> Outcome:
    files = [each.media_id for each in life.case.report_files] or [an_id("none")]
    return corrections.remove_evidence(life.case, a_removal(media=files[0]), RESIDENT, now=life.clock)


def recategorised(life: Going) -> Outcome:
    to = LAMP if life.case.classification.category == RUBBISH.code else RUBBISH
    asked = another_category(category=to.code)
    return classification.correct_category(life.case, asked, DISPATCHER, to, now=life.clock)


def supported(life: Going) -> Outcome | None:
    outcome = merging.support(SupportedCase(life.case, ()), a_support(), NEIGHBOUR, now=life.clock)
    return None if outcome is None else outcome.decided


def asked_back(life: Going) -> Outcome:
    return triage.ask_reporter(life.case, a_question(), DISPATCHER, CHINA, now=life.clock)


def gave_up(life: Going) -> Outcome | None:
    return None if life.wait is None else triage.give_up(life.case, life.wait, now=life.clock)


def split_off(life: Going) -> Outcome:
    asked = a_split(second_id=an_id(f"second at {life.clock}"))
    return splitting.split(life.case, asked, DISPATCHER, GRID, "second", now=life.clock).first


def merged(life: Going) -> Outcome:
    sides = (SupportedCase(life.case, ()), SupportedCase(life.master, ()))
    return merging.merge(*sides, a_merging(), DISPATCHER, now=life.clock).decided


def archived(life: Going) -> Outcome | None:
    salt, entries = bytes(32), life.entries
    # Now the one, now the other.
    if life.clock.hour % 2:
        return archiving.archive_if_due(life.case, entries, salt=salt, now=life.clock)
    return archiving.archive(life.case, entries, ARCHIVIST, expected_version=None, salt=salt, now=life.clock)


def reopened(life: Going) -> Outcome:
    return return_visit.reopen(life.case, a_reopening(), INSPECTOR, now=life.clock)


MOVES: dict[Step, Move] = {
    **{step: lambda life, kind=kind: order(life, kind) for step, kind in ORDERS.items()},
    Step.ORDER_OFFERED: offered,
    Step.WITHDRAW: lambda life: triage.withdraw(life.case, a_withdrawal(), RESIDENT, now=life.clock),
    # These cases are no applications, so the window's steps are always refused.
    **dict.fromkeys(
        (Step.NOTIFY_MISSING, Step.COMPLETE_PAPERS, Step.SEND_PAPERS, Step.ISSUE_CERTIFICATE),
        lambda life: supply(
            life.case,
            SupplyPapers(command_id=an_id("papers"), case_id=life.case.case_id, received=()),
            CLERK,
            Destination(None, CHINA),
            now=life.clock,
        ),
    ),
    Step.ASK_REPORTER: asked_back,
    Step.ASK_BY_DEPARTMENT: lambda life: reaching.ask(
        life.case,
        a_department_question(),
        somebody("officer", "department", department=life.case.work.lead or ""),
        now=life.clock,
    ),
    Step.ANSWER_QUESTION: lambda life: triage.answer_question(
        life.case, an_answer(), RESIDENT, now=life.clock
    ),
    Step.ADD_EVIDENCE: added,
    Step.ADD_TEXT: lambda life: corrections.add_text(life.case, an_addition(), RESIDENT, now=life.clock),
    Step.REMOVE_EVIDENCE: removed,
    Step.CORRECT_RATING: lambda life: return_visit.correct_rating(
        life.case, a_corrected_rating(), RESIDENT, now=life.clock
    ),
    Step.CORRECT_RESULT: lambda life: corrections.correct_result(
        life.case,
        a_corrected_result(),
        somebody("officer", "department", department=life.case.work.lead or ""),
        now=life.clock,
    ),
    Step.CORRECT_CATEGORY: recategorised,
    Step.CHANGE_HANDLING: lambda life: handling.change_handling(
        life.case,
        ChangeHandling(
            command_id=life.case.case_id,
            case_id=life.case.case_id,
            written=not life.case.is_written,
            reason="咨询",
        ),
        DISPATCHER,
        now=life.clock,
    ),
    Step.RESUME_TRIAGE: lambda life: triage.resume_triage(
        life.case, with_reason(ResumeTriage), DISPATCHER, now=life.clock
    ),
    Step.UNMERGE: lambda life: restoring.unmerge(
        life.case, with_reason(UnmergeCase), DISPATCHER, master_number="main", now=life.clock
    ),
    Step.RESTORE: lambda life: restoring.restore(
        life.case, with_reason(RestoreCase), DISPATCHER, now=life.clock
    ),
    Step.SUPPORT: supported,
    Step.CORRECT_PLACE: corrected,
    Step.CONFIRM_DANGER: lambda life: confirm(life.case, a_confirmation(), DISPATCHER, now=life.clock),
    Step.DISMISS_DANGER: lambda life: dismiss(life.case, a_dismissal(), DISPATCHER, None, now=life.clock),
    Step.GIVE_UP: gave_up,
    Step.RETURN_TO_WINDOW: lambda life: return_to_window(life.case, now=life.clock),
    Step.RESUME_WAIT: lambda life: resume_wait(life.case, (), now=life.clock),
    Step.DISCONTINUE: lambda life: discontinue(
        life.case, SupplyPapers(command_id=an_id("papers"), case_id=life.case.case_id), CLERK, now=life.clock
    ),
    Step.MERGE: merged,
    Step.SPLIT: split_off,
    Step.REFUSE: lambda life: triage.refuse(life.case, a_refusal(), DISPATCHER, now=life.clock),
    Step.CLASSIFY: lambda life: classify(life.case, now=life.clock),
    Step.MEDIATE_AT_DOOR: lambda life: mediate_at_door(life.case, WORKER, now=life.clock),
    Step.PASS_CHECK: passed,
    Step.FAIL_CHECK: failed,
    Step.RECORD_ATTEMPT: lambda life: return_visit.record_attempt(
        life.case, an_attempt(at=life.clock), CLERK, now=life.clock
    ),
    Step.RECORD_SATISFIED: lambda life: return_visit.record_satisfied(
        life.case, a_good_answer(), CLERK, now=life.clock
    ),
    Step.RECORD_UNREACHABLE: lambda life: return_visit.record_unreachable(
        life.case, an_unreachable(), CLERK, now=life.clock
    ),
    Step.RECORD_DISSATISFIED: lambda life: return_visit.record_dissatisfied(
        life.case, a_bad_answer(), CLERK, now=life.clock
    ),
    Step.RESOLUTION_ADOPTED: lambda life: external_events.apply_resolution(
        life.case, an_adoption(life.case), now=life.clock
    ),
    Step.RESOLUTION_DECLINED: lambda life: external_events.close_by_conference(
        life.case, a_decline(life.case), now=life.clock
    ),
    Step.RESOLUTION_CERTIFIED: lambda life: external_events.record_repeated_resolution(
        life.case, a_certification(), now=life.clock
    ),
    Step.REOPEN: reopened,
    Step.ARCHIVE: archived,
}
