"""A mistake is put right in intake, and the order follows."""

from datetime import datetime
from uuid import uuid4

import msgspec
import pytest

from contracts.intake.commands.cases import MergeCase
from services.intake.case.model.case import Case
from services.intake.case.model.states import State
from services.intake.case.store.repository import Timeline
from services.intake.figures.projection import update_tallies
from services.intake.figures.tally import Attribution
from tests.unit.loop.loop import CATEGORY, DISPATCHER, NEIGHBOUR, PIPES, REPORT, SLOW, Loop, deed


def after(*names: str) -> Loop:
    """Return the loop after a report on Monday, 18 June 2012, at nine, and these deeds."""
    loop = Loop()
    loop.walk("report", *names)
    return loop


def case_of(loop: Loop) -> Case:
    assert loop.case is not None
    return loop.case


def orders_of(loop: Loop) -> list[tuple[str, str, str]]:
    return [(order.lead, order.state, order.category) for order in loop.orders()]


def due_day(loop: Loop) -> str:
    due_at = loop.deadline().due_at
    assert isinstance(due_at, datetime)
    return f"{due_at:%m-%d}"


def refusal_of(loop: Loop, name: str) -> str | None:
    refusal = loop.attempt(deed(name))
    return refusal and refusal.code


def test_a_longer_limit_counts_from_the_offer_and_the_department_keeps_its_order() -> None:
    loop = after("classify", "CGJ signs")
    loop.wait(days=2)
    loop.walk(f"correct to {SLOW}")
    assert (orders_of(loop), due_day(loop)) == ([("CGJ", "signed", SLOW)], "07-09")
    assert loop.services["dispatch"].to_departments[-1].type == "department.order.changed.v1"


def test_a_shorter_limit_counts_from_the_correction_and_makes_nobody_late() -> None:
    loop = after("classify", f"correct to {SLOW}")
    loop.wait(days=7)
    loop.walk(f"correct to {CATEGORY}")
    assert due_day(loop) == "06-28"


def test_a_correction_does_not_move_a_due_time_that_has_passed() -> None:
    loop = after("classify", "CGJ signs")
    loop.wait(days=7)
    loop.walk(f"correct to {SLOW}")
    assert (orders_of(loop), due_day(loop)) == ([("CGJ", "signed", SLOW)], "06-21")


@pytest.mark.parametrize(
    "before",
    [(), ("CGJ signs",), ("CGJ returns",), ("CGJ signs", "CGJ asks to suspend", "grant suspension")],
    ids=["offered", "signed", "returned", "suspended"],
)
def test_the_category_of_another_department_moves_the_order_there(before: tuple[str, ...]) -> None:
    loop = after("classify", *before, f"correct to {PIPES}")
    case = case_of(loop)
    assert orders_of(loop)[1:] == [("ZJJ", "offered", PIPES)]
    assert (loop.orders()[0].is_running, loop.orders()[0].waits) == (False, None)
    assert (case.state, case.work.lead) == (State.CLASSIFIED, "ZJJ")
    assert (case.work.co_handlers, due_day(loop)) == (("GDS",), "06-25")


def test_after_the_answer_only_the_category_changes_and_the_next_cycle_has_its_limit() -> None:
    loop = after("classify", "CGJ signs", "excuse the helper", "CGJ completes", f"correct to {PIPES}")
    assert (case_of(loop).work.lead, orders_of(loop)) == ("CGJ", [("CGJ", "completed", CATEGORY)])
    loop.walk("pass the check", "be dissatisfied")
    assert (orders_of(loop)[-1], due_day(loop)) == (("CGJ", "offered", PIPES), "06-25")


def test_a_correction_that_changes_nothing_is_refused() -> None:
    assert refusal_of(after("classify"), f"correct to {CATEGORY}") == "nothing_changed"


def test_the_offer_after_a_failed_check_says_that_a_life_is_in_danger() -> None:
    loop = after("smell gas", "confirm the danger", "ZJJ signs", "ZJJ completes", "fail the check")
    offer = msgspec.json.decode(loop.services["dispatch"].lines["dispatch", str(loop.case_id)][-1].data)
    assert (offer["reason"], offer["danger"]) == ("rework", True)


def test_a_dismissal_leaves_a_category_that_the_dispatcher_has_chosen_since() -> None:
    loop = after("classify", "smell gas", "confirm the danger", f"correct to {PIPES}", "dismiss the danger")
    assert orders_of(loop)[-1] == ("ZJJ", "offered", PIPES)


def test_a_report_is_withdrawn_until_somebody_has_signed() -> None:
    loop = after("classify", "withdraw")
    assert (case_of(loop).state, orders_of(loop)) == (State.CANCELLED, [("CGJ", "recalled", CATEGORY)])
    assert refusal_of(loop, "redirect") is not None
    assert refusal_of(after("classify", "CGJ signs", "recall"), "withdraw") == "illegal_transition"


def test_only_the_reporter_undoes_a_withdrawal() -> None:
    loop = after("classify", "withdraw")
    assert refusal_of(loop, "restore") == "forbidden"
    loop.walk("undo the withdrawal", "classify", "CGJ signs")
    assert case_of(loop).state is State.IN_PROGRESS


def test_an_unmerged_case_gets_a_new_order_in_the_same_cycle() -> None:
    loop = after("report another", "classify", "merge", "unmerge")
    assert (case_of(loop).state, case_of(loop).master_id) == (State.REPORTED, None)
    assert case_of(loop).work.lead is None
    loop.walk("classify")
    assert orders_of(loop) == [("CGJ", "recalled", CATEGORY), ("CGJ", "offered", CATEGORY)]
    assert case_of(loop).work.cycle == 1


@pytest.mark.parametrize(
    "way", [("merge", "unmerge"), ("withdraw", "undo the withdrawal")], ids=lambda way: way[0]
)
def test_a_missed_limit_stays_with_its_department_when_the_case_is_set_aside_and_restored(
    way: tuple[str, str],
) -> None:
    loop = after("report another", "classify")
    loop.wait(days=7)
    loop.walk(*way, "classify")
    entries = [each for each in loop.services["intake"].journals[Timeline] if each.case_id == loop.case_id]
    (tally,) = update_tallies(entries, {}, {loop.case_id: Attribution("c01", "c01-g01")}).values()
    assert (tally.misses, due_day(loop)) == (("CGJ",), "06-21")


def test_unmerging_ends_the_support_of_every_case_above() -> None:
    loop = after("report another", "classify", "support", "merge")
    first, second, third = loop.case_id, loop.master_id, uuid4()
    loop.case_id = third
    loop.do(REPORT)
    merge = MergeCase(command_id=uuid4(), case_id=second, master_id=third)
    loop.services["intake"].carry_out(merge, DISPATCHER, now=loop.now)
    assert loop.supporters(third) == {NEIGHBOUR.account}
    loop.case_id = first
    loop.walk("unmerge")
    assert [loop.supporters(each) for each in (first, second, third)] == [{NEIGHBOUR.account}, set(), set()]


def main_case() -> Loop:
    """Return the loop at an unclassified case into which a report of the same reporter was merged."""
    loop = after()
    loop.case_id, loop.master_id = loop.master_id, loop.case_id
    loop.walk("report", "merge")
    loop.case_id = loop.master_id
    return loop


def test_a_question_does_not_cancel_merged_reports() -> None:
    loop = main_case()
    loop.walk("ask the reporter")
    loop.wait(days=14)
    assert (case_of(loop).state, loop.deadline().waits_for) == (State.REPORTED, "dispatcher")
    loop.walk("answer the question")
    assert case_of(loop).report.answer is not None


def test_a_main_case_is_not_withdrawn() -> None:
    assert refusal_of(main_case(), "withdraw") == "others_follow"
    assert refusal_of(after("classify", "support"), "withdraw") == "others_follow"


def test_a_lapse_and_a_refusal_are_undone() -> None:
    loop = after("ask the reporter")
    loop.wait(days=14)
    assert case_of(loop).state is State.CANCELLED
    loop.walk("restore", "refuse", "restore")
    case = case_of(loop)
    assert (case.state, case.ending.cancelled_for) == (State.REPORTED, None)
    assert (case.ending.refusal, case.ending.aside_at) == (None, None)


def test_a_returned_case_is_due_in_four_working_hours_and_the_dispatcher_is_reminded() -> None:
    loop = after("classify", "CGJ returns")
    assert f"{loop.deadline().due_at:%d %H:%M}" == "18 07:00"
    loop.wait(days=1)
    assert (loop.deadline().waits_for, loop.deadline().card) == ("dispatcher", "red")
    loop.walk("redirect")
    assert (loop.deadline().waits_for, loop.deadline().card) == (None, None)
