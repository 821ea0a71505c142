"""The life cycle of a co-building agreement 共驻共建协议. Pure."""

from enum import StrEnum
from functools import partial

import msgspec

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.registry.views.agreements import AgreementState as State
from contracts.vocabulary import Role


class Step(StrEnum):
    """A step in the life cycle of an agreement."""

    DRAFT = "draft"  # 起草
    SIGN = "sign"  # 双方签署
    RENEW = "renew"  # 续签
    SETTLE_PLEDGE = "settle_pledge"  # 登记事项
    END = "end"  # 终止


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The input to the life cycle's guards: the role that takes the step."""

    by: Role


Row = lifecycle.Row[State, Step, Role, GuardInput]
command = partial(Row, Trigger.COMMAND)
_CLERK = frozenset({Role.CLERK})

TABLE: tuple[Row, ...] = (
    command(None, Step.DRAFT, State.DRAFT, _CLERK),
    command(State.DRAFT, Step.SIGN, State.RUNNING, _CLERK),
    command(State.RUNNING, Step.RENEW, State.RENEWED, _CLERK),
    # What was promised stays owed after a renewal.
    *list[Row](command(each, Step.SETTLE_PLEDGE, each, _CLERK) for each in (State.RUNNING, State.RENEWED)),
    *list[Row](command(each, Step.END, State.ENDED, _CLERK) for each in (State.DRAFT, State.RUNNING)),
)

AGREEMENT = LifeCycle(TABLE, name="agreement")
transition = AGREEMENT.transition
