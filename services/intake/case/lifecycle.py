"""The life cycle of a case as a table: each transition, its permitted roles and its guards. Pure.

The rows follow the order of the six steps 六步闭环.
"""

from enum import StrEnum
from functools import partial

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.intake import events
from services.intake.case import guards
from services.intake.case.guards import GuardInput


class State(StrEnum):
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


class Step(StrEnum):
    """A command, event or timer action that applies to a case."""

    REPORT = "report"  # 上报
    SETTLE_ON_SPOT = "settle_on_spot"  # 当场解决
    MEDIATE_AT_DOOR = "mediate_at_door"  # 当场调解
    RESOLUTION_CERTIFIED = "resolution.certified"  # 决议交办
    WITHDRAW = "withdraw"  # 撤回
    ASK_REPORTER = "ask_reporter"  # 请上报人补充
    NOTIFY_MISSING = "notify_missing"  # 一次性告知
    SUPPLY_PAPERS = "supply_papers"  # 补交材料: changes no state and has no row
    COMPLETE_PAPERS = "complete_papers"  # 材料补齐
    ISSUE_CERTIFICATE = "issue_certificate"  # 出具证明
    VOID_CERTIFICATE = "void_certificate"  # 作废证明: changes no state and has no row
    ASK_BY_DEPARTMENT = "ask_by_department"  # 询问上报人
    ANSWER_QUESTION = "answer_question"  # 上报人补充
    ADD_EVIDENCE = "add_evidence"  # 补充佐证
    ADD_TEXT = "add_text"  # 补充说明
    REMOVE_EVIDENCE = "remove_evidence"  # 删除照片
    SUPPORT = "support"  # 附议
    CORRECT_PLACE = "correct_place"  # 更正地点
    CONFIRM_DANGER = "confirm_danger"  # 确认危险
    DISMISS_DANGER = "dismiss_danger"  # 排除危险
    GIVE_UP = "give_up"  # 逾期未补充
    RESUME_TRIAGE = "resume_triage"  # 不再等待答复
    MERGE = "merge"  # 并案
    UNMERGE = "unmerge"  # 撤销并案
    SPLIT = "split"  # 分件
    REFUSE = "refuse"  # 不予受理
    RESTORE = "restore"  # 恢复受理
    CLASSIFY = "classify"  # 分类
    CORRECT_CATEGORY = "correct_category"  # 更正类别
    ORDER_OFFERED = "work_order.offered"  # 派遣
    ORDER_RETURNED = "work_order.returned"  # 退回
    ORDER_RECALLED = "work_order.recalled"  # 收回
    ORDER_SIGNED = "work_order.signed"  # 签收
    ORDER_EXTENDED = "work_order.extended"  # 延期
    ORDER_CORRECTED = "work_order.corrected"  # 调整时限
    ORDER_SUSPENDED = "work_order.suspended"  # 挂起
    ORDER_RESUMED = "work_order.resumed"  # 恢复
    ORDER_COMPLETED = "work_order.completed"  # 办结反馈
    CORRECT_RESULT = "correct_result"  # 更正答复
    PASS_CHECK = "pass_check"  # 核查通过  # noqa: S105 - a check is passed
    FAIL_CHECK = "fail_check"  # 核查不通过
    RECORD_ATTEMPT = "record_attempt"  # 未接通
    RECORD_SATISFIED = "record_satisfied"  # 已回访评价
    RECORD_UNREACHABLE = "record_unreachable"  # 三次未联系上
    RECORD_DISSATISFIED = "record_dissatisfied"  # 回访不满意
    RESOLUTION_ADOPTED = "resolution.adopted"  # 联席会议决议
    RESOLUTION_DECLINED = "resolution.declined"  # 联席会议不再办理
    CORRECT_RATING = "correct_rating"  # 修改评价
    REOPEN = "reopen"  # 重新办理
    ARCHIVE = "archive"  # 归档
    MARK_CONFIDENTIAL = "mark_confidential"  # 设为保密: possible in every state, and has no row
    LIFT_CONFIDENTIALITY = "lift_confidentiality"  # 取消保密: the same
    RELEASE = "release"  # 交经办人查看: the same
    REDACT = "redact"  # 写转办稿: the same
    NAME_ACCUSED = "name_accused"  # 设定回避: the same
    WITHDRAW_SUPPORT = "withdraw_support"  # 撤回附议: changes no state and has no row
    URGE = "urge"  # 催办: by a person, while a step is overdue; the same
    RELEASE_PICTURE = "release_picture"  # 公开照片: the same
    WITHDRAW_PICTURE = "withdraw_picture"  # 撤下公开照片: the same
    ASK_OUTCOME = "ask_outcome"  # 询问是否解决: of a merged case; the same
    CONFIRM_OUTCOME = "confirm_outcome"  # 确认已解决: the same
    TAKE_OVER_LIMIT = "take_over_limit"  # 转入并案时限: one that a merged report has missed; the same
    KEEP_MISS = "keep_miss"  # 计入超期: follows it at once; the same
    OPEN_MEDIATION = "open_mediation"  # 受理调解: the same
    RECORD_MEDIATION_MEETING = "record_mediation_meeting"  # 调解记录: the same
    STATE_DANGER = "state_danger"  # 答复有无危险: the same
    ESCALATE_DANGER = "escalate_danger"  # 上报值班领导: the same
    ACCEPT_PETITION = "accept_petition"  # 受理信访: the same
    NOTE_PETITION = "note_petition"  # 登记信访情况: the same; one name for facts that stay private
    RULE_ON_RESULT_TIME = "rule_on_result_time"  # 认定办结时间: the same
    CONCLUDE = "conclude"  # 作出结论: the same
    MOVE = "move"  # 随区划调整: by a reorganisation; changes no state and has no row
    REMIND = "remind"  # 催办: a limit runs out; changes no state and has no row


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


Row = lifecycle.Row[State, Step, By, GuardInput]
command = partial(Row, Trigger.COMMAND)
fact = partial(Row, Trigger.FACT)  # an event of another service
timer = partial(Row, Trigger.TIMER)

_REPORTERS = frozenset({By.GRID_WORKER, By.RESIDENT, By.CLERK, By.HOTLINE})
# Whoever reports for a caller has nothing to follow.
_NEIGHBOURS = frozenset({By.GRID_WORKER, By.RESIDENT})
_REPORTER = frozenset({By.REPORTER})
_DISPATCHER = frozenset({By.DISPATCHER})
# The hotline and clerks act for a caller whose report they took (`authority.roles_for`).
_REPORTING_SIDE = frozenset({By.REPORTER, By.HOTLINE, By.CLERK})
_SPEAKERS = _REPORTING_SIDE | _DISPATCHER
_CLASSIFIERS = frozenset({By.DISPATCHER, By.RULE})
_GRID_WORKER = frozenset({By.GRID_WORKER})
_WINDOW = frozenset({By.CLERK})
_AT_THE_PLACE = frozenset({By.GRID_WORKER, By.DISPATCHER})
# The procedure says which of these act in a case (`four_eyes.py`).
_CALLERS = frozenset({By.CLERK, By.DISPATCHER, By.INSPECTOR})
VERIFIERS = _CALLERS | _GRID_WORKER
_VISITORS = _CALLERS | _REPORTER
_REOPENERS = frozenset({By.REPORTER, By.INSPECTOR})
_TAKING_PART = frozenset({By.REPORTER, By.GRID_WORKER, By.CLERK, By.DISPATCHER, By.DEPARTMENT})
_DISPATCH = frozenset({By.DISPATCH})
_GOVERNANCE = frozenset({By.GOVERNANCE})
_SYSTEM = frozenset({By.SYSTEM})
_MERGE_GUARD = (guards.another_case, guards.master_open, guards.danger_preserved)
_CHECK_GUARD = (guards.not_the_handler, guards.within_reach)
_CHECK_LIMIT = "1wd (urgent 4h)"
# It runs only while a returned or recalled case waits for the dispatcher.
_REDIRECT_LIMIT = "4wh (urgent 30min)"
_ON_THE_WAY = (
    State.REPORTED,
    State.AWAITING_REPORTER,
    State.CLASSIFIED,
    State.IN_PROGRESS,
    State.SUSPENDED,
    State.ANSWERED,
    State.CHECKED,
    State.AWAITING_CONFERENCE,
)
_AMENDABLE: tuple[State, ...] = (*_ON_THE_WAY, State.CLOSED, State.MERGED, State.REFUSED)
# Before that nobody knows whether a case concerns others.
_CLASSIFIED: tuple[State, ...] = _ON_THE_WAY[2:]
# Until a department has answered, the danger of a case can be confirmed or dismissed.
UNRESOLVED: tuple[State, ...] = _ON_THE_WAY[:5]

# fmt: off
TABLE: tuple[Row, ...] = (
    # 1 上报 report
    command(None, Step.REPORT, State.REPORTED, _REPORTERS | _SYSTEM,
            guard=(guards.place_known, guards.not_in_future),
            evidence=(guards.matter_described, guards.picture_if_visible), emits=events.CaseReported),
    command(None, Step.SETTLE_ON_SPOT, State.CLOSED, _GRID_WORKER,
            guard=(guards.place_known, guards.not_in_future, guards.category_known, guards.small_matter),
            evidence=(guards.matter_described, guards.photos_before_and_after, guards.resident_confirmed),
            emits=events.CaseSettled),
    fact(None, Step.RESOLUTION_CERTIFIED, State.REPORTED, _GOVERNANCE, emits=events.CaseReported),
    *(command(state, Step.WITHDRAW, State.CANCELLED, _REPORTING_SIDE, guard=(guards.nobody_follows,),
              emits=events.CaseCancelled) for state in _ON_THE_WAY[:2]),
    command(State.CLASSIFIED, Step.WITHDRAW, State.CANCELLED, _REPORTING_SIDE, when=guards.unsigned,
            guard=(guards.nobody_follows,), emits=events.CaseCancelled),
    *(timer(state, Step.WITHDRAW, State.CANCELLED, _SYSTEM, when=guards.incident_called_off,
            emits=events.CaseCancelled) for state in UNRESOLVED[2:]),
    command(State.REPORTED, Step.ASK_REPORTER, State.AWAITING_REPORTER, _DISPATCHER,
            guard=(guards.reporter_to_ask,), evidence=(guards.text_length,), emits=events.CaseReporterAsked),
    command(State.AWAITING_REPORTER, Step.ANSWER_QUESTION, State.REPORTED, _SPEAKERS, limit="2wd",
            when=guards.awaits_no_papers, evidence=(guards.text_or_evidence,),
            emits=events.CaseReporterAnswered),
    timer(State.AWAITING_REPORTER, Step.GIVE_UP, State.CANCELLED, _SYSTEM, when=guards.lapses,
          limit="2wd", emits=events.CaseCancelled),
    timer(State.AWAITING_REPORTER, Step.RESUME_TRIAGE, State.REPORTED, _SYSTEM,
          when=guards.goes_on_unanswered, limit="2wd", emits=events.CaseTriageResumed),
    command(State.AWAITING_REPORTER, Step.RESUME_TRIAGE, State.REPORTED, _DISPATCHER,
            evidence=(guards.text_length,), emits=events.CaseTriageResumed),
    # 一口受理 an application waits 30 days for its papers; the community's own certificate is issued at once
    command(State.REPORTED, Step.NOTIFY_MISSING, State.AWAITING_REPORTER, _WINDOW, when=guards.papers_checked,
            emits=events.CaseProceeded),
    command(State.AWAITING_REPORTER, Step.COMPLETE_PAPERS, State.REPORTED, _WINDOW,
            when=guards.papers_checked),
    command(State.REPORTED, Step.ISSUE_CERTIFICATE, State.CLOSED, _WINDOW, when=guards.papers_checked,
            emits=events.CaseClosed),
    # 2 分类 classify, 并案 merge, 分件 split, 不予受理 refuse
    *(command(state, Step.MERGE, State.MERGED, _CLASSIFIERS, guard=_MERGE_GUARD, emits=events.CaseMerged)
      for state in UNRESOLVED),
    *(command(state, Step.SPLIT, state, _DISPATCHER, evidence=(guards.text_length,), emits=events.CaseSplit)
      for state in (State.REPORTED, State.CLASSIFIED)),
    command(State.REPORTED, Step.REFUSE, State.REFUSED, _DISPATCHER, emits=events.CaseRefused),
    command(State.REPORTED, Step.CLASSIFY, State.CLASSIFIED, _CLASSIFIERS, limit="4wh",
            guard=(guards.departments_known,), evidence=(guards.category_known,),
            emits=events.CaseClassified),
    # A danger does not wait for its reporter's answer, which can still come afterwards.
    command(State.AWAITING_REPORTER, Step.CLASSIFY, State.CLASSIFIED, _CLASSIFIERS, when=guards.in_danger,
            guard=(guards.departments_known,), evidence=(guards.category_known,),
            emits=events.CaseClassified),
    *(command(state, Step.ANSWER_QUESTION, state, _SPEAKERS, when=guards.question_open,
              evidence=(guards.text_or_evidence,), emits=events.CaseReporterAnswered)
      for state in (State.REPORTED, *UNRESOLVED[2:])),
    fact(State.CLASSIFIED, Step.ORDER_OFFERED, State.CLASSIFIED, _DISPATCH, limit=_REDIRECT_LIMIT),
    fact(State.CLASSIFIED, Step.ORDER_RETURNED, State.CLASSIFIED, _DISPATCH),
    fact(State.CLASSIFIED, Step.ORDER_RECALLED, State.CLASSIFIED, _DISPATCH),
    # 3 处置 handle
    fact(State.CLASSIFIED, Step.ORDER_SIGNED, State.IN_PROGRESS, _DISPATCH, emits=events.CaseStarted),
    fact(State.IN_PROGRESS, Step.ORDER_RETURNED, State.CLASSIFIED, _DISPATCH, emits=events.CaseStopped),
    fact(State.IN_PROGRESS, Step.ORDER_RECALLED, State.CLASSIFIED, _DISPATCH, emits=events.CaseStopped),
    fact(State.IN_PROGRESS, Step.ORDER_EXTENDED, State.IN_PROGRESS, _DISPATCH),
    fact(State.IN_PROGRESS, Step.ORDER_SUSPENDED, State.SUSPENDED, _DISPATCH, emits=events.CaseSuspended),
    fact(State.SUSPENDED, Step.ORDER_RESUMED, State.IN_PROGRESS, _DISPATCH, emits=events.CaseResumed),
    *(command(state, Step.ASK_BY_DEPARTMENT, state, frozenset({By.DEPARTMENT}),
              guard=(guards.reporter_to_ask,), evidence=(guards.text_length,),
              emits=events.CaseDepartmentAsked) for state in (State.IN_PROGRESS, State.SUSPENDED)),
    # 4 反馈 answer, 核查 check, 回访 return visit, 联席会议 conference
    command(State.REPORTED, Step.MEDIATE_AT_DOOR, State.ANSWERED, _GRID_WORKER | {By.CLERK},
            when=guards.agreed_at_once, emits=events.CaseAnswered),
    fact(State.IN_PROGRESS, Step.ORDER_COMPLETED, State.ANSWERED, _DISPATCH, emits=events.CaseAnswered),
    command(State.ANSWERED, Step.PASS_CHECK, State.CHECKED, VERIFIERS, when=guards.reporter_known,
            guard=_CHECK_GUARD, evidence=(guards.photo_if_visible,), limit=_CHECK_LIMIT,
            emits=events.CaseChecked),
    command(State.ANSWERED, Step.PASS_CHECK, State.CLOSED, VERIFIERS, when=guards.anonymous,
            guard=_CHECK_GUARD, evidence=(guards.photo_if_visible,), limit=_CHECK_LIMIT,
            emits=events.CaseClosed),
    command(State.ANSWERED, Step.FAIL_CHECK, State.CLASSIFIED, VERIFIERS, guard=_CHECK_GUARD,
            evidence=(guards.photo_if_on_site, guards.text_length), limit=_CHECK_LIMIT,
            emits=events.CaseReworked),
    command(State.CHECKED, Step.RECORD_ATTEMPT, State.CHECKED, _CALLERS,
            guard=(guards.not_in_future, guards.since_the_check)),
    command(State.CHECKED, Step.RECORD_DISSATISFIED, State.CLASSIFIED, _VISITORS, limit="3wd",
            when=guards.below_the_conference, evidence=(guards.text_length,), emits=events.CaseReopened),
    command(State.CHECKED, Step.RECORD_DISSATISFIED, State.AWAITING_CONFERENCE, _VISITORS, limit="3wd",
            when=guards.due_for_the_conference, evidence=(guards.text_length,), emits=events.CaseEscalated),
    fact(State.AWAITING_CONFERENCE, Step.RESOLUTION_ADOPTED, State.CLASSIFIED, _GOVERNANCE, limit="10wd",
         emits=events.CaseReopened),
    # 5 结案 close, 重新办理 reopen
    command(State.CHECKED, Step.RECORD_SATISFIED, State.CLOSED, _VISITORS, limit="3wd",
            evidence=(guards.valid_score,), emits=events.CaseClosed),
    command(State.CHECKED, Step.RECORD_UNREACHABLE, State.CLOSED, _CALLERS, limit="3wd",
            guard=(guards.enough_attempts,), emits=events.CaseClosed),
    fact(State.AWAITING_CONFERENCE, Step.RESOLUTION_DECLINED, State.CLOSED, _GOVERNANCE, limit="10wd",
         emits=events.CaseClosed),
    command(State.CLOSED, Step.REOPEN, State.CLASSIFIED, _REOPENERS, when=guards.below_the_conference,
            guard=(guards.closed_recently,), evidence=(guards.text_length,), emits=events.CaseReopened),
    command(State.CLOSED, Step.REOPEN, State.AWAITING_CONFERENCE, _REOPENERS,
            when=guards.due_for_the_conference, guard=(guards.closed_recently,),
            evidence=(guards.text_length,), emits=events.CaseEscalated),
    command(State.CLOSED, Step.CORRECT_RATING, State.CLOSED, _REPORTER, when=guards.rated,
            guard=(guards.by_a_resident,), evidence=(guards.valid_score,)),
    # 补充佐证 evidence that follows: a video takes longer to arrive than the step that it belongs to
    *(command(state, Step.ADD_EVIDENCE, state, _TAKING_PART, guard=(guards.within_file_limit,),
              evidence=(guards.new_file,)) for state in (*_ON_THE_WAY, State.CLOSED)),
    # 补充说明 add words, 删除照片 remove a wrong file
    *(command(state, Step.ADD_TEXT, state, _SPEAKERS,
              guard=(guards.within_addition_limit, guards.within_file_limit), evidence=(guards.text_length,),
              emits=events.CaseTextAdded) for state in _AMENDABLE),
    *(command(state, Step.REMOVE_EVIDENCE, state, _REPORTER | _DISPATCHER, when=guards.has_report_files,
              evidence=(guards.report_file_named, guards.reason_if_staff))
      for state in (*_AMENDABLE, State.CANCELLED)),
    # 更正答复 say what is wrong in a result, and replace a wrong file
    *(command(state, Step.CORRECT_RESULT, state, frozenset({By.DEPARTMENT}),
              guard=(guards.within_file_limit,), evidence=(guards.text_length,))
      for state in (State.ANSWERED, State.CHECKED)),
    # 更正类别 correct the category; dispatch then corrects the order or replaces it
    *(command(state, Step.CORRECT_CATEGORY, state, _CLASSIFIERS,
              guard=(guards.departments_known, guards.classification_changed),
              evidence=(guards.category_known, guards.reason_unless_by_rule),
              emits=events.CaseCategoryCorrected) for state in _CLASSIFIED),
    fact(State.CLASSIFIED, Step.ORDER_CORRECTED, State.CLASSIFIED, _DISPATCH),
    fact(State.IN_PROGRESS, Step.ORDER_CORRECTED, State.IN_PROGRESS, _DISPATCH),
    # 撤销并案 undo a merge, 恢复受理 undo a refusal, a lapse or a withdrawal
    command(State.MERGED, Step.UNMERGE, State.REPORTED, _SPEAKERS, evidence=(guards.text_length,),
            emits=events.CaseRestored),
    command(State.REFUSED, Step.RESTORE, State.REPORTED, _DISPATCHER, evidence=(guards.text_length,),
            emits=events.CaseRestored),
    command(State.CANCELLED, Step.RESTORE, State.REPORTED, _SPEAKERS, guard=(guards.withdrawal_respected,),
            evidence=(guards.text_length,), emits=events.CaseRestored),
    # 附议 support
    *(command(state, Step.SUPPORT, state, _NEIGHBOURS, guard=(guards.public_matter,),
              emits=events.CaseSupported) for state in _CLASSIFIED),
    # 更正地点 correct the place
    *(command(state, Step.CORRECT_PLACE, state, _AT_THE_PLACE, guard=(guards.new_grid_known,),
              evidence=(guards.place_changed, guards.text_length), emits=events.CasePlaceCorrected)
      for state in _ON_THE_WAY),
    # 确认危险 confirm a danger, 排除危险 dismiss it
    *(command(state, Step.CONFIRM_DANGER, state, _DISPATCHER, when=guards.danger_unconfirmed,
              emits=events.CaseDangerConfirmed) for state in UNRESOLVED),
    *(timer(state, Step.CONFIRM_DANGER, state, _SYSTEM, when=guards.danger_unanswered,
            emits=events.CaseDangerConfirmed) for state in UNRESOLVED),
    *(command(state, Step.DISMISS_DANGER, state, _DISPATCHER, when=guards.in_danger,
              emits=events.CaseDangerDismissed) for state in UNRESOLVED),
    # 6 归档 archive
    command(State.CLOSED, Step.ARCHIVE, State.ARCHIVED, frozenset({By.ARCHIVIST}),
            when=guards.ready_to_archive, evidence=(guards.timeline_complete,), emits=events.CaseArchived),
    timer(State.CLOSED, Step.ARCHIVE, State.ARCHIVED, _SYSTEM, when=guards.reopening_period_over,
          evidence=(guards.timeline_complete,), emits=events.CaseArchived),
)
# fmt: on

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

CASE = LifeCycle(TABLE)
transition, roles_of = CASE.transition, CASE.roles_of
