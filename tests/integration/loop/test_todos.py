"""What waits for each member of staff as a case goes round the loop, across the gateway and the services."""

from datetime import UTC, datetime, timedelta
from uuid import uuid4

from psycopg.types.json import Jsonb

from chassis.context import Context
from chassis.principal import Principal
from contracts.intake.commands.hotline import ImportTicket
from demo.life.setting import get_head_id
from services.dispatch.work_order.timer_handlers import run_all_due
from services.intake.incident.answers.handlers import ask_all_reporters
from services.intake.recurring.grouping_program import group_all
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, RESIDENT, WORKER, derive_account_id
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, NEXT_WEEK, OFFICER, get_order
from tests.integration.loop.todo_lists import (
    ARCHIVIST,
    CITY_OFFICER,
    HOTLINE,
    INSPECTOR,
    change,
    find,
    later,
    list_todos,
    owners,
)
from tools.bench.participants import make_photo

desk = test_stopped_writes.desk
TEXT = "南门的路灯不亮了。"
RETURN = {"text": "不属我局职责。", "legal_basis": "职责清单第三条"}
SUPERVISION = {"due_on": NEXT_WEEK, "text": "请在周五前办结。"}


def now():
    return datetime.now(UTC).isoformat()


def photos(desk, login):
    return [desk._client.upload(f"{API}/media", "a.jpg", make_photo(), token=desk._token(login))["media_id"]]


def report(desk, text=TEXT, login=RESIDENT, **more):
    channel = "hotline" if login == HOTLINE else "app"
    body = {"text": text, "grid": HOME_GRID, "occurred_at": now(), "channel": channel, "address": uuid4().hex}
    return f"/cases/{desk.post(login, '/cases', body | {'separate': True} | more)['case_id']}"


def dispatch(desk, case=None):
    case = case or report(desk)
    desk.post(DISPATCHER, f"{case}/classification", {"category": "0202"})
    return case, f"/orders/{get_order(desk, case)['order_id']}"


def complete(desk, order):
    desk.post(CITY_OFFICER, f"/department{order}/signature", {})
    result = {"text": "灯泡已更换，路灯恢复照明。", "contact": {"at": now(), "channel": "phone", "note": ""}}
    desk.post(
        CITY_OFFICER, f"/department{order}/completion", result | {"evidence": photos(desk, CITY_OFFICER)}
    )


def close(desk, case):
    desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})
    desk.post(CLERK, f"{case}/visits/satisfied", {"channel": "phone", "resolved": True, "score": 5})


def test_a_case_waits_for_one_person_at_each_step_of_the_loop(desk):
    case = report(desk)
    assert owners(desk, case) == {DISPATCHER: "triage"}
    assert find(desk, DISPATCHER, case)["title"] == TEXT
    _, order = dispatch(desk, case)
    assert owners(desk, case) == {CITY_OFFICER: "order"}
    assert order.endswith(find(desk, CITY_OFFICER, case)["order_id"])
    complete(desk, order)
    assert owners(desk, case) == {WORKER: "check"}
    desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})
    assert owners(desk, case) == {CLERK: "visit"}
    desk.post(CLERK, f"{case}/visits/satisfied", {"channel": "phone", "resolved": True, "score": 5})
    assert owners(desk, case) == {ARCHIVIST: "archive"}
    desk.post(ARCHIVIST, f"{case}/archive", {})
    assert owners(desk, case) == {}


def test_the_follow_up_of_a_mediation_is_a_return_visit_and_not_a_check(desk):
    dispute = {
        "text": "楼上漏水，两家起了争执。",
        "category": "0602",
        "grid": HOME_GRID,
        "occurred_at": now(),
    }
    case = desk.post(WORKER, "/disputes", dispute | {"violence": False, "terms": "楼上三天内修好水管。"})
    assert set(owners(desk, case["case_id"]).values()) == {"visit"}


def test_reports_stand_in_the_order_of_the_triage_desk(desk):
    report(desk), report(desk, "楼道里燃气泄漏，有人晕倒了。", danger=True), report(desk)
    triage = [each["case_id"] for each in desk.get(DISPATCHER, "/desks/triage?order=due&limit=100")["items"]]
    assert [each["key"] for each in desk.get(DISPATCHER, "/desks/todos?kind=triage")["items"]] == triage


def test_a_danger_stands_first_until_a_dispatcher_has_answered_it(desk):
    case = report(desk, "楼道里燃气泄漏，有人晕倒了。", danger=True)
    todo = find(desk, DISPATCHER, case)
    assert "danger" in (todo["kind"], *todo.get("also", ()))
    assert list_todos(desk, DISPATCHER)[0]["danger"]
    desk.post(DISPATCHER, f"{case}/danger/confirmation", {})
    todo = find(desk, DISPATCHER, case) or {"kind": None}
    assert "danger" not in (todo["kind"], *todo.get("also", ()))


def test_a_question_waits_until_the_reporter_answers(desk):
    case = report(desk)
    desk.post(DISPATCHER, f"{case}/question", {"question": "请问是哪一盏路灯？"})
    assert owners(desk, case) == {DISPATCHER: "question"}
    desk.post(RESIDENT, f"{case}/answer", {"text": "南门东侧那一盏。"})
    assert owners(desk, case) == {DISPATCHER: "triage"}


def test_a_returned_order_waits_for_the_dispatcher_with_a_time_limit(desk):
    case, order = dispatch(desk)
    desk.post(CITY_OFFICER, f"/department{order}/return", RETURN)
    assert owners(desk, case) == {DISPATCHER: "redirect"}
    todo = find(desk, DISPATCHER, case)
    assert (f"/orders/{todo['order_id']}", todo["state"], "due_at" in todo) == (order, "returned", True)
    desk.post(DISPATCHER, f"{order}/redirection", {"department": "MZJ"})
    assert owners(desk, case) == {OFFICER: "order"}


def test_a_late_order_with_a_pending_extension_is_one_row(desk):
    case, order = dispatch(desk)
    desk.post(CITY_OFFICER, f"/department{order}/signature", {})
    desk.post(CITY_OFFICER, f"/department{order}/extension", {"days": 2, "text": "配件须从外地调运。"})
    assert owners(desk, case) == {DISPATCHER: "approval", CITY_OFFICER: "order"}
    with later(desk, days=20):
        todo = find(desk, DISPATCHER, case)
        assert (todo["kind"], todo["also"], todo["late"]) == ("approval", ["overdue"], True)
        desk.post(DISPATCHER, f"{order}/extension/denial", {"reason": "配件本市有售，请按时办理。"})
        assert owners(desk, case) == {DISPATCHER: "overdue", INSPECTOR: "overdue", CITY_OFFICER: "order"}


def test_an_order_that_the_district_has_urged_waits_for_its_department_for_a_working_day(desk):
    case, order = dispatch(desk)
    desk.post(CITY_OFFICER, f"/department{order}/signature", {})
    desk.post(INSPECTOR, f"{order}/supervision", SUPERVISION)
    everybody = {DISPATCHER: "overdue", INSPECTOR: "supervision", CITY_OFFICER: "order"}
    with later(desk, days=20):
        desk.post(CLERK, f"{case}/urging", {})
        assert owners(desk, case) == everybody
        desk.post(DISPATCHER, f"{case}/urging", {})
        assert owners(desk, case) == {CITY_OFFICER: "order"}
    # Longer than any holiday.
    with later(desk, days=32):
        assert owners(desk, case) == everybody


def test_a_supervised_case_waits_for_the_inspector_and_stands_once_for_the_dispatcher(desk):
    case = report(desk)
    desk.post(INSPECTOR, f"{case}/supervision", SUPERVISION)
    assert owners(desk, case) == {DISPATCHER: "triage", INSPECTOR: "supervision"}
    assert find(desk, DISPATCHER, case)["also"] == ["supervision"]
    desk.post(INSPECTOR, f"{case}/supervision/end", {})
    assert owners(desk, case) == {DISPATCHER: "triage"}


def test_a_late_case_stays_late_under_supervision(desk):
    unclassified, (case, order) = report(desk), dispatch(desk)
    desk.post(CITY_OFFICER, f"/department{order}/signature", {})
    due_on = (datetime.now(UTC) + timedelta(days=28)).date().isoformat()
    for subject in (unclassified, order):
        desk.post(INSPECTOR, f"{subject}/supervision", SUPERVISION | {"due_on": due_on})
    with later(desk, days=20):
        todo = find(desk, INSPECTOR, case)
        assert (todo["kind"], todo["late"], todo["due_at"]) == ("supervision", True, todo.get("case_due_at"))
        todo = find(desk, INSPECTOR, unclassified)
        assert todo["case_due_at"] == find(desk, DISPATCHER, unclassified)["due_at"]


def test_a_danger_that_waits_to_be_classified_is_due_when_it_must_be_confirmed(desk):
    todo = find(desk, DISPATCHER, report(desk, "楼道里有煤气味"))
    assert (todo["kind"], todo["also"]) == ("triage", ["danger"])
    assert datetime.fromisoformat(todo["due_at"]) <= datetime.now(UTC) + timedelta(minutes=5)


def test_a_confidential_report_waits_for_its_version_and_its_department_reads_only_that(desk):
    case, _ = dispatch(desk, report(desk, "三号楼的老张私接了路灯的电。", confidential=True))
    assert owners(desk, case) == {DISPATCHER: "redaction", CITY_OFFICER: "order"}
    todo = find(desk, CITY_OFFICER, case)
    assert ("老张" in todo["title"], todo["confidential"], "address" in todo) == (False, True, False)
    desk.post(DISPATCHER, f"{case}/redaction", {"text": "有居民反映路灯被私接，请核查。"})
    assert owners(desk, case) == {CITY_OFFICER: "order"}
    assert find(desk, CITY_OFFICER, case)["title"] == "有居民反映路灯被私接，请核查。"


def test_a_complaint_against_the_dispatchers_never_waits_for_them(desk):
    case = report(desk, "指导中心的人态度很差。", complaint=True, accused_role="dispatcher")
    desk.post(INSPECTOR, f"{case}/supervision", SUPERVISION)
    assert owners(desk, case).keys() == {INSPECTOR}


def test_a_proposed_erasure_waits_for_somebody_else(desk):
    case, _ = dispatch(desk, report(desk, "南门的路灯不亮了，老王患有抑郁症。"))
    proposal = desk.post(CLERK, f"{case}/erasures", {"cause": "third_party", "passage": "患有抑郁症"})
    assert owners(desk, case) == {DISPATCHER: "erasure", INSPECTOR: "erasure", CITY_OFFICER: "order"}
    desk.post(INSPECTOR, f"/erasures/{proposal['erasure_id']}/decision", {"agreed": False})
    assert owners(desk, case) == {CITY_OFFICER: "order"}


def test_a_recording_and_a_claimed_time_wait_for_the_dispatcher(desk):
    case, _ = dispatch(desk)
    statement = "UPDATE cases SET documents = :documents, time_claim = :claim WHERE case_id = :id"
    sound = {"media_id": str(uuid4()), "sha256": "0" * 64, "kind": "sound", "stage": "report", "cycle": 1}
    claim = Jsonb({"done_at": now(), "received_at": now(), "accepted": None})
    change(desk, "intake", statement, documents=Jsonb([sound]), claim=claim, id=case.removeprefix("/cases/"))
    todo = find(desk, DISPATCHER, case)
    assert (todo["kind"], todo["also"]) == ("unheard", ["time_claim"])
    change(desk, "intake", statement, documents=Jsonb([]), claim=None, id=case.removeprefix("/cases/"))
    assert owners(desk, case) == {CITY_OFFICER: "order"}


def test_a_case_that_is_handed_over_waits_for_the_colleague_unless_they_have_work_on_it(desk):
    case, order = dispatch(desk)
    desk.post(CLERK, f"{case}/notes", {"text": "请您跟进一下。", "to": str(derive_account_id(DISPATCHER))})
    assert owners(desk, case) == {DISPATCHER: "handed_over", CITY_OFFICER: "order"}
    desk.post(CITY_OFFICER, f"/department{order}/signature", {})
    desk.post(CITY_OFFICER, f"/department{order}/extension", {"days": 2, "text": "配件须从外地调运。"})
    todo = find(desk, DISPATCHER, case)
    assert (todo["kind"], todo["also"]) == ("approval", ["handed_over"])


def test_an_application_from_home_waits_for_the_window_and_not_for_triage(desk):
    papers = ["身份证", "户口簿", "本人银行卡或社保卡"]
    ids = [photos(desk, RESIDENT)[0] for _ in papers]
    applicant = desk.get(RESIDENT, "/me/home?members=true")["members"][1]["person_id"]
    shown = [{"paper": paper, "media_id": each} for paper, each in zip(papers, ids, strict=True)]
    form = {"item": "old-age", "applicant": applicant, "evidence": ids, "photos": shown}
    case_id = desk.post(RESIDENT, "/applications", form)["case_id"]
    assert owners(desk, case_id) == {CLERK: "application"}
    desk.post(CLERK, f"/applications/{case_id}/papers", {"received": papers})
    assert owners(desk, case_id) == {OFFICER: "order"}


def test_the_caller_of_a_merged_report_is_called_back_once_the_main_case_is_closed(desk):
    main, order = dispatch(desk)
    merged = report(desk, login=HOTLINE, caller=str(get_head_id("4-302")))
    desk.post(DISPATCHER, f"{merged}/merge", {"master": main.removeprefix("/cases/")})
    without_phone = report(desk, login=HOTLINE)
    desk.post(DISPATCHER, f"{without_phone}/merge", {"master": main.removeprefix("/cases/")})
    assert owners(desk, merged) == {}
    complete(desk, order)
    close(desk, main)
    ask_all_reporters(desk.cell.databases["intake"])
    assert owners(desk, without_phone) == {}
    assert owners(desk, merged) == {HOTLINE: "call_back", CLERK: "call_back"}
    desk.post(HOTLINE, f"{merged}/outcome", {"channel": "phone", "fixed": True, "score": 5})
    assert owners(desk, merged) == {}


def test_a_ticket_waits_for_the_hotline_from_a_day_before_the_citys_deadline(desk):
    at = datetime.now(UTC)
    ticket = ImportTicket(
        command_id=uuid4(),
        case_id=uuid4(),
        ticket="T-1",
        due_at=at + timedelta(days=2),
        occurred_at=at,
        grid=HOME_GRID,
        text="北门的井盖松动了。",
        address="北门",
        caller=None,
        confidential=False,
    )
    hotline = Principal(subject=str(derive_account_id(HOTLINE)), roles=frozenset({"hotline"}))
    case = str(desk.cell.call(ticket, context=Context(principal=hotline, correlation_id="ticket")).case_id)
    assert owners(desk, case) == {DISPATCHER: "triage"}
    with later(desk, hours=25):
        assert owners(desk, case) == {DISPATCHER: "triage", HOTLINE: "ticket"}
        desk.post(DISPATCHER, f"/cases/{case}/refusal", {"channel": "court", "reason": "in_court"})
        assert owners(desk, case) == {HOTLINE: "ticket_reply"}


def test_a_referred_problem_and_a_case_for_the_conference_wait_for_the_dispatcher(desk):
    cases = [report(desk, "翠柳新城的烧烤摊油烟呛人", login=WORKER) for _ in range(3)]
    group_all(desk.cell.databases["intake"])
    problem = f"/recurring-problems/{desk.get(COMMITTEE, '/recurring-problems')['items'][0]['problem_id']}"
    assert owners(desk, problem) == {}
    desk.post(DISPATCHER, f"{problem}/decisions", {"step": "referred"})
    assert owners(desk, problem) == {DISPATCHER: "problem"}
    escalate = "UPDATE cases SET state = 'awaiting_conference' WHERE case_id = :id"
    change(desk, "intake", escalate, id=cases[0].removeprefix("/cases/"))
    assert owners(desk, cases[0]) == {DISPATCHER: "conference"}


def test_pages_follow_each_other_in_the_order_of_the_whole_list(desk):
    for _ in range(3):
        desk.post(INSPECTOR, f"{report(desk)}/supervision", SUPERVISION)
    whole, paged, cursor = list_todos(desk, DISPATCHER), [], ""
    while cursor is not None:
        page = desk.get(DISPATCHER, f"/desks/todos?limit=2{cursor and f'&cursor={cursor}'}")
        paged, cursor = paged + page["items"], page["next_cursor"]
    assert paged == whole
    assert desk.get(DISPATCHER, "/desks/todos?limit=0") == page | {"items": [], "names": {}}


def test_an_order_that_nobody_signs_for_in_time_waits_for_the_centre(desk):
    case, order = dispatch(desk)
    with later(desk, days=20):
        run_all_due(desk.cell.databases["dispatch"])
        desk.cell.deliver()
        assert owners(desk, case) == {DISPATCHER: "unsigned", INSPECTOR: "unsigned", CITY_OFFICER: "order"}
        assert find(desk, DISPATCHER, case)["late"]
        desk.post(CITY_OFFICER, f"/department{order}/signature", {})
        assert find(desk, DISPATCHER, case)["kind"] == "overdue"
