"""The states of a case, its steps, and the roles that take them. The life-cycle table connects them. Pure."""

from enum import StrEnum

from contracts.intake.steps import Step as Step  # noqa: PLC0414 - exported together with the states
from contracts.states import CaseState

# Defined in the contracts, since the gateway compares states too.
State = CaseState
# Those whose due time is the department's; a suspended case is with it too, but its clock stands still.
DUE_BY_DEPARTMENT = (State.CLASSIFIED, State.IN_PROGRESS)


class By(StrEnum):
    """The role in which a step is taken: a user's role, the reporter, or a part of the system."""

    RESIDENT = "resident"  # 居民
    GRID_WORKER = "grid_worker"  # 网格员
    CLERK = "clerk"  # 服务中心工作人员
    HOTLINE = "hotline"  # 热线
    REPORTER = "reporter"  # 上报人
    DISPATCHER = "dispatcher"  # 区指导中心调度员
    DEPARTMENT = "department"  # 区直部门
    ARCHIVIST = "archivist"  # 档案员
    INSPECTOR = "inspector"  # 督查员
    RULE = "rule"  # 规则
    DISPATCH = "dispatch"  # 派遣服务
    GOVERNANCE = "governance"  # 议事服务
    SYSTEM = "system"  # 系统


ON_THE_WAY = (
    State.REPORTED,
    State.AWAITING_REPORTER,
    State.CLASSIFIED,
    State.IN_PROGRESS,
    State.SUSPENDED,
    State.ANSWERED,
    State.CHECKED,
    State.AWAITING_CONFERENCE,
)
# Until a department has answered, the danger of a case can be confirmed or dismissed.
UNRESOLVED: tuple[State, ...] = ON_THE_WAY[:5]

# The result waits for its check or its return visit.
FOLLOWED_UP = (State.ANSWERED, State.CHECKED)

# Which of the six steps a state belongs to; 0 is none of them.
SIX_STEPS: dict[State, int] = {
    State.REPORTED: 1,
    State.AWAITING_REPORTER: 1,
    State.CLASSIFIED: 2,
    State.IN_PROGRESS: 3,
    State.SUSPENDED: 3,
    State.ANSWERED: 4,
    State.CHECKED: 4,
    State.AWAITING_CONFERENCE: 4,
    State.CLOSED: 5,
    State.ARCHIVED: 6,
    State.MERGED: 0,
    State.REFUSED: 0,
    State.CANCELLED: 0,
}

# Cases that somebody still has to do something about.
STILL_OPEN = frozenset(state for state, step in SIX_STEPS.items() if 1 <= step < SIX_STEPS[State.CLOSED])

# The roles that may check a result; the procedure chooses among them (`four_eyes.py`).
VERIFIERS = frozenset({By.GRID_WORKER, By.CLERK, By.DISPATCHER, By.INSPECTOR})
# The timeline gives these steps one name, so that its readers cannot tell which it was.
RECORDED_AS = dict.fromkeys(
    (Step.NAME_PETITION_LEADER, Step.LINK_PETITION, Step.REQUEST_PETITION_REVIEW), Step.NOTE_PETITION
)
