"""Effects of faults on a correct system are not reported as violations."""

from pathlib import Path

import msgspec
import pytest

from tests.unit.tools.fault.checks.runs import ARun, an_id, change, correct_run, line, with_timeline
from tools.fault.final_state import Line
from tools.fault.history import Entry, Outcome

OFFERED = "department.order.offered.v1"
ACCEPTED = "department.reply.accepted.v1"


@pytest.fixture
def run() -> ARun:
    return correct_run()


def test_an_unknown_outcome_may_have_been_carried_out(run: ARun, tmp_path: Path) -> None:
    change(run.entries, 3, outcome=Outcome.UNKNOWN, status=504, case_id="")
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert (verdict.accepted, verdict.notes["unknown_done"], verdict.notes["unknown_not_done"]) == (1, 1, 0)


def test_an_unknown_outcome_may_not_have_been_carried_out(run: ARun, tmp_path: Path) -> None:
    run.add_attempt("r-0003", "report", Outcome.UNKNOWN)
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert (verdict.accepted, verdict.notes["unknown_done"], verdict.notes["unknown_not_done"]) == (2, 0, 1)


def test_an_attempt_without_an_answer_is_unknown(run: ARun, tmp_path: Path) -> None:
    """The client crashed, or the run ended."""
    del run.entries[3]
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["unknown_done"] == 1


@pytest.mark.parametrize("outcome", [Outcome.OK, Outcome.UNKNOWN])
def test_a_refusal_does_not_count_if_another_attempt_explains_the_case(
    run: ARun, tmp_path: Path, outcome: Outcome
) -> None:
    change(run.entries, 1, outcome=Outcome.FAIL, status=401)
    change(run.entries, 3, outcome=outcome)
    assert run.check(tmp_path).clean


@pytest.mark.parametrize("status", [500, 502])
def test_a_server_error_is_no_definite_refusal(run: ARun, tmp_path: Path, status: int) -> None:
    change(run.entries, 1, outcome=Outcome.FAIL, status=status)
    change(run.entries, 3, outcome=Outcome.FAIL, status=status, case_id="")
    assert run.check(tmp_path).clean


def test_two_lines_may_have_the_same_time(run: ARun, tmp_path: Path) -> None:
    """All steps of one batch have the same time."""
    life = list(run.cases[0].life)
    change(life, 4, at=life[3].at)
    change(run.cases, 0, life=tuple(life))
    assert run.check(tmp_path).clean


def test_a_503_is_no_definite_refusal(run: ARun, tmp_path: Path) -> None:
    change(run.entries, 1, outcome=Outcome.FAIL, status=503)
    change(run.entries, 3, outcome=Outcome.FAIL, status=503, case_id="")
    assert run.check(tmp_path).clean


def test_a_refused_report_without_a_case_is_correct(run: ARun, tmp_path: Path) -> None:
    run.add_attempt("r-0003", "report", Outcome.FAIL, status=422, code="invalid")
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["refused"] == 1


def test_a_step_that_another_op_has_taken_may_be_refused(run: ARun, tmp_path: Path) -> None:
    run.add_attempt("r-0001/check-again", "check", Outcome.FAIL, status=409, case_id=an_id("r-0001"))
    assert run.check(tmp_path).clean


def test_a_repeated_answer_is_no_violation(run: ARun, tmp_path: Path) -> None:
    run.entries.extend(run.entries[2:4])
    assert run.check(tmp_path).clean


def test_a_repeated_event_is_no_violation(run: ARun, tmp_path: Path) -> None:
    run.received.extend(list(run.received))
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["heard_again"] == 4


def test_a_repeated_message_may_be_answered_again(run: ARun, tmp_path: Path) -> None:
    for answer in ("first", "again"):
        run.add_message("CGJ", an_id(answer), subject=an_id("message"), type=ACCEPTED)
    assert run.check(tmp_path).clean


def test_open_orders_may_be_offered_again_after_a_reconcile(run: ARun, tmp_path: Path) -> None:
    again = msgspec.structs.replace(run.received[1], event_id=an_id("again"), type=OFFERED)
    run.received.append(again)
    run.entries.append(
        Entry(at=0, client="department-CGJ", op="CGJ/1", action="reconcile", outcome=Outcome.INVOKE)
    )
    assert run.check(tmp_path).clean


def test_two_departments_may_receive_the_same_version(run: ARun, tmp_path: Path) -> None:
    helper = msgspec.structs.replace(run.received[0], event_id=an_id("helper"), department="GRS")
    run.received.append(helper)
    assert run.check(tmp_path).clean


def test_versions_that_do_not_concern_a_department_are_no_gap(run: ARun, tmp_path: Path) -> None:
    assert [each.sequence for each in run.received[:2]] == [1, 4]
    assert run.check(tmp_path).clean


def test_cases_of_other_clients_are_only_noted(run: ARun, tmp_path: Path) -> None:
    change(run.cases, 1, tail="路灯不亮。")
    del run.entries[len(run.entries) // 2 :]
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["cases_of_others"] == 1


def test_an_op_that_is_the_end_of_another_is_distinguished(run: ARun, tmp_path: Path) -> None:
    run.add_attempt("0001", "report", Outcome.UNKNOWN)
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["unknown_not_done"] == 1


def test_a_reminder_and_a_late_fact_change_no_state(run: ARun, tmp_path: Path) -> None:
    def with_both(life: list[Line]) -> None:
        life.insert(3, line(4, "timer", "remind", "classified"))
        recalled = line(
            4, "fact", "work_order.recalled", "classified", late=True, detail={"order_id": "another"}
        )
        life.insert(3, recalled)

    run.cases[0] = with_timeline(run.cases[0], with_both)
    assert run.check(tmp_path).clean


def test_a_new_seal_may_be_missing_from_the_log(tmp_path: Path) -> None:
    run = correct_run(3)
    run.leaves.pop()
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["seals_not_in_the_log_yet"] == 1


def test_a_step_that_no_client_requested_is_noted(run: ARun, tmp_path: Path) -> None:
    run.entries = [each for each in run.entries if each.op != "r-0001/visit"]
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["steps_nobody_asked_for"] == 1


def test_an_acknowledged_step_that_names_no_case_is_noted(run: ARun, tmp_path: Path) -> None:
    at = next(
        at for at, each in enumerate(run.entries) if each.outcome is Outcome.OK and each.action == "visit"
    )
    change(run.entries, at, case_id="")
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.notes["steps_of_no_case"] == 1
