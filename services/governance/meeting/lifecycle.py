"""The life cycle of an agenda item as a table: each transition, its roles and its guards. Pure."""

from datetime import date
from enum import StrEnum
from functools import partial

import msgspec

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.governance.events import ResolutionAdopted, ResolutionDeclined
from services.governance.meeting.errors import DueBeforeMeeting


class State(StrEnum):
    """The state of an agenda item."""

    WAITING = "waiting"  # 待上会
    ON_AGENDA = "on_agenda"  # 已列入议程
    ADOPTED = "adopted"  # 已形成决议
    DECLINED = "declined"  # 不再办理


class Step(StrEnum):
    """A command or event that applies to an agenda item."""

    CASE_ESCALATED = "case.escalated"  # 提交联席会议
    CONVENE = "convene"  # 召集会议
    ADOPT = "adopt"  # 作出决议
    DECLINE = "decline"  # 决定不再办理
    CLOSE = "close"  # 闭会


class By(StrEnum):
    """The role in which a step of an agenda item is taken."""

    INTAKE = "intake"  # 受理服务
    DISPATCHER = "dispatcher"  # 区指导中心调度员


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The values that the guard inspects: the lead department's due date and the meeting's date."""

    by: By
    due_on: date | None = None
    held_on: date | None = None


def require_due_after_meeting(facts: GuardInput) -> None:
    """The lead department's due date is not before the meeting. Raises: DueBeforeMeeting."""
    if facts.due_on is not None and facts.held_on is not None and facts.due_on < facts.held_on:
        raise DueBeforeMeeting("the due date is before the meeting", field="due_on")


Row = lifecycle.Row[State, Step, By, GuardInput]
command = partial(Row, Trigger.COMMAND)

_INTAKE, _DISPATCHER = frozenset({By.INTAKE}), frozenset({By.DISPATCHER})

# fmt: off
TABLE: tuple[Row, ...] = (
    # One item each time a case comes before the conference: its id is made of the case and the count.
    Row(Trigger.FACT, None, Step.CASE_ESCALATED, State.WAITING, _INTAKE),
    command(State.WAITING, Step.CONVENE, State.ON_AGENDA, _DISPATCHER),
    command(State.ON_AGENDA, Step.ADOPT, State.ADOPTED, _DISPATCHER, guard=(require_due_after_meeting,),
            emits=ResolutionAdopted),
    command(State.ON_AGENDA, Step.DECLINE, State.DECLINED, _DISPATCHER, emits=ResolutionDeclined),
    command(State.ON_AGENDA, Step.CLOSE, State.WAITING, _DISPATCHER),
)
# fmt: on

OPEN = (State.WAITING, State.ON_AGENDA)
RESOLVED = (State.ADOPTED, State.DECLINED)

AGENDA = LifeCycle(TABLE)
transition, roles_of = AGENDA.transition, AGENDA.roles_of
