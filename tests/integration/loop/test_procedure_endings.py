"""How applications, mediations and petitions end, and what their residents are told, across all services."""

from datetime import UTC, datetime
from uuid import UUID

import pytest

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import NotFound
from contracts.intake.proceeding_queries import GetProceeding
from contracts.intake.queries import GetCase, GetTimeline, ListOwnReports
from contracts.notify.queries import ListMessages
from demo.http_client import RefusedError
from demo.life.setting import get_head_id, get_home_code
from services.intake.case.queries.cases import get_case, get_timeline
from services.intake.case.queries.own_reports import list_own_reports
from services.intake.proceedings.handlers import get_proceeding
from services.notify.message.queries import list_messages
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, OFFICER
from tests.support.messages import rows

desk = test_stopped_writes.desk
REPORTER, OTHER, STRANGER = (str(get_head_id(each)) for each in ("4-302", "4-402", "2-102"))
COMPLAINT, NOTES, TERMS = "楼上夜里拍球，这家人不讲理。", "楼下私下说想搬走。", "晚上九点以后不在屋里拍球。"
FACTS, CONFIDED = "两家因夜间噪音发生争议。", "楼上说最近失业了，心里烦。"
UNHAPPY = {"reason": "没有得到想要的结果。", "channel": "phone"}


def today():
    return to_local_day(datetime.now(UTC)).isoformat()


def resident(person):
    return Principal(subject=person, roles=frozenset({"resident"}))


def told(desk, person, case):
    page = list_messages(desk.cell.databases["notify"], resident(person), ListMessages(everything=True))
    return [each.text_zh for each in reversed(page.items) if case.endswith(str(each.case_id))]


def id_of(case):
    return UUID(case.removeprefix("/cases/"))


def seen_by(desk, person, case):
    try:
        view = get_proceeding(
            desk.cell.databases["intake"], resident(person), GetProceeding(case_id=id_of(case))
        )
    except NotFound:
        return None
    return view if view.proceeding.mediation else None


def limits(desk, case):
    found = "SELECT reason, due_at FROM deadline WHERE case_id = :id ORDER BY cycle"
    return rows(desk.cell.databases["dispatch"], found, id=id_of(case))


def apply(desk):
    form = {
        "item": "old-age",
        "received": ["身份证", "户口簿", "本人银行卡或社保卡"],
        "applicant": REPORTER,
        "household": get_home_code("4-302"),
    }
    return f"/cases/{desk.post(CLERK, '/applications', form)['case_id']}"


def refuse(desk, note=""):
    case = apply(desk)
    desk.post(OFFICER, f"{case}/conclusion", {"finding": "refused", "text": "户籍不在本区。"})
    desk.post(CLERK, f"{case}/follow-up", {"holds": True, "text": note})
    return case


def record_dispute(desk):
    dispute = {
        "category": "0602",
        "household": get_home_code("4-302"),
        "parties": [REPORTER, OTHER],
        "text": COMPLAINT,
        "occurred_at": datetime.now(UTC).isoformat(),
        "violence": False,
    }
    return f"/cases/{desk.post(CLERK, '/disputes', dispute)['case_id']}"


def meet(desk, case):
    parties = [{"person_id": each, "agrees": True} for each in (REPORTER, OTHER)]
    desk.post(COMMITTEE, f"{case}/mediation", {"parties": parties, "violence": False})
    desk.post(COMMITTEE, f"{case}/mediation/meetings", {"on": today(), "text": NOTES})
    return case


def agree(desk, case):
    desk.post(COMMITTEE, f"{case}/conclusion", {"finding": "agreed_orally", "text": TERMS, "facts": FACTS})
    return case


def test_a_refusal_stands_and_its_message_leads_to_the_way_of_appeal(desk):
    case = refuse(desk)
    assert "record_dissatisfied" not in {each["step"] for each in desk.get(CLERK, case)["actions"]}
    closed = desk.post(CLERK, f"{case}/visits/dissatisfied", UNHAPPY)
    assert (closed["state"], closed["cycle"], len(limits(desk, case))) == ("closed", 1, 1)
    assert UNHAPPY["reason"] in str(desk.get(CLERK, f"{case}/timeline"))
    with pytest.raises(RefusedError, match="409 conflict"):
        desk.post("inspector", f"{case}/reopening", {"reason": UNHAPPY["reason"]})
    messages = told(desk, REPORTER, case)
    assert all(closed["number"] in each and "申请" not in each for each in messages)
    assert sum("结果和后续途径" in each for each in messages) == 1


def test_a_refused_applicant_can_apply_again_at_once(desk):
    refused, again = refuse(desk), apply(desk)
    assert (again != refused, desk.get(CLERK, again)["state"]) == (True, "classified")


def test_a_dissatisfied_petitioner_is_left_with_a_review_and_the_bureau_with_no_order(desk):
    report = {
        "grid": HOME_GRID,
        "text": "要求解决多年前的安置补偿。",
        "category": "0703",
        "channel": "counter",
        "caller": REPORTER,
        "occurred_at": datetime.now(UTC).isoformat(),
    }
    case = f"/cases/{desk.post(CLERK, '/cases', report)['case_id']}"
    desk.post(DISPATCHER, f"{case}/petition/acceptance", {})
    desk.post("officer-xfj", f"{case}/conclusion", {"finding": "not_upheld", "text": "补偿已按协议付清。"})
    desk.post(DISPATCHER, f"{case}/follow-up", {"holds": True})
    closed = desk.post(DISPATCHER, f"{case}/visits/dissatisfied", UNHAPPY)
    assert (closed["state"], len(limits(desk, case))) == ("closed", 1)
    assert "request_petition_review" in str(desk.get(DISPATCHER, f"{case}/proceeding")["actions"])
    assert any("后续途径" in each for each in told(desk, REPORTER, case))


def test_a_broken_agreement_is_mediated_again_with_the_whole_limit(desk):
    case = agree(desk, meet(desk, record_dispute(desk)))
    desk.post(CLERK, f"{case}/follow-up", {"holds": False, "text": "还是天天拍球。"})
    (_, first_due), (reason, due) = limits(desk, case)
    assert (reason, due >= first_due) == ("reopening", True)
    assert "继续办理" in told(desk, REPORTER, case)[-1]
    assert "再次调解" in told(desk, desk.get(COMMITTEE, "/me")["account"]["account_id"], case)[-1]
    assert seen_by(desk, OTHER, case).broken_terms == TERMS
    assert "rework" not in str(desk.get(CLERK, f"{agree(desk, case)}/timeline"))


def test_the_other_party_is_told_once_that_the_agreement_is_recorded_as_broken(desk):
    case = agree(desk, meet(desk, record_dispute(desk)))
    desk.post(CLERK, f"{case}/follow-up", {"holds": False, "text": CONFIDED})
    meet(desk, case)
    assert ["有不同意见" in each for each in told(desk, OTHER, case)] == [False, False, True, False]
    assert "履行" not in str(told(desk, OTHER, case))
    view = seen_by(desk, OTHER, case)
    assert (view.broken_facts, CONFIDED in repr(view)) == (FACTS, False)


@pytest.mark.parametrize("holds", [True, False])
def test_the_complainant_reads_the_agreement_but_no_note_of_a_meeting_or_a_follow_up(desk, holds):
    case = agree(desk, meet(desk, record_dispute(desk)))
    desk.post(CLERK, f"{case}/follow-up", {"holds": holds, "text": CONFIDED})
    own = get_timeline(desk.cell.databases["intake"], resident(REPORTER), GetTimeline(case_id=id_of(case)))
    assert [each in repr(own) for each in (NOTES, CONFIDED)] == [False, False]
    assert [each in repr(own) for each in (TERMS, FACTS)] == [True, True]
    for login in (CLERK, COMMITTEE, DISPATCHER):
        story = str(desk.get(login, f"{case}/timeline"))
        assert [each in story for each in (NOTES, CONFIDED)] == [True, True]


def test_an_applicant_reads_the_refusal_but_not_the_note_of_its_handover(desk):
    case = refuse(desk, note=CONFIDED)
    own = get_timeline(desk.cell.databases["intake"], resident(REPORTER), GetTimeline(case_id=id_of(case)))
    assert [each.step for each in own.entries if each.detail.keys() & {"text", "reason"}] == ["conclude"]
    assert CONFIDED in str(desk.get(CLERK, f"{case}/timeline"))


def test_a_correction_of_the_terms_keeps_the_statement_of_the_facts(desk):
    case = agree(desk, meet(desk, record_dispute(desk)))
    desk.post(COMMITTEE, f"{case}/conclusion", {"finding": "agreed_orally", "text": "十点以后不拍球。"})
    view = seen_by(desk, OTHER, case)
    assert (view.facts, view.conclusion_text) == (FACTS, "十点以后不拍球。")


def test_the_other_party_learns_of_meetings_and_the_agreement_but_reads_no_other_words(desk):
    case, intake = record_dispute(desk), desk.cell.databases["intake"]
    assert (seen_by(desk, OTHER, case), told(desk, OTHER, case)) == (None, [])
    agree(desk, meet(desk, case))
    view, (meeting, agreement) = seen_by(desk, OTHER, case), told(desk, OTHER, case)
    assert ("记录" in meeting, "结果" in agreement, "调解" in meeting + agreement) == (True, True, False)
    messages = list_messages(desk.cell.databases["notify"], resident(OTHER), ListMessages(everything=True))
    assert messages.items[0].path == f"/mediations/{id_of(case)}"
    assert (view.conclusion_text, len(view.proceeding.mediation.meetings)) == (TERMS, 1)
    assert not any(each in repr(view) for each in (COMPLAINT, NOTES, REPORTER))
    for read, query in ((get_case, GetCase), (get_timeline, GetTimeline)):
        with pytest.raises(NotFound):
            read(intake, resident(OTHER), query(case_id=id_of(case)))
    assert (seen_by(desk, STRANGER, case), told(desk, STRANGER, case)) == (None, [])


@pytest.mark.parametrize(
    ("login", "path", "body"),
    [
        (DISPATCHER, "confidentiality", {}),
        (COMMITTEE, "mediation/meetings", {"on": today(), "text": "她说被推倒了。", "violence": True}),
        (COMMITTEE, "mediation/meetings", {"on": today(), "text": "他拿着刀说要杀人"}),
        (CLERK, "additions", {"text": "他拿着刀说要杀人"}),
        (COMMITTEE, "conclusion", {"finding": "agreed_orally", "text": TERMS, "violence": True}),
    ],
)
def test_the_other_party_loses_everything_when_a_dispute_becomes_confidential_or_violent(
    desk, login, path, body
):
    case = meet(desk, record_dispute(desk))
    assert len(told(desk, OTHER, case)) == 1
    desk.post(login, f"{case}/{path}", body)
    assert (seen_by(desk, OTHER, case), told(desk, OTHER, case)) == (None, [])
    exported = list_own_reports(desk.cell.databases["intake"], resident(OTHER), ListOwnReports())
    assert id_of(case) not in {each.case_id for each in exported.joined}
