"""The desk has a form for each step that somebody can take with a case, an order, a meeting or a vote."""

from enum import StrEnum

import pytest

from chassis.lifecycle import Trigger, never
from contracts.governance.commands import conference
from gateway.openapi import describe_all_routes
from services.dispatch.work_order import lifecycle as work_order
from services.governance.assembly import lifecycle as assembly
from services.governance.hearing import lifecycle as hearing
from services.governance.topic import lifecycle as topic
from services.governance.vote import lifecycle as vote
from services.intake.case.lifecycle import table as case
from services.intake.case.model.states import Step
from tests.support.contracts import commands_in
from tools.generate import forms

FORMS = forms.build_forms(describe_all_routes())
MADE_BY_HAND = {
    Step.MEDIATE_AT_DOOR: "phone/mediation/NewDispute.vue: a dispute that is settled at once",
    Step.NOTIFY_MISSING: "desk/window/Applications.vue: a paper is left unticked",
    Step.ISSUE_CERTIFICATE: "desk/window/Applications.vue: all papers are ticked",
    Step.COMPLETE_PAPERS: "case/application/StepForm.vue: the last missing paper",
    Step.DISCONTINUE: "case/application/StepForm.vue: the applicant has died or left",
    Step.SEND_PAPERS: "case/application/SendPapers.vue: a photo for each missing paper",
    Step.REPORT: "phone/Report.vue: there is no case yet that could offer it",
    Step.SETTLE_ON_SPOT: "phone/Report.vue: a report that is settled at once",
    work_order.Step.PASS_DOWN: "case/drafts/Passing.vue: the village is chosen on the order",
    work_order.Step.SUBMIT_DRAFT: "the form of a completion, sent by somebody who needs approval",
    work_order.Step.APPROVE_DRAFT: "case/drafts/Draft.vue: one press",
    work_order.Step.SEND_DRAFT_BACK: "case/drafts/Draft.vue: a reason",
}
OF_A_MEETING = dict.fromkeys(command.method for command in commands_in(conference))
WITH_OWN_COMPONENT = {
    vote.Step.OBJECT,
    vote.Step.NAME_CANDIDATES,
    vote.Step.WITHDRAW_CANDIDATE,
    vote.Step.GIVE_MANDATE,
    vote.Step.REVOKE_MANDATE,
}
OF_A_VOTE: dict[StrEnum, None] = dict.fromkeys(
    row.step
    for row in vote.TABLE
    if row.kind is Trigger.COMMAND and vote.By.COMMITTEE in row.roles and row.step not in WITH_OWN_COMPONENT
)
OF_A_HEARING = dict.fromkeys(
    [f"hearing.{step}" for step in hearing.Step] + [f"topic.{step}" for step in topic.Step]
)
OF_AN_ASSEMBLY = dict.fromkeys(f"assembly.{step}" for step in assembly.Step)
ASKED_FOR: dict[StrEnum, None] = dict.fromkeys(
    row.step
    for row in (*case.LOOP, *case.SIDE, *work_order.TABLE)
    if row.kind is Trigger.COMMAND and row.offered is not never
)


@pytest.mark.parametrize("step", ASKED_FOR)
def test_a_step_that_somebody_can_take_has_a_form_or_is_made_by_hand(step: StrEnum) -> None:
    assert (step in FORMS) != (step in MADE_BY_HAND)


def test_every_step_of_a_meeting_has_a_form() -> None:
    assert set(FORMS) >= set(OF_A_MEETING)


def test_every_step_of_a_committee_with_a_vote_has_a_form() -> None:
    assert set(FORMS) >= set(OF_A_VOTE)


@pytest.mark.parametrize("step", FORMS)
def test_a_form_is_for_a_step(step: str) -> None:
    assert step in ASKED_FOR | OF_A_MEETING | OF_A_VOTE | OF_A_HEARING | OF_AN_ASSEMBLY


def test_a_field_that_no_form_can_ask_for_is_an_error() -> None:
    with pytest.raises(ValueError, match="no form can ask for weight"):
        forms._choose_input_type("weight", {"type": "number"})


def test_the_committed_forms_are_those_of_the_api() -> None:
    assert forms.PATH.read_text("utf-8") == forms.render_forms(), "run ./qiaotou web"
