"""The texts of the command line in both languages."""

import os

TEXTS: dict[str, dict[str, str]] = {
    "zh": {
        "listening": "{department} 正在接收工单（按 Ctrl-C 结束）",
        "forwarding": "正在转发 {department} 的消息（按 Ctrl-C 结束）",
        "offered": (
            "新工单 {number}，第{cycle}轮，{part}，类别 {category}，网格 {grid}，期限 {due_at}，"
            "编号 {order_id}"
        ),
        "offered_again": (
            "再次送达 {number}，第{cycle}轮，{part}，当前状态：{state}，期限 {due_at}，编号 {order_id}"
        ),
        "changed": "{number} {change}，当前状态：{state}，期限 {due_at}，编号 {order_id}",
        "signed": "已签收 {number}，编号 {order_id}",
        "returned": "已退回 {number}，编号 {order_id}",
        "extension_asked": "已申请延期 {number}，编号 {order_id}",
        "suspension_asked": "已申请挂起 {number}，编号 {order_id}",
        "part_completed": "已办结协办事项 {number}，编号 {order_id}",
        "completed": "已办结 {number}，编号 {order_id}",
        "made": "演练工单 {number}，{state}，编号 {order_id}",
        "reconciling": "已请求对账：未办结的工单将重新送达，请用 listen 接收",
        "accepted": "已执行，当前状态：{state}。编号 {order_id}",
        "reconciled": "对账：共 {open_orders} 件未办结工单，随后送达",
        "restored": "系统已恢复到 {known_until} 的备份，未办结工单随后送达。",
        "refused": "未执行：{code}。编号 {order_id}",
        "already": "此前已经办过，无需重复。当前状态：{state}，编号 {order_id}",
        "unchanged": "状态仍是{state}：可能未获执行（原因见 listen），也可能尚未处理",
        "order": (
            "{number}，{state}，第{cycle}轮，类别 {category}，网格 {grid}，期限 {due_at}，编号 {order_id}"
        ),
        "done": "事项已处理完毕，详见附件（演示）。",
    },
    "en": {
        "listening": "{department} is receiving orders (Ctrl-C to stop)",
        "forwarding": "forwarding the messages of {department} (Ctrl-C to stop)",
        "offered": (
            "offered {number} cycle {cycle} [{part}] category {category} grid {grid} due {due_at} "
            "order {order_id}"
        ),
        "offered_again": (
            "offered again {number} cycle {cycle} [{part}] now {state} due {due_at} order {order_id}"
        ),
        "changed": "{number} {change}, now {state} due {due_at} order {order_id}",
        "signed": "signed {number} order {order_id}",
        "returned": "returned {number} order {order_id}",
        "extension_asked": "extension requested for {number} order {order_id}",
        "suspension_asked": "suspension requested for {number} order {order_id}",
        "part_completed": "our part completed {number} order {order_id}",
        "completed": "completed {number} order {order_id}",
        "made": "test order {number} [{state}] order {order_id}",
        "reconciling": "asked for every open order again; run listen to receive them",
        "accepted": "accepted order {order_id} now {state}",
        "reconciled": "reconciled: {open_orders} open orders follow",
        "restored": "The system was restored to its backup of {known_until}; all open orders follow.",
        "refused": "not done: {code}, order {order_id}",
        "already": "nothing to do, this was done before: now {state} order {order_id}",
        "unchanged": "still {state}: it was refused (listen shows why) or has not been dealt with yet",
        "order": (
            "{number} [{state}] cycle {cycle} category {category} grid {grid} due {due_at} order {order_id}"
        ),
        "done": "The matter has been dealt with; see the attachment (a demonstration).",
    },
}

# Names of values by field: Chinese, English. Values of later versions are shown unchanged.
WORDS: dict[str, dict[str, tuple[str, str]]] = {
    "part": {"lead": ("主办", "lead"), "co_handler": ("协办", "co-handler")},
    "state": {
        "offered": ("待签收", "offered"),
        "signed": ("已签收", "signed"),
        "suspended": ("已挂起", "suspended"),
        "completed": ("已办结", "completed"),
        "returned": ("已退回", "returned"),
        "recalled": ("已收回", "recalled"),
    },
    "change": {
        "recalled": ("已收回", "recalled"),
        "extended": ("准予延期", "extension granted"),
        "extension_denied": ("不予延期", "extension denied"),
        "suspended": ("准予挂起", "suspension granted"),
        "suspension_denied": ("不予挂起", "suspension denied"),
        "resumed": ("已恢复", "resumed"),
        "part_excused": ("协办免办", "our part excused"),
        "corrected": ("更正类别", "category corrected"),
        "urged": ("催办", "urged"),
        "supervised": ("督办", "under supervision"),
        "supervision_ended": ("解除督办", "supervision ended"),
    },
    "code": {
        "illegal_transition": ("当前状态不能办理这一步", "not possible in its present state"),
        "unknown_order": ("没有这个工单，或不属于本部门", "there is no such order, or it is not yours"),
        "not_the_lead": ("只有主办部门可以办理", "only the lead department can do this"),
        "not_a_co_handler": ("只有协办部门可以办理", "only a co-handler can do this"),
        "designated": ("指定主办不能退回", "a designated lead cannot return the order"),
        "returned_before": ("本部门已退回过此案件", "you have returned this case before"),
        "unknown_department": ("没有这个部门", "there is no such department"),
        "unknown_statement": ("没有找到这份情况说明", "there is no such statement"),
        "statement_differs": ("哈希值与情况说明不符", "the hash is not that of the statement"),
        "never_extended": ("紧急工单不能延期", "urgent orders cannot be extended"),
        "past_due": ("已超过期限", "the due time has passed"),
        "asked_before": ("已经申请过", "this was requested before"),
        "too_many_days": ("超过原办理时限", "longer than the original limit"),
        "review_too_far": ("复查日期超过三十日", "the review is more than thirty days ahead"),
        "parts_open": ("协办事项尚未全部办结", "the co-handlers have not finished their parts"),
        "person_absent": ("申请人或当事人已去世或离开", "the applicant or a party has died or left"),
        "part_not_open": ("没有待办的协办事项", "no part is open"),
        "unknown_result": ("没有找到这份处置结果", "there is no such result"),
        "result_differs": ("哈希值与处置结果不符", "the hash is not that of the result"),
        "evidence_missing": ("缺少照片或签字文件", "a photo or a signed paper is missing"),
        "invalid": ("数字或日期有误", "a number or a date is not right"),
        "malformed_request": ("消息无法读取", "the message cannot be read"),
        "internal": ("系统出了问题", "something went wrong in the system"),
        "too_many_requests": ("对账过于频繁", "there were too many reconciles"),
    },
}
# Texts for missing times.
NO_TIME = {
    "due_at": {"zh": "未定", "en": "not set"},
    "known_until": {"zh": "未知时间", "en": "an unknown time"},
}


def language() -> str:
    """Return the language of the environment, by default English."""
    asked = next((os.environ[name] for name in ("LC_ALL", "LC_MESSAGES", "LANG") if os.environ.get(name)), "")
    return "zh" if asked.startswith("zh") else "en"


def say(lang: str, key: str, **facts: object) -> str:
    """Return a text in the given language."""
    return TEXTS[lang][key].format(**facts)


def word(lang: str, fact: str, value: str) -> str:
    """Translate a value of the field `fact`; for a refusal code, the code follows in brackets."""
    known = WORDS[fact].get(value)
    if known is None:
        return value
    name = known[0 if lang == "zh" else 1]
    if fact != "code":
        return name
    return f"{name}（{value}）" if lang == "zh" else f"{name} ({value})"
