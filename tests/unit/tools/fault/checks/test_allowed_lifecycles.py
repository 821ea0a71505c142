"""The checker's own life-cycle table equals the published one, and no allowed timeline is a violation."""

from itertools import count
from typing import NamedTuple

from hypothesis import given, settings
from hypothesis import strategies as st

from services.intake.case.lifecycle.table import LOOP
from tests.support.examples import examples
from tests.unit.tools.fault.checks.runs import line
from tools.fault.checks import lifecycle
from tools.fault.checks.lifecycle import TRANSITIONS
from tools.fault.checks.recorded_run import RecordedRun
from tools.fault.final_state import FinalCase, FinalState

LONGEST = 40
# These steps begin a new cycle; a case goes to the conference in its current one.
NEW_CYCLE = ("fail_check", "record_dissatisfied", "reopen", "resolution.adopted")


class Row(NamedTuple):
    source: str
    kind: str
    step: str
    target: str


def published() -> tuple[Row, ...]:
    """Return the rows of the loop in the service's own table."""
    return tuple(Row(str(row.source or ""), str(row.kind), str(row.step), str(row.target)) for row in LOOP)


def test_the_checkers_table_is_the_published_one() -> None:
    ours = {
        (state, step): set(to.split(" or "))
        for state, steps in TRANSITIONS.items()
        for step, to in steps.items()
    }
    theirs: dict[tuple[str, str], set[str]] = {}
    for row in published():
        theirs.setdefault((row.source, row.step), set()).add(row.target)
    assert len(theirs) > 30
    assert ours == theirs


@settings(max_examples=examples(60))
@given(st.data())
def test_an_allowed_timeline_has_no_violations(data: st.DataObject) -> None:
    rows = published()
    state, cycle, order, orders, lines = "", 1, "", count(1), []
    for position in range(1, data.draw(st.integers(2, LONGEST)) + 1):
        allowed = [row for row in rows if row.source == state and _may_come(row, order)]
        if not allowed:
            break
        row = data.draw(st.sampled_from(allowed))
        cycle += row.step in NEW_CYCLE and row.target == "classified"
        if row.step == "work_order.offered":
            order = str(next(orders))
        detail = {"order_id": order} if row.step.startswith("work_order.") else {}
        lines.append(line(position, row.kind, row.step, row.target, cycle=cycle, detail=detail))
        state, order = row.target, "" if row.target == "classified" and "offered" not in row.step else order
    case = FinalCase(
        case_id="a", number="1", state=state, version=len(lines), tail="", seal=None, life=tuple(lines)
    )
    assert list(lifecycle.check(RecordedRun((), (), FinalState((case,))))) == []


def test_asking_a_merged_reporter_is_no_second_outcome() -> None:
    steps = enumerate(("merge", "ask_outcome", "confirm_outcome"), 2)
    life = (
        line(1, "command", "report", "reported"),
        *(line(n, "command", step, "merged") for n, step in steps),
    )
    case = FinalCase(case_id="a", number="1", state="merged", version=4, tail="", seal=None, life=life)
    assert list(lifecycle.check(RecordedRun((), (), FinalState((case,))))) == []


def _may_come(row: Row, order: str) -> bool:
    """A case has one open order at a time, and steps of an order need one."""
    if row.step == "work_order.offered":
        return not order
    return bool(order) or not row.step.startswith("work_order.")
