"""The life cycle of a work order as a table: each transition, its roles and its guards. Pure."""

from enum import StrEnum
from functools import partial

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.dispatch import events
from contracts.states import OrderState
from services.dispatch.work_order import guards
from services.dispatch.work_order.guards import GuardInput

# Defined in the contracts, since the gateway compares states too.
State = OrderState


class Step(StrEnum):
    """A command, event or timer action that applies to a work order."""

    CASE_CLASSIFIED = "case.classified"  # 派遣
    CASE_REWORKED = "case.reworked"  # 返工
    CASE_REOPENED = "case.reopened"  # 重新办理
    CASE_MERGED = "case.merged"  # 并案
    CASE_CORRECTED = "case.category_corrected"  # 更正类别
    HANDLING_CHANGED = "case.handling_changed"  # 更改办理方式
    SIGN = "sign"  # 签收
    OFFER_AGAIN = "offer_again"  # 催签
    RETURN = "return"  # 退回
    REDIRECT = "redirect"  # 改派
    RECALL = "recall"  # 收回
    ASK_EXTENSION = "ask_extension"  # 申请延期
    GRANT_EXTENSION = "grant_extension"  # 准予延期
    DENY_EXTENSION = "deny_extension"  # 不予延期
    ASK_SUSPENSION = "ask_suspension"  # 申请挂起
    GRANT_SUSPENSION = "grant_suspension"  # 准予挂起
    DENY_SUSPENSION = "deny_suspension"  # 不予挂起
    RESUME = "resume"  # 恢复
    COMPLETE_PART = "complete_part"  # 协办办结
    EXCUSE_PART = "excuse_part"  # 协办免办
    COMPLETE = "complete"  # 办结反馈
    ANSWER_FOR_UNIT = "answer_for_unit"  # 代录答复
    PASS_DOWN = "pass_down"  # 转派  # noqa: S105
    SUBMIT_DRAFT = "submit_draft"  # 提交审核
    APPROVE_DRAFT = "approve_draft"  # 审核通过
    SEND_DRAFT_BACK = "send_draft_back"  # 退回重办


class By(StrEnum):
    """The role in which a step of a work order is taken."""

    INTAKE = "intake"  # 受理服务
    DEPARTMENT = "department"  # 区直部门
    DISPATCHER = "dispatcher"  # 区指导中心调度员
    INSPECTOR = "inspector"  # 督查员
    SYSTEM = "system"  # 系统


Row = lifecycle.Row[State, Step, By, GuardInput]
_department = partial(Row, Trigger.COMMAND, roles=frozenset({By.DEPARTMENT}))
_dispatcher = partial(Row, Trigger.COMMAND, roles=frozenset({By.DISPATCHER}))
_fact = partial(Row, Trigger.FACT, roles=frozenset({By.INTAKE}))  # an event of intake
_timer = partial(Row, Trigger.TIMER, roles=frozenset({By.SYSTEM}), when=guards.is_timer_due)

# fmt: off
TABLE: tuple[Row, ...] = (
    # One order for a case and cycle: its id is made of both, so a second one finds the first.
    _fact(None, Step.CASE_CLASSIFIED, State.OFFERED, emits=events.WorkOrderOffered),
    _fact(None, Step.CASE_REWORKED, State.OFFERED, emits=events.WorkOrderOffered),
    _fact(None, Step.CASE_REOPENED, State.OFFERED, emits=events.WorkOrderOffered),
    # 签收 signing
    _department(State.OFFERED, Step.SIGN, State.SIGNED, guard=(guards.require_lead,),
                limit="30min urgent; else 4wh", emits=events.WorkOrderSigned),
    _timer(State.OFFERED, Step.OFFER_AGAIN, State.OFFERED,
           limit="30min urgent; else 4wh", emits=events.WorkOrderOfferedAgain),
    # 退回 returning, 收回 recalling, 改派 redirecting to another department, which gets a new order
    _department(State.OFFERED, Step.RETURN, State.RETURNED,
                guard=(guards.require_lead, guards.require_not_designated, guards.require_first_return),
                evidence=(guards.require_statement, guards.require_known_department),
                limit="1h urgent; else 1wd", emits=events.WorkOrderReturned),
    _department(State.SIGNED, Step.RETURN, State.RETURNED,
                guard=(guards.require_lead, guards.require_not_designated, guards.require_first_return),
                evidence=(guards.require_statement, guards.require_known_department),
                emits=events.WorkOrderReturned),
    _dispatcher(State.RETURNED, Step.REDIRECT, State.OFFERED,
                guard=(guards.require_not_merged, guards.require_latest_order,
                       guards.require_known_department), evidence=(guards.check_optional_reason,),
                emits=events.WorkOrderOffered),
    _dispatcher(State.RECALLED, Step.REDIRECT, State.OFFERED,
                guard=(guards.require_not_merged, guards.require_latest_order,
                       guards.require_known_department), evidence=(guards.check_optional_reason,),
                emits=events.WorkOrderOffered),
    _dispatcher(State.OFFERED, Step.RECALL, State.RECALLED, evidence=(guards.require_reason,),
                emits=events.WorkOrderRecalled),
    _dispatcher(State.SIGNED, Step.RECALL, State.RECALLED, evidence=(guards.require_reason,),
                emits=events.WorkOrderRecalled),
    _fact(State.OFFERED, Step.CASE_MERGED, State.RECALLED, emits=events.WorkOrderRecalled),
    _fact(State.SIGNED, Step.CASE_MERGED, State.RECALLED, emits=events.WorkOrderRecalled),
    _fact(State.SUSPENDED, Step.CASE_MERGED, State.RECALLED, emits=events.WorkOrderRecalled),
    _fact(State.RETURNED, Step.CASE_MERGED, State.RECALLED, emits=events.WorkOrderRecalled),
    # 更正类别 another category with its limit; for other departments the order is recalled and redirected
    _fact(State.OFFERED, Step.CASE_CORRECTED, State.OFFERED, emits=events.WorkOrderCorrected),
    _fact(State.SIGNED, Step.CASE_CORRECTED, State.SIGNED, emits=events.WorkOrderCorrected),
    _fact(State.OFFERED, Step.HANDLING_CHANGED, State.OFFERED),
    _fact(State.SIGNED, Step.HANDLING_CHANGED, State.SIGNED),
    _fact(State.SUSPENDED, Step.HANDLING_CHANGED, State.SUSPENDED),
    # 延期 extending
    _department(State.SIGNED, Step.ASK_EXTENSION, State.SIGNED,
                guard=(guards.require_lead, guards.require_not_urgent, guards.require_first_extension,
                       guards.require_no_open_request, guards.require_time_left, guards.check_extension_days),
                evidence=(guards.require_statement,), emits=events.WorkOrderExtensionAsked),
    _dispatcher(State.SIGNED, Step.GRANT_EXTENSION, State.SIGNED, guard=(guards.require_extension_request,),
                emits=events.WorkOrderExtended),
    _dispatcher(State.SIGNED, Step.DENY_EXTENSION, State.SIGNED, guard=(guards.require_extension_request,),
                evidence=(guards.require_reason,), emits=events.WorkOrderExtensionDenied),
    # 挂起 suspending
    _department(State.SIGNED, Step.ASK_SUSPENSION, State.SIGNED,
                guard=(guards.require_lead, guards.require_no_open_request),
                evidence=(guards.check_review_date, guards.check_optional_statement),
                emits=events.WorkOrderSuspensionAsked),
    _dispatcher(State.SIGNED, Step.GRANT_SUSPENSION, State.SUSPENDED,
                guard=(guards.require_suspension_request, guards.check_review_date),
                emits=events.WorkOrderSuspended),
    _dispatcher(State.SIGNED, Step.DENY_SUSPENSION, State.SIGNED, guard=(guards.require_suspension_request,),
                evidence=(guards.require_reason,), emits=events.WorkOrderSuspensionDenied),
    _dispatcher(State.SUSPENDED, Step.RESUME, State.SIGNED, emits=events.WorkOrderResumed),
    _timer(State.SUSPENDED, Step.RESUME, State.SIGNED, emits=events.WorkOrderResumed),
    # 办结 completing, the co-handlers first
    _department(State.SIGNED, Step.COMPLETE_PART, State.SIGNED,
                guard=(guards.require_co_handler, guards.require_open_part),
                evidence=(guards.require_result, guards.require_enough_evidence),
                limit="deadline row of that party", emits=events.WorkOrderPartCompleted),
    _dispatcher(State.SIGNED, Step.EXCUSE_PART, State.SIGNED, guard=(guards.require_open_part,),
                evidence=(guards.require_reason,), emits=events.WorkOrderPartExcused),
    _department(State.SIGNED, Step.COMPLETE, State.COMPLETED,
                guard=(guards.require_lead, guards.require_no_open_part),
                evidence=(guards.require_result, guards.require_enough_evidence),
                limit="due in the deadline ledger", emits=events.WorkOrderCompleted),
    # 转派 by a street, which signs first if it has not
    *(_department(state, Step.PASS_DOWN, state, guard=(guards.require_lead, guards.require_street),
                  evidence=(guards.require_passable,), emits=events.WorkOrderPassedDown)
      for state in (State.OFFERED, State.SIGNED, State.SUSPENDED)),
    # 审核 of an answer inside its unit; completing follows the approval
    _department(State.SIGNED, Step.SUBMIT_DRAFT, State.SIGNED, guard=(guards.require_approval_needed,),
                evidence=(guards.require_result, guards.require_enough_evidence),
                emits=events.WorkOrderDrafted),
    _department(State.SIGNED, Step.APPROVE_DRAFT, State.SIGNED,
                guard=(guards.require_waiting_draft, guards.require_approver)),
    _department(State.SIGNED, Step.SEND_DRAFT_BACK, State.SIGNED,
                guard=(guards.require_waiting_draft, guards.require_approver),
                evidence=(guards.require_reason,), emits=events.WorkOrderDraftSentBack),
    # 代录答复 for a lead that cannot answer itself; signing and completing follow in its name
    *(_dispatcher(state, Step.ANSWER_FOR_UNIT, state,
                  guard=(guards.require_unattended_lead, guards.require_second_person,
                         guards.require_no_open_part),
                  evidence=(guards.require_enough_evidence,)) for state in (State.OFFERED, State.SIGNED)),
)
# fmt: on

ORDER = LifeCycle(TABLE)
transition, roles_of = ORDER.transition, ORDER.roles_of
