"""Every text and choice of the loop: who enters it, and who needs it next.

`test_loop_fields.py` compares these with the OpenAPI document.
"""

from collections.abc import Callable
from typing import Any

from playwright.sync_api import Locator

from tests.e2e.district import CLERK, WORKER, a_word
from tests.e2e.relaying import Answer, Move, Relay, Step, day, implied, pick, select, tap, value, word
from tests.e2e.walking import DISPATCHER, PHONE, REASON, RESIDENT

LEAD, CO_HANDLER, POWER = "officer-cgj", "officer-zjj", "officer-gds"
LEAD_NAME, CO_HANDLER_NAME, POWER_NAME = "城市管理局", "住房和城乡建设局", "供电公司"
# A check needs no reason, wherever the phone is, unless the case has a point.
FAR_AWAY = {"longitude_deg": 113.6, "latitude_deg": 37.87}
REPORT_FORM, RATING_FORM = "form.report", "form.card:has(h2)"
CHECK_FORM, RESULT_FORM = "form:has([name=passes])", "form:has(#result)"


def reported(login: str = RESIDENT, **changes: Any) -> Step:
    def report(relay: Relay) -> None:
        relay.case_id = relay.trail.report(login, **changes)

    return report


def taken(login: str, step: str, **body: Any) -> Step:
    return lambda relay: relay.trail.take(login, relay.case_id, step, body)


def until(state: str, cause: str = "case.classified") -> Callable[[Relay], object]:
    """Have the case `signed`, `answered` or `checked` in the usual way."""
    return lambda relay: getattr(relay.trail, state)(relay.case_id, cause)


def contact(at: str = "") -> dict[str, Answer]:
    return {"text": word(at), "contact.channel": tap("上门", "（上门）")}


def another_case(relay: Relay, form: Locator, _: str) -> str:
    sought = a_word()
    relay.notes["main"] = relay.trail.report(text=f"{sought}的路灯不亮")
    form.get_by_role("searchbox").fill(sought)
    form.get_by_role("radio").check()
    return str(relay.trail.case(relay.notes["main"])["number"])


def a_household(_: Relay, form: Locator, __: str) -> str:
    form.get_by_role("button", name="哪一户").click()
    # The first choice is that of no household.
    home = form.page.get_by_role("dialog").get_by_role("option").nth(1)
    name = home.inner_text().strip()
    home.click()
    return name


def settled(_: Relay, form: Locator, __: str) -> str:
    form.get_by_text("已当场解决").click()
    form.get_by_text("居民确认已解决").click()
    return "已当场解决"


def on(path: str) -> Callable[[Relay], str]:
    return lambda _: path


def for_a_caller(relay: Relay) -> None:
    relay.case_id = relay.trail.report(CLERK, category=None, **relay.trail.caller(CLERK))


def with_a_photo(relay: Relay) -> None:
    relay.case_id = relay.trail.report(address="桥头街 8 号", evidence=[relay.trail.person(RESIDENT).photo()])


def split_off(relay: Relay) -> None:
    [relay.case_id] = relay.trail.case(relay.case_id)["split_with"]


def before_the_conference(relay: Relay) -> None:
    trail = relay.trail
    while trail.case(relay.case_id)["state"] != "awaiting_conference":
        trail.checked(relay.case_id)
        trail.take(CLERK, relay.case_id, "visits/dissatisfied", {"reason": REASON, "channel": "phone"})
    trail.agenda_item(relay.case_id)
    dispatcher = trail.person(DISPATCHER)
    meeting = dispatcher.post("/conference/meetings", {"title": "联席会议", "held_on": str(trail.day(0))})
    relay.notes["meeting"] = meeting.json()["meeting_id"]
    attendance = {"members": 15, "present": 12}
    assert dispatcher.post(f"/conference/meetings/{relay.notes['meeting']}/attendance", attendance).ok


def meeting(relay: Relay) -> str:
    return f"/desk/conference#{relay.notes['meeting']}"


PLACE = {
    "building": pick("四矿小区5号楼", "#place"),
    "household": Answer(a_household),
    "grid": implied("段南沟第一网格"),
    "address": word("#address"),
}

# fmt: off
RELAYS: dict[str, tuple[Step, ...]] = {
    "a report": (
        Move(RESIDENT, "report_case",
             {"text": word("#text"), "category": pick("路灯故障", "button.more"), **PLACE,
              "channel": implied("手机")},
             LEAD, page=on("/report"), form=REPORT_FORM, taps=("修改", "其他情况")),
    ),
    "a danger that is reported in confidence": (
        Move(RESIDENT, "report_case",
             {"text": word("#text"), "danger": tap("有人有生命危险", "确认危险"),
              "confidential": tap("请为我保密", "保密件"), "anonymous": tap("匿名")},
             DISPATCHER, page=on("/report"), form=REPORT_FORM),
        taken(DISPATCHER, "danger/dismissal"),
        taken(DISPATCHER, "refusal", reason="not_public", channel="legal_aid"),
    ),
    "a complaint about a dispatcher": (
        Move(RESIDENT, "report_case",
             {"text": word("#text"), "complaint": tap("投诉工作人员", "对工作人员的投诉"),
              "accused_role": select("区指导中心调度员", "写转办稿")},
             "inspector", page=on("/report"), form=REPORT_FORM, taps=("其他情况",)),
        Move("inspector", "name_accused",
             {"accused_role": tap("档案员"), "accused_department": pick(POWER_NAME)},
             DISPATCHER, "设定回避", line="设定回避"),
        taken(DISPATCHER, "refusal", reason="not_public", channel="legal_aid"),
    ),
    "a call": (
        Move("hotline", "report_case",
             {"caller": value(PHONE, PHONE, "#phone"), "text": word("#text"),
              "grid": pick("桥头第一网格", "#place"), "category": pick("路灯故障", "#category"),
              "channel": implied("热线")},
             LEAD, page=on("/desk/window"), form="#matter", then=until("signed"),
             reveal="查看上报人电话"),
    ),
    "a small matter": (
        Move("worker-c02-g01", "settle_on_spot",
             {"text": word("#text"), "category": pick("暴露垃圾渣土", "button.more"), **PLACE,
              "confirmed": Answer(settled)},
             "clerk-c02", page=on("/report"), form=REPORT_FORM, taps=("修改", "其他情况"), photos=2),
    ),
    "questions and the place": (
        reported(category=None),
        Move(DISPATCHER, "ask_reporter", {"question": word()}, RESIDENT, "请上报人补充"),
        Move(RESIDENT, "answer_question", {"text": word("#said")}, DISPATCHER, form=RATING_FORM),
        Move(DISPATCHER, "classify_case",
             {"category": pick("路面破损"), "lead": pick(LEAD_NAME), "co_handlers": pick(CO_HANDLER_NAME)},
             LEAD, "分类派遣", line="分类"),
        Move(DISPATCHER, "correct_place",
             {"address": word(), "building": pick("桥头二区1号楼"), "grid": pick("桥头第二网格"),
              "reason": word()},
             LEAD, "更正地点"),
        Move(CLERK, "add_note", {"text": word("#note"), "to": pick("调度", "#to", "交接给周志强")},
             DISPATCHER, "写内部备注", form="form:has(#note)"),
    ),
    "corrections": (
        with_a_photo,
        until("signed"),
        Move(RESIDENT, "add_text", {"text": word()}, LEAD, "补充说明"),
        Move(RESIDENT, "remove_evidence", {"media": implied("删除照片"), "reason": word()}, DISPATCHER,
             "删除上报时的第1张", line="删除照片"),
        Move(LEAD, "ask_by_department", {"question": word()}, RESIDENT, "询问上报人"),
        Move(DISPATCHER, "correct_category",
             {"category": pick("路面破损"), "lead": pick(POWER_NAME), "co_handlers": pick(CO_HANDLER_NAME),
              "reason": word()},
             POWER, "更正类别", line="更正类别"),
    ),
    "a result with a mistake": (
        reported(),
        until("answered"),
        Move(LEAD, "correct_result", {"text": word()}, RESIDENT, "更正答复"),
        Move(LEAD, "correct_result", {"text": word(), "media": implied("已撤下传错的文件")}, RESIDENT,
             "传错了：处理后的第1张", line="更正答复", photos=1),
    ),
    "a question by mistake": (
        for_a_caller,
        taken(DISPATCHER, "question", question="是哪一盏？"),
        Move(DISPATCHER, "resume_triage", {"reason": word()}, CLERK, "不再等待答复"),
    ),
    "a refusal": (
        reported(category=None),
        Move(DISPATCHER, "refuse_case", {"reason": tap("已进入仲裁"), "channel": tap("法律援助")}, RESIDENT,
             "不予受理"),
        Move(DISPATCHER, "restore_case", {"reason": word()}, RESIDENT, "恢复受理"),
    ),
    "a merge": (
        reported(category=None),
        Move(DISPATCHER, "merge_case", {"master": Answer(another_case)}, RESIDENT, "并案", line="合并办理"),
        Move(DISPATCHER, "unmerge_case", {"reason": word()}, RESIDENT, "撤销并案", line="改回单独办理"),
    ),
    "a split": (
        reported(category=None),
        Move(DISPATCHER, "split_case", {"text": word()}, RESIDENT, "分件", then=split_off),
    ),
    "a confidential report": (
        with_a_photo,
        taken(RESIDENT, "confidentiality"),
        Move(DISPATCHER, "redact_case",
             {"text": word(), "with_place": tap("是", "桥头街 8 号"), "with_files": tap("是", "上报时")},
             LEAD, "写转办稿"),
    ),
    "an order that goes back and forth": (
        reported(),
        Move(LEAD, "return_order", {"text": word(), "legal_basis": word(), "suggested": pick(POWER_NAME)},
             DISPATCHER, "退回工单", line="部门退回"),
        Move(DISPATCHER, "redirect_order", {"department": pick(POWER_NAME), "reason": word()}, POWER, "改派",
             line="改派"),
        Move(DISPATCHER, "recall_order", {"reason": word()}, POWER, "收回", line="收回"),
    ),
    "more time": (
        reported(),
        until("signed"),
        Move(LEAD, "ask_extension", {"days": value("2", "2天"), "text": word()}, DISPATCHER, "申请延期",
             line="申请延期"),
        Move(DISPATCHER, "deny_extension", {"reason": word()}, LEAD, "不予延期"),
        Move(LEAD, "ask_suspension", {"reason": tap("预算"), "review_on": day(9), "text": word()}, DISPATCHER,
             "申请挂起", line="申请挂起"),
        Move(DISPATCHER, "deny_suspension", {"reason": word()}, LEAD, "不予挂起"),
        Move(LEAD, "ask_suspension", {"reason": tap("季节"), "review_on": day(8)}, DISPATCHER, "申请挂起",
             line="申请挂起"),
        Move(DISPATCHER, "grant_suspension", {"review_on": day(7)}, RESIDENT, "准予挂起", line="挂起"),
    ),
    "co-handlers": (
        reported(category=None),
        taken(DISPATCHER, "classification", category="0202", co_handlers=["ZJJ", "GDS", "GSS"]),
        until("signed"),
        Move(DISPATCHER, "excuse_part", {"department": pick(POWER_NAME), "reason": word()}, POWER, "免去协办",
             line="免去协办"),
        Move(CO_HANDLER, "complete_part", contact("#result"), LEAD, line="协办办结", photos=1,
             form=RESULT_FORM),
        Move("officer-gss@desk", "complete_part", {**contact(), "contact.note": word()}, LEAD, "协办办结",
             line="协办办结", photos=1),
        Move(f"{LEAD}@desk", "complete_order", {**contact(), "contact.note": word()}, WORKER, "办结",
             line="部门处理完毕", photos=1, reveal="案件详情"),
    ),
    "checks and return visits": (
        reported(point=FAR_AWAY),
        until("answered"),
        Move(WORKER, "fail_check", {"reason": word("#reason"), "afar_reason": word("#afar")}, LEAD,
             photos=1, form=CHECK_FORM, taps=("没有处理好",)),
        until("answered", "case.reworked"),
        taken(RESIDENT, "additions", text="还有一盏不亮"),
        Move(WORKER, "pass_check", {"reason": word("#why-pass"), "afar_reason": word("#afar")}, CLERK,
             photos=1, form=CHECK_FORM, taps=("处理好了",)),
        Move(CLERK, "record_attempt", {"channel": tap("上门")}, DISPATCHER, "没有接通", line="回访未接通"),
        Move(CLERK, "record_satisfied",
             {"resolved": tap("否", "没有解决"), "score": tap("很不满意", "1分，很不满意"),
              "channel": tap("窗口")},
             LEAD, "记录评价，结案", line="上报人评价"),
        Move(RESIDENT, "correct_rating",
             {"resolved": tap("否", "没有解决"), "score": tap("一般", "3分，一般")},
             DISPATCHER, "修改评价", line="修改评价"),
        Move(RESIDENT, "reopen_case", {"reason": word("#said")}, LEAD, "问题又出现了",
             form="form:has(#said)"),
    ),
    "the joint conference": (
        reported(),
        until("checked"),
        Move(RESIDENT, "record_dissatisfied", {"reason": word("#said"), "channel": implied("手机")}, LEAD,
             line="上报人不满意", form=RATING_FORM, taps=("没有解决",)),
        before_the_conference,
        Move(DISPATCHER, "adopt_resolution",
             {"lead": pick(CO_HANDLER_NAME), "text": word(), "due_on": day(20)},
             CO_HANDLER, "交部门办理", line="联席会议决议", page=meeting),
        before_the_conference,
        Move(DISPATCHER, "decline_item", {"reason": word()}, RESIDENT, "不再办理", page=meeting),
    ),
}
# fmt: on
