from datetime import date, timedelta
from typing import Any

import pytest

from chassis.refusal import Conflict, Invalid
from contracts.governance.commands.tasks import DisputeTask, ProposeTask, RuleOnTask
from contracts.governance.views.tasks import TaskGround, TaskKind, TaskOutcome, TaskRequest
from contracts.registry.views.lists import PeopleFilter
from services.governance.task import disputes, errors
from services.governance.task.task import ENTRY_LIST, Task, propose
from services.refusals import TextTooLong, TextTooShort
from tests.unit.governance.builders import an_id
from tests.unit.governance.neighbours import NOW


def proposed(department: str = "XFD", **changes: Any) -> Task:
    given: dict[str, Any] = {
        "command_id": an_id("propose"),
        "task_id": an_id("task"),
        "community": "c01",
        "item": "fire_safety_notice",
        "text": "请协助张贴消防安全须知",
        "due_on": date(2026, 4, 30),
        "funding_fen": 50_000,
    }
    return propose(ProposeTask(**{**given, **changes}), department=department, by=an_id("officer"), now=NOW)


def test_every_entry_has_both_names_and_a_department() -> None:
    assert all(each.name_zh and each.name_en and each.departments for each in ENTRY_LIST.values())


def test_what_is_on_the_list_is_taken_from_the_department_that_it_is_for() -> None:
    task = proposed()
    assert (task.department, task.funding_fen) == ("XFD", 50_000)
    for department, item in (("XFD", "debt_collection"), ("GSS", "fire_safety_notice"), ("XFD", "\0")):
        with pytest.raises(errors.NotOnEntryList) as refused:
            proposed(department, item=item)
        assert refused.value.code == "not_on_entry_list"


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ({"text": " "}, TextTooShort),
        ({"text": "长" * 5_001}, TextTooLong),
        ({"due_on": date(2026, 3, 1)}, Invalid),
        ({"request": TaskRequest(kind=TaskKind.CHECK)}, Invalid),
        ({"request": TaskRequest(kind=TaskKind.CHECK, questions=("通道畅通",), wants_names=True)}, Invalid),
        ({"request": TaskRequest(kind=TaskKind.LIST, people=PeopleFilter(place="c01-g01-s01"))}, Invalid),
        ({"funding_fen": -1}, Invalid),
        ({"funding_fen": 10**12 + 1}, Invalid),
    ],
)
def test_a_task_that_cannot_be_is_not_taken(change: dict[str, Any], error: type[Exception]) -> None:
    with pytest.raises(error):
        proposed(**change)


def disputed(task: Task, ground: TaskGround = TaskGround.OFF_LIST) -> Task:
    return disputes.dispute(
        task, DisputeTask(command_id=task.id, task_id=task.id, ground=ground, reason="不该社区办"), now=NOW
    )


def ruled(task: Task, ruling: TaskOutcome, day: int = 3, **more: Any) -> Task:
    command = RuleOnTask(command_id=task.id, task_id=task.id, ruling=ruling, reason="已核实", **more)
    return disputes.rule_on_dispute(
        task, command, arrived_fen=0, by=an_id("centre"), now=NOW + timedelta(days=day)
    )


def test_a_ruling_adds_the_stopped_days_and_a_retraction_none() -> None:
    task = disputed(proposed())
    assert ruled(task, TaskOutcome.CONFIRMED).due_on == date(2026, 5, 3)
    retracted = disputes.retract(task, now=NOW + timedelta(days=3))
    assert (retracted.due_on, retracted.disputed_at) == (task.due_on, None)
    with pytest.raises(Conflict):
        ruled(retracted, TaskOutcome.WITHDRAWN)


def test_each_ground_is_ruled_on_once() -> None:
    task = ruled(disputed(proposed()), TaskOutcome.CONFIRMED)
    with pytest.raises(Conflict):
        disputed(task)
    with pytest.raises(Conflict):
        ruled(task, TaskOutcome.WITHDRAWN)
    assert disputed(task, TaskGround.UNFUNDED).disputed_at == NOW


def test_a_corrected_ruling_restores_money_and_time() -> None:
    with pytest.raises(Invalid):
        ruled(disputed(proposed()), TaskOutcome.FUNDED, funding_fen=50_000)
    task = ruled(disputed(proposed()), TaskOutcome.FUNDED, funding_fen=90_000)
    assert task.funding_fen == 90_000
    task = ruled(task, TaskOutcome.WITHDRAWN, 4, corrects=True)
    assert not task.is_late(0, date.max)
    task = ruled(task, TaskOutcome.CONFIRMED, 6, corrects=True)
    assert (task.funding_fen, task.due_on, task.withdrawn_at) == (50_000, date(2026, 5, 5), None)
    assert len(task.disputes[0].rulings) == 3
