"""The timer values of an order. They are derived from its state, so none can become stale. Pure."""

from datetime import datetime
from enum import StrEnum
from typing import NamedTuple


class TimerKind(StrEnum):
    """The action that a timer triggers."""

    OFFER_AGAIN = "offer_again"  # 催签
    YELLOW = "yellow"  # 黄牌
    RED = "red"  # 红牌
    RESUME = "resume"  # 到期恢复


class Timer(NamedTuple):
    """A timer for a party of an order."""

    at: datetime
    kind: TimerKind
    party: str
