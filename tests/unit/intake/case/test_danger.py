"""What becomes of a report that is ticked or recognised as a danger to life."""

from datetime import timedelta

import msgspec
import pytest

from chassis.refusal import Forbidden, IllegalTransition
from contracts.intake.events import CaseClassified, CaseDangerConfirmed, CaseDangerDismissed
from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import Kind, Urgency
from services.intake.case.access.disclosure import find_disclosure
from services.intake.case.model.danger import Danger
from services.intake.case.model.errors import DangerWouldBeLost
from services.intake.case.model.states import By, State
from services.intake.case.steps import merging, reporting, splitting, triage
from services.intake.case.steps.merging import SupportedCase
from services.intake.case.steps.reporting import ReportContext
from services.intake.danger import rescue_plan
from services.intake.danger.steps import confirm, dismiss, time_out
from tests.unit.intake.asked import a_confirmation, a_dismissal, a_merging, a_split, an_answer
from tests.unit.intake.builders import (
    DISPATCHER,
    GAS,
    GRID,
    LAMP,
    NOW,
    NUMBER,
    RESIDENT,
    WORKER,
    a_case,
    a_report,
    reported,
)
from tests.unit.intake.case.test_reporting import classify

LEAK = msgspec.structs.replace(LAMP, code="0402", kind=Kind.EVENT, urgency=Urgency.URGENT, department="RQS")
IN_TIME, TOO_LATE = NOW + timedelta(minutes=5), NOW + timedelta(minutes=5, seconds=1)


def recognised(category=LAMP, **fields):
    report = a_report(category=category and category.code, **fields)
    return reporting.report(
        report, RESIDENT, ReportContext(NUMBER, GRID, category, GAS, category is LEAK), now=NOW
    )


def timed_out(case):
    return rescue_plan.rescue_in_own_case(
        time_out(case, now=TOO_LATE), rescue_plan.RescuePlan(LEAK), now=TOO_LATE
    )


def test_an_ordinary_report_has_no_danger_and_goes_to_its_department() -> None:
    case = reported(danger=False).case
    assert (case.danger.is_active, case.danger.status, case.state) == (False, None, State.CLASSIFIED)


def test_a_recognised_danger_waits_for_the_dispatcher_with_the_category_that_was_named() -> None:
    case, (event,) = recognised()[:2]
    assert (case.state, case.classification.category, case.work.lead) == (State.REPORTED, LAMP.code, None)
    assert (case.danger.status, case.danger.due_at) == (DangerStatus.SUSPECTED, IN_TIME)
    assert (event.danger, event.suspected) == (True, True)


def test_a_ticked_danger_needs_no_confirmation_and_passes_the_dispatcher_too() -> None:
    case, (event,) = reported(danger=True)[:2]
    assert (case.state, case.classification.category) == (State.REPORTED, LAMP.code)
    assert case.danger.status == DangerStatus.ALERTED
    assert (event.danger, event.suspected) == (True, False)


def test_a_rescue_category_is_dispatched_at_once_and_still_shown_to_the_dispatcher() -> None:
    decided = recognised(LEAK)
    assert (decided.case.state, decided.case.work.lead) == (State.CLASSIFIED, "RQS")
    assert (decided.case.danger.status, decided.case.danger.due_at) == (DangerStatus.ALERTED, None)
    assert not decided.events[0].suspected


def test_a_danger_is_accepted_although_its_category_has_been_closed() -> None:
    report = a_report(category="0299", danger=True)
    case = reporting.report(report, RESIDENT, ReportContext(NUMBER, GRID, None), now=NOW).case
    assert (case.state, case.danger.is_active) == (State.REPORTED, True)


def test_a_danger_counts_as_confirmed_after_five_minutes_and_stays_before_the_dispatcher() -> None:
    decided = timed_out(recognised().case)
    assert [type(each) for each in decided.events] == [CaseDangerConfirmed, CaseClassified]
    assert (decided.case.work.lead, decided.case.danger.status) == ("RQS", DangerStatus.ALERTED)
    assert decided.entries[0].role is By.SYSTEM


def test_a_ticked_danger_is_dispatched_after_five_minutes_without_waking_the_worker_again() -> None:
    decided = timed_out(reported(danger=True).case)
    assert decided.case.state is State.CLASSIFIED
    assert decided.events[0].alerted


def test_the_timer_leaves_a_withdrawn_danger_alone() -> None:
    withdrawn = msgspec.structs.replace(recognised().case, state=State.CANCELLED)
    case, events, entries = timed_out(withdrawn)[:3]
    assert (case.state, case.danger.due_at, events, entries) == (State.CANCELLED, None, (), ())


def test_a_dismissed_report_goes_where_it_would_have_gone() -> None:
    decided = dismiss(recognised().case, a_dismissal(), DISPATCHER, LAMP, now=NOW)
    assert [type(each) for each in decided.events] == [CaseDangerDismissed, CaseClassified]
    assert (decided.case.work.lead, decided.case.danger.due_at) == (LAMP.department, None)
    assert not any(each.danger for each in decided.events)


def test_a_dismissed_confidential_report_still_waits_for_the_dispatcher() -> None:
    case = msgspec.structs.replace(recognised().case, confidential_by=By.REPORTER)
    assert dismiss(case, a_dismissal(), DISPATCHER, LAMP, now=NOW).case.state is State.REPORTED


def test_a_wrong_dismissal_or_a_missed_danger_is_put_right_and_the_department_is_told() -> None:
    dismissed = dismiss(recognised().case, a_dismissal(), DISPATCHER, LAMP, now=NOW).case
    for case in (dismissed, reported().case):
        (event,) = confirm(case, a_confirmation(), DISPATCHER, now=NOW).events
        assert (event.danger, event.lead, event.alerted) == (True, LAMP.department, False)


def test_only_a_dispatcher_answers_a_danger_and_only_once() -> None:
    case = recognised().case
    with pytest.raises(Forbidden):
        dismiss(case, a_dismissal(), WORKER, None, now=NOW)
    confirmed = confirm(case, a_confirmation(), DISPATCHER, now=NOW).case
    with pytest.raises(IllegalTransition):
        confirm(confirmed, a_confirmation(), DISPATCHER, now=NOW)


def test_classifying_a_danger_confirms_it() -> None:
    decided = classify(recognised().case, now=NOW)
    assert [type(each) for each in decided.events] == [CaseDangerConfirmed, CaseClassified]
    assert (decided.case.danger.status, decided.case.danger.due_at) == (DangerStatus.CONFIRMED, None)


def test_a_danger_can_come_out_with_the_answer_to_a_question() -> None:
    waiting = a_case(state=State.AWAITING_REPORTER, question="请问具体在什么位置?")
    case = triage.answer_question(waiting, an_answer(), RESIDENT, recognised=GAS, now=NOW).case
    assert (case.danger.is_active, case.danger.status, case.danger.due_at) == (
        True,
        DangerStatus.SUSPECTED,
        IN_TIME,
    )
    assert not triage.answer_question(waiting, an_answer(), RESIDENT, now=NOW).case.danger.is_active


def test_a_danger_does_not_wait_for_an_answer_and_the_answer_can_still_come() -> None:
    waiting = recognised().case.with_changes(state=State.AWAITING_REPORTER, question="哪一栋?")
    case = timed_out(waiting).case
    assert (case.state, case.work.lead) == (State.CLASSIFIED, "RQS")
    case = triage.answer_question(case, an_answer(text="5栋"), RESIDENT, now=TOO_LATE).case
    assert (case.state, case.report.answer, case.danger.due_at) == (State.CLASSIFIED, "5栋", None)
    with pytest.raises(IllegalTransition):
        triage.answer_question(case, an_answer(), RESIDENT, now=TOO_LATE)


def test_a_danger_is_merged_only_into_another_that_is_still_being_dealt_with() -> None:
    def merged_into(**master):
        sides = SupportedCase(recognised().case, ()), SupportedCase(a_case(**master), ())
        return merging.merge(*sides, a_merging(), DISPATCHER, now=NOW).decided.case

    assert merged_into(state=State.IN_PROGRESS, danger=Danger(is_active=True)).state is State.MERGED
    for master in ({"state": State.IN_PROGRESS}, {"state": State.CHECKED, "danger": Danger(is_active=True)}):
        with pytest.raises(DangerWouldBeLost):
            merged_into(**master)


@pytest.mark.parametrize("is_recognised", [True, False])
def test_the_second_case_of_a_split_has_a_danger_only_by_its_own_words(*, is_recognised: bool) -> None:
    case = recognised(LEAK).case
    first, second = splitting.split(
        case, a_split(), DISPATCHER, GRID, "2", recognised=GAS if is_recognised else None, now=NOW
    )
    assert first.case.danger.is_active
    assert (second.case.danger.is_active, second.case.danger.due_at) == (
        is_recognised,
        IN_TIME if is_recognised else None,
    )


def test_an_informers_address_is_passed_on_only_while_a_danger_is_in_force() -> None:
    suspected = recognised(confidential=True).case
    alerted = timed_out(suspected).case
    dismissed = dismiss(alerted, a_dismissal(), DISPATCHER, None, now=TOO_LATE).case
    assert [find_disclosure(WORKER, each).exactly for each in (suspected, alerted, dismissed)] == [
        False,
        True,
        False,
    ]
