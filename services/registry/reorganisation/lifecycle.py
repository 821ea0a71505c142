"""The life cycle of a reorganisation 区划调整 (居委会组织法, articles 3, 14 and 25). Pure."""

from datetime import date
from enum import StrEnum
from functools import partial

import msgspec

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from chassis.local_time import get_day_start
from contracts.registry.events import ReorganisationInForce, RepresentativesElected
from contracts.registry.views.organisation import ReorganisationState as State
from services.registry.reorganisation.errors import AnotherReorganisation, HandoverOpen, TooEarly


class Step(StrEnum):
    """A step in the life cycle of a reorganisation."""

    DRAFT = "draft"  # 起草
    EDIT = "edit"  # 修改方案
    CONSULT = "consult"  # 征求意见
    APPROVE = "approve"  # 批准
    RECORD_ELECTION = "record_election"  # 登记选举
    ENTER_INTO_FORCE = "enter_into_force"  # 生效
    SIGN_HANDOVER = "sign_handover"  # 登记交接
    SETTLE = "settle"  # 办结
    WITHDRAW = "withdraw"  # 撤回


class Actor(StrEnum):
    """The role that takes a step."""

    DISPATCHER = "dispatcher"  # 区指导中心调度员
    CLERK = "clerk"  # 服务中心工作人员
    COMMITTEE = "committee"  # 居委会
    SYSTEM = "system"  # 系统


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The input to the life cycle's guards; `not_before` is the earliest day for the step."""

    by: Actor
    today: date
    not_before: date = date.min
    committees_missing: int = 0
    handover_open: int = 0
    another_waits: bool = False


def are_all_elected(facts: GuardInput) -> bool:
    """Every new community has elected its committee."""
    return not facts.committees_missing


def awaits_elections(facts: GuardInput) -> bool:
    """A new community has no committee yet, so the old communities continue."""
    return bool(facts.committees_missing)


def is_due(facts: GuardInput) -> bool:
    """It is the effective day or later, and no other reorganisation has come into force today."""
    return facts.today >= facts.not_before


def require_comments_over(facts: GuardInput) -> None:
    """The time for comments is over. Raises: TooEarly."""
    if facts.today < facts.not_before:
        raise TooEarly(not_before=get_day_start(facts.not_before).isoformat())


def require_no_other_waiting(facts: GuardInput) -> None:
    """No other reorganisation is approved and not in force yet. Raises: AnotherReorganisation."""
    if facts.another_waits:
        raise AnotherReorganisation


def require_all_handed_over(facts: GuardInput) -> None:
    """Everything has been handed over. Raises: HandoverOpen."""
    if facts.handover_open:
        raise HandoverOpen(open=facts.handover_open)


Row = lifecycle.Row[State, Step, Actor, GuardInput]
command = partial(Row, Trigger.COMMAND)
timer = partial(Row, Trigger.TIMER)

_DISTRICT = frozenset({Actor.DISPATCHER})
_HEIRS = frozenset({Actor.DISPATCHER, Actor.CLERK, Actor.COMMITTEE})
_APPROVAL = (require_comments_over, require_no_other_waiting)
WAITING = (State.APPROVED, State.ELECTED)
IN_FORCE = (State.IN_FORCE, State.SETTLED)

# fmt: off
TABLE: tuple[Row, ...] = (
    command(None, Step.DRAFT, State.DRAFT, _DISTRICT),
    command(State.DRAFT, Step.EDIT, State.DRAFT, _DISTRICT),
    command(State.DRAFT, Step.CONSULT, State.CONSULTED, _DISTRICT),
    command(State.CONSULTED, Step.APPROVE, State.APPROVED, _DISTRICT, when=awaits_elections, guard=_APPROVAL),
    command(State.CONSULTED, Step.APPROVE, State.ELECTED, _DISTRICT, when=are_all_elected, guard=_APPROVAL),
    command(State.CONSULTED, Step.EDIT, State.DRAFT, _DISTRICT),
    command(State.APPROVED, Step.RECORD_ELECTION, State.APPROVED, _DISTRICT, when=awaits_elections),
    command(State.APPROVED, Step.RECORD_ELECTION, State.ELECTED, _DISTRICT, when=are_all_elected),
    command(State.ELECTED, Step.RECORD_ELECTION, State.ELECTED, _DISTRICT),
    timer(State.ELECTED, Step.ENTER_INTO_FORCE, State.IN_FORCE, frozenset({Actor.SYSTEM}),
          when=is_due, emits=ReorganisationInForce),
    # Representatives may be elected later than the committee.
    *list[Row](command(each, Step.RECORD_ELECTION, each, _DISTRICT, emits=RepresentativesElected)
               for each in IN_FORCE),
    command(State.IN_FORCE, Step.SIGN_HANDOVER, State.IN_FORCE, _HEIRS, limit="10d"),
    command(State.IN_FORCE, Step.SETTLE, State.SETTLED, _HEIRS, guard=(require_all_handed_over,)),
    *list[Row](command(each, Step.WITHDRAW, State.WITHDRAWN, _DISTRICT)
               for each in (State.DRAFT, State.CONSULTED, *WAITING)),
)
# fmt: on

REORGANISATION = LifeCycle(TABLE, name="reorganisation")
transition, roles_of = REORGANISATION.transition, REORGANISATION.roles_of
