"""The display names of every life cycle's states and steps, and of roles.

The Chinese is that of the enumerations; a test compares them.
"""

from collections.abc import Mapping

import msgspec

from contracts.intake.steps import Step
from contracts.vocabulary import Name


class LifeCycleTerms(msgspec.Struct, frozen=True, kw_only=True):
    """The names of the states and the steps of one life cycle, by code."""

    states: Mapping[str, Name]
    steps: Mapping[str, Name]


class Terms(msgspec.Struct, frozen=True, kw_only=True):
    """The names of states, steps and roles.

    `life_cycles` has `case`, `order`, `topic`, `hearing`, `assembly`, `agenda_item`, `vote`, `commitment`,
    `reorganisation` and `agreement`.
    """

    roles: Mapping[str, Name]
    life_cycles: Mapping[str, LifeCycleTerms]


_Words = Mapping[str, tuple[str, str]]

_ROLES: _Words = {
    "resident": ("居民", "Resident"),
    "grid_worker": ("网格员", "Grid worker"),
    "clerk": ("服务中心工作人员", "Clerk of the service centre"),
    "hotline": ("热线", "Hotline"),
    "committee": ("居委会", "Residents' committee"),
    "dispatcher": ("区指导中心调度员", "Dispatcher"),
    "department": ("区直部门", "Department"),
    "archivist": ("档案员", "Archivist"),
    "inspector": ("督查员", "Inspector"),
    "operator": ("运维", "Operator"),
    # What timelines name besides: a relation to the case, and parts of the system.
    "reporter": ("上报人", "Reporter"),
    "rule": ("规则", "Rule"),
    "dispatch": ("派遣服务", "Work orders"),
    "governance": ("议事服务", "Meetings and votes"),
    "intake": ("受理服务", "Cases"),
    "registry": ("登记服务", "Registry"),
    "system": ("系统", "System"),
}
# The states and the steps of each.
_LIFE_CYCLES: Mapping[str, tuple[_Words, _Words]] = {
    "case": (
        {
            "reported": ("已上报", "Reported"),
            "awaiting_reporter": ("待上报人补充", "Waiting for the reporter"),
            "classified": ("已受理", "Accepted"),
            "in_progress": ("处置中", "In progress"),
            "suspended": ("已挂起", "On hold"),
            "answered": ("待核查", "Awaiting the check"),
            "checked": ("待回访", "Awaiting the return visit"),
            "awaiting_conference": ("待联席会议", "With the joint conference"),
            "closed": ("已结案", "Closed"),
            "archived": ("已归档", "Archived"),
            "merged": ("已并案", "Merged"),
            "refused": ("不予受理", "Not accepted"),
            "cancelled": ("已撤销", "Cancelled"),
        },
        {step.value: (step.zh, step.en) for step in Step},
    ),
    "order": (
        {
            "offered": ("待签收", "Waiting for the signature"),
            "signed": ("已签收", "Signed"),
            "suspended": ("已挂起", "Suspended"),
            "completed": ("已办结", "Completed"),
            "returned": ("已退回", "Returned"),
            "recalled": ("已收回", "Recalled"),
        },
        {
            "case.classified": ("派遣", "Sent to a department"),
            "case.reworked": ("返工", "To be done again"),
            "case.reopened": ("重新办理", "Case reopened"),
            "case.merged": ("并案", "Case merged"),
            "case.category_corrected": ("更正类别", "Category corrected"),
            "sign": ("签收", "Sign"),
            "offer_again": ("催签", "Offer again"),
            "return": ("退回", "Return"),
            "redirect": ("改派", "Redirect"),
            "recall": ("收回", "Recall"),
            "ask_extension": ("申请延期", "Ask for an extension"),
            "grant_extension": ("准予延期", "Grant the extension"),
            "deny_extension": ("不予延期", "Deny the extension"),
            "ask_suspension": ("申请挂起", "Ask for a suspension"),
            "grant_suspension": ("准予挂起", "Grant the suspension"),
            "deny_suspension": ("不予挂起", "Deny the suspension"),
            "resume": ("恢复", "Resume"),
            "complete_part": ("协办办结", "Complete a part"),
            "excuse_part": ("协办免办", "Excuse a part"),
            "complete": ("办结反馈", "Complete"),
            "pass_down": ("转派", "Pass down"),
            "submit_draft": ("提交审核", "Submit for review"),
            "approve_draft": ("审核通过", "Approve the answer"),
            "send_draft_back": ("退回重办", "Send the answer back"),
            "answer_for_unit": ("代录答复", "Record the unit's answer"),
            "case.handling_changed": ("更改办理方式", "Handling changed"),
        },
    ),
    "topic": (
        {
            "raised": ("已提出", "Raised"),
            "admitted": ("已受理", "Admitted"),
            "declined": ("不予受理", "Declined"),
            "withdrawn": ("已撤回", "Withdrawn"),
            "decided": ("已议决", "Decided"),
        },
        {
            "raise": ("提出", "Raise"),
            "support": ("附议签名", "Sign in support"),
            "retract": ("撤回签名", "Take back a signature"),
            "withdraw": ("撤回议题", "Withdraw"),
            "admit": ("受理", "Admit"),
            "decline": ("不予受理", "Decline"),
            "correct_title": ("更正标题", "Correct the title"),
            "hear": ("听证完成", "Hearing held"),
            "decide": ("议决", "Decide"),
        },
    ),
    "hearing": (
        {
            "draft": ("拟定", "Draft"),
            "noticed": ("已公告", "Announced"),
            "registration": ("报名中", "Registration open"),
            "seats_locked": ("代表已确定", "Panel drawn"),
            "check_in": ("签到中", "Checking in"),
            "adjourned": ("已改期", "Adjourned"),
            "open": ("听证中", "In session"),
            "closed": ("已闭会", "Closed"),
            "minutes_signed": ("笔录已签", "Minutes signed"),
            "report_published": ("报告已公布", "Report published"),
            "dispatched": ("已交办", "Work assigned"),
            "to_assembly": ("提交居民会议", "Sent to an assembly"),
            "no_action": ("不作处理", "No action"),
            "follow_up": ("跟踪落实", "Follow-up"),
            "archived": ("已归档", "Archived"),
            "cancelled": ("已取消", "Cancelled"),
        },
        {
            "draft": ("拟定", "Draft"),
            "edit": ("修改草案", "Edit the draft"),
            "notice": ("公告", "Announce"),
            "correct_title": ("更正标题", "Correct the title"),
            "correct_venue": ("更正地点", "Correct the venue"),
            "open_registration": ("开始报名", "Open registration"),
            "register": ("报名", "Register"),
            "withdraw": ("取消报名", "Withdraw the registration"),
            "lock_seats": ("确定代表", "Draw the panel"),
            "begin_check_in": ("开始签到", "Begin check-in"),
            "undo_check_in": ("撤销签到", "Undo the check-in"),
            "check_in": ("签到", "Check in"),
            "open": ("开会", "Open"),
            "adjourn": ("改期", "Adjourn"),
            "ask_floor": ("申请发言", "Ask for the floor"),
            "give_floor": ("请发言", "Give the floor"),
            "pause_speech": ("暂停发言", "Pause a speech"),
            "resume_speech": ("继续发言", "Resume a speech"),
            "end_speech": ("发言结束", "End a speech"),
            "submit_evidence": ("提交材料", "Hand in evidence"),
            "record_opinion": ("记录意见", "Record an opinion"),
            "correct_opinion": ("更正意见", "Correct an opinion"),
            "close": ("闭会", "Close"),
            "write_minutes": ("制作笔录", "Write the minutes"),
            "sign_minutes": ("签署笔录", "Sign the minutes"),
            "complete_minutes": ("笔录签署完毕", "All have signed the minutes"),
            "answer_opinion": ("答复意见", "Answer an opinion"),
            "publish_report": ("公布报告", "Publish the report"),
            "dispatch": ("交办", "Assign work"),
            "to_assembly": ("提交居民会议", "Send to an assembly"),
            "take_no_action": ("不作处理", "Take no action"),
            "begin_follow_up": ("开始跟踪", "Begin the follow-up"),
            "record_follow_up": ("记录落实情况", "Record the follow-up"),
            "archive": ("归档", "Archive"),
            "cancel": ("取消", "Cancel"),
        },
    ),
    "assembly": (
        {
            "convened": ("已召集", "Convened"),
            "adjourned": ("已改期", "Adjourned"),
            "open": ("会议中", "In session"),
            "closed": ("已闭会", "Closed"),
            "published": ("结果公示中", "Result published"),
            "certified": ("已确认", "Certified"),
            "cancelled": ("已取消", "Cancelled"),
        },
        {
            "convene": ("召集", "Convene"),
            "reconvene": ("再次召集", "Convene again"),
            "correct_entitled": ("更正应到人数", "Correct the number entitled"),
            "sign_in": ("签到", "Sign in"),
            "record_attendance": ("登记到会人数", "Record the attendance"),
            "write_minutes": ("会议记录", "Write the minutes"),
            "appraise": ("民主评议", "Record the appraisal"),
            "open": ("开会", "Open"),
            "adjourn": ("改期", "Adjourn"),
            "count_hands": ("举手表决", "Count hands"),
            "correct_hands": ("更正票数", "Correct the count"),
            "close": ("闭会", "Close"),
            "publish": ("公示结果", "Publish the result"),
            "object": ("提出异议", "Object"),
            "answer_objection": ("答复异议", "Answer an objection"),
            "certify": ("确认", "Certify"),
            "dispatch": ("交办", "Assign work"),
            "cancel": ("取消", "Cancel"),
        },
    ),
    "agenda_item": (
        {
            "waiting": ("待上会", "Waiting for a meeting"),
            "on_agenda": ("已列入议程", "On the agenda"),
            "adopted": ("已形成决议", "Adopted"),
            "declined": ("不再办理", "Declined"),
        },
        {
            "case.escalated": ("提交联席会议", "Sent to the joint conference"),
            "convene": ("召集会议", "Convene"),
            "adopt": ("作出决议", "Adopt"),
            "decline": ("决定不再办理", "Decline"),
            "close": ("闭会", "Close the meeting"),
        },
    ),
    "vote": (
        {
            "draft": ("草拟", "Draft"),
            "studied": ("已经党组织研究", "Studied by the Party organisation"),
            "rule_bound": ("规则已定", "Rule bound"),
            "roll_requested": ("名册编制中", "Roll being compiled"),
            "roll_published": ("名册公示中", "Roll published"),
            "roll_frozen": ("名册已锁定", "Roll frozen"),
            "noticed": ("已公告", "Announced"),
            "open": ("投票中", "Open"),
            "extended": ("延长投票中", "Extended"),
            "closed": ("投票结束", "Closed"),
            "counting": ("计票中", "Counting"),
            "failed_quorum": ("未达法定人数", "Quorum missed"),
            "preliminary": ("初步结果", "Preliminary result"),
            "published": ("结果公示中", "Result published"),
            "certified": ("已确认通过", "Passed"),
            "rejected": ("已确认未通过", "Not passed"),
            "voided": ("已宣告无效", "Void"),
        },
        {
            "draft": ("草拟", "Draft"),
            "begin_round": ("开始一轮选举", "Begin a round of the election"),
            "record_study": ("党组织研究", "Record the Party organisation's study"),
            "bind_rule": ("确定规则", "Bind the rule"),
            "request_roll": ("编制名册", "Ask for the roll"),
            "roll.answered": ("名册编成", "Roll compiled"),
            "object": ("提出异议", "Object"),
            "answer_objection": ("答复异议", "Answer an objection"),
            "freeze_roll": ("锁定名册", "Freeze the roll"),
            "name_candidates": ("公布候选人", "Name the candidates"),
            "give_mandate": ("登记委托", "Register a mandate"),
            "give_notice": ("公告", "Announce"),
            "open": ("开始投票", "Open"),
            "extend": ("延长投票", "Extend"),
            "end_online": ("结束线上投票", "End online voting"),
            "close": ("结束投票", "Close"),
            "begin_count": ("开始计票", "Begin the count"),
            "finish_count": ("完成计票", "Finish the count"),
            "publish_result": ("公示结果", "Publish the result"),
            "recount": ("重新计票", "Recount"),
            "certify": ("确认结果", "Certify"),
            "add_work": ("增加交办事项", "Add work"),
            "revoke_mandate": ("撤回委托", "Take back a mandate"),
            "withdraw_candidate": ("候选人退出", "Withdraw a candidate"),
            "edit": ("修改草案", "Edit the draft"),
            "take_back": ("退回上一步", "Take back a step"),
            "correct_notice": ("更正公告", "Correct the notice"),
            "void": ("宣告无效", "Declare void"),
        },
    ),
    "commitment": (
        {
            "open": ("待办", "To do"),
            "handed_in": ("已递交", "With an office"),
            "offered": ("招募中", "Volunteers wanted"),
            "missed": ("未报平安", "No sign yet"),
            "worker_called": ("已通知网格员", "The grid worker was told"),
            "escalated": ("已转紧急案件", "An urgent case"),
            "kept": ("已办到", "Kept"),
            "ended": ("已结束", "Ended"),
        },
        {
            "plan": ("约定走访", "Plan visits"),
            "promise": ("答应", "Promise"),
            "pledge": ("共建承诺", "Promise in an agreement"),
            "visit": ("走访", "Visit"),
            "keep": ("办到", "Keep the promise"),
            "reopen": ("撤销办到", "Open the promise again"),
            "take": ("接受委托", "Take an errand"),
            "hand_in": ("递交", "Hand in the papers"),
            "finish": ("办结退还", "Finish, and give the papers back"),
            "resume": ("恢复", "Resume"),
            "resume_offer": ("恢复招募", "Look for volunteers again"),
            "recall": ("收回招募", "Take the offer back"),
            "agree": ("结对", "Agree on a watch"),
            "see_well": ("报平安", "All is well"),
            "away": ("外出", "Away"),
            "leave": ("退出", "Leave"),
            "withdraw": ("撤回", "Withdraw"),
            "lapse": ("自动结束", "End after a death or a move"),
            "miss": ("提醒邻居", "Tell the neighbours"),
            "call_worker": ("通知网格员", "Tell the grid worker"),
            "escalate": ("转紧急案件", "Make an urgent case"),
            "ask": ("求助", "Ask for help"),
            "offer": ("招募", "Offer it to a team"),
            "join": ("报名", "Sign up"),
            "record": ("记录时长", "Record the hours"),
            "end": ("结束", "End"),
        },
    ),
    "reorganisation": (
        {
            "draft": ("草案", "Draft"),
            "consulted": ("征求意见", "Open for comments"),
            "approved": ("已批准", "Approved"),
            "elected": ("已选举", "Elected"),
            "in_force": ("已生效", "In force"),
            "settled": ("交接完毕", "Settled"),
            "withdrawn": ("已撤回", "Withdrawn"),
        },
        {
            "draft": ("起草", "Draft"),
            "edit": ("修改方案", "Edit the plan"),
            "consult": ("征求意见", "Publish for comments"),
            "approve": ("批准", "Approve"),
            "record_election": ("登记选举", "Record an election"),
            "enter_into_force": ("生效", "Come into force"),
            "sign_handover": ("登记交接", "Record a handover"),
            "settle": ("办结", "Settle"),
            "withdraw": ("撤回", "Withdraw"),
        },
    ),
    "agreement": (
        {
            "draft": ("草案", "Draft"),
            "running": ("履行中", "Running"),
            "renewed": ("已续签", "Renewed"),
            "ended": ("已终止", "Ended"),
        },
        {
            "draft": ("起草", "Draft"),
            "sign": ("双方签署", "Both have signed"),
            "renew": ("续签", "Renew"),
            "settle_pledge": ("登记事项", "Settle a promise"),
            "end": ("终止", "End"),
        },
    ),
}


def _to_names(words: _Words) -> Mapping[str, Name]:
    return {code: Name(zh=zh, en=en) for code, (zh, en) in words.items()}


TERMS = Terms(
    roles=_to_names(_ROLES),
    life_cycles={
        name: LifeCycleTerms(states=_to_names(states), steps=_to_names(steps))
        for name, (states, steps) in _LIFE_CYCLES.items()
    },
)
