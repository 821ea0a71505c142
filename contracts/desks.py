"""Counts of the work waiting in staff members' work lists (desks)."""

from datetime import datetime
from enum import StrEnum

import msgspec


class Desk(StrEnum):
    """A work list for one role."""

    TRIAGE = "triage"  # 分类
    APPROVALS = "approvals"  # 审批, 改派
    CONFERENCE = "conference"  # 联席会议
    CHECKS = "checks"  # 核查
    VISITS = "visits"  # 回访
    WINDOW = "window"  # 核对材料
    ORDERS = "orders"  # 工单
    ARCHIVE = "archive"  # 归档
    HANDED_OVER = "handed_over"  # 交接
    TASKS = "tasks"  # 委托事项


class DeskCount(msgspec.Struct, frozen=True, kw_only=True):
    """How many cases, orders or tasks wait at a desk, when the oldest arrived, and how many are overdue."""

    desk: Desk
    waiting: int
    oldest: datetime | None
    late: int


class DeskCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The caller's desks. A desk is omitted while its service is unavailable.

    `handed_over` is present only if a colleague has handed a case over, and `tasks` only if a task is open.
    `window` is present only if residents have sent applications or papers that the window has to check.
    """

    items: tuple[DeskCount, ...]
