"""信访工作条例 35 and 36: on no path does a department review its own answer."""

from typing import Any
from uuid import uuid4

import pytest
from msgspec.structs import replace

from contracts.categories import Traits
from contracts.dispatch.events import WorkOrderOffered, WorkOrderSigned
from contracts.intake.commands.cases import ClassifyCase, MergeCase
from contracts.intake.commands.corrections import CorrectCategory
from contracts.intake.commands.danger import ConfirmDanger
from contracts.intake.commands.petitions import AcceptPetition, RequestPetitionReview
from contracts.intake.commands.proceedings import ConcludeCase, FollowUpCase
from contracts.intake.views.cases import CaseReceipt
from contracts.procedures import Procedure
from contracts.registry.events import DepartmentDefined
from contracts.vocabulary import Kind, Urgency
from services.intake.case.model.case import Case
from services.intake.case.store import reads
from services.refusals import OwnAnswer
from tests.integration.intake.district import (
    DISPATCHER,
    OFFICER,
    RESIDENT,
    a_completion,
    an_order,
    categories,
    code_of,
    receipt,
    reported,
)
from tests.integration.intake.proceedings.test_petitions import ANSWER, record, send
from tests.integration.intake.running import Intake
from tests.support.messages import data_of
from tests.support.traits import redefine

URGENT, OWN_CODE, REPAIR = "0705", "XF-3", "0202"


@pytest.fixture(autouse=True)
def _categories(intake: Intake) -> None:
    _, lamp = next(categories())
    urgent = redefine(lamp, code=URGENT, parent="07", kind=Kind.EVENT, urgency=Urgency.URGENT, limit="2h")
    own = replace(lamp, code=OWN_CODE, parent="XF", traits=Traits(procedure=Procedure.PETITION))
    intake.tell("registry", *((f"category:{each.code}", each) for each in (urgent, own)))
    for code, name in (("CGJ", "区城管局"), ("SFJ", "司法局"), ("XFJ", "信访局")):
        define(intake, code, name)


def define(intake: Intake, code: str, name: str, former: str = "") -> None:
    defined = DepartmentDefined(code=code, name_zh=name, name_en=code, former=former)
    intake.tell("registry", (f"department:{code}", defined))


def is_own_answer(answer: Any) -> bool:
    return (code_of(answer), answer.detail) == ("conflict", OwnAnswer.says)


def answer(intake: Intake, case: CaseReceipt, department: str = "CGJ", **offer: Any) -> None:
    """Complete the order without a conclusion, as a department's own software does."""
    order = uuid4()
    intake.tell(
        "dispatch",
        an_order(WorkOrderOffered, case, order, department=department, **offer),
        an_order(WorkOrderSigned, case, order, department=department),
        a_completion(case, order, department=department),
    )


def a_review(intake: Intake, category: str = URGENT, text: str = "不服答复", **offer: Any) -> CaseReceipt:
    case = reported(intake, category=category)
    answer(intake, case, **offer)
    return receipt(send(intake, RequestPetitionReview, case, RESIDENT, text=text))


def classify(intake: Intake, case: CaseReceipt, category: str = URGENT, **fields: Any) -> object:
    return send(intake, ClassifyCase, case, DISPATCHER, category=category, **fields)


def stored(intake: Intake, case_id: Any) -> Case:
    with intake.database.reading() as connection:
        case = reads.find_case(connection, case_id)
    assert case is not None
    return case


@pytest.mark.parametrize("category", [URGENT, OWN_CODE])
def test_article_35_a_review_goes_to_no_department_that_answered(intake: Intake, category: str) -> None:
    review = a_review(intake, category, co_handlers=("SFJ",))
    for choice in ({}, {"lead": "CGJ"}, {"lead": "SFJ"}, {"lead": "ZJJ", "co_handlers": ("CGJ",)}):
        assert is_own_answer(classify(intake, review, category, **choice))
    receipt(classify(intake, review, category, lead="ZJJ"))
    assert data_of(intake.emitted(review.case_id)[-1])["restriction"]["recused"] == ["CGJ", "SFJ"]


def test_article_35_another_category_does_not_bring_the_review_back(intake: Intake) -> None:
    review = a_review(intake)
    assert is_own_answer(classify(intake, review, REPAIR))
    receipt(classify(intake, review, lead="ZJJ"))
    for category in (URGENT, REPAIR):
        correction = send(intake, CorrectCategory, review, DISPATCHER, category=category, reason="类别有误")
        assert is_own_answer(correction)


def test_article_35_an_urgent_review_that_its_author_holds_is_not_answered_or_delivered(
    intake: Intake,
) -> None:
    """An earlier release may have sent the order there."""
    review, order = a_review(intake), uuid4()
    receipt(classify(intake, review, lead="ZJJ"))
    intake.tell(
        "dispatch", an_order(WorkOrderOffered, review, order), an_order(WorkOrderSigned, review, order)
    )
    assert is_own_answer(send(intake, AcceptPetition, review, OFFICER))
    assert is_own_answer(send(intake, ConcludeCase, review, OFFICER, **ANSWER))
    intake.tell("dispatch", a_completion(review, order))
    assert is_own_answer(send(intake, ConcludeCase, review, DISPATCHER, **ANSWER))
    assert is_own_answer(send(intake, FollowUpCase, review, DISPATCHER, holds=True, score=3))
    receipt(send(intake, FollowUpCase, review, DISPATCHER, holds=False, text="须由其他单位复查"))


def test_article_35_a_review_is_not_merged_into_a_case_that_its_author_can_answer(intake: Intake) -> None:
    review, other, alike = a_review(intake), reported(intake, category=URGENT), a_review(intake)
    assert code_of(send(intake, MergeCase, review, DISPATCHER, master_id=other.case_id)) == "invalid"
    receipt(send(intake, MergeCase, review, DISPATCHER, master_id=alike.case_id))


def test_article_35_the_successor_of_a_department_does_not_review_its_answer(intake: Intake) -> None:
    review = a_review(intake)
    define(intake, "ZFJ", "综合执法局", former="园林局, 城管局")
    define(intake, "ZHJ", "综合治理局", former="执法局 ZFJ (to 2027)")
    for lead in ("ZFJ", "ZHJ"):
        assert is_own_answer(classify(intake, review, lead=lead))
    receipt(classify(intake, review, lead="ZJJ"))
    assert record(intake, review).answered_before == ("CGJ", "ZFJ", "ZHJ")


def test_article_36_the_final_review_goes_to_a_third_department(intake: Intake) -> None:
    review = a_review(intake)
    receipt(classify(intake, review, lead="ZJJ"))
    answer(intake, review, "ZJJ")
    final = receipt(send(intake, RequestPetitionReview, review, RESIDENT, text="仍然不服"))
    for lead in ("CGJ", "ZJJ"):
        assert is_own_answer(classify(intake, final, lead=lead))
    receipt(classify(intake, final, lead="XFJ"))


def test_a_danger_in_a_review_gets_its_own_rescue_and_the_review_waits_for_the_centre(intake: Intake) -> None:
    _, lamp = next(categories())
    gas = redefine(lamp, code="0402", parent="04", urgency=Urgency.URGENT, limit="2h")
    intake.tell("registry", ("category:0402", gas))
    review = a_review(intake, text="楼道里燃气泄漏了")
    assert is_own_answer(classify(intake, review, REPAIR))
    receipt(send(intake, ConfirmDanger, review, DISPATCHER))
    case = stored(intake, review.case_id)
    assert (case.state, case.classification.category) == ("reported", URGENT)
    assert stored(intake, case.danger.rescue_id).work.lead == "CGJ"
