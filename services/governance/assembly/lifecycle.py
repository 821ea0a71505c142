"""The life cycle of an assembly as a table: each transition, its roles and its guards. Pure."""

from enum import StrEnum
from functools import partial

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.governance.events import MembersAppraised, ResolutionCertified
from contracts.governance.views.assemblies import AssemblyState as State
from contracts.vocabulary import Role
from services.governance.assembly import guards
from services.governance.assembly.guards import GuardInput


class Step(StrEnum):
    """A command that applies to an assembly."""

    CONVENE = "convene"  # 召集
    RECONVENE = "reconvene"  # 再次召集
    RECORD_ATTENDANCE = "record_attendance"  # 登记到会人数
    CORRECT_ENTITLED = "correct_entitled"  # 更正应到人数
    SIGN_IN = "sign_in"  # 签到
    WRITE_MINUTES = "write_minutes"  # 会议记录
    OPEN = "open"  # 开会
    ADJOURN = "adjourn"  # 改期
    COUNT_HANDS = "count_hands"  # 举手表决
    CORRECT_HANDS = "correct_hands"  # 更正票数
    APPRAISE = "appraise"  # 民主评议
    CLOSE = "close"  # 闭会
    PUBLISH = "publish"  # 公示结果
    OBJECT = "object"  # 提出异议
    ANSWER_OBJECTION = "answer_objection"  # 答复异议
    CERTIFY = "certify"  # 确认
    DISPATCH = "dispatch"  # 交办
    CANCEL = "cancel"  # 取消


Row = lifecycle.Row[State, Step, Role, GuardInput]
command = partial(Row, Trigger.COMMAND)

_COMMITTEE, _RESIDENT = frozenset({Role.COMMITTEE}), frozenset({Role.RESIDENT})
_STAFF = frozenset({Role.COMMITTEE, Role.CLERK})
# Of the residents, only supervisors appraise. What the staff enter is published, and does not count.
_APPRAISERS = _STAFF | {Role.RESIDENT, Role.DISPATCHER}

# fmt: off
TABLE: tuple[Row, ...] = (
    command(None, Step.CONVENE, State.CONVENED, _COMMITTEE, guard=(guards.require_timely_notice,)),
    command(State.CONVENED, Step.RECORD_ATTENDANCE, State.CONVENED, _STAFF,
            guard=(guards.require_day_reached,)),
    command(State.CONVENED, Step.CORRECT_ENTITLED, State.CONVENED, _COMMITTEE),
    command(State.CONVENED, Step.SIGN_IN, State.CONVENED, _STAFF, guard=(guards.require_day_reached,)),
    # People come late or leave early; if that costs the quorum, the assembly is adjourned after all.
    command(State.OPEN, Step.SIGN_IN, State.OPEN, _STAFF, guard=(guards.require_nothing_counted,)),
    command(State.OPEN, Step.ADJOURN, State.ADJOURNED, _COMMITTEE, guard=(guards.require_nothing_counted,)),
    command(State.CONVENED, Step.ADJOURN, State.ADJOURNED, _COMMITTEE),
    command(State.ADJOURNED, Step.RECONVENE, State.CONVENED, _COMMITTEE,
            guard=(guards.require_timely_notice,)),
    command(State.CONVENED, Step.CANCEL, State.CANCELLED, _COMMITTEE),
    command(State.ADJOURNED, Step.CANCEL, State.CANCELLED, _COMMITTEE),
    command(State.CONVENED, Step.OPEN, State.OPEN, _COMMITTEE,
            guard=(guards.require_start_time_reached, guards.require_quorum)),
    command(State.OPEN, Step.COUNT_HANDS, State.OPEN, _COMMITTEE,
            guard=(guards.require_point_uncounted, guards.require_quorum_at_first_count)),
    *list[Row](command(state, Step.WRITE_MINUTES, state, _STAFF)
               for state in (State.OPEN, State.CLOSED, State.PUBLISHED, State.CERTIFIED)),
    *list[Row](command(state, Step.CORRECT_HANDS, state, _COMMITTEE, guard=(guards.require_point_counted,))
               for state in (State.OPEN, State.CLOSED)),
    # No step that the committee takes or omits may keep its own appraisal from being recorded.
    *list[Row](command(state, Step.APPRAISE, state, _APPRAISERS, emits=MembersAppraised,
                       guard=(guards.require_staff_come_first, guards.require_held,
                              guards.require_recent_if_supervisor))
               for state in (State.OPEN, State.CLOSED, State.PUBLISHED, State.CERTIFIED, State.CANCELLED)),
    command(State.OPEN, Step.CLOSE, State.CLOSED, _COMMITTEE, guard=(guards.require_all_points_counted,)),
    command(State.CLOSED, Step.PUBLISH, State.PUBLISHED, _COMMITTEE),
    command(State.PUBLISHED, Step.OBJECT, State.PUBLISHED, _RESIDENT | _STAFF,
            guard=(guards.require_publication_running,)),
    command(State.PUBLISHED, Step.ANSWER_OBJECTION, State.PUBLISHED, _COMMITTEE),
    # An upheld objection leads to corrected counts and a new publication, or else to cancellation.
    command(State.PUBLISHED, Step.CORRECT_HANDS, State.PUBLISHED, _COMMITTEE,
            guard=(guards.require_point_counted, guards.require_upheld_objection)),
    command(State.PUBLISHED, Step.CANCEL, State.CANCELLED, _COMMITTEE,
            guard=(guards.require_uncorrected_objection,)),
    command(State.PUBLISHED, Step.CERTIFY, State.CERTIFIED, _COMMITTEE,
            guard=(guards.require_objections_answered, guards.require_corrections_made,
                   guards.require_publication_over)),
    command(State.CERTIFIED, Step.DISPATCH, State.CERTIFIED, _COMMITTEE,
            guard=(guards.require_point_passed, guards.require_not_dispatched), emits=ResolutionCertified),
)
# fmt: on

ASSEMBLY = LifeCycle(TABLE, name="assembly")
transition, roles_of = ASSEMBLY.transition, ASSEMBLY.roles_of
