"""书面答复, and the steps that the centre takes where a post is vacant, across the services."""

import io
import zipfile

import pytest

from contracts.registry.events import UNKNOWN_PLACE
from demo.http_client import RefusedError
from services.registry.demo import CLERK, OPERATOR, RESIDENT, WORKER
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, get_order
from tests.integration.loop.test_todos import complete, dispatch, now, photos, report
from tests.integration.loop.todo_lists import (
    CITY_OFFICER,
    HOTLINE,
    INSPECTOR,
    STAFF,
    change,
    find,
    keep_only,
    owners,
)
from tests.support.messages import rows

desk = test_stopped_writes.desk
ANSWER = "补贴按用电量计算，下月发放。"
REASON = "只是咨询政策。"


@pytest.fixture(autouse=True)
def _staffed(desk):
    keep_only(desk, None)


def result(**more):
    return {"text": ANSWER, "contact": {"at": now(), "channel": "phone"}} | more


def classify(desk, case=None, **choice):
    case = case or report(desk)
    desk.post(DISPATCHER, f"{case}/classification", {"category": "0202"} | choice)
    return case, f"/orders/{get_order(desk, case)['order_id']}"


def answer(desk, order, **more):
    desk.post(CITY_OFFICER, f"/department{order}/signature", {})
    desk.post(CITY_OFFICER, f"/department{order}/completion", result(**more))


def last_message(desk, order):
    statement = "SELECT body FROM outbox WHERE type LIKE 'department.%' ORDER BY position DESC LIMIT 1"
    body = bytes(rows(desk.cell.databases["dispatch"], statement)[0][0]).decode()
    assert order.removeprefix("/orders/") in body
    return body


def without(*logins):
    return [each for each in STAFF if each not in logins]


def test_a_written_answer_needs_no_photo_and_no_check_and_keeps_its_return_visit(desk):
    case, order = classify(desk, written=True)
    assert '"written":true' in last_message(desk, order)
    assert desk.get(CITY_OFFICER, f"/department{order}")["written"]
    answer(desk, order)
    assert owners(desk, case) == {CLERK: "visit"}
    assert "pass_check" not in [each["step"] for each in desk.get(DISPATCHER, f"{case}/timeline")["entries"]]
    assert "核查" not in str(desk.get(RESIDENT, "/messages")["items"][0])
    desk.post(CLERK, f"{case}/visits/dissatisfied", {"channel": "phone", "reason": "没有说清标准。"})
    assert get_order(desk, case)["written"]


def test_a_written_answer_to_an_anonymous_caller_closes_the_case(desk):
    case, order = classify(desk, report(desk, login=HOTLINE, anonymous=True), written=True)
    answer(desk, order)
    assert desk.get(DISPATCHER, case)["state"] == "closed"


def test_a_word_file_of_a_result_is_read_by_the_reporter_and_not_by_another_grid(desk):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("word/document.xml", ANSWER)
    case, order = classify(desk, written=True)
    media = desk._client.upload(f"{API}/media", "a.docx", file.getvalue(), token=desk._token(CITY_OFFICER))
    answer(desk, order, evidence=[media["media_id"]])
    path = f"{API}{case}/media/{media['media_id']}"
    own, foreign = (
        desk._client._browser.get(
            path, headers={"Authorization": f"Bearer {desk._token(each)}"}, buffered=True
        )
        for each in (RESIDENT, "worker-c01-g01")
    )
    assert own.data == file.getvalue()
    assert own.headers["Content-Disposition"] == f"attachment; filename={media['media_id']}.docx"
    assert foreign.status_code == 404


def test_a_category_makes_its_cases_written_unless_the_dispatcher_chooses_otherwise(desk):
    flag = (
        """UPDATE categories SET traits = jsonb_set(traits, '{flags}', '["written"]') WHERE code = '0206'"""
    )
    change(desk, "intake", flag)
    usual, _ = classify(desk, category="0206")
    on_site, _ = classify(desk, category="0206", written=False)
    assert [get_order(desk, each).get("written") for each in (usual, on_site)] == [True, None]


def test_only_the_dispatcher_changes_the_handling_and_the_department_learns_of_it(desk):
    case, order = classify(desk)
    with pytest.raises(RefusedError, match="forbidden"):
        desk.post(CITY_OFFICER, f"{case}/handling", {"written": True, "reason": REASON})
    with pytest.raises(RefusedError, match="evidence_missing"):
        answer(desk, order)
    desk.post(DISPATCHER, f"{case}/handling", {"written": True, "reason": REASON})
    assert '"written":true' in last_message(desk, order)
    entries = desk.get(CITY_OFFICER, f"{case}/timeline")["entries"]
    assert entries[-1]["detail"] == {"written": "true", "reason": REASON}
    desk.post(CITY_OFFICER, f"/department{order}/completion", result())
    desk.post(DISPATCHER, f"{case}/handling", {"written": False, "reason": "还是要到现场看。"})
    assert owners(desk, case) == {WORKER: "check"}


def test_a_danger_is_never_answered_in_writing(desk):
    case, order = classify(desk, written=True)
    desk.post(DISPATCHER, f"{case}/danger/confirmation", {})
    assert "written" not in desk.get(DISPATCHER, order) | desk.get(DISPATCHER, case)
    with pytest.raises(RefusedError, match="illegal_transition"):
        desk.post(DISPATCHER, f"{case}/handling", {"written": True, "reason": REASON})


def test_a_check_goes_to_the_centre_while_its_grid_has_no_worker(desk):
    case, order = dispatch(desk)
    complete(desk, order)
    keep_only(desk, without(WORKER))
    assert find(desk, DISPATCHER, case)["kind"] == "check"
    keep_only(desk, None)
    assert owners(desk, case) == {WORKER: "check"}


def test_the_centre_is_told_of_a_check_above_any_grid_and_needs_no_photo_for_it(desk):
    case, order = dispatch(desk, report(desk, grid="c02"))
    complete(desk, order)
    assert owners(desk, case) == {DISPATCHER: "check"}
    assert desk.get(DISPATCHER, "/messages")["items"][0]["template"] == "case.to_check"
    desk.post(DISPATCHER, f"{case}/checks", {})
    assert owners(desk, case) == {CLERK: "visit"}


def test_the_dispatcher_records_the_answer_of_a_unit_without_an_account_and_does_not_check_it(desk):
    unit = desk.post(OPERATOR, "/departments", {"name_zh": "区饮水事务中心", "distinct": True})["code"]
    keep_only(desk, None)
    case, order = classify(desk, report(desk, grid=UNKNOWN_PLACE), lead=unit)
    assert owners(desk, case) == {DISPATCHER: "unattended"}
    desk.post(DISPATCHER, f"{order}/answer", result(evidence=photos(desk, DISPATCHER)))
    assert desk.get(RESIDENT, f"{case}/orders")["items"][0]["result_text"] == ANSWER
    assert [each["step"] for each in desk.get(INSPECTOR, order)["history"]] == ["answer_for_unit", "complete"]
    assert owners(desk, case) == {INSPECTOR: "check"}


def test_nobody_answers_for_a_unit_until_its_last_account_has_closed(desk):
    case, order = classify(desk, written=True)
    desk.post(CITY_OFFICER, f"/department{order}/signature", {})
    with pytest.raises(RefusedError, match="conflict"):
        desk.post(DISPATCHER, f"{order}/answer", result())
    keep_only(desk, without(CITY_OFFICER))
    assert find(desk, DISPATCHER, case)["kind"] == "unattended"
    desk.post(DISPATCHER, f"{order}/answer", result())
    assert find(desk, CLERK, case)["kind"] == "visit"


def test_a_unit_whose_software_has_signed_is_attended_until_it_is_removed(desk):
    case, order = classify(desk, lead="MZJ")
    desk.post("officer-mzj", f"/department{order}/signature", {})
    by_software = "UPDATE work_order_timeline SET detail = detail - 'account' WHERE by = 'MZJ'"
    change(desk, "dispatch", by_software)
    keep_only(desk, without("officer-mzj"))
    assert find(desk, DISPATCHER, case) is None
    change(desk, "dispatch", "UPDATE department SET removed = true WHERE code = 'MZJ'")
    assert find(desk, DISPATCHER, case)["kind"] == "unattended"
