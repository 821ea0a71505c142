"""The counts of work that waits at the staff's desks."""

from datetime import datetime
from enum import StrEnum

import msgspec


class Desk(StrEnum):
    """A work list, by the role that it is for."""

    TRIAGE = "triage"  # 分类
    APPROVALS = "approvals"  # 审批, 改派
    CONFERENCE = "conference"  # 联席会议
    CHECKS = "checks"  # 核查
    VISITS = "visits"  # 回访
    ORDERS = "orders"  # 工单
    ARCHIVE = "archive"  # 归档
    HANDED_OVER = "handed_over"  # 交接


class DeskCount(msgspec.Struct, frozen=True, kw_only=True):
    """How many cases or orders wait at a desk, since when the first does, and how many are overdue."""

    desk: Desk
    waiting: int
    oldest: datetime | None
    late: int


class DeskCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The desks of the caller. One is missing while its service does not answer.

    `handed_over` is there only if a colleague has handed a case over.
    """

    items: tuple[DeskCount, ...]
