"""A report is added to, relieved of a wrong photo, and answered by staff for a caller."""

from typing import Any

import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.intake.views.danger import DangerStatus
from services.intake.case.access.disclosure import WHOLE, Access, hide_unreadable
from services.intake.case.lifecycle.actions import list_actions
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.lifecycle.guard_input import Related
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, State
from services.intake.case.model.values import Document, Stage
from services.intake.case.queries.views import build_entry_view
from services.intake.case.steps import classification, corrections, triage
from services.refusals import EvidenceMissing, TextTooShort
from tests.support.categories import WRONGDOING
from tests.unit.intake.asked import (
    QUESTION,
    a_corrected_result,
    a_removal,
    a_withdrawal,
    an_addition,
    an_answer,
    another_category,
)
from tests.unit.intake.builders import (
    CLERK,
    DISPATCHER,
    GAS,
    HOTLINE,
    NEIGHBOUR,
    NOW,
    RESIDENT,
    RUBBISH,
    a_case,
    a_photo,
    an_id,
    somebody,
)

FILES = tuple(
    Document(media_id=an_id(name), sha256="ab" * 32, kind=a_photo().kind, stage=stage, cycle=1)
    for name, stage in (("photo", Stage.REPORT), ("check", Stage.CHECK))
)


def asked(**fields: Any) -> Case:
    return a_case(state=State.AWAITING_REPORTER, question=QUESTION, **fields)


@pytest.mark.parametrize(
    ("staff", "taken_by"),
    [(HOTLINE, By.HOTLINE), (CLERK, By.CLERK), (DISPATCHER, By.HOTLINE), (DISPATCHER, By.RESIDENT)],
)
def test_staff_enter_a_callers_answer_in_their_own_name(staff: Principal, taken_by: By) -> None:
    outcome = triage.answer_question(asked(reported_by=taken_by), an_answer(), staff, now=NOW)
    assert (outcome.case.state, {outcome.entries[0].role}) == (State.REPORTED, staff.roles)


@pytest.mark.parametrize(
    ("staff", "case"),
    [
        (HOTLINE, asked()),
        (CLERK, asked(reported_by=By.HOTLINE)),
        (HOTLINE, asked(reported_by=By.HOTLINE, confidential_by=By.REPORTER)),
    ],
)
def test_nobody_answers_for_a_report_that_others_took_or_that_is_confidential(
    staff: Principal, case: Case
) -> None:
    with pytest.raises(Forbidden):
        triage.answer_question(case, an_answer(), staff, now=NOW)


def test_the_hotline_withdraws_for_a_caller_and_a_clerk_as_the_reporter_of_her_own_report() -> None:
    call = a_case(reported_by=By.HOTLINE)
    assert triage.withdraw(call, a_withdrawal(), HOTLINE, now=NOW).entries[0].role is By.HOTLINE
    own = a_case(reported_by=By.CLERK, reporter_id=CLERK.account)
    assert triage.withdraw(own, a_withdrawal(), CLERK, now=NOW).entries[0].role is By.REPORTER


def test_withdrawing_is_not_offered_for_a_resolutions_work_or_a_case_that_others_follow() -> None:
    def offered(case: Case, *, followed: bool = False) -> bool:
        actions = list_actions(case, RESIDENT, Related(has_followers=followed, caller_follows=True), now=NOW)
        return "withdraw" in {each.step for each in actions}

    assert offered(a_case())
    assert not offered(a_case(), followed=True)
    assert not offered(a_case(reported_by=By.GOVERNANCE))


def test_added_words_are_masked_for_departments_withheld_from_others_and_in_no_event() -> None:
    outcome = corrections.add_text(a_case(), an_addition(text="请打12087650077"), RESIDENT, now=NOW)
    read = {
        access: hide_unreadable(outcome.case, WHOLE._replace(access=access)).report.additions
        for access in Access
    }
    assert read[Access.ORIGINAL][0].text == "请打12087650077"
    assert read[Access.MASKED][0].text.startswith("请打")
    assert "12087650077" not in repr((read[Access.MASKED], outcome.events))
    assert read[Access.REDACTED] == read[Access.PROGRESS] == ()


def test_a_danger_in_added_words_goes_to_the_dispatcher() -> None:
    case = corrections.add_text(a_case(), an_addition(), RESIDENT, recognised=GAS, now=NOW).case
    assert (case.danger.status, case.danger.due_at is not None) == (DangerStatus.SUSPECTED, True)


def test_the_reporter_removes_a_photo_of_the_report_but_none_of_a_check() -> None:
    case = a_case(documents=FILES)
    assert corrections.remove_evidence(case, a_removal(), RESIDENT, now=NOW).case.documents == FILES[1:]
    with pytest.raises(Invalid):
        corrections.remove_evidence(case, a_removal(media=an_id("check")), RESIDENT, now=NOW)
    with pytest.raises(Forbidden):
        corrections.remove_evidence(case, a_removal(), NEIGHBOUR, now=NOW)
    with pytest.raises(TextTooShort):
        corrections.remove_evidence(case, a_removal(), DISPATCHER, now=NOW)


def answered(**fields: Any) -> Case:
    files = [("old", Stage.RESULT, 1), ("photo", Stage.REPORT, 2), ("wrong", Stage.RESULT, 2)]
    documents = tuple(
        Document(media_id=an_id(name), sha256="ab" * 32, kind=a_photo().kind, stage=stage, cycle=cycle)
        for name, stage, cycle in files
    )
    return a_case(state=State.ANSWERED, cycle=2, documents=documents, co_handlers=("ZJJ",), **fields)


def corrected(case: Case, department: str = "CGJ", **fields: Any) -> Outcome:
    officer = somebody("officer", "department", department=department)
    return corrections.correct_result(case, a_corrected_result(**fields), officer, now=NOW)


def test_the_lead_replaces_a_wrong_photo_of_its_result_on_the_record() -> None:
    outcome = corrected(answered(), media=an_id("wrong"), evidence=(a_photo("right"),))
    assert [each.media_id for each in outcome.case.documents] == [*map(an_id, ("old", "photo", "right"))]
    assert outcome.entries[0].detail["sha256"] == "ab" * 32


@pytest.mark.parametrize(
    ("department", "file", "refusal"),
    [
        ("CGJ", "wrong", EvidenceMissing),
        ("ZJJ", "wrong", Forbidden),
        ("CGJ", "photo", Invalid),
        ("CGJ", "old", Invalid),
    ],
)
def test_no_other_file_is_removed_nor_the_last_photo(department: str, file: str, refusal: type) -> None:
    with pytest.raises(refusal):
        corrected(answered(), department, media=an_id(file))


def test_who_reads_the_result_of_a_confidential_case_reads_its_correction() -> None:
    (entry,) = corrected(answered(confidential_by=By.REPORTER), text="换的是电缆。").entries
    assert build_entry_view(entry, WHOLE._replace(access=Access.REDACTED)).detail["text"] == "换的是电缆。"


def test_a_report_of_wrongdoing_stays_confidential_under_another_category() -> None:
    case = a_case(category=WRONGDOING)
    assert classification.correct_category(
        case, another_category(), DISPATCHER, RUBBISH, now=NOW
    ).case.confidential


def test_the_departments_of_an_answered_case_do_not_change() -> None:
    with pytest.raises(Invalid):
        classification.correct_category(
            a_case(state=State.ANSWERED), another_category(lead="ZJJ"), DISPATCHER, RUBBISH, now=NOW
        )
