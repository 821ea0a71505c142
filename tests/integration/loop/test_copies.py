"""A copy of a case has what its reader may read, and names what it withholds, across all services."""

import base64
import html
from uuid import uuid4

import pytest

from services.registry.demo import CLERK, COMMITTEE, RESIDENT, WORKER
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, OFFICER, get_order
from tests.integration.loop.test_todos import complete, dispatch, photos, report

desk = test_stopped_writes.desk
PAPERS = ["身份证", "户口簿", "本人银行卡或社保卡"]


def fetch(desk, login, path, body=None):
    headers = {"Authorization": f"Bearer {desk._token(login)}", "Accept-Language": "zh"}
    method = "POST" if body else "GET"
    response = desk._client._browser.open(path, method=method, json=body, headers=headers, buffered=True)
    assert response.status_code == 200
    return response.data


def her_id(desk):
    return desk.get(RESIDENT, "/me")["account"]["account_id"]


def read_copy(desk, number):
    """Return what her file says of one case, without the JSON."""
    text = html.unescape(fetch(desk, RESIDENT, f"{API}/me/data/file").decode())
    return text.partition(f"<h3>{number}</h3>")[2].partition("</article>")[0]


def apply(desk):
    form = {"item": "old-age", "applicant": her_id(desk), "received": PAPERS}
    home = desk.get(RESIDENT, "/me/home?members=true")["members"][0]["household"]
    return f"/cases/{desk.post(CLERK, '/applications', form | {'household': home})['case_id']}"


def test_her_copy_has_all_her_words_the_answers_and_the_files(desk):
    case = report(desk, evidence=photos(desk, RESIDENT))
    for question, answer in (("几号门？", "302"), ("多久一次？", "每天都是这样")):
        desk.post(DISPATCHER, f"{case}/question", {"question": question})
        desk.post(RESIDENT, f"{case}/answer", {"text": answer})
    complete(desk, dispatch(desk, case)[1])
    desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})
    desk.post(RESIDENT, f"{case}/visits/dissatisfied", {"channel": "app", "reason": "还是老样子"})
    copy = read_copy(desk, desk.get(RESIDENT, case)["number"])
    for words in ("路灯不亮", "几号门？", ">302<", "多久一次？", "每天都是这样", "灯泡已更换", "还是老样子"):
        assert copy.count(words) == 1, words
    files = desk.get(RESIDENT, f"{case}/evidence")["items"]
    assert len(files) == copy.count("<img") == 3
    assert all(base64.b64encode(fetch(desk, RESIDENT, each["url"])).decode() in copy for each in files)


def test_her_copy_has_the_decision_and_an_archivist_is_told_who_has_it(desk):
    case = apply(desk)
    desk.post(OFFICER, f"{case}/conclusion", {"finding": "refused", "text": "已在外区领取。"})
    copy = read_copy(desk, desk.get(RESIDENT, case)["number"])
    assert ("结论：不予批准" in copy, "已在外区领取。" in copy) == (True, True)
    assert "withheld_parts" not in desk.get(RESIDENT, case)
    withheld = dict.fromkeys(("report", "result", "score"), "inspector") | {
        "papers": "clerk",
        "place": "dispatcher",
    }
    assert desk.get("archivist", case)["withheld_parts"] == withheld
    (row,) = desk.post("archivist", "/cases/table/rows", {"case_ids": [case.removeprefix("/cases/")]})[
        "items"
    ]
    assert set(row["withheld_parts"]) == set(withheld)


def test_her_copy_says_why_a_report_was_refused(desk):
    case = report(desk)
    desk.post(DISPATCHER, f"{case}/refusal", {"reason": "in_court", "channel": "legal_aid"})
    copy = read_copy(desk, desk.get(RESIDENT, case)["number"])
    assert ("已进入诉讼" in copy, "法律援助" in copy, "in_court" in copy) == (True, True, False)


@pytest.mark.parametrize("login", [CLERK, COMMITTEE])
def test_a_copy_from_the_window_has_no_trace_of_what_staff_may_not_read_and_says_so(desk, login):
    secret, main = f"楼下的事{uuid4().hex}", dispatch(desk)[0]
    hidden = report(desk, secret, confidential=True)
    desk.post(DISPATCHER, f"{hidden}/merge", {"master": main.removeprefix("/cases/")})
    assert secret in str(desk.get(RESIDENT, main)["merged"])
    plain, asked = dispatch(desk)[0], {"reason": "本人到窗口申请"}
    handed = fetch(desk, login, f"{API}/people/{her_id(desk)}/data", asked).decode()
    assert desk.get(RESIDENT, plain)["number"] in handed
    assert [each for each in (secret, desk.get(RESIDENT, hidden)["number"]) if each in handed] == []
    assert "可能没有列入" in handed


@pytest.mark.parametrize(("decision", "is_told"), [("grant", True), ("denial", False)])
def test_a_petitioner_reads_the_reason_that_her_notice_of_extension_prints(desk, decision, is_told):
    case, reason = report(desk, f"要求解决安置补偿{uuid4().hex}"), "需要调取多年前的档案。"
    desk.post(DISPATCHER, f"{case}/classification", {"category": "0703"})
    desk.post(DISPATCHER, f"{case}/petition/acceptance", {})
    order = f"/orders/{get_order(desk, case)['order_id']}"
    desk.post("officer-xfj", f"/department{order}/signature", {})
    desk.post("officer-xfj", f"/department{order}/extension", {"days": 10, "text": reason})
    assert reason not in str(desk.get(RESIDENT, f"{case}/orders"))
    desk.post(DISPATCHER, f"{order}/extension/{decision}", {} if is_told else {"reason": "请按原期限答复。"})
    assert (reason in str(desk.get(RESIDENT, f"{case}/orders"))) is is_told
