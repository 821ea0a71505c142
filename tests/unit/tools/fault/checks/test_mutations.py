"""Random changes of a correct run: violations are found, and harmless changes are accepted.

A checker that finds nothing may be broken. Each mutation drops, doubles, swaps or renames something in the
histories or in the final state, and returns the kind of violation that must be found.
"""

from collections.abc import Callable
from pathlib import Path

import msgspec
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.support.examples import examples
from tests.unit.tools.fault.checks.runs import ARun, an_id, change, correct_run, with_timeline
from tools.fault.final_state import Line
from tools.fault.history import Outcome

Mutation = Callable[[ARun, Callable[[int], int]], str]
# An order may be extended twice, so repeating this line is no violation.
EXTENDED = 4


def _drop_a_case(run: ARun, draw: Callable[[int], int]) -> str:
    del run.cases[draw(len(run.cases))]
    return "false_201"


def _drop_a_case_and_its_seal(run: ARun, draw: Callable[[int], int]) -> str:
    gone = run.cases.pop(draw(len(run.cases)))
    run.leaves = [each for each in run.leaves if each.case_id != gone.case_id]
    return "lost"


def _double_a_case(run: ARun, draw: Callable[[int], int]) -> str:
    twin = run.cases[draw(len(run.cases))]
    run.cases.append(msgspec.structs.replace(twin, case_id=an_id("twin"), number="140303-20260303-000001"))
    return "doubled"


def _swap_two_texts(run: ARun, draw: Callable[[int], int]) -> str:
    one = draw(len(run.cases))
    other = (one + 1) % len(run.cases)
    tails = run.cases[one].tail, run.cases[other].tail
    change(run.cases, one, tail=tails[1])
    change(run.cases, other, tail=tails[0])
    return "false_201"


def _rename_a_case(run: ARun, draw: Callable[[int], int]) -> str:
    change(run.cases, draw(len(run.cases)), case_id=an_id("renamed"))
    return "false_201"


def _cut_a_life_short(run: ARun, draw: Callable[[int], int]) -> str:
    at = draw(len(run.cases))
    kept = 1 + draw(len(run.cases[at].life) - 1)

    def cut(life: list[Line]) -> None:
        del life[kept:]

    run.cases[at] = with_timeline(run.cases[at], cut)
    return "lost"


def _drop_a_line(run: ARun, draw: Callable[[int], int]) -> str:
    at = draw(len(run.cases))
    life = list(run.cases[at].life)
    del life[draw(len(life))]
    change(run.cases, at, life=tuple(life))
    return "disordered"


def _double_a_line(run: ARun, draw: Callable[[int], int]) -> str:
    at = draw(len(run.cases))
    line = draw(len(run.cases[at].life))
    line += line == EXTENDED
    run.cases[at] = with_timeline(run.cases[at], lambda life: life.insert(line, life[line]))
    return "doubled"


def _swap_two_lines(run: ARun, draw: Callable[[int], int]) -> str:
    at = draw(len(run.cases))
    line = draw(len(run.cases[at].life) - 1)

    def swap(life: list[Line]) -> None:
        life[line], life[line + 1] = life[line + 1], life[line]

    run.cases[at] = with_timeline(run.cases[at], swap)
    return "disordered"


def _drop_an_order(run: ARun, draw: Callable[[int], int]) -> str:
    del run.orders[draw(len(run.orders))]
    return "lost"


def _double_an_order(run: ARun, draw: Callable[[int], int]) -> str:
    twin = run.orders[draw(len(run.orders))]
    run.orders.append(msgspec.structs.replace(twin, order_id=an_id("twin")))
    return "doubled"


def _change_a_seal(run: ARun, draw: Callable[[int], int]) -> str:
    change(run.leaves, draw(len(run.leaves)), seal="00")
    return "doubled"


def _double_a_leaf(run: ARun, draw: Callable[[int], int]) -> str:
    twin = run.leaves[draw(len(run.leaves))]
    run.leaves.append(msgspec.structs.replace(twin, index=len(run.leaves)))
    return "doubled"


def _answer_with_another_case(run: ARun, draw: Callable[[int], int]) -> str:
    change(run.entries, _an_answer(run, draw, "report"), case_id=an_id("another"))
    return "false_201"


def _answer_twice_with_two_cases(run: ARun, draw: Callable[[int], int]) -> str:
    at = _an_answer(run, draw, "report")
    run.entries.append(msgspec.structs.replace(run.entries[at], case_id=an_id("another"), attempt=9))
    return "doubled"


def _refuse_what_was_done(run: ARun, draw: Callable[[int], int]) -> str:
    action = ("sign", "hand_in", "complete", "check", "visit", "archive")[draw(6)]
    change(run.entries, _an_answer(run, draw, action), outcome=Outcome.FAIL, status=409)
    return "false_refusals"


def _swap_received_messages(run: ARun, draw: Callable[[int], int]) -> str:
    at = 2 * draw(len(run.received) // 2)
    run.received[at], run.received[at + 1] = run.received[at + 1], run.received[at]
    return "disordered"


def _fork_a_received_message(run: ARun, draw: Callable[[int], int]) -> str:
    at = draw(len(run.received))
    run.received.insert(at, msgspec.structs.replace(run.received[at], event_id=an_id("forged")))
    return "doubled"


def _an_answer(run: ARun, draw: Callable[[int], int], action: str) -> int:
    answers = [
        at for at, each in enumerate(run.entries) if each.action == action and each.outcome is Outcome.OK
    ]
    return answers[draw(len(answers))]


def _drop_an_answer(run: ARun, draw: Callable[[int], int]) -> str:
    """Drop an answer, so that its outcome is unknown."""
    answers = [at for at, each in enumerate(run.entries) if each.outcome is Outcome.OK]
    del run.entries[answers[draw(len(answers))]]
    return ""


def _repeat_an_entry(run: ARun, draw: Callable[[int], int]) -> str:
    at = draw(len(run.entries))
    run.entries.insert(at, run.entries[at])
    return ""


def _repeat_a_message(run: ARun, draw: Callable[[int], int]) -> str:
    if run.received:
        run.received.append(run.received[draw(len(run.received))])
    return ""


def _drop_a_message(run: ARun, draw: Callable[[int], int]) -> str:
    gone = run.received[draw(len(run.received))].event_id if run.received else ""
    run.received = [each for each in run.received if each.event_id != gone]
    return ""


def _reorder_the_final_state(run: ARun, draw: Callable[[int], int]) -> str:
    run.cases.insert(draw(len(run.cases)), run.cases.pop())
    run.orders.insert(draw(len(run.orders)), run.orders.pop())
    return ""


VIOLATIONS = (
    _drop_a_case,
    _drop_a_case_and_its_seal,
    _double_a_case,
    _swap_two_texts,
    _rename_a_case,
    _cut_a_life_short,
    _drop_a_line,
    _double_a_line,
    _swap_two_lines,
    _drop_an_order,
    _double_an_order,
    _change_a_seal,
    _double_a_leaf,
    _answer_with_another_case,
    _answer_twice_with_two_cases,
    _refuse_what_was_done,
    _swap_received_messages,
    _fork_a_received_message,
)
HARMLESS = (_drop_an_answer, _repeat_an_entry, _repeat_a_message, _drop_a_message, _reorder_the_final_state)
_OFTEN = settings(
    max_examples=examples(60), suppress_health_check=[HealthCheck.function_scoped_fixture], deadline=None
)


@_OFTEN
@given(st.sampled_from(VIOLATIONS), st.integers(2, 4), st.data())
def test_every_violation_is_found_with_its_kind(
    tmp_path: Path, mutation: Mutation, loops: int, data: st.DataObject
) -> None:
    run = correct_run(loops)
    kind = mutation(run, lambda below: data.draw(st.integers(0, below - 1)))
    assert run.check(tmp_path).counts[kind] > 0


@_OFTEN
@given(st.lists(st.sampled_from(HARMLESS), min_size=1, max_size=4), st.integers(2, 4), st.data())
def test_harmless_changes_are_no_violations(
    tmp_path: Path, mutations: list[Mutation], loops: int, data: st.DataObject
) -> None:
    run = correct_run(loops)
    for mutation in mutations:
        mutation(run, lambda below: data.draw(st.integers(0, below - 1)))
    verdict = run.check(tmp_path)
    assert verdict.clean, verdict
