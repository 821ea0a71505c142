import pytest

from chassis.refusal import Forbidden, IllegalTransition
from contracts.dispatch.events import WorkOrderCompleted
from services.intake.case.model.errors import PhoneWithheld, ReporterUnknown
from services.intake.case.model.states import By, State
from services.intake.case.steps import reaching, triage
from tests.unit.intake.asked import QUESTION, a_department_question, an_answer
from tests.unit.intake.builders import (
    CLERK,
    FOREIGN_CLERK,
    NOW,
    OFFICER,
    RESIDENT,
    a_case,
    after_facts,
    somebody,
)


def ring(*, is_responsible=True, **fields):
    case = a_case(state=State.IN_PROGRESS, **fields)
    return reaching.get_reporter_to_ring(case, department_name="城市管理局", is_responsible=is_responsible)


@pytest.mark.parametrize(
    "fields",
    [
        {},
        {"text": "请城管来看看路口的摊位"},
        {"text": "投诉楼下烧烤店油烟太大"},
        {"category": "0701"},
        {"is_responsible": False},
    ],
    ids=str,
)
def test_a_department_may_ring_the_reporter_of_an_ordinary_report(fields):
    assert ring(**fields) == RESIDENT.account


@pytest.mark.parametrize(
    "fields",
    [
        {"confidential_by": By.REPORTER},
        {"category": "0702"},
        {"category": "0703", "is_responsible": False},
        {"text": "我要投诉城管，收了我的三轮车"},
        {"text": "举报城市管理局的车乱停"},
        {"text": "来修的人态度特别差"},
        {"answer": "他们一直推诿"},
        {"text": "The inspector was rude"},
    ],
    ids=str,
)
def test_the_number_is_withheld_if_the_report_is_confidential_or_about_the_department(fields):
    with pytest.raises(PhoneWithheld):
        ring(**fields)


def test_any_complaint_counts_while_the_name_of_the_department_is_unknown():
    assert reaching.complains_about("投诉楼下烧烤店", "")


def test_an_anonymous_reporter_is_neither_rung_nor_asked():
    with pytest.raises(ReporterUnknown):
        ring(reporter_id=None)
    with pytest.raises(ReporterUnknown):
        reaching.ask(
            a_case(state=State.IN_PROGRESS, reporter_id=None), a_department_question(), OFFICER, now=NOW
        )


def test_a_question_leaves_the_case_with_its_department_which_hears_of_the_answer():
    case = a_case(state=State.IN_PROGRESS, due_at=NOW)
    asked = reaching.ask(case, a_department_question(), OFFICER, now=NOW).case
    assert (asked.state, asked.work.due_at, asked.report.question) == (State.IN_PROGRESS, NOW, QUESTION)
    (answered,) = triage.answer_question(asked, an_answer(), RESIDENT, now=NOW).events
    assert answered.lead == "CGJ"


def test_an_unanswered_question_ends_with_the_work_and_an_answered_one_stays():
    asked = reaching.ask(a_case(state=State.IN_PROGRESS), a_department_question(), OFFICER, now=NOW).case
    answered = triage.answer_question(asked, an_answer(), RESIDENT, now=NOW).case
    assert [after_facts(each, WorkOrderCompleted).report.question for each in (asked, answered)] == [
        None,
        QUESTION,
    ]


def test_only_a_department_that_is_at_work_on_the_case_asks():
    with pytest.raises(IllegalTransition):
        reaching.ask(a_case(state=State.CLASSIFIED), a_department_question(), OFFICER, now=NOW)
    for stranger in (somebody("other", "department", department="JYJ"), CLERK):
        with pytest.raises(Forbidden):
            reaching.ask(a_case(state=State.IN_PROGRESS), a_department_question(), stranger, now=NOW)


def test_the_staff_of_a_community_ask_about_its_own_work_alone():
    case = a_case(state=State.IN_PROGRESS, lead="COM")
    assert reaching.ask(case, a_department_question(), CLERK, now=NOW).case.report.question_open
    with pytest.raises(Forbidden):
        reaching.ask(case, a_department_question(), FOREIGN_CLERK, now=NOW)
