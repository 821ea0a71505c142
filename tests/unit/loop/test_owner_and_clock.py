"""No case is without an owner and a clock, and no decision without a way back; derived from the tables."""

from random import Random
from uuid import UUID

import pytest
from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

from chassis.lifecycle import Trigger
from services.dispatch.work_order import lifecycle as orders
from services.dispatch.work_order.decision import get_due_time, is_open_to
from services.dispatch.work_order.party import Waiting
from services.intake.case.lifecycle import table as cases
from services.intake.case.model.states import STILL_OPEN, By, State
from tests.support.examples import examples
from tests.unit.loop.loop import EVERY, REPORT, Loop, deed

SIGNED = ("classify", "CGJ signs")
ANSWERED = (*SIGNED, "excuse the helper", "CGJ completes")
AGAIN = ("pass the check", "be dissatisfied", *ANSWERED[1:])
# A way to each open state of a case and of an order, and who must act there.
WAYS = {
    (State.REPORTED, None): ((), By.DISPATCHER),
    (State.AWAITING_REPORTER, None): (("ask the reporter",), By.REPORTER),
    (State.CLASSIFIED, "offered"): (("classify",), By.DEPARTMENT),
    (State.CLASSIFIED, "returned"): (("classify", "CGJ returns"), By.DISPATCHER),
    (State.CLASSIFIED, "recalled"): ((*SIGNED, "recall"), By.DISPATCHER),
    (State.IN_PROGRESS, "signed"): (SIGNED, By.DEPARTMENT),
    (State.SUSPENDED, "suspended"): ((*SIGNED, "CGJ asks to suspend", "grant suspension"), By.DISPATCHER),
    (State.ANSWERED, "completed"): (ANSWERED, By.GRID_WORKER),
    (State.CHECKED, "completed"): ((*ANSWERED, "pass the check"), By.CLERK),
    (State.AWAITING_CONFERENCE, "completed"): ((*ANSWERED, *AGAIN, *AGAIN, *AGAIN[:2]), By.DISPATCHER),
}


def owner_of(loop: Loop) -> str:
    """Return who must act on the open case, after checking its due time and that its order agrees."""
    case, order, deadline = loop.case, loop.order, loop.deadline()
    assert case is not None
    assert deadline.due_at is not None, f"a {case.state} case has no due time"
    if deadline.waits_for is None:
        assert order is not None
        assert is_open_to(order, order.lead), "the order is in no department's list"
        assert (order.lead, order.category) == (case.work.lead, case.classification.category)
        assert get_due_time(order, order.lead) == deadline.due_at
        return By.DEPARTMENT
    if order is not None:
        assert not order.is_running, "a department works on a case that waits for somebody else"
        assert (order.waits is Waiting.REDIRECT) == (case.state is State.CLASSIFIED)
    return deadline.waits_for


def test_every_open_state_of_both_tables_has_a_way_here() -> None:
    final = set(State) - {row.source for row in cases.TABLE if row.source is not row.target}
    undone = {row.source for row in cases.TABLE if row.step in {"reopen", "restore", "unmerge"}}
    # An incident or the city can take a result back while it still waits for its check or its return visit.
    undone -= {State.ANSWERED, State.CHECKED}
    assert {state for state, _ in WAYS} == set(State) - final - undone == STILL_OPEN
    assert {state for _, state in WAYS} == {None, *orders.State}


@pytest.mark.parametrize("states", WAYS, ids=lambda states: f"{states[0]}-{states[1]}")
def test_every_open_state_has_a_responsible_role_and_a_due_time(states: tuple[State, str | None]) -> None:
    way, owner = WAYS[states]
    loop = Loop()
    loop.walk("report", *way)
    assert loop.case is not None
    assert (loop.case.state, loop.order and loop.order.state) == states
    assert owner_of(loop) == owner


# The steps of either table that put a decision right, or why none does.
CORRECTED_BY: dict[str, tuple[str, ...] | str] = {
    "report": ("withdraw", "add_text", "remove_evidence", "correct_place"),
    "settle_on_spot": ("reopen", "remove_evidence"),
    "withdraw": ("restore",),
    "ask_reporter": ("resume_triage",),
    "ask_by_department": ("ask_by_department",),
    "resume_triage": ("ask_reporter",),
    "answer_question": ("add_text",),
    "add_text": ("add_text",),
    "add_evidence": ("remove_evidence",),
    "remove_evidence": ("add_evidence", "add_text", "restore"),
    "support": "It binds nobody, and changes nothing for those who handle the case.",
    "merge": ("unmerge",),
    "unmerge": ("merge",),
    "split": ("merge",),
    "refuse": ("restore",),
    "restore": ("refuse", "withdraw"),
    "classify": ("correct_category",),
    "correct_category": ("correct_category",),
    "change_handling": ("change_handling", "reopen"),
    "pass_down": ("pass_down",),
    "submit_draft": ("submit_draft", "send_draft_back"),
    "send_draft_back": ("submit_draft", "complete"),
    "approve_draft": "It completes the order, whose check or return visit can send the case back.",
    "answer_for_unit": "It completes the order, whose check or return visit can send the case back.",
    "correct_place": ("correct_place",),
    "confirm_danger": ("dismiss_danger",),
    "dismiss_danger": ("confirm_danger",),
    "pass_check": ("record_dissatisfied", "reopen"),
    "fail_check": "The department has its new order at once; it answers again, and the next check decides.",
    "record_attempt": "It decides nothing: the reporter can still be reached, and can reopen the case.",
    "record_satisfied": ("reopen", "correct_rating"),
    "correct_rating": ("correct_rating",),
    "record_unreachable": ("reopen",),
    "record_dissatisfied": "It is the reporter's word, and the next return visit replaces it.",
    "reopen": "The new cycle ends with a check and a return visit, which can close the case at once.",
    "archive": "The seal proves that the case never changes again; a new report takes the matter up.",
    "sign": ("recall",),
    "return": ("redirect",),
    "redirect": ("recall",),
    "recall": ("redirect",),
    "ask_extension": ("deny_extension",),
    "grant_extension": "A department plans by the time it was given; the ledger of deadlines only grows.",
    "deny_extension": "Only one extension may be asked for; a wrong limit is a wrong category.",
    "ask_suspension": ("deny_suspension",),
    "grant_suspension": ("resume",),
    "deny_suspension": ("ask_suspension",),
    "resume": ("ask_suspension",),
    "complete_part": "The lead answers for the whole result, which the check can fail.",
    "excuse_part": "The lead answers for the whole result, which the check can fail.",
    "notify_missing": ("complete_papers",),
    "complete_papers": "Whoever decides asks for a paper that was ticked by mistake.",
    "issue_certificate": ("void_certificate",),
    "mediate_at_door": ("fail_check", "add_text"),
    "complete": ("fail_check", "correct_result"),
    "correct_result": ("correct_result",),
    "urge": "It only reminds somebody of a limit.",
    "redact": ("redact",),
    "mark_confidential": ("lift_confidentiality",),
    "lift_confidentiality": ("mark_confidential",),
    "release": ("mark_confidential",),
    "name_accused": ("name_accused",),
    "rule_on_result_time": ("rule_on_result_time",),
    "release_picture": ("withdraw_picture",),
    "withdraw_picture": ("release_picture",),
    "withdraw_support": "The neighbour can support the case again.",
    "state_danger": ("state_danger", "confirm_danger", "dismiss_danger"),
    "confirm_outcome": ("confirm_outcome", "unmerge"),
    "supply_papers": ("supply_papers",),
    "send_papers": ("send_papers",),
    "check_papers": ("supply_papers", "send_papers"),
    "discontinue": ("restore",),
    "void_certificate": "The clerk issues another certificate on a new application.",
    "open_mediation": ("open_mediation",),
    "record_mediation_meeting": ("add_text",),
    "accept_petition": "The petitioner has the notice, and the law's time for the answer has begun.",
    "name_petition_leader": ("name_petition_leader",),
    "link_petition": ("link_petition",),
    "request_petition_review": "The review is a case of its own, which can be withdrawn or refused.",
    "conclude": ("conclude",),
}
DECISIONS = [row for row in (*cases.TABLE, *orders.TABLE) if row.kind is Trigger.COMMAND]


def test_every_human_decision_has_a_correcting_step_or_a_reason_for_having_none() -> None:
    assert {row.step for row in DECISIONS} == set(CORRECTED_BY)


@pytest.mark.parametrize("step", [step for step, found in CORRECTED_BY.items() if isinstance(found, tuple)])
def test_a_correcting_step_can_be_taken_wherever_the_decision_leads(step: str) -> None:
    for target in {row.target for row in DECISIONS if row.step == step}:
        # A completed order is an answered case.
        state = State.ANSWERED if target is orders.State.COMPLETED else target
        assert {row.step for row in DECISIONS if row.source is state} & set(CORRECTED_BY[step]), state


IDS = [UUID(int=number) for number in (1, 2, 3)]
MISTAKES = ("merge", "unmerge", "withdraw", "restore", "undo the withdrawal", "ask the reporter", "refuse")


class ThreeReports(RuleBasedStateMachine):
    """Anybody does anything to three reports, while time passes and messages come late."""

    def __init__(self) -> None:
        super().__init__()
        self.loop = Loop()

    @initialize()
    def three_report(self) -> None:
        for self.loop.case_id in IDS:
            self.loop.do(REPORT)

    @rule(chance=st.randoms(use_true_random=False), steps=st.integers(1, 6), at_once=st.booleans())
    def possible_things_are_done(self, chance: Random, steps: int, *, at_once: bool) -> None:
        for _ in range(steps):
            self.loop.case_id, self.loop.master_id = chance.sample(IDS, 2)
            deeds = [*map(deed, MISTAKES), *EVERY[2:]]
            next((each for each in chance.sample(deeds, len(deeds)) if self.loop.attempt(each) is None), None)
            if at_once:
                self.loop.drain()

    @rule(days=st.sampled_from([1, 6]))
    def time_passes(self, days: int) -> None:
        self.loop.wait(days=days)

    @rule()
    def every_open_report_has_an_owner_and_a_due_time(self) -> None:
        self.loop.drain()
        for case in self.loop.cases():
            self.loop.case_id = case.case_id
            if case.state in STILL_OPEN:
                owner_of(self.loop)
            elif self.loop.order is not None:
                assert not self.loop.order.is_running
                assert self.loop.order.waits is None

    @invariant()
    def nothing_is_merged_into_a_cancelled_case_and_nobody_supports_one(self) -> None:
        cancelled = {case.case_id for case in self.loop.cases() if case.state is State.CANCELLED}
        assert not cancelled & {case.master_id for case in self.loop.cases()}
        assert not any(map(self.loop.supporters, cancelled))

    def teardown(self) -> None:
        self.every_open_report_has_an_owner_and_a_due_time()


TestThreeReports = ThreeReports.TestCase
TestThreeReports.settings = settings(
    max_examples=examples(8),
    stateful_step_count=25,
    derandomize=True,
    suppress_health_check=list(HealthCheck),
)
