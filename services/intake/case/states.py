"""The states of a case, its steps, and the roles that take them. `lifecycle.py` connects them. Pure."""

from enum import StrEnum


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
    SUPPLY_PAPERS = "supply_papers"  # 补交材料
    COMPLETE_PAPERS = "complete_papers"  # 材料补齐
    ISSUE_CERTIFICATE = "issue_certificate"  # 出具证明
    VOID_CERTIFICATE = "void_certificate"  # 作废证明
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
    MARK_CONFIDENTIAL = "mark_confidential"  # 设为保密
    LIFT_CONFIDENTIALITY = "lift_confidentiality"  # 取消保密
    RELEASE = "release"  # 交经办人查看
    REDACT = "redact"  # 写转办稿
    NAME_ACCUSED = "name_accused"  # 设定回避
    WITHDRAW_SUPPORT = "withdraw_support"  # 撤回附议
    URGE = "urge"  # 催办
    RELEASE_PICTURE = "release_picture"  # 公开照片
    WITHDRAW_PICTURE = "withdraw_picture"  # 撤下公开照片
    ASK_OUTCOME = "ask_outcome"  # 询问是否解决
    CONFIRM_OUTCOME = "confirm_outcome"  # 确认已解决
    TAKE_OVER_LIMIT = "take_over_limit"  # 转入并案时限
    KEEP_MISS = "keep_miss"  # 计入超期
    OPEN_MEDIATION = "open_mediation"  # 受理调解
    RECORD_MEDIATION_MEETING = "record_mediation_meeting"  # 调解记录
    STATE_DANGER = "state_danger"  # 答复有无危险
    ESCALATE_DANGER = "escalate_danger"  # 上报值班领导
    ACCEPT_PETITION = "accept_petition"  # 受理信访
    NOTE_PETITION = "note_petition"  # 登记信访情况
    NAME_PETITION_LEADER = "name_petition_leader"  # 领导包案
    LINK_PETITION = "link_petition"  # 关联纠纷
    REQUEST_PETITION_REVIEW = "request_petition_review"  # 请求复查
    RULE_ON_RESULT_TIME = "rule_on_result_time"  # 认定办结时间
    CONCLUDE = "conclude"  # 作出结论
    MOVE = "move"  # 随区划调整
    REMIND = "remind"  # 催办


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
