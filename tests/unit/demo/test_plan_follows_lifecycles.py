"""Every act of the plan is played against the two transition tables, as the design prescribes them."""

import csv
from collections import defaultdict
from datetime import date
from pathlib import Path

import msgspec
import pytest

from demo.plans.plan import Plan
from demo.plans.planned_case import Action, ActionKind, FinalState, PlannedCase
from services.intake.case.lifecycle.table import LOOP
from tests.unit.demo.plans import SEEDS, planned

UNIT = Path(__file__).parents[1]
Table = dict[tuple[str, str], list[str]]


def _table(path: Path) -> Table:
    found: Table = defaultdict(list)
    with path.open(encoding="utf-8") as file:
        for row in csv.DictReader(file):
            found[row["source"], row["step"]].append(row["target"])
    return found


CASES: Table = defaultdict(list)
for row in LOOP:
    CASES[row.source or "-", row.step].append(row.target)
ORDERS = _table(UNIT / "dispatch" / "work_order" / "data" / "work_order.csv")
OPEN = {"reported", "awaiting_reporter", "classified", "in_progress", "suspended", "answered", "checked"}
ENDS = {
    FinalState.CLOSED: {"closed", "archived"},
    FinalState.OPEN: OPEN | {"awaiting_conference"},
    FinalState.ASIDE: {"merged", "refused", "cancelled"},
}
# What each deed is called in the two tables, and what intake then hears.
OF_CASE = {
    ActionKind.SPOT: "settle_on_spot",
    ActionKind.WITHDRAW: "withdraw",
    ActionKind.ASK: "ask_reporter",
    ActionKind.ANSWER: "answer_question",
    ActionKind.CLASSIFY: "classify",
    ActionKind.REFUSE: "refuse",
    ActionKind.MERGE: "merge",
    ActionKind.PASS_CHECK: "pass_check",
    ActionKind.FAIL_CHECK: "fail_check",
    ActionKind.KEPT: "pass_check",
    ActionKind.BROKEN: "fail_check",
    ActionKind.ATTEMPT: "record_attempt",
    ActionKind.UNREACHABLE: "record_unreachable",
    ActionKind.SATISFIED: "record_satisfied",
    ActionKind.DISSATISFIED: "record_dissatisfied",
    ActionKind.ADOPT: "resolution.adopted",
    ActionKind.DECLINE: "resolution.declined",
    ActionKind.REOPEN: "reopen",
    ActionKind.ARCHIVE: "archive",
}
OF_ORDER = {
    ActionKind.SIGN: ("sign", "signed"),
    ActionKind.OPEN_MEDIATION: ("sign", "signed"),
    ActionKind.CONCLUDE: ("complete", "completed"),
    ActionKind.RETURN: ("return", "returned"),
    ActionKind.RECALL: ("recall", "recalled"),
    ActionKind.REDIRECT: ("redirect", "offered"),
    ActionKind.ASK_EXTENSION: ("ask_extension", None),
    ActionKind.GRANT_EXTENSION: ("grant_extension", "extended"),
    ActionKind.DENY_EXTENSION: ("deny_extension", None),
    ActionKind.ASK_SUSPENSION: ("ask_suspension", None),
    ActionKind.GRANT_SUSPENSION: ("grant_suspension", "suspended"),
    ActionKind.DENY_SUSPENSION: ("deny_suspension", None),
    ActionKind.RESUME: ("resume", "resumed"),
    ActionKind.COMPLETE_PART: ("complete_part", None),
    ActionKind.EXCUSE_PART: ("excuse_part", None),
    ActionKind.COMPLETE: ("complete", "completed"),
}


class Walk:
    """One case and its order, walked along the tables."""

    def __init__(self, case: PlannedCase, plan: Plan) -> None:
        self.case, self.plan = case, plan
        self.state, self.order = "-", "-"
        self.anonymous = False
        self.escalation = 0
        self.review_on: date | None = None

    def walk(self) -> str:
        for action in self.case.actions:
            self._time_passes(action.slot)
            self._take(action)
        self._time_passes(len(self.plan.slots))
        return self.state

    def _take(self, action: Action) -> None:
        if action.kind is ActionKind.REPORT:
            self.anonymous = action.body["anonymous"]
            self._case("report")
            if "category" in action.body:
                self._case("classify")
                self._offer()
        elif action.kind is ActionKind.MEDIATE_AT_DOOR:
            self._case("report")
            self._case("mediate_at_door")
        elif action.kind in {ActionKind.ACCEPT_PETITION, ActionKind.MEET}:
            assert self.state == "in_progress"
        elif action.kind in OF_CASE:
            self._case(OF_CASE[action.kind])
            self._count(action)
        else:
            step, heard = OF_ORDER[action.kind]
            self.order = self._next(ORDERS, self.order, step)
            if action.kind is ActionKind.GRANT_SUSPENSION:
                self.review_on = date.fromisoformat(action.body["review_on"])
                assert (self.review_on - self.plan.slots[action.slot].day).days <= 30
            if heard is not None:
                self._case(f"work_order.{heard}")

    def _count(self, action: Action) -> None:
        self.escalation += action.kind in {ActionKind.DISSATISFIED, ActionKind.REOPEN}
        if self.state == "classified":
            self._offer()

    def _offer(self) -> None:
        self.order = "offered"
        self._case("work_order.offered")

    def _time_passes(self, slot: int) -> None:
        over = slot >= len(self.plan.slots)
        day = date(2012, 12, 1) if over else self.plan.slots[slot].day
        if self.order == "suspended" and self.review_on is not None and self.review_on <= day:
            self.order = self._next(ORDERS, "suspended", "resume")
            self._case("work_order.resumed")
        if over and self.case.scenario == "given up":
            self._case("give_up")

    def _case(self, step: str) -> None:
        self.state = self._next(CASES, self.state, step)

    def _next(self, table: Table, state: str, step: str) -> str:
        targets = sorted(set(table[state, step]))
        assert targets, f"{self.case.key} ({self.case.scenario}): no {step} from {state}"
        if step == "work_order.completed":
            # The half-year has no written answers.
            return "answered"
        if step == "pass_check":
            return "closed" if self.anonymous else "checked"
        if step in {"record_dissatisfied", "reopen"}:
            return "awaiting_conference" if self.escalation >= 2 else "classified"
        assert len(targets) == 1
        return targets[0]


@pytest.mark.whole
@pytest.mark.parametrize(("seed", "scale"), [*((seed, 1.0) for seed in SEEDS), (7, 0.3), (7, 0.05)])
def test_every_action_is_a_step_of_the_tables_and_leads_to_the_planned_state(seed: int, scale: float) -> None:
    plan = planned(seed, scale)
    for case in plan.cases:
        assert Walk(case, plan).walk() in ENDS[case.final_state], case.key


def test_the_walk_refuses_what_the_tables_do_not_have() -> None:
    plan = planned(7, 0.05)
    case = next(each for each in plan.cases if each.scenario == "straight")
    unsigned = [action for action in case.actions if action.kind is not ActionKind.SIGN]
    with pytest.raises(AssertionError, match="no complete from offered"):
        Walk(msgspec.structs.replace(case, actions=tuple(unsigned)), plan).walk()
