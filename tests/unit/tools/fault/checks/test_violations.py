"""Each violation is found, counted under its kind, and described in words."""

from pathlib import Path

import msgspec
import pytest

from tests.unit.tools.fault.checks.runs import (
    BEGIN,
    ARun,
    a_timeline,
    an_id,
    change,
    correct_run,
    line,
    with_timeline,
)
from tools.fault.final_state import FinalCase, Line
from tools.fault.history import Entry, Outcome

CASE = an_id("r-0001")
OFFERED = "department.order.offered.v1"
ACCEPTED, REFUSED = "department.reply.accepted.v1", "department.reply.refused.v1"


@pytest.fixture
def run() -> ARun:
    return correct_run()


def found(run: ARun, folder: Path) -> dict[str, int]:
    """Return the counts that are not zero, and check that each has examples."""
    verdict = run.check(folder)
    for kind in verdict.counts:
        figure = getattr(verdict, kind)
        assert len(figure.examples) == min(10, figure.count)
    return {kind: count for kind, count in verdict.counts.items() if count}


def words(run: ARun, folder: Path, kind: str) -> str:
    return "\n".join(getattr(run.check(folder), kind).examples)


def test_a_correct_run_has_no_violations(run: ARun, tmp_path: Path) -> None:
    verdict = run.check(tmp_path)
    assert verdict.clean, verdict
    assert verdict.accepted == 2
    assert verdict.notes["cases_of_others"] == 0
    assert verdict.notes["steps_nobody_asked_for"] == 0


def test_a_missing_case_is_lost_and_its_201_was_false(run: ARun, tmp_path: Path) -> None:
    del run.cases[0]
    run.leaves.clear()
    counts = found(run, tmp_path)
    assert counts["false_201"] == 1
    # The report, its six acknowledged steps, and the case of its order.
    assert counts["lost"] == 8
    assert CASE in words(run, tmp_path, "false_201")


def test_a_201_that_names_the_case_of_another_op_is_false(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 0, tail="路灯不亮。 r-0002")
    change(run.cases, 1, tail="路灯不亮。 r-0001")
    assert found(run, tmp_path) == {"false_201": 2}


def test_a_201_with_another_case_id_is_false(run: ARun, tmp_path: Path) -> None:
    change(run.entries, 3, case_id=an_id("nothing"))
    assert found(run, tmp_path)["false_201"] == 1


def test_a_201_that_names_no_case_is_false(run: ARun, tmp_path: Path) -> None:
    change(run.entries, 3, case_id="")
    assert found(run, tmp_path) == {"false_201": 1}


def test_an_accepted_case_without_an_outcome_is_lost(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 0, seal=None)
    run.cases[0] = with_timeline(run.cases[0], lambda life: life.pop())
    run.leaves.clear()
    # The case and its acknowledged archiving.
    assert found(run, tmp_path) == {"lost": 2}
    assert "its state is closed" in words(run, tmp_path, "lost")


@pytest.mark.parametrize("end", [("refuse", "refused"), ("withdraw", "cancelled"), ("merge", "merged")])
def test_a_refused_withdrawn_or_merged_case_has_an_outcome(tmp_path: Path, end: tuple[str, str]) -> None:
    run = ARun()
    run.add_attempt("r-1", "report", Outcome.OK, status=201, case_id=CASE)
    life = a_timeline(("command", "report", "reported"), ("command", *end))
    number = "140303-20260302-000001"
    run.cases.append(
        FinalCase(case_id=CASE, number=number, state=end[1], version=2, tail=" r-1", seal=None, life=life)
    )
    assert found(run, tmp_path) == {}


def test_a_case_that_no_list_shows_is_lost(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 0, listed=False)
    assert found(run, tmp_path) == {"lost": 1}


@pytest.mark.parametrize(
    ("action", "step"),
    [
        ("sign", "work_order.signed"),
        ("complete", "work_order.completed"),
        ("check", "pass_check"),
        ("visit", "record_satisfied"),
        ("archive", "archive"),
    ],
)
def test_an_acknowledged_step_missing_from_the_timeline_is_lost(
    run: ARun, tmp_path: Path, action: str, step: str
) -> None:
    gone = next(each for each in run.cases[0].life if each.step == step)
    run.cases[0] = with_timeline(run.cases[0], lambda life: life.remove(gone))
    assert f"{action} r-0001/{action} of case {CASE}" in words(run, tmp_path, "lost")


def test_a_result_missing_from_its_order_is_lost(run: ARun, tmp_path: Path) -> None:
    change(run.orders, 0, result_id=None)
    assert found(run, tmp_path) == {"lost": 1}
    assert "hand_in" in words(run, tmp_path, "lost")


def test_a_step_acknowledged_for_two_cases_is_doubled(run: ARun, tmp_path: Path) -> None:
    run.add_attempt("r-0001/check", "check", Outcome.OK, attempt=2, status=200, case_id=an_id("r-0002"))
    assert found(run, tmp_path) == {"doubled": 1}


def test_one_op_with_two_cases_is_doubled(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 1, tail="路灯不亮。 r-0001")
    counts = found(run, tmp_path)
    assert counts["doubled"] == 1
    assert "has become 2 cases" in words(run, tmp_path, "doubled")


def test_two_answers_that_name_two_cases_are_doubled(run: ARun, tmp_path: Path) -> None:
    run.add_attempt("r-0001", "report", Outcome.OK, attempt=3, status=201, case_id=an_id("r-0002"))
    assert found(run, tmp_path) == {"doubled": 1, "false_201": 1}


@pytest.mark.parametrize("position", range(9))
def test_a_repeated_step_is_doubled(run: ARun, tmp_path: Path, position: int) -> None:
    run.cases[0] = with_timeline(run.cases[0], lambda life: life.insert(position, life[position]))
    counts = found(run, tmp_path)
    # An order may be extended twice, so a repeated extension cannot be recognised.
    assert counts == ({} if position == 4 else {"doubled": 1})


def test_a_repeated_fact_is_doubled_even_if_it_is_late(run: ARun, tmp_path: Path) -> None:
    def repeat(life: list[Line]) -> None:
        life.insert(6, msgspec.structs.replace(run.cases[0].life[3], late=True, state="answered"))

    run.cases[0] = with_timeline(run.cases[0], repeat)
    assert found(run, tmp_path) == {"doubled": 1}


def test_two_orders_for_one_cycle_are_doubled(run: ARun, tmp_path: Path) -> None:
    another = msgspec.structs.replace(run.orders[0], order_id=an_id("another"), result_id=None)
    run.orders.append(another)
    counts = found(run, tmp_path)
    assert counts["doubled"] == 1
    assert "2 orders in cycle 1" in words(run, tmp_path, "doubled")


@pytest.mark.parametrize(("gone", "what"), [("signed_at", "signed"), ("completed_at", "completed")])
def test_a_step_that_only_order_or_timeline_has_is_lost(
    run: ARun, tmp_path: Path, gone: str, what: str
) -> None:
    change(run.orders, 0, **{gone: None})
    assert found(run, tmp_path) == {"lost": 1}
    assert f"only its timeline has work_order.{what}" in words(run, tmp_path, "lost")


def test_an_offered_order_that_is_missing_is_lost(run: ARun, tmp_path: Path) -> None:
    run.orders.pop()
    assert found(run, tmp_path) == {"lost": 1}


def test_a_missing_order_that_a_department_received_is_lost(run: ARun, tmp_path: Path) -> None:
    about = {"case_id": CASE, "order_id": an_id("nothing")}
    run.add_message("CGJ", an_id("told"), subject=an_id("nothing"), type=OFFERED, **about)
    assert found(run, tmp_path) == {"lost": 1}
    assert "received order" in words(run, tmp_path, "lost")


def test_two_outcomes_are_doubled(run: ARun, tmp_path: Path) -> None:
    run.cases[0] = with_timeline(
        run.cases[0], lambda life: life.append(line(10, "command", "merge", "merged"))
    )
    counts = found(run, tmp_path)
    assert counts["doubled"] == 1
    assert "2 outcomes: archive and merge" in words(run, tmp_path, "doubled")


def test_one_number_for_two_cases_is_doubled(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 1, number=run.cases[0].number)
    assert found(run, tmp_path) == {"doubled": 1}


def test_missing_case_numbers_are_noted(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 1, number="140303-20260302-000004")
    assert run.check(tmp_path).notes["numbers_left_out"] == 2


@pytest.mark.parametrize("where", ["case", "log"])
def test_two_seals_are_doubled(run: ARun, tmp_path: Path, where: str) -> None:
    change(run.cases if where == "case" else run.leaves, 0, seal="00")
    assert found(run, tmp_path) == {"doubled": 1}


def test_a_case_twice_in_the_archives_log_is_doubled(run: ARun, tmp_path: Path) -> None:
    run.leaves.append(msgspec.structs.replace(run.leaves[0], index=2))
    assert found(run, tmp_path) == {"doubled": 1}


def test_a_seal_without_its_case_is_lost(run: ARun, tmp_path: Path) -> None:
    change(run.leaves, 1, case_id=an_id("gone"))
    assert found(run, tmp_path) == {"lost": 1}


def test_a_gap_in_the_archives_log_is_disorder(run: ARun, tmp_path: Path) -> None:
    change(run.leaves, 1, index=2)
    assert found(run, tmp_path) == {"disordered": 1}


def test_an_archived_case_without_a_seal_is_lost(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 0, seal=None)
    archived = msgspec.structs.replace(run.cases[0].life[-1], detail={})
    change(run.cases, 0, life=(*run.cases[0].life[:-1], archived))
    run.leaves.clear()
    assert found(run, tmp_path) == {"lost": 1}


def test_a_report_refused_by_every_attempt_that_became_a_case_is_a_false_refusal(
    run: ARun, tmp_path: Path
) -> None:
    change(run.entries, 1, outcome=Outcome.FAIL, status=409)
    change(run.entries, 3, outcome=Outcome.FAIL, status=409, case_id="")
    assert found(run, tmp_path) == {"false_refusals": 1}


def test_a_step_refused_by_every_attempt_that_was_taken_is_a_false_refusal(run: ARun, tmp_path: Path) -> None:
    at = next(
        at for at, each in enumerate(run.entries) if each.outcome is Outcome.OK and each.action == "visit"
    )
    change(run.entries, at, outcome=Outcome.FAIL, status=409)
    assert found(run, tmp_path) == {"false_refusals": 1}


def test_a_gap_in_a_timeline_is_disorder(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 0, life=run.cases[0].life[:4] + run.cases[0].life[5:])
    assert found(run, tmp_path) == {"disordered": 1}


def test_a_version_beyond_the_timeline_is_disorder(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 0, version=10)
    assert found(run, tmp_path) == {"disordered": 1}


def test_a_timeline_that_goes_back_in_time_is_disorder(run: ARun, tmp_path: Path) -> None:
    life = list(run.cases[0].life)
    change(life, 4, at=BEGIN)
    change(run.cases, 0, life=tuple(life))
    assert found(run, tmp_path) == {"disordered": 1}


def test_a_step_that_the_life_cycle_does_not_allow_is_disorder(run: ARun, tmp_path: Path) -> None:
    def swap(life: list[Line]) -> None:
        life[3], life[4] = life[4], life[3]

    run.cases[0] = with_timeline(run.cases[0], swap)
    assert set(found(run, tmp_path)) == {"disordered"}


def test_a_new_cycle_without_a_reason_is_disorder(run: ARun, tmp_path: Path) -> None:
    life = list(run.cases[0].life)
    change(life, 8, cycle=2)
    change(run.cases, 0, life=tuple(life))
    assert found(run, tmp_path) == {"disordered": 1}


def test_a_state_that_differs_from_the_timeline_is_disorder(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 0, state="merged")
    assert found(run, tmp_path) == {"disordered": 1}


def test_a_message_received_after_a_later_one_is_disorder(run: ARun, tmp_path: Path) -> None:
    run.received[0], run.received[1] = run.received[1], run.received[0]
    assert found(run, tmp_path) == {"disordered": 1}


def test_a_gap_in_events_for_everybody_is_disorder(run: ARun, tmp_path: Path) -> None:
    for sequence in (1, 2, 4):
        run.add_message(
            "observer",
            an_id(f"{sequence}"),
            source="intake",
            subject=CASE,
            sequence=sequence,
            type="intake.x.v1",
        )
    assert found(run, tmp_path) == {"disordered": 1}
    assert "never received 3" in words(run, tmp_path, "disordered")


def test_one_sequence_number_with_two_ids_is_a_fork(run: ARun, tmp_path: Path) -> None:
    run.add_message("CGJ", an_id("forged"), subject=run.received[0].subject, type=OFFERED)
    run.received.insert(1, run.received.pop())
    assert found(run, tmp_path) == {"doubled": 1}


def test_a_reconcile_does_not_explain_another_case(run: ARun, tmp_path: Path) -> None:
    another = {"event_id": an_id("again"), "case_id": an_id("r-0002")}
    run.received.insert(1, msgspec.structs.replace(run.received[0], **another))
    run.entries.append(
        Entry(at=0, client="department-CGJ", op="CGJ/1", action="reconcile", outcome=Outcome.INVOKE)
    )
    assert found(run, tmp_path) == {"doubled": 1}


def test_one_message_accepted_and_refused_is_a_fork(run: ARun, tmp_path: Path) -> None:
    run.add_message("CGJ", an_id("yes"), subject=an_id("message"), type=ACCEPTED)
    run.add_message("CGJ", an_id("no"), subject=an_id("message"), type=REFUSED)
    assert found(run, tmp_path) == {"doubled": 1}


def test_one_id_with_two_contents_is_doubled(run: ARun, tmp_path: Path) -> None:
    run.received.append(msgspec.structs.replace(run.received[0], order_id=run.orders[1].order_id))
    assert found(run, tmp_path) == {"doubled": 1}


def test_a_message_for_one_department_that_another_receives_is_doubled(run: ARun, tmp_path: Path) -> None:
    run.received.append(msgspec.structs.replace(run.received[0], department="GRS"))
    assert found(run, tmp_path) == {"doubled": 1}


def test_an_order_without_its_case_is_lost(run: ARun, tmp_path: Path) -> None:
    change(run.orders, 0, case_id=an_id("nobody's"))
    assert "which is not there" in words(run, tmp_path, "lost")


def test_one_result_in_two_orders_is_doubled(run: ARun, tmp_path: Path) -> None:
    change(run.orders, 1, result_id=run.orders[0].result_id)
    assert found(run, tmp_path) == {"doubled": 1}
