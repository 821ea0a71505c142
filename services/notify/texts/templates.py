"""All texts that notify sends, Chinese first. Pure.

The only placeholder is `{subject}`, which names the case without anything that somebody has written.
"""

from enum import StrEnum

from contracts.text import Text


class Template(StrEnum):
    """The key of a text about a case or order; clients may map it to their own texts."""

    REPORTED = "case.reported"
    TO_REDACT = "case.to_redact"
    TO_RELEASE = "case.to_release"
    COMPLAINT = "case.complaint"
    TO_HEAR = "case.to_hear"
    TO_HEAR_NOW = "case.to_hear_now"
    TO_CLASSIFY = "case.to_classify"
    REPORTED_DANGER = "case.reported_danger"
    DANGER = "case.danger"
    DANGER_ESCALATED = "case.danger_escalated"
    STILL_UNHEARD = "case.still_unheard"
    RESCUE_CALLED_OFF = "order.called_off"
    NO_DANGER = "case.no_danger"
    DANGER_ORDER = "order.danger"
    CLASSIFIED = "case.classified"
    STARTED = "case.started"
    STOPPED = "case.stopped"
    SUSPENDED = "case.suspended"
    RESUMED = "case.resumed"
    ANSWERED = "case.answered"
    TO_CHECK = "case.to_check"
    ANSWERED_IN_WRITING = "case.answered_in_writing"
    CHECKED = "case.checked"
    OUTCOME_ASKED = "case.outcome_asked"
    TO_VISIT = "case.to_visit"
    REOPENED = "case.reopened"
    REOPENED_IN_GRID = "case.reopened_in_grid"
    MOVED_TO_GRID = "case.moved_to_grid"
    MOVED_WITH_BUILDING = "case.moved_with_building"
    MOVED_WITH_APPLICANT = "case.moved_with_applicant"
    PERSON_DIED = "case.person_died"
    PERSON_LEFT = "case.person_left"
    PERSON_RETURNED = "case.person_returned"
    ALARM_ANSWERED = "case.alarm_answered"
    ALARM_STANDS = "case.alarm_stands"
    MEDIATOR_LEFT = "case.mediator_left"
    SUPERVISOR_LEFT = "case.supervisor_left"
    ORDER_RELEASED = "order.released"
    ORDER_PASSED_DOWN = "order.passed_down"
    ORDER_TAKEN_BACK = "order.taken_back"
    DRAFT_WAITING = "order.draft_waiting"
    DRAFT_SENT_BACK = "order.draft_sent_back"
    ESCALATED = "case.escalated"
    TO_CONFERENCE = "case.to_conference"
    CLOSED = "case.closed"
    CLOSED_IN_GRID = "case.closed_in_grid"
    TO_ARCHIVE = "case.to_archive"
    ARCHIVED = "case.archived"
    ORDER_OFFERED = "order.offered"
    PART_OFFERED = "order.part_offered"
    ORDER_RETURNED = "order.returned"
    ORDER_REDIRECTED = "order.redirected"
    ORDER_RECALLED = "order.recalled"
    ASKED = "case.asked"
    REPORTER_ANSWERED = "case.reporter_answered"
    ASKED_BY_DEPARTMENT = "case.asked_by_department"
    NOTICE_DUE = "case.notice_due"
    CITY_DUE_SOON = "case.city_due_soon"
    CITY_OVERDUE = "case.city_overdue"
    PROCEEDED = "case.proceeded"
    PAPERS_MISSING = "case.papers_missing"
    PAPERS_TO_CHECK = "case.papers_to_check"
    QUESTION_TO_RELAY = "case.question_to_relay"
    ANSWER_TO_RELAY = "case.answer_to_relay"
    QUESTION_ANSWERED = "order.question_answered"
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
    ORDER_CORRECTED = "order.corrected"
    HANDLING_CHANGED = "order.handling_changed"
    CATEGORY_CORRECTED = "case.category_corrected"
    RESTORED = "case.restored"
    BACK_IN_TRIAGE = "case.back_in_triage"
    TEXT_ADDED = "case.text_added"
    ORDER_TEXT_ADDED = "order.text_added"
    URGED = "case.urged"
    URGED_BY_INSPECTOR = "case.urged_by_inspector"
    ORDER_URGED_BY_INSPECTOR = "order.urged_by_inspector"
    ORDER_URGED = "order.urged"
    ORDER_URGED_BY_CENTRE = "order.urged_by_centre"
    ORDER_SUPERVISED = "order.supervised"
    SUPERVISION_DUE_SOON = "order.supervision_due_soon"
    SUPERVISION_OVERDUE = "order.supervision_overdue"
    SUPERVISED_CASE_OVERDUE = "case.supervision_overdue"
    CENTRE_SUPERVISED = "case.centre_supervised"
    CENTRE_PROGRESS = "case.centre_progress"
    CENTRE_SUPERVISION_DUE_SOON = "case.centre_supervision_due_soon"
    CENTRE_SUPERVISION_OVERDUE = "case.centre_supervision_overdue"
    SUPERVISED_CASE_MERGED = "case.supervised_merged"
    SUPERVISED_CASE_DROPPED = "case.supervised_dropped"
    SUPERVISED_CASE_CLOSED = "case.supervised_closed"
    ORDER_ASSIGNED = "order.assigned"
    PROGRESS_REPORTED = "case.progress_reported"
    ORDER_DUE_SOON = "order.due_soon"
    ORDER_OVERDUE = "order.overdue"
    ORDER_OVERDUE_ELSEWHERE = "order.overdue_elsewhere"


CATALOGUE: dict[Template, Text] = {
    Template.REPORTED: Text("We have received your report {subject}.", "您反映的问题{subject}已收到。"),
    Template.COMPLAINT: Text(
        "Case {subject} is a complaint about staff; you will verify its result.",
        "收到一件对工作人员的投诉{subject}，办结后由您核实。",
    ),
    Template.TO_HEAR: Text(
        "Case {subject} has a recording, which may tell of a danger; please listen to it soon.",
        "案件{subject}是语音上报，可能有险情，请尽快收听。",
    ),
    Template.TO_HEAR_NOW: Text(
        "Case {subject} is only a recording, so a danger cannot be ruled out; please listen to it now.",
        "案件{subject}只有语音，无法判断有无险情，请立即收听。",
    ),
    Template.TO_REDACT: Text(
        "Case {subject} is confidential; please write the version for its department.",
        "案件{subject}是保密件，请写转办稿。",
    ),
    Template.TO_RELEASE: Text(
        "Words added to case {subject} mention local staff; please read them before anybody else does.",
        "案件{subject}的补充内容提到社区人员，请先查看，再决定是否转给他人。",
    ),
    Template.TO_CLASSIFY: Text(
        "New case {subject} has no category; please classify it and any others that are waiting.",
        "新上报的案件{subject}没有类别，请分类，并留意其他待分类的上报。",
    ),
    Template.REPORTED_DANGER: Text(
        "If a life is in danger, call 119, 120 or 110 now; do not wait. We have your report {subject}.",
        "如有生命危险，请立即拨打119、120或110，不要等待答复。您的上报{subject}已收到。",
    ),
    Template.NO_DANGER: Text(
        "No life is in danger in case {subject} after all.",
        "案件{subject}已排除生命危险。",
    ),
    Template.DANGER: Text(
        "Urgent: a life may be in danger in case {subject}. Please look at it now.",
        "紧急：案件{subject}可能危及生命，请立即查看。",
    ),
    Template.DANGER_ESCALATED: Text(
        "Urgent: no rescuer has signed for the danger in case {subject}. Please step in now.",
        "紧急：险情{subject}至今没有救援单位签收，请立即督促。",
    ),
    Template.STILL_UNHEARD: Text(
        "The recording of case {subject} has waited ten minutes. Please listen now and write it down.",
        "案件{subject}的语音已等候10分钟，可能有险情，请立即收听并记下内容。",
    ),
    Template.RESCUE_CALLED_OFF: Text(
        "No life is in danger in case {subject}; the rescue is called off.",
        "案件{subject}已排除生命危险，无需救援。",
    ),
    Template.DANGER_ORDER: Text(
        "Urgent: your department leads on case {subject}, in which a life may be in danger.",
        "紧急：贵单位主办的案件{subject}可能危及生命，请立即处置。",
    ),
    Template.CLASSIFIED: Text(
        "We have accepted your case {subject}.",
        "您反映的问题{subject}已受理。",
    ),
    Template.STARTED: Text(
        "A department is now working on your case {subject}.",
        "您反映的问题{subject}已由责任部门签收，正在办理。",
    ),
    Template.STOPPED: Text(
        "Your case {subject} is being reassigned.", "您反映的问题{subject}正在重新安排承办部门。"
    ),
    Template.SUSPENDED: Text(
        "Work on your case {subject} is on hold; we will review it.",
        "您反映的问题{subject}暂停办理，到期会复查。",
    ),
    Template.RESUMED: Text("Work on your case {subject} has resumed.", "您反映的问题{subject}已恢复办理。"),
    Template.ANSWERED: Text(
        "The department has dealt with your case {subject}; we will check the result.",
        "责任部门已处理您反映的问题{subject}，我们会核查结果。",
    ),
    Template.ANSWERED_IN_WRITING: Text(
        "Your case {subject} has its answer. Please read and rate it; we will also contact you.",
        "您反映的问题{subject}已有答复。请查看并评价，工作人员也会回访。",
    ),
    Template.TO_CHECK: Text(
        "Case {subject} has been dealt with; please check the result.",
        "案件{subject}已处置，请核查办理结果。",
    ),
    Template.CHECKED: Text(
        "The work on your case {subject} passed its check. Please rate it; we will also contact you.",
        "您反映的问题{subject}已通过核查。请您评价，工作人员也会回访。",
    ),
    Template.OUTCOME_ASKED: Text(
        "The work on your case {subject} is finished. Please tell us whether it is fixed for you.",
        "您反映的问题{subject}已处理。您那里解决了吗？请告诉我们。",
    ),
    Template.TO_VISIT: Text(
        "Case {subject} has its result; please contact the reporter.",
        "案件{subject}已有结果，请回访上报人。",
    ),
    Template.REOPENED: Text("Your case {subject} has been reopened.", "您反映的问题{subject}将重新办理。"),
    Template.REOPENED_IN_GRID: Text(
        "Case {subject} in your grid has been reopened.",
        "本网格案件{subject}将重新办理。",
    ),
    Template.ESCALATED: Text(
        "Your case {subject} has gone to the joint conference. We will tell you the outcome.",
        "您反映的问题{subject}已提交联席会议研究，有结果会通知您。",
    ),
    Template.TO_CONFERENCE: Text(
        "The reporter of case {subject} was dissatisfied three times. "
        "It has gone to the joint conference; please put it on the agenda.",
        "案件{subject}的上报人三次不满意，已提交联席会议，请安排研究。",
    ),
    Template.CLOSED: Text(
        "Your case {subject} is closed. If the problem returns, please tell us soon.",
        "您反映的问题{subject}已结案。如果问题又出现，请尽快告诉我们。",
    ),
    Template.MOVED_TO_GRID: Text(
        "The place of case {subject} was corrected: it is in your grid now.",
        "案件{subject}更正地点后，归您的网格。",
    ),
    Template.MOVED_WITH_BUILDING: Text(
        "Case {subject} has come to your area with its building. Please take it over.",
        "案件{subject}已随楼栋划入您的辖区，请接着办理。",
    ),
    Template.MOVED_WITH_APPLICANT: Text(
        "The applicant of case {subject} has moved to a new home in your community. Your window handles it.",
        "案件{subject}的申请人已搬到本社区的新住址，由本窗口接着办理。",
    ),
    Template.PERSON_DIED: Text(
        "A person of case {subject} has died. Please open the case and decide what follows.",
        "案件{subject}有当事人去世，请查看并决定如何办理。",
    ),
    Template.PERSON_LEFT: Text(
        "A person of case {subject} has left the district or its register. Please decide what follows.",
        "案件{subject}有当事人已迁出本区或已删除个人信息，请查看并决定如何办理。",
    ),
    Template.PERSON_RETURNED: Text(
        "The record that a person of case {subject} had died or left no longer holds. Please go on as usual.",
        "案件{subject}当事人的去世或迁出记录已不再有效，请照常办理。",
    ),
    Template.ALARM_ANSWERED: Text(
        "The resident of case {subject} is reported well or away. Please make sure, then hand in the result.",
        "案件{subject}的居民已有人报平安或报外出。请核实后办结。",
    ),
    Template.ALARM_STANDS: Text(
        "The watch behind case {subject} has changed, and there is no sign of life. Please go and check.",
        "案件{subject}的邻里守望有变动，居民是否平安仍未确认。请继续上门核实。",
    ),
    Template.MEDIATOR_LEFT: Text(
        "The mediator of case {subject} is no longer responsible for it. Please name another.",
        "案件{subject}的调解员已不再负责此案，请另行指定调解员。",
    ),
    Template.SUPERVISOR_LEFT: Text(
        "The supervisor of case {subject} has left. Please renew the supervision, or end it.",
        "案件{subject}的督办人已离任，请重新督办或解除督办。",
    ),
    Template.ORDER_PASSED_DOWN: Text(
        "Your street office has passed case {subject} down to you. Please handle it and answer.",
        "街道（乡镇）已把案件{subject}转派给本村（社区），请办理并答复。",
    ),
    Template.ORDER_TAKEN_BACK: Text(
        "The order of case {subject} was taken back. You need not answer it.",
        "案件{subject}的工单已收回，本村（社区）不必再办理。",
    ),
    Template.DRAFT_WAITING: Text(
        "The answer to case {subject} waits for your review.", "案件{subject}的答复已提交，请审核。"
    ),
    Template.DRAFT_SENT_BACK: Text(
        "Your answer to case {subject} was sent back. Please read why, and answer again.",
        "案件{subject}的答复被退回，请查看原因后重新答复。",
    ),
    Template.ORDER_RELEASED: Text(
        "The colleague who had the order of case {subject} has left. Please assign it again.",
        "案件{subject}的经办人已离任，工单已退回本单位，请重新指派。",
    ),
    Template.CLOSED_IN_GRID: Text("Case {subject} in your grid is closed.", "本网格案件{subject}已结案。"),
    Template.TO_ARCHIVE: Text(
        "Case {subject} is closed; please archive it.",
        "案件{subject}已结案，请归档。",
    ),
    Template.ARCHIVED: Text("Your case {subject} has been archived.", "您反映的问题{subject}已归档。"),
    Template.ORDER_OFFERED: Text(
        "New order: your department leads on case {subject}; please sign for it on time.",
        "新工单：案件{subject}由贵单位主办，请按时签收。",
    ),
    Template.PART_OFFERED: Text(
        "New order: please complete your part of case {subject} on time.",
        "新工单：案件{subject}由贵单位协办，请按时办结。",
    ),
    Template.ORDER_RETURNED: Text(
        "The order for case {subject} was returned; please redirect it.",
        "案件{subject}的工单被退回，请改派。",
    ),
    Template.ORDER_REDIRECTED: Text(
        "Case {subject}, which you returned, has gone to another department.",
        "贵单位退回的案件{subject}已改派给其他部门。",
    ),
    Template.ORDER_RECALLED: Text(
        "The order for case {subject} was recalled; please stop work.",
        "案件{subject}的工单已收回，请停止办理。",
    ),
    Template.ASKED: Text(
        "We need more details about your case {subject}. "
        "Reply within 2 working days, or it will be cancelled.",
        "您反映的问题{subject}需要补充情况，请在2个工作日内答复，否则本次办理将结束。",
    ),
    Template.HANDLING_CHANGED: Text(
        "Case {subject} is to be handled in another way; please open the order.",
        "案件{subject}的办理方式已更改，请查看工单。",
    ),
    Template.ORDER_CORRECTED: Text(
        "The category of case {subject} was corrected; please check its time limit.",
        "案件{subject}的类别已更正，请留意办理时限。",
    ),
    Template.CATEGORY_CORRECTED: Text(
        "Your case {subject} has a new category or department.", "您反映的问题{subject}已调整类别或承办部门。"
    ),
    Template.RESTORED: Text(
        "Your case {subject} was restored and will be dealt with.",
        "您反映的问题{subject}已恢复受理，将重新安排办理。",
    ),
    Template.BACK_IN_TRIAGE: Text(
        "Case {subject} is waiting to be classified again; others may be waiting too.",
        "案件{subject}已回到待分类，请处理，并留意其他待分类的上报。",
    ),
    Template.TEXT_ADDED: Text(
        "Details were added to case {subject}; please read them.", "案件{subject}有新的补充说明，请查看。"
    ),
    Template.ORDER_TEXT_ADDED: Text(
        "Details were added to your department's case {subject}; please read them.",
        "贵单位主办的案件{subject}有新的补充说明，请查看。",
    ),
    Template.URGED_BY_INSPECTOR: Text(
        "An inspector urges the overdue case {subject}; please act on it soon.",
        "案件{subject}已超期，督查员催办，请尽快处理。",
    ),
    Template.ORDER_URGED_BY_INSPECTOR: Text(
        "An inspector urges case {subject}; please act on it and report your progress.",
        "督查员催办案件{subject}，请尽快办理并反馈进展。",
    ),
    Template.URGED: Text(
        "A resident has urged the overdue case {subject}; please follow it up.",
        "案件{subject}已超期，居民催办，请跟进。",
    ),
    Template.ORDER_URGED: Text(
        "A resident has urged your department's overdue case {subject}; please complete it soon.",
        "贵单位的案件{subject}已超期，居民催办，请尽快办结。",
    ),
    Template.ORDER_URGED_BY_CENTRE: Text(
        "The guidance centre urges case {subject}; please act on it and report your progress.",
        "区指导中心催办案件{subject}，请尽快办理并反馈进展。",
    ),
    Template.ORDER_SUPERVISED: Text(
        "Case {subject} is under supervision; please read the instruction and its date.",
        "案件{subject}已列入督办，请查看督办要求和期限。",
    ),
    Template.SUPERVISION_DUE_SOON: Text(
        "The supervision date of case {subject} is near; please complete the work by then.",
        "案件{subject}的督办期限快到了，请按期办结。",
    ),
    Template.SUPERVISION_OVERDUE: Text(
        "The supervision date of case {subject} has passed; please complete the work and report progress.",
        "案件{subject}已过督办期限，请尽快办结并反馈进展。",
    ),
    Template.SUPERVISED_CASE_OVERDUE: Text(
        "The date that you set for case {subject} has passed, and the work is not done.",
        "您督办的案件{subject}已过督办期限，仍未办结。",
    ),
    Template.CENTRE_SUPERVISED: Text(
        "Case {subject} is under supervision and has no department; please read the instruction.",
        "案件{subject}已列入督办，还没有承办单位，请查看督办要求。",
    ),
    Template.CENTRE_PROGRESS: Text(
        "The guidance centre has reported its progress on case {subject}.",
        "区指导中心已反馈案件{subject}的进展。",
    ),
    Template.CENTRE_SUPERVISION_DUE_SOON: Text(
        "The supervision date of case {subject} is near; please dispatch it.",
        "案件{subject}的督办期限快到了，请尽快派遣。",
    ),
    Template.CENTRE_SUPERVISION_OVERDUE: Text(
        "The supervision date of case {subject} has passed; please dispatch it and report progress.",
        "案件{subject}已过督办期限，请尽快派遣并反馈进展。",
    ),
    Template.SUPERVISED_CASE_MERGED: Text(
        "Case {subject} was merged, which ends your supervision; you can supervise the main case.",
        "您督办的案件{subject}已并案，督办随之解除；如需继续，请督办主案。",
    ),
    Template.SUPERVISED_CASE_DROPPED: Text(
        "Case {subject} was cancelled or refused, which ends your supervision.",
        "您督办的案件{subject}已撤销或不予受理，督办随之解除。",
    ),
    Template.SUPERVISED_CASE_CLOSED: Text(
        "Case {subject} is closed, which ends your supervision.",
        "您督办的案件{subject}已结案，督办随之解除。",
    ),
    Template.ORDER_ASSIGNED: Text(
        "The order of case {subject} is assigned to you.", "案件{subject}的工单已指派给您。"
    ),
    Template.PROGRESS_REPORTED: Text(
        "The department has reported its progress on case {subject}.", "承办部门已反馈案件{subject}的进展。"
    ),
    Template.HANDED_OVER: Text(
        "Case {subject} was handed over to you. Please read its internal notes.",
        "案件{subject}已交接给您，请看内部备注。",
    ),
    Template.REPORTER_ANSWERED: Text(
        "The reporter has added details to case {subject}; please classify it.",
        "案件{subject}的上报人已补充情况，请继续分类。",
    ),
    Template.ASKED_BY_DEPARTMENT: Text(
        "Those who are working on your case {subject} have a question. Please open it and reply.",
        "承办单位就您反映的问题{subject}有事询问，请打开查看并答复。",
    ),
    Template.CITY_DUE_SOON: Text(
        "The city's 12345 deadline for case {subject} is near, and comes before the district's limit.",
        "案件{subject}的市12345期限即将到期，早于区里的时限，请尽快办理。",
    ),
    Template.CITY_OVERDUE: Text(
        "The city's 12345 deadline for case {subject} has passed; please act on it now.",
        "案件{subject}已过市12345期限，请立即办理。",
    ),
    Template.NOTICE_DUE: Text(
        "Case {subject} has no notice of acceptance, which is due within 15 days. Please accept it now.",
        "案件{subject}尚未告知受理，法定期限为15日，请立即办理。",
    ),
    Template.PROCEEDED: Text(
        "There is news of your case {subject}. Please open it, or ask at the service centre.",
        "您的事项{subject}有新的进展，请打开查看，或到服务中心询问。",
    ),
    Template.PAPERS_MISSING: Text(
        "Your case {subject} lacks papers. Please send photos, or bring them to the service centre.",
        "您的事项{subject}还缺材料，请打开查看并拍照补交，或送到服务中心。",
    ),
    Template.PAPERS_TO_CHECK: Text(
        "A resident has sent the application {subject}, or papers for it. Please check them.",
        "居民在手机上提交了申请{subject}或其材料，请核对。",
    ),
    Template.QUESTION_TO_RELAY: Text(
        "There is a question for the caller in case {subject}; please pass it on and enter the answer.",
        "承办单位有事询问案件{subject}的来电人，请转达并代录答复。",
    ),
    Template.ANSWER_TO_RELAY: Text(
        "The reporter of confidential case {subject} has replied; please update the department's version.",
        "保密件{subject}的上报人已答复，请把承办单位需要的内容写入转办稿。",
    ),
    Template.QUESTION_ANSWERED: Text(
        "The reporter of case {subject} has replied; see the order.",
        "案件{subject}的上报人已答复，请查看工单。",
    ),
    Template.WITHDRAWN: Text(
        "Your case {subject} was withdrawn, as you asked.", "您反映的问题{subject}已按您的要求撤回。"
    ),
    Template.NOT_ANSWERED: Text(
        "We did not get your reply, so case {subject} was cancelled. You can report it again.",
        "没有收到您的补充情况，{subject}的办理已结束。您可以随时重新上报。",
    ),
    Template.MERGED: Text(
        "Your case {subject} was merged with another about the same problem. "
        "Follow the main case for progress.",
        "您反映的问题{subject}与另一案件是同一件事，已合在一起办理。请打开查看进展。",
    ),
    Template.SUPPORTED_MERGED: Text(
        "Case {subject}, which you follow, was merged with another. Follow the main case for progress.",
        "您关注的问题{subject}已与另一件合在一起办理。请打开查看进展。",
    ),
    Template.REFUSED: Text(
        "We cannot take your case {subject}. Open it to see why and whom to contact.",
        "本区不能受理您反映的问题{subject}。原因和应联系的单位，请见案件详情。",
    ),
    Template.DUE_SOON: Text(
        "Case {subject} is waiting for you and is due soon.",
        "案件{subject}在等您处理，即将到期，请尽快处理。",
    ),
    Template.OVERDUE: Text(
        "Case {subject} is waiting for you and is overdue; please deal with it now.",
        "案件{subject}在等您处理，已经逾期，请立即处理。",
    ),
    Template.OVERDUE_ELSEWHERE: Text(
        "The current step of case {subject} is overdue; please follow it up.",
        "案件{subject}的当前环节已逾期，请督办。",
    ),
    Template.SETTLED: Text(
        "Case {subject}, which you settled on the spot, is recorded and closed.",
        "您当场解决的问题{subject}已登记结案。",
    ),
    Template.REWORKED: Text(
        "Our check found that case {subject} is not fixed yet. The department must redo the work.",
        "经核查，您反映的问题{subject}还没有办好，已要求部门重新处理。",
    ),
    Template.SUPPORTED_REOPENED: Text(
        "Case {subject}, which you follow, has been reopened.", "您关注的案件{subject}将重新办理。"
    ),
    Template.SUPPORTED_ANSWERED: Text(
        "Case {subject}, which you follow, was dealt with.", "您关注的案件{subject}已处理。"
    ),
    Template.SUPPORTED_ENDED: Text(
        "Case {subject} has ended. Report it if it goes on.",
        "您关注的案件{subject}已终止。问题还在，请上报。",
    ),
    Template.SUPPORTED_CLOSED: Text(
        "Case {subject}, which you follow, is closed.", "您关注的案件{subject}已结案。"
    ),
    Template.ORDER_OFFERED_AGAIN: Text(
        "Reminder: the order for case {subject} was not signed in time; please sign for it now.",
        "催签：案件{subject}的工单超时未签收，请立即签收。",
    ),
    Template.ORDER_NOT_SIGNED: Text(
        "The order for case {subject} was not signed in time; please contact the department.",
        "案件{subject}的工单超时未签收，请联系部门。",
    ),
    Template.EXTENSION_ASKED: Text(
        "The lead department asks for more time for case {subject}; please decide.",
        "案件{subject}的主办单位申请延期，请审批。",
    ),
    Template.ORDER_EXTENDED: Text(
        "Case {subject} has been extended; please complete it by the new due time.",
        "案件{subject}准予延期，请按新时限办结。",
    ),
    Template.EXTENDED: Text(
        "Your case {subject} needs more time. Open it to see the new due date.",
        "您反映的问题{subject}还需要一些时间，新的期限请见案件详情。",
    ),
    Template.EXTENSION_DENIED: Text(
        "No extension for case {subject}; the original due time stands.",
        "案件{subject}不予延期，请按原时限办结。",
    ),
    Template.SUSPENSION_ASKED: Text(
        "The lead department asks to suspend case {subject}; please decide.",
        "案件{subject}的主办单位申请挂起，请审批。",
    ),
    Template.ORDER_SUSPENDED: Text(
        "Case {subject} is suspended and its clock has stopped; it will be reviewed.",
        "案件{subject}准予挂起，计时停止，到期会复查。",
    ),
    Template.SUSPENSION_DENIED: Text(
        "No suspension for case {subject}; please complete it on time.",
        "案件{subject}不予挂起，请按时办结。",
    ),
    Template.ORDER_RESUMED: Text(
        "The clock of case {subject} is running again; please resume work.",
        "案件{subject}的工单已恢复计时，请继续办理。",
    ),
    Template.PART_COMPLETED: Text(
        "A co-handler has completed its part of case {subject}.",
        "案件{subject}的一个协办单位已办结其事项。",
    ),
    Template.PART_EXCUSED: Text(
        "Your department no longer has to do its part of case {subject}.",
        "案件{subject}的协办事项已免办，贵单位无须再办。",
    ),
    Template.ORDER_DUE_SOON: Text(
        "Yellow card: the order for case {subject} is due soon.",
        "黄牌：案件{subject}的工单即将到期，请尽快办结。",
    ),
    Template.ORDER_OVERDUE: Text(
        "Red card: the order for case {subject} is overdue; please complete it now.",
        "红牌：案件{subject}的工单已逾期，请立即办结。",
    ),
    Template.ORDER_OVERDUE_ELSEWHERE: Text(
        "Red card: the order for case {subject} is overdue; please follow it up.",
        "红牌：案件{subject}的工单已逾期，请督办。",
    ),
}
