"""The life cycle of a topic as a table: each transition, its roles and its guards. Pure."""

from enum import StrEnum
from functools import partial

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.governance.views.topics import TopicState as State
from contracts.vocabulary import Role
from services.governance.topic import guards
from services.governance.topic.guards import GuardInput


class Step(StrEnum):
    """A command that applies to a topic."""

    RAISE = "raise"  # 提出
    SUPPORT = "support"  # 附议签名
    RETRACT = "retract"  # 撤回签名
    WITHDRAW = "withdraw"  # 撤回议题
    ADMIT = "admit"  # 受理
    DECLINE = "decline"  # 不予受理
    CORRECT_TITLE = "correct_title"  # 更正标题
    HEAR = "hear"  # 听证完成
    DECIDE = "decide"  # 议决


Row = lifecycle.Row[State, Step, Role, GuardInput]
command = partial(Row, Trigger.COMMAND)

_RESIDENT, _COMMITTEE = frozenset({Role.RESIDENT}), frozenset({Role.COMMITTEE})
_ANYBODY = _RESIDENT | _COMMITTEE

# fmt: off
TABLE: tuple[Row, ...] = (
    command(None, Step.RAISE, State.RAISED, _ANYBODY, guard=(guards.require_usable_case,)),
    command(State.RAISED, Step.SUPPORT, State.RAISED, _RESIDENT, guard=(guards.require_not_signed,)),
    command(State.RAISED, Step.RETRACT, State.RAISED, _RESIDENT, guard=(guards.require_signed,)),
    command(State.RAISED, Step.WITHDRAW, State.WITHDRAWN, _ANYBODY),
    command(State.RAISED, Step.DECLINE, State.DECLINED, _COMMITTEE),
    command(State.RAISED, Step.ADMIT, State.ADMITTED, _COMMITTEE, guard=(guards.require_hearing_kept,)),
    command(State.ADMITTED, Step.SUPPORT, State.ADMITTED, _RESIDENT, guard=(guards.require_not_signed,)),
    command(State.ADMITTED, Step.RETRACT, State.ADMITTED, _RESIDENT, guard=(guards.require_signed,)),
    command(State.ADMITTED, Step.CORRECT_TITLE, State.ADMITTED, _COMMITTEE),
    command(State.ADMITTED, Step.DECLINE, State.DECLINED, _COMMITTEE,
            guard=(guards.require_nothing_under_way,)),
    # The report of its hearing is published.
    command(State.ADMITTED, Step.HEAR, State.ADMITTED, _COMMITTEE),
    # An assembly or a vote has decided the topic, for or against.
    command(State.ADMITTED, Step.DECIDE, State.DECIDED, _COMMITTEE, guard=(guards.require_hearing_held,)),
)
# fmt: on

TOPIC = LifeCycle(TABLE, name="topic")
transition, roles_of = TOPIC.transition, TOPIC.roles_of
