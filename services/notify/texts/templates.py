"""All texts that notify sends, Chinese first. Pure.

The only placeholders are `{number}` (of the case) and `{category}` (its name): messages never contain
personal data.
"""

from enum import StrEnum
from typing import NamedTuple


class Template(StrEnum):
    """The key of a text about a case or order; clients may map it to their own texts."""

    REPORTED = "case.reported"
    TO_REDACT = "case.to_redact"
    TO_CLASSIFY = "case.to_classify"
    REPORTED_DANGER = "case.reported_danger"
    DANGER = "case.danger"
    NO_DANGER = "case.no_danger"
    DANGER_ORDER = "order.danger"
    CLASSIFIED = "case.classified"
    STARTED = "case.started"
    STOPPED = "case.stopped"
    SUSPENDED = "case.suspended"
    RESUMED = "case.resumed"
    ANSWERED = "case.answered"
    TO_CHECK = "case.to_check"
    CHECKED = "case.checked"
    TO_VISIT = "case.to_visit"
    REOPENED = "case.reopened"
    REOPENED_IN_GRID = "case.reopened_in_grid"
    MOVED_TO_GRID = "case.moved_to_grid"
    ESCALATED = "case.escalated"
    TO_CONFERENCE = "case.to_conference"
    CLOSED = "case.closed"
    CLOSED_IN_GRID = "case.closed_in_grid"
    TO_ARCHIVE = "case.to_archive"
    ARCHIVED = "case.archived"
    ORDER_OFFERED = "order.offered"
    PART_OFFERED = "order.part_offered"
    ORDER_RETURNED = "order.returned"
    ORDER_RECALLED = "order.recalled"
    ASKED = "case.asked"
    REPORTER_ANSWERED = "case.reporter_answered"
    WITHDRAWN = "case.withdrawn"
    NOT_ANSWERED = "case.not_answered"
    HANDED_OVER = "case.handed_over"
    MERGED = "case.merged"
    SUPPORTED_MERGED = "case.supported_merged"
    REFUSED = "case.refused"
    DUE_SOON = "case.due_soon"
    OVERDUE = "case.overdue"
    OVERDUE_ELSEWHERE = "case.overdue_elsewhere"
    SETTLED = "case.settled"
    REWORKED = "case.reworked"
    SUPPORTED_REOPENED = "case.supported_reopened"
    SUPPORTED_ANSWERED = "case.supported_answered"
    SUPPORTED_ENDED = "case.supported_ended"
    SUPPORTED_CLOSED = "case.supported_closed"
    ORDER_OFFERED_AGAIN = "order.offered_again"
    ORDER_NOT_SIGNED = "order.not_signed"
    EXTENSION_ASKED = "order.extension_asked"
    ORDER_EXTENDED = "order.extended"
    EXTENDED = "case.extended"
    EXTENSION_DENIED = "order.extension_denied"
    SUSPENSION_ASKED = "order.suspension_asked"
    ORDER_SUSPENDED = "order.suspended"
    SUSPENSION_DENIED = "order.suspension_denied"
    ORDER_RESUMED = "order.resumed"
    PART_COMPLETED = "order.part_completed"
    PART_EXCUSED = "order.part_excused"
    ORDER_DUE_SOON = "order.due_soon"
    ORDER_OVERDUE = "order.overdue"
    ORDER_OVERDUE_ELSEWHERE = "order.overdue_elsewhere"


class Text(NamedTuple):
    """A text in both languages."""

    zh: str
    en: str


UNCLASSIFIED = Text("待分类", "not yet classified")

CATALOGUE: dict[Template, Text] = {
    Template.REPORTED: Text(
        "您反映的问题已收到，编号 {number}。", "We have received your report. Its number is {number}."
    ),
    Template.TO_REDACT: Text(
        "案件 {number} 是保密件，请写转办稿。",
        "Case {number} is confidential; please write the version for its department.",
    ),
    Template.TO_CLASSIFY: Text(
        "新上报的案件 {number} 没有类别，请分类。", "New case {number} has no category; please classify it."
    ),
    Template.REPORTED_DANGER: Text(
        "已收到您的上报 {number}。如有生命危险，请立即拨打119、120或110，不要等待答复。",
        "We have your report {number}. If a life is in danger, call 119, 120 or 110 now; do not wait for us.",
    ),
    Template.NO_DANGER: Text(
        "案件 {number} 已排除生命危险。",
        "No life is in danger in case {number} after all.",
    ),
    Template.DANGER: Text(
        "紧急：案件 {number} 可能危及生命，请立即查看。",
        "Urgent: a life may be in danger in case {number}. Please look at it now.",
    ),
    Template.DANGER_ORDER: Text(
        "紧急：贵部门主办的案件 {number} 可能危及生命，请立即处置。",
        "Urgent: your department leads on case {number}, in which a life may be in danger.",
    ),
    Template.CLASSIFIED: Text(
        "您反映的问题 {number} 已受理，类别：{category}。",
        "We have accepted your case {number}. Category: {category}.",
    ),
    Template.STARTED: Text(
        "您反映的问题 {number} 已由责任部门签收，正在办理。",
        "A department is now working on your case {number}.",
    ),
    Template.STOPPED: Text(
        "您反映的问题 {number} 正在重新安排承办部门。", "Your case {number} is being reassigned."
    ),
    Template.SUSPENDED: Text(
        "您反映的问题 {number} 暂停办理，到期会复查。",
        "Work on your case {number} is on hold; we will review it.",
    ),
    Template.RESUMED: Text("您反映的问题 {number} 已恢复办理。", "Work on your case {number} has resumed."),
    Template.ANSWERED: Text(
        "责任部门已处理您反映的问题 {number}，网格员会核查结果。",
        "The department has dealt with your case {number}; a grid worker will check the result.",
    ),
    Template.TO_CHECK: Text(
        "案件 {number}（{category}）已处置，请到现场核查。",
        "Case {number} ({category}) has been dealt with; please check the result on site.",
    ),
    Template.CHECKED: Text(
        "您反映的问题 {number} 已通过核查。请您评价，社区也会回访。",
        "The work on your case {number} passed its check. "
        "Please rate it; the community will also contact you.",
    ),
    Template.TO_VISIT: Text(
        "案件 {number}（{category}）已通过核查，请回访上报人。",
        "Case {number} ({category}) passed its check; please contact the reporter.",
    ),
    Template.REOPENED: Text("您反映的问题 {number} 将重新办理。", "Your case {number} has been reopened."),
    Template.REOPENED_IN_GRID: Text(
        "本网格案件 {number}（{category}）将重新办理。",
        "Case {number} ({category}) in your grid has been reopened.",
    ),
    Template.ESCALATED: Text(
        "您反映的问题 {number} 已提交联席会议研究，有结果会通知您。",
        "Your case {number} has gone to the joint conference. We will tell you the outcome.",
    ),
    Template.TO_CONFERENCE: Text(
        "案件 {number}（{category}）的上报人三次不满意，已提交联席会议，请安排研究。",
        "The reporter of case {number} ({category}) was dissatisfied three times. "
        "It has gone to the joint conference; please put it on the agenda.",
    ),
    Template.CLOSED: Text(
        "您反映的问题 {number} 已结案。如果问题又出现，请尽快告诉我们。",
        "Your case {number} is closed. If the problem returns, please tell us soon.",
    ),
    Template.MOVED_TO_GRID: Text(
        "案件 {number} 更正地点后，归您的网格。",
        "The place of case {number} was corrected: it is in your grid now.",
    ),
    Template.CLOSED_IN_GRID: Text(
        "本网格案件 {number}（{category}）已结案。", "Case {number} ({category}) in your grid is closed."
    ),
    Template.TO_ARCHIVE: Text(
        "案件 {number}（{category}）已结案，请归档。",
        "Case {number} ({category}) is closed; please archive it.",
    ),
    Template.ARCHIVED: Text("您反映的问题 {number} 已归档。", "Your case {number} has been archived."),
    Template.ORDER_OFFERED: Text(
        "新工单：案件 {number}（{category}）由贵部门主办，请按时签收。",
        "New order: your department leads on case {number} ({category}); please sign for it on time.",
    ),
    Template.PART_OFFERED: Text(
        "新工单：案件 {number}（{category}）由贵部门协办，请按时办结。",
        "New order: please complete your part of case {number} ({category}) on time.",
    ),
    Template.ORDER_RETURNED: Text(
        "案件 {number}（{category}）的工单被退回，请改派。",
        "The order for case {number} ({category}) was returned; please redirect it.",
    ),
    Template.ORDER_RECALLED: Text(
        "案件 {number}（{category}）的工单已收回，请停止办理。",
        "The order for case {number} ({category}) was recalled; please stop work.",
    ),
    Template.ASKED: Text(
        "您反映的问题 {number} 需要补充情况，请在2个工作日内答复，否则本次办理将结束。",
        "We need more details about your case {number}. "
        "Reply within 2 working days, or it will be cancelled.",
    ),
    Template.HANDED_OVER: Text(
        "案件 {number} 已交接给您，请看内部备注。",
        "Case {number} was handed over to you. Please read its internal notes.",
    ),
    Template.REPORTER_ANSWERED: Text(
        "案件 {number} 的上报人已补充情况，请继续分类。",
        "The reporter has added details to case {number}; please classify it.",
    ),
    Template.WITHDRAWN: Text(
        "您反映的问题 {number} 已按您的要求撤回。", "Your case {number} was withdrawn, as you asked."
    ),
    Template.NOT_ANSWERED: Text(
        "没有收到您的补充情况，{number} 的办理已结束。您可以随时重新上报。",
        "We did not get your reply, so case {number} was cancelled. You can report it again.",
    ),
    Template.MERGED: Text(
        "您反映的问题 {number} 与另一案件是同一件事，已并案办理。请查看主案进展。",
        "Your case {number} was merged with another about the same problem. "
        "Follow the main case for progress.",
    ),
    Template.SUPPORTED_MERGED: Text(
        "您附议的案件 {number} 已与另一案件并案办理。请查看主案进展。",
        "Case {number}, which you support, was merged with another. Follow the main case for progress.",
    ),
    Template.REFUSED: Text(
        "本区不能受理您反映的问题 {number}。原因和应联系的单位，请见案件详情。",
        "We cannot take your case {number}. Open it to see why and whom to contact.",
    ),
    Template.DUE_SOON: Text(
        "案件 {number}（{category}）在等您处理，即将到期，请尽快处理。",
        "Case {number} ({category}) is waiting for you and is due soon.",
    ),
    Template.OVERDUE: Text(
        "案件 {number}（{category}）在等您处理，已经逾期，请立即处理。",
        "Case {number} ({category}) is waiting for you and is overdue; please deal with it now.",
    ),
    Template.OVERDUE_ELSEWHERE: Text(
        "案件 {number}（{category}）的当前环节已逾期，请督办。",
        "The current step of case {number} ({category}) is overdue; please follow it up.",
    ),
    Template.SETTLED: Text(
        "您当场解决的问题 {number}（{category}）已登记结案。",
        "Case {number} ({category}), which you settled on the spot, is recorded and closed.",
    ),
    Template.REWORKED: Text(
        "经核查，您反映的问题 {number} 还没有办好，已要求部门重新处理。",
        "Our check found that case {number} is not fixed yet. The department must redo the work.",
    ),
    Template.SUPPORTED_REOPENED: Text(
        "您附议的案件 {number} 将重新办理。", "Case {number}, which you support, has been reopened."
    ),
    Template.SUPPORTED_ANSWERED: Text(
        "您附议的案件 {number} 已处理，正在核查。", "Case {number}, which you support, is being checked."
    ),
    Template.SUPPORTED_ENDED: Text(
        "您附议的案件 {number} 已终止。问题还在，请上报。",
        "Case {number} has ended. Report it if it goes on.",
    ),
    Template.SUPPORTED_CLOSED: Text(
        "您附议的案件 {number} 已结案。", "Case {number}, which you support, is closed."
    ),
    Template.ORDER_OFFERED_AGAIN: Text(
        "催签：案件 {number}（{category}）的工单超时未签收，请立即签收。",
        "Reminder: the order for case {number} ({category}) was not signed in time; please sign for it now.",
    ),
    Template.ORDER_NOT_SIGNED: Text(
        "案件 {number}（{category}）的工单超时未签收，请联系部门。",
        "The order for case {number} ({category}) was not signed in time; please contact the department.",
    ),
    Template.EXTENSION_ASKED: Text(
        "案件 {number}（{category}）的主办部门申请延期，请审批。",
        "The lead department asks for more time for case {number} ({category}); please decide.",
    ),
    Template.ORDER_EXTENDED: Text(
        "案件 {number}（{category}）准予延期，请按新时限办结。",
        "Case {number} ({category}) has been extended; please complete it by the new due time.",
    ),
    Template.EXTENDED: Text(
        "您反映的问题 {number} 还需要一些时间，新的期限请见案件详情。",
        "Your case {number} needs more time. Open it to see the new due date.",
    ),
    Template.EXTENSION_DENIED: Text(
        "案件 {number}（{category}）不予延期，请按原时限办结。",
        "No extension for case {number} ({category}); the original due time stands.",
    ),
    Template.SUSPENSION_ASKED: Text(
        "案件 {number}（{category}）的主办部门申请挂起，请审批。",
        "The lead department asks to suspend case {number} ({category}); please decide.",
    ),
    Template.ORDER_SUSPENDED: Text(
        "案件 {number}（{category}）准予挂起，计时停止，到期会复查。",
        "Case {number} ({category}) is suspended and its clock has stopped; it will be reviewed.",
    ),
    Template.SUSPENSION_DENIED: Text(
        "案件 {number}（{category}）不予挂起，请按时办结。",
        "No suspension for case {number} ({category}); please complete it on time.",
    ),
    Template.ORDER_RESUMED: Text(
        "案件 {number}（{category}）的工单已恢复计时，请继续办理。",
        "The clock of case {number} ({category}) is running again; please resume work.",
    ),
    Template.PART_COMPLETED: Text(
        "案件 {number}（{category}）的一个协办部门已办结其事项。",
        "A co-handler has completed its part of case {number} ({category}).",
    ),
    Template.PART_EXCUSED: Text(
        "案件 {number}（{category}）的协办事项已免办，贵部门无须再办。",
        "Your department no longer has to do its part of case {number} ({category}).",
    ),
    Template.ORDER_DUE_SOON: Text(
        "黄牌：案件 {number}（{category}）的工单即将到期，请尽快办结。",
        "Yellow card: the order for case {number} ({category}) is due soon.",
    ),
    Template.ORDER_OVERDUE: Text(
        "红牌：案件 {number}（{category}）的工单已逾期，请立即办结。",
        "Red card: the order for case {number} ({category}) is overdue; please complete it now.",
    ),
    Template.ORDER_OVERDUE_ELSEWHERE: Text(
        "红牌：案件 {number}（{category}）的工单已逾期，请督办。",
        "Red card: the order for case {number} ({category}) is overdue; please follow it up.",
    ),
}


def render(template: Template, *, number: str, category: Text) -> Text:
    """Return a message's text in both languages."""
    text = CATALOGUE[template]
    return Text(
        text.zh.format(number=number, category=category.zh),
        text.en.format(number=number, category=category.en),
    )
