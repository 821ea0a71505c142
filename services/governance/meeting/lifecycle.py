"""The life cycle of an agenda item: every step, who may take it, and what it depends on. Pure."""

from datetime import date
from enum import StrEnum
from functools import partial

import msgspec

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.governance.events import ResolutionAdopted, ResolutionDeclined
from services.governance.meeting.errors import DueBeforeMeeting


class State(StrEnum):
    """Where an item stands."""

    WAITING = "waiting"  # 待上会
    ON_AGENDA = "on_agenda"  # 已列入议程
    ADOPTED = "adopted"  # 已形成决议
    DECLINED = "declined"  # 不再办理


class Step(StrEnum):
    """What is done to an item."""

    CASE_ESCALATED = "case.escalated"  # 提交联席会议
    CONVENE = "convene"  # 召集会议
    ADOPT = "adopt"  # 作出决议
    DECLINE = "decline"  # 决定不再办理


class By(StrEnum):
    """Who moves an item."""

    INTAKE = "intake"  # 受理服务
    DISPATCHER = "dispatcher"  # 区指导中心调度员


class Facts(msgspec.Struct, frozen=True, kw_only=True):
    """What the guard looks at: when the lead department is to be done, and when the meeting is held."""

    by: By
    due_on: date | None = None
    held_on: date | None = None


def due_after_the_meeting(facts: Facts) -> None:
    """The lead department has until the day of the meeting at least. Raises: DueBeforeMeeting."""
    if facts.due_on is not None and facts.held_on is not None and facts.due_on < facts.held_on:
        raise DueBeforeMeeting("the due date is before the meeting", field="due_on")


Row = lifecycle.Row[State, Step, By, Facts]
command = partial(Row, Trigger.COMMAND)

_INTAKE, _DISPATCHER = frozenset({By.INTAKE}), frozenset({By.DISPATCHER})

# fmt: off
TABLE: tuple[Row, ...] = (
    # One item each time a case comes before the conference: its id is made of the case and the count.
    Row(Trigger.FACT, None, Step.CASE_ESCALATED, State.WAITING, _INTAKE),
    command(State.WAITING, Step.CONVENE, State.ON_AGENDA, _DISPATCHER),
    command(State.ON_AGENDA, Step.ADOPT, State.ADOPTED, _DISPATCHER, guard=(due_after_the_meeting,),
            emits=ResolutionAdopted),
    command(State.ON_AGENDA, Step.DECLINE, State.DECLINED, _DISPATCHER, emits=ResolutionDeclined),
)
# fmt: on

OPEN = (State.WAITING, State.ON_AGENDA)
RESOLVED = (State.ADOPTED, State.DECLINED)

AGENDA = LifeCycle(TABLE)
transition, roles_of = AGENDA.transition, AGENDA.roles_of
