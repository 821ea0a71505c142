"""A category that changes opens none of its earlier cases, also when they go to another department."""

from uuid import uuid4

import pytest

from contracts.categories import Purpose
from contracts.intake.commands.corrections import CorrectCategory
from contracts.intake.commands.nearby import SavePublicCategories
from contracts.intake.queries import GetCase
from contracts.intake.views.cases import CaseReceipt, CaseView
from contracts.procedures import Procedure
from services.intake.case.queries.cases import get_case
from tests.integration.intake.district import DISPATCHER, receipt, reported
from tests.integration.intake.nearby.test_public_matters import OPERATOR, do, listed
from tests.integration.intake.reference.test_own_categories import GAS, PUBLISHABLE, confirm, define
from tests.integration.intake.running import Intake


def correct(intake: Intake, case: CaseReceipt, lead: str | None = None) -> None:
    correction = CorrectCategory(
        command_id=uuid4(), case_id=case.case_id, category="637", lead=lead, reason="应由该部门办理。"
    )
    receipt(intake.ask((correction, DISPATCHER))[0])


def view(intake: Intake, case: CaseReceipt) -> CaseView:
    return get_case(intake.database, DISPATCHER, GetCase(case_id=case.case_id))


@pytest.mark.parametrize("meaning", [1, 2])
@pytest.mark.parametrize("procedure", [Procedure.DISPUTE, Procedure.APPLICATION, Procedure.PETITION])
def test_another_lead_does_not_give_a_private_case_the_new_procedure_of_its_code(
    intake: Intake, procedure: Procedure, meaning: int
) -> None:
    define(intake, "637", procedure=procedure)
    case = reported(intake, category="0202")
    correct(intake, case)
    define(intake, "637", meaning=meaning)
    correct(intake, case, lead="ZJJ")
    assert view(intake, case).restriction.procedure is procedure


def test_another_lead_does_not_publish_a_case_from_before_its_category_was_public(intake: Intake) -> None:
    define(intake, "637")
    case = reported(intake, category="637")
    define(intake, "637", flags=PUBLISHABLE)
    assert do(intake, SavePublicCategories, None, OPERATOR, categories=("637",)) == "ok"
    correct(intake, case, lead="ZJJ")
    assert listed(intake) == []


def test_another_lead_does_not_open_a_case_of_violence_whose_purpose_has_passed_on(intake: Intake) -> None:
    define(intake, "637", purposes=(Purpose.VIOLENCE,))
    case = reported(intake, category="0202")
    correct(intake, case)
    before = view(intake, case).restriction
    define(intake, "637")
    correct(intake, case, lead="ZJJ")
    assert (before.is_private, view(intake, case).restriction) == (True, before)


def test_a_rescue_by_rule_does_not_open_a_waiting_dispute(intake: Intake) -> None:
    define(intake, "637", procedure=Procedure.DISPUTE)
    case = reported(intake, category="637", text=GAS)
    define(intake, "637", purposes=(Purpose.GAS_LEAK,))
    confirm(intake, case)
    assert view(intake, case).restriction.procedure is Procedure.DISPUTE


@pytest.mark.parametrize(
    ("before", "after", "lead"),
    [(Procedure.DISPUTE, Procedure.REPAIR, None), (Procedure.REPAIR, Procedure.PETITION, "ZJJ")],
    ids=["only the category is corrected", "the category is more private now"],
)
def test_a_correction_can_give_a_case_the_new_procedure(
    intake: Intake, before: Procedure, after: Procedure, lead: str | None
) -> None:
    define(intake, "637", procedure=before)
    case = reported(intake, category="0202")
    correct(intake, case)
    define(intake, "637", procedure=after)
    correct(intake, case, lead=lead)
    assert view(intake, case).restriction.procedure is after
