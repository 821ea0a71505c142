"""Who may take a step of an agenda item is what its table says, and nothing else."""

from typing import Any

import pytest

from chassis.local_time import get_day_start
from chassis.principal import Principal
from contracts.governance.commands.conference import CloseMeeting
from services.governance.meeting.handlers import queue_escalated_case
from services.governance.meeting.lifecycle import AGENDA, TABLE, Step
from services.governance.meeting.repository import Items, Meetings
from services.governance.reference.repository import Department, Departments
from tests.support.roles import check_roles_count
from tests.unit.governance.builders import (
    DISPATCHER,
    HELD_ON,
    NOW,
    a_meeting,
    adopting,
    an_id,
    an_item,
    convening,
    declining,
    escalated,
)
from tests.unit.governance.in_memory import governance


@pytest.mark.parametrize("row", TABLE, ids=lambda row: row.step)
def test_the_table_says_who_takes_a_step(row: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    items = [] if row.source is None else [an_item(row.source)]
    commands = {
        Step.CONVENE: convening(meeting_id=an_id("another")),
        Step.ADOPT: adopting(an_item()),
        Step.DECLINE: declining(an_item()),
        Step.CLOSE: CloseMeeting(command_id=an_id("close"), meeting_id=a_meeting().id),
    }

    def attempt(principal: Principal) -> None:
        service = governance({Items: items, Meetings: [a_meeting()]})
        service.tables[Departments]["CGJ"] = Department("CGJ", "城管局", "Urban management")
        if row.source is None:
            with service.writing(now=NOW, principal=principal) as uow:
                queue_escalated_case(escalated(), uow)
        else:
            service.carry_out(commands[row.step], principal, now=get_day_start(HELD_ON))

    check_roles_count(monkeypatch, AGENDA, row, attempt, DISPATCHER)
