"""The states of cases and work orders. Views carry them as text, so that old readers accept a new one."""

from enum import StrEnum


class CaseState(StrEnum):
    """The state of a case."""

    REPORTED = "reported"  # 已上报
    AWAITING_REPORTER = "awaiting_reporter"  # 待上报人补充
    CLASSIFIED = "classified"  # 已受理
    IN_PROGRESS = "in_progress"  # 处置中
    SUSPENDED = "suspended"  # 已挂起
    ANSWERED = "answered"  # 待核查
    CHECKED = "checked"  # 待回访
    AWAITING_CONFERENCE = "awaiting_conference"  # 待联席会议
    CLOSED = "closed"  # 已结案
    ARCHIVED = "archived"  # 已归档
    MERGED = "merged"  # 已并案
    REFUSED = "refused"  # 不予受理
    CANCELLED = "cancelled"  # 已撤销


# No more work is done on a case in these states.
SETTLED_CASE_STATES = frozenset(
    {CaseState.CLOSED, CaseState.ARCHIVED, CaseState.MERGED, CaseState.REFUSED, CaseState.CANCELLED}
)


class OrderState(StrEnum):
    """The state of a work order."""

    OFFERED = "offered"  # 待签收
    SIGNED = "signed"  # 已签收
    SUSPENDED = "suspended"  # 已挂起
    COMPLETED = "completed"  # 已办结
    RETURNED = "returned"  # 已退回
    RECALLED = "recalled"  # 已收回


OPEN_ORDER_STATES = (OrderState.OFFERED, OrderState.SIGNED, OrderState.SUSPENDED)


class PartState(StrEnum):
    """The state of a department's part of an order."""

    OPEN = "open"  # 待办
    DONE = "done"  # 已办
    EXCUSED = "excused"  # 免办
