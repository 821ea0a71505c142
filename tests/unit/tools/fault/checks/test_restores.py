"""A restored cell may have lost what happened after the point in time, and nothing else."""

from pathlib import Path

import pytest

from tests.unit.tools.fault.checks.runs import ARun, an_id, change, correct_run
from tools.fault.history import Outcome, RestoreRecord

OFFERED = "department.order.offered.v1"
RESTORED = "department.cell.restored.v1"
# `correct_run` gives its entries and messages the times 0, 1, 2 …
POINT, BACK = 100.0, 200.0
DURING, AFTER = 150.0, 250.0


@pytest.fixture
def run() -> ARun:
    run = correct_run()
    run.restores.append(RestoreRecord(point=POINT, back=BACK))
    return run


def add_lost_case(run: ARun, at: float) -> None:
    run.add_attempt("r-0003", "report", Outcome.OK, status=201, case_id=an_id("gone"), at=at)
    run.add_attempt("r-0003/sign", "sign", Outcome.OK, case_id=an_id("gone"), at=at)
    about = {"case_id": an_id("gone"), "order_id": an_id("gone order")}
    run.add_message("CGJ", an_id("gone offered"), subject=an_id("gone order"), type=OFFERED, at=at, **about)


def test_answers_after_the_point_may_be_lost(run: ARun, tmp_path: Path) -> None:
    add_lost_case(run, DURING)
    verdict = run.check(tmp_path)
    assert verdict.clean
    assert verdict.accepted == 2
    assert verdict.notes["answers_before_a_restore"] == 2


@pytest.mark.parametrize("at", [POINT, POINT - 1, BACK, AFTER])
def test_answers_before_the_point_or_after_the_restore_must_not_be_lost(
    run: ARun, tmp_path: Path, at: float
) -> None:
    add_lost_case(run, at)
    verdict = run.check(tmp_path)
    assert verdict.counts["false_201"] == 1
    assert verdict.counts["lost"] == 2  # The report has no outcome, and its step is missing.


def test_without_a_restore_nothing_may_be_lost(run: ARun, tmp_path: Path) -> None:
    run.restores.clear()
    add_lost_case(run, DURING)
    assert not run.check(tmp_path).clean


def test_an_order_offered_after_the_point_may_be_lost(run: ARun, tmp_path: Path) -> None:
    """The case still exists; after the restore it was offered as another order."""
    about = {"case_id": run.cases[0].case_id, "order_id": an_id("offered before")}
    run.add_message("CGJ", an_id("told"), subject=an_id("offered before"), type=OFFERED, at=DURING, **about)
    assert run.check(tmp_path).clean
    run.restores.clear()
    assert run.check(tmp_path).lost.count == 1


def test_a_lost_report_may_become_another_case_when_it_is_repeated(run: ARun, tmp_path: Path) -> None:
    """The first answer names a lost case, so there is still only one."""
    run.add_attempt("r-0001", "report", Outcome.OK, status=201, case_id=an_id("gone"), at=DURING)
    assert run.check(tmp_path).clean


def test_a_refusal_may_be_lost(run: ARun, tmp_path: Path) -> None:
    """A command that was refused as repeated or too early may be possible in the restored cell."""
    for at in (1, 3):
        change(run.entries, at, outcome=Outcome.FAIL, status=409, at=DURING, case_id="")
    assert run.check(tmp_path).clean


def test_a_sequence_number_may_be_used_again_in_the_new_epoch(run: ARun, tmp_path: Path) -> None:
    about = {"subject": "c01", "type": "notice.published.v1"}
    run.add_message("CGJ", an_id("one"), sequence=1, at=50.0, **about)
    run.add_message("CGJ", an_id("two, before"), sequence=2, at=DURING, **about)
    run.add_message("CGJ", an_id("three, before"), sequence=3, at=DURING, **about)
    run.add_message("CGJ", an_id("two"), sequence=2, at=AFTER, epoch=9, **about)
    assert run.check(tmp_path).clean


@pytest.mark.parametrize("at", [50.0, AFTER])
def test_a_sequence_number_from_before_the_point_must_not_be_used_again(
    run: ARun, tmp_path: Path, at: float
) -> None:
    about = {"subject": "c01", "type": "notice.published.v1", "sequence": 1}
    run.add_message("CGJ", an_id("one, before"), at=at, **about)
    run.add_message("CGJ", an_id("one"), at=AFTER + 1, epoch=9, **about)
    assert run.check(tmp_path).doubled.count == 1


def test_orders_are_offered_again_after_a_restore(run: ARun, tmp_path: Path) -> None:
    offered = run.received[0]
    about = {"case_id": offered.case_id, "order_id": offered.order_id, "subject": offered.subject}
    run.add_message("CGJ", an_id("again"), type=OFFERED, at=AFTER, epoch=9, sequence=4, **about)
    assert run.check(tmp_path).clean
    run.restores.clear()
    assert run.check(tmp_path).doubled.count == 1


def test_an_earlier_epoch_after_a_later_one_is_disorder(run: ARun, tmp_path: Path) -> None:
    run.add_message("CGJ", an_id("word"), subject="CGJ", type=RESTORED, at=AFTER, epoch=9)
    run.add_message("CGJ", an_id("late"), subject="other", type=RESTORED, at=AFTER + 1, epoch=1)
    verdict = run.check(tmp_path)
    assert verdict.disordered.count == 1
    assert "epoch 1 after epoch 9" in verdict.disordered.examples[0]


def test_epochs_are_compared_for_each_source(run: ARun, tmp_path: Path) -> None:
    run.add_message("CGJ", an_id("word"), subject="CGJ", type=RESTORED, at=AFTER, epoch=9)
    run.add_message("CGJ", an_id("other"), subject="x", type=RESTORED, at=AFTER, source="registry")
    run.add_message("ZJJ", an_id("else"), subject="x", type=RESTORED, at=AFTER)
    assert run.check(tmp_path).clean


def test_messages_received_before_the_restore_leave_no_gap(run: ARun, tmp_path: Path) -> None:
    about = {"subject": "c01", "type": "notice.published.v1"}
    for sequence, at in ((1, 50.0), (2, DURING), (3, AFTER)):
        run.add_message("CGJ", an_id(f"{sequence}"), sequence=sequence, at=at, **about)
    assert run.check(tmp_path).clean
    del run.received[-2]
    assert run.check(tmp_path).disordered.count == 1
