"""Conclusions and follow-ups, which applications, mediation and petitions share."""

from datetime import timedelta
from typing import Any

import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, IllegalTransition, Invalid
from contracts.dispatch.events import WorkOrderCompleted, WorkOrderReturned
from contracts.intake.commands.proceedings import ConcludeCase, FollowUpCase
from contracts.intake.views.proceedings import CasePerson, CaseProceeding, PersonPart
from contracts.procedures import Finding
from contracts.vocabulary import Kind, Urgency
from services.intake.case.model.case import Case
from services.intake.case.model.errors import HandlerMayNotCheck
from services.intake.case.model.states import By, State
from services.intake.proceedings.common.conclusion import conclude, follow_up
from services.intake.proceedings.common.persons import list_visible_parties
from services.intake.proceedings.mediation.rules import check_conclusion
from tests.unit.intake.builders import (
    CLERK,
    DISPATCHER,
    FOREIGN_CLERK,
    NOW,
    OFFICER,
    a_case,
    after_facts,
    an_id,
)


def a_dispute(lead: str = "COM", **fields: Any) -> Case:
    return a_case(
        category="0602",
        kind=Kind.DISPUTE,
        urgency=Urgency.MEDIATION,
        lead=lead,
        state=State.IN_PROGRESS,
        **fields,
    )


def concluded(case: Case, by: Principal = CLERK, **fields: Any) -> Case:
    given = {"finding": Finding.AGREED_ORALLY, "text": "楼上修好防水"} | fields
    return conclude(
        case, ConcludeCase(command_id=an_id("c"), case_id=case.case_id, **given), by, now=NOW
    ).case


def followed_up(case: Case, by: Principal = DISPATCHER, **fields: Any) -> Case:
    return follow_up(
        case, FollowUpCase(command_id=an_id("f"), case_id=case.case_id, **fields), by, now=NOW
    ).case


def agreed() -> Case:
    return after_facts(concluded(a_dispute()), WorkOrderCompleted)


def test_an_agreement_waits_a_week_for_somebody_else_to_follow_it_up() -> None:
    assert agreed().waits_until == NOW.date() + timedelta(days=7)
    with pytest.raises(HandlerMayNotCheck):
        followed_up(agreed(), CLERK, holds=True)
    assert followed_up(agreed(), holds=True).state is State.CHECKED
    assert followed_up(agreed(), holds=True, score=5).state is State.CLOSED


def test_a_conclusion_ends_with_its_cycle_or_its_order() -> None:
    broken = followed_up(agreed(), holds=False, text="没有修")
    assert (broken.work.cycle, broken.conclusion) == (2, None)
    assert after_facts(concluded(a_dispute()), WorkOrderReturned).conclusion is None


def test_a_verifier_copies_a_missing_finding_but_never_overrules_the_lead() -> None:
    copied = concluded(after_facts(a_dispute("CGJ"), WorkOrderCompleted))
    assert followed_up(copied, CLERK, holds=True, score=4).state is State.CLOSED
    with pytest.raises(Forbidden):
        concluded(concluded(copied, OFFICER))


def test_a_clerk_who_made_the_report_checks_it_without_rating_it() -> None:
    case = after_facts(a_dispute("CGJ", reporter_id=CLERK.account), WorkOrderCompleted)
    assert followed_up(case, CLERK, holds=True, score=5).state is State.CHECKED


def test_only_the_lead_concludes_and_never_a_repair() -> None:
    with pytest.raises(Forbidden):
        concluded(a_dispute(), FOREIGN_CLERK)
    with pytest.raises(IllegalTransition):
        concluded(a_case(), OFFICER)


@pytest.mark.parametrize(
    "wrong", [{"finding": Finding.APPROVED}, {"follow_up_on": NOW.date() + timedelta(days=400)}]
)
def test_a_foreign_finding_or_a_distant_follow_up_is_refused(wrong: dict[str, Any]) -> None:
    with pytest.raises(Invalid):
        concluded(a_dispute(), **wrong)


def an_agreement(case: Case, **fields: Any) -> ConcludeCase:
    return ConcludeCase(
        command_id=an_id("c"), case_id=case.case_id, finding=Finding.AGREED_ORALLY, text="修好防水", **fields
    )


@pytest.mark.parametrize("changes", [{"confidential_by": By.REPORTER}, {"state": State.ANSWERED}])
def test_an_agreement_needs_consent_even_if_its_parties_cannot_be_named(changes: dict[str, Any]) -> None:
    case = a_dispute().with_changes(**changes)
    with pytest.raises(Invalid):
        check_conclusion(case, an_agreement(case))
    check_conclusion(case, an_agreement(case, consented=True))


def test_a_correction_does_not_put_off_a_follow_up_that_is_due() -> None:
    case = agreed()
    correction = an_agreement(case, follow_up_on=NOW.date() + timedelta(days=300))
    assert conclude(case, correction, CLERK, now=NOW + timedelta(days=9)).case.waits_until == case.waits_until


def test_the_parties_of_a_former_dispute_are_not_shown_as_applicants() -> None:
    party = CasePerson(person_id=an_id("party"), part=PersonPart.PARTY)
    case = a_case(category="0804", proceeding=CaseProceeding(persons=(party,)))
    assert list_visible_parties(case, CLERK, department_name="", is_responsible=False).person_ids == (
        case.report.reporter_id,
    )
