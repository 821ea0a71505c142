"""The life cycle of a hearing as a table: each transition, its roles and its guards. Pure.

No stage can be skipped, and no step decides the topic: a hearing ends in work for departments, a question for
an assembly, or no action.
"""

from enum import StrEnum
from functools import partial

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.governance.events import ResolutionCertified
from contracts.governance.views.hearings import HearingState as State
from contracts.vocabulary import Role
from services.governance.hearing import guards
from services.governance.hearing.guards import GuardInput


class Step(StrEnum):
    """A command that applies to a hearing."""

    DRAFT = "draft"  # 拟定
    EDIT = "edit"  # 修改草案
    NOTICE = "notice"  # 公告
    CORRECT_TITLE = "correct_title"  # 更正标题
    CORRECT_VENUE = "correct_venue"  # 更正地点
    OPEN_REGISTRATION = "open_registration"  # 开始报名
    REGISTER = "register"  # 报名
    WITHDRAW = "withdraw"  # 取消报名
    LOCK_SEATS = "lock_seats"  # 确定代表
    BEGIN_CHECK_IN = "begin_check_in"  # 开始签到
    CHECK_IN = "check_in"  # 签到
    UNDO_CHECK_IN = "undo_check_in"  # 撤销签到
    OPEN = "open"  # 开会
    ADJOURN = "adjourn"  # 改期
    ASK_FLOOR = "ask_floor"  # 申请发言
    GIVE_FLOOR = "give_floor"  # 请发言
    PAUSE_SPEECH = "pause_speech"  # 暂停发言
    RESUME_SPEECH = "resume_speech"  # 继续发言
    END_SPEECH = "end_speech"  # 发言结束
    SUBMIT_EVIDENCE = "submit_evidence"  # 提交材料
    RECORD_OPINION = "record_opinion"  # 记录意见
    CORRECT_OPINION = "correct_opinion"  # 更正意见
    CLOSE = "close"  # 闭会
    WRITE_MINUTES = "write_minutes"  # 制作笔录
    SIGN_MINUTES = "sign_minutes"  # 签署笔录
    COMPLETE_MINUTES = "complete_minutes"  # 笔录签署完毕
    ANSWER_OPINION = "answer_opinion"  # 答复意见
    PUBLISH_REPORT = "publish_report"  # 公布报告
    DISPATCH = "dispatch"  # 交办
    TO_ASSEMBLY = "to_assembly"  # 提交居民会议
    TAKE_NO_ACTION = "take_no_action"  # 不作处理
    BEGIN_FOLLOW_UP = "begin_follow_up"  # 开始跟踪
    RECORD_FOLLOW_UP = "record_follow_up"  # 记录落实情况
    ARCHIVE = "archive"  # 归档
    CANCEL = "cancel"  # 取消


Row = lifecycle.Row[State, Step, Role, GuardInput]
command = partial(Row, Trigger.COMMAND)

_COMMITTEE = frozenset({Role.COMMITTEE})
_STAFF = frozenset({Role.COMMITTEE, Role.CLERK})
_ANYBODY = frozenset({Role.RESIDENT, Role.CLERK, Role.COMMITTEE})
_NOTICE = (guards.require_timely_notice, guards.require_valid_registration_end)

# fmt: off
TABLE: tuple[Row, ...] = (
    # Before the hearing 会前
    command(None, Step.DRAFT, State.DRAFT, _COMMITTEE,
            guard=(guards.require_no_other_hearing, guards.require_topic_admitted)),
    command(State.DRAFT, Step.EDIT, State.DRAFT, _COMMITTEE),
    command(State.DRAFT, Step.NOTICE, State.NOTICED, _COMMITTEE, guard=_NOTICE),
    command(State.ADJOURNED, Step.NOTICE, State.NOTICED, _COMMITTEE, guard=_NOTICE),
    command(State.NOTICED, Step.OPEN_REGISTRATION, State.REGISTRATION, _COMMITTEE),
    command(State.REGISTRATION, Step.REGISTER, State.REGISTRATION, _ANYBODY,
            guard=(guards.require_registration_open, guards.require_not_registered)),
    command(State.REGISTRATION, Step.WITHDRAW, State.REGISTRATION, _ANYBODY,
            guard=(guards.require_registration_open,)),
    command(State.REGISTRATION, Step.LOCK_SEATS, State.SEATS_LOCKED, _COMMITTEE,
            guard=(guards.require_registration_over,),
            evidence=(guards.require_single_line_value, guards.require_enough_public_seats)),
    command(State.SEATS_LOCKED, Step.BEGIN_CHECK_IN, State.CHECK_IN, _STAFF),
    command(State.CHECK_IN, Step.CHECK_IN, State.CHECK_IN, _STAFF, guard=(guards.require_day_reached,),
            evidence=(guards.require_seat,)),
    command(State.CHECK_IN, Step.UNDO_CHECK_IN, State.CHECK_IN, _STAFF),
    command(State.CHECK_IN, Step.ADJOURN, State.ADJOURNED, _COMMITTEE),
    # It had no draft to correct, and reaches the check-in only on its day.
    *list[Row](command(state, Step.ADJOURN, State.ADJOURNED, _COMMITTEE, when=guards.is_automatic)
               for state in (State.REGISTRATION, State.SEATS_LOCKED)),
    *list[Row](command(state, Step.CORRECT_VENUE, state, _COMMITTEE)
               for state in (State.NOTICED, State.REGISTRATION, State.SEATS_LOCKED, State.CHECK_IN)),
    *list[Row](command(state, Step.CORRECT_TITLE, state, _COMMITTEE)
               for state in (State.NOTICED, State.REGISTRATION, State.SEATS_LOCKED, State.CHECK_IN,
                             State.OPEN, State.CLOSED, State.MINUTES_SIGNED, State.REPORT_PUBLISHED)),
    # The hearing 会中
    command(State.CHECK_IN, Step.OPEN, State.OPEN, _COMMITTEE,
            guard=(guards.require_start_time_reached, guards.require_quorum)),
    command(State.OPEN, Step.CHECK_IN, State.OPEN, _STAFF, evidence=(guards.require_seat,)),
    command(State.OPEN, Step.ASK_FLOOR, State.OPEN, _ANYBODY,
            guard=(guards.require_present, guards.require_not_waiting)),
    command(State.OPEN, Step.GIVE_FLOOR, State.OPEN, _COMMITTEE,
            guard=(guards.require_present, guards.require_waiting, guards.require_free_floor,
                   guards.require_alternating_sides)),
    *list[Row](command(State.OPEN, step, State.OPEN, _COMMITTEE, guard=(guards.require_speaker,))
               for step in (Step.PAUSE_SPEECH, Step.RESUME_SPEECH, Step.END_SPEECH)),
    command(State.OPEN, Step.SUBMIT_EVIDENCE, State.OPEN, _ANYBODY),
    command(State.OPEN, Step.RECORD_OPINION, State.OPEN, _STAFF, guard=(guards.require_present,)),
    command(State.OPEN, Step.CLOSE, State.CLOSED, _COMMITTEE, guard=(guards.require_free_floor,)),
    # The minutes and the report 笔录与报告
    *list[Row](command(state, Step.RECORD_OPINION, state, _STAFF, guard=(guards.require_present,))
               for state in (State.CLOSED, State.MINUTES_SIGNED)),
    *list[Row](command(state, Step.CORRECT_OPINION, state, _STAFF)
               for state in (State.OPEN, State.CLOSED, State.MINUTES_SIGNED)),
    command(State.CLOSED, Step.WRITE_MINUTES, State.CLOSED, _STAFF, guard=(guards.require_minutes_editable,)),
    command(State.CLOSED, Step.SIGN_MINUTES, State.CLOSED, _ANYBODY,
            guard=(guards.require_present, guards.require_personal_signature, guards.require_minutes,
                   guards.require_minutes_unchanged, guards.require_not_signed)),
    command(State.CLOSED, Step.COMPLETE_MINUTES, State.MINUTES_SIGNED, _COMMITTEE,
            guard=(guards.require_minutes, guards.require_signing_complete)),
    command(State.MINUTES_SIGNED, Step.ANSWER_OPINION, State.MINUTES_SIGNED, _COMMITTEE),
    command(State.MINUTES_SIGNED, Step.PUBLISH_REPORT, State.REPORT_PUBLISHED, _COMMITTEE,
            guard=(guards.require_opinions_answered,)),
    # What comes of it 落实
    command(State.REPORT_PUBLISHED, Step.DISPATCH, State.DISPATCHED, _COMMITTEE, emits=ResolutionCertified),
    command(State.REPORT_PUBLISHED, Step.TO_ASSEMBLY, State.TO_ASSEMBLY, _COMMITTEE),
    command(State.REPORT_PUBLISHED, Step.TAKE_NO_ACTION, State.NO_ACTION, _COMMITTEE),
    *list[Row](command(state, Step.BEGIN_FOLLOW_UP, State.FOLLOW_UP, _COMMITTEE)
               for state in (State.DISPATCHED, State.TO_ASSEMBLY, State.NO_ACTION)),
    command(State.FOLLOW_UP, Step.RECORD_FOLLOW_UP, State.FOLLOW_UP, _COMMITTEE),
    command(State.FOLLOW_UP, Step.ARCHIVE, State.ARCHIVED, _COMMITTEE, guard=(guards.require_work_done,)),
    # A hearing can be cancelled until it opens.
    *list[Row](command(state, Step.CANCEL, State.CANCELLED, _COMMITTEE)
               for state in (State.DRAFT, State.NOTICED, State.REGISTRATION, State.SEATS_LOCKED,
                             State.CHECK_IN, State.ADJOURNED)),
)
# fmt: on

OVER = (State.ARCHIVED, State.CANCELLED)

HEARING = LifeCycle(TABLE, name="hearing")
transition, roles_of = HEARING.transition, HEARING.roles_of
