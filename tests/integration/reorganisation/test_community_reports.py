"""居务公开: what a report counts, who writes and posts it, and what stays public."""

from datetime import date, timedelta
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.local_time import get_day_start, to_local_day
from chassis.principal import INHERITED
from chassis.refusal import Forbidden, Invalid
from contracts.governance.commands.community_reports import (
    PostCommunityReport,
    SaveCommunityReport,
    WithdrawReportTexts,
)
from contracts.governance.commands.funds import GrantBudget, ReverseEntry
from contracts.governance.commands.tasks import ProposeTask, ReportTaskDone
from contracts.governance.queries import GetCivicSummary, GetOwnTask, ListCommunityReports
from contracts.governance.views.community_reports import ReportLine, ReportSubject, ReportText, format_money
from contracts.registry.commands.rounds import WriteEntry
from contracts.registry.queries.rounds import GetCareCounts
from contracts.registry.views.rounds import Met
from contracts.todo_queries import ListGovernanceTodos
from contracts.todos import TodoKind
from contracts.vocabulary import Evidence, MediaKind, Name
from gateway.routes.governance import report_content
from services.retention import delete_old
from tests.contract.samples.community_reports import CONTENT
from tests.integration.reorganisation.test_funds import payment
from tests.integration.reorganisation.town import plan
from tests.support.migrations import run_again

COMMITTEE, CLERK = "committee-east", "clerk-east"


def texts(**given):
    return tuple(ReportText(subject=ReportSubject(key), text=text) for key, text in given.items())


def test_a_draft_has_the_money_of_its_period_and_the_words_of_both_colleagues(town):
    year = town.today.year - 1
    for fen, day in ((100, date(year, 3, 31)), (200, date(year, 4, 1)), (400, date(year, 7, 1))):
        town.does(
            "dispatcher",
            GrantBudget,
            entry_id=uuid4(),
            community="east",
            amount_fen=fen,
            document="通知",
            day=day,
        )
    period = {"code": "east", "year": year, "quarter": 2}
    town.does(CLERK, SaveCommunityReport, **period, texts=texts(care="走访", plans="待定"))
    town.does(COMMITTEE, SaveCommunityReport, **period, texts=texts(plans="修路"))
    found = town.ask(GetCivicSummary(**period), COMMITTEE)
    assert found.texts == {"care": "走访", "plans": "修路"}
    assert (found.funds[0].opening_fen, found.funds[0].closing_fen) == (70, 210)
    whole = town.ask(GetCivicSummary(code="east", year=year), CLERK)
    assert (whole.texts, whole.funds[0].received_fen, whole.until) == ({}, 490, date(year + 1, 1, 1))
    expired = town.ask(GetCareCounts(code="east", since=date(year - 2, 1, 1), until=whole.until), CLERK)
    assert expired.visits is None
    with pytest.raises(Forbidden):
        town.ask(GetCivicSummary(**period), "committee-west")
    with pytest.raises(Invalid):
        town.ask(GetCivicSummary(code="east", year=year + 2), CLERK)


def test_posted_figures_stay_for_fifteen_whole_days_even_if_the_texts_are_withdrawn(town):
    key = uuid4()
    report = {
        "report_id": key,
        "code": "east",
        "year": 2012,
        "texts": texts(money="张三"),
        "content": CONTENT,
    }
    for other in (CLERK, "committee-west"):
        assert town.tries(other, PostCommunityReport, **report)["code"] == "forbidden"
    town.does(COMMITTEE, PostCommunityReport, **report)
    assert town.ask(ListCommunityReports()).items[0].content.sections[0].text == "张三"
    assert (
        town.tries("committee-west", WithdrawReportTexts, report_id=key, reason="不妥")["code"] == "forbidden"
    )
    town.does(COMMITTEE, WithdrawReportTexts, report_id=key, reason="写了姓名")
    town.wait(15)
    (section,) = town.ask(ListCommunityReports()).items[0].content.sections
    assert (section.text, section.lines) == ("", CONTENT.sections[0].lines)
    town.wait(1)
    assert [len(town.ask(ListCommunityReports(community=each)).items) for each in (None, "east")] == [0, 1]


def test_the_heir_withdraws_the_texts_of_a_community_that_has_ended(town):
    key = uuid4()
    written = {"texts": texts(money="张三"), "content": CONTENT}
    town.does(COMMITTEE, PostCommunityReport, report_id=key, code="east", year=2012, **written)
    town.reorganise(plan(ended={"east": "west"}))

    def public_text():
        return town.ask(ListCommunityReports(community="east")).items[0].content.sections[0].text

    assert public_text() == "张三"
    heir = replace(town.who("committee-west"), scope={"community": "west", INHERITED: "east"})
    town.does(heir, WithdrawReportTexts, report_id=key, reason="写了姓名")
    assert public_text() == ""


def test_the_heirs_report_counts_the_work_and_the_money_of_its_predecessor(town, monkeypatch):
    def draft(code, **scope):
        caller = replace(town.who(f"committee-{code}"), scope={"community": code, **scope})
        monkeypatch.setattr(report_content, "send_query", lambda query: town.ask(query, caller))
        found = report_content.assemble_report(GetCivicSummary(code=code, year=town.today.year))
        return [(line.label.en, line.value.en) for each in found.sections for line in each.lines]

    for _ in range(6):
        town.does("worker-east-1", WriteEntry, entry_id=uuid4(), household="east-1a-h", met=Met.SPOKE)
    town.settle("east-1")
    town.grant("east", 10_000)
    before, empty = draft("east"), draft("west")
    town.reorganise(plan(ended={"east": "west"}))
    assert draft("west", **{INHERITED: "east"}) == before != empty


def test_drafts_and_the_reports_on_tasks_expire(town):
    key, period = uuid4(), {"code": "east", "year": 2012}
    task = {"community": "east", "item": "environment_help", "text": "清理楼道", "funding_fen": 0}
    file = Evidence(media_id=uuid4(), kind=MediaKind.PHOTO, sha256="0" * 64)
    town.does("officer-cgj", ProposeTask, task_id=key, due_on=town.today, **task)
    town.does(CLERK, ReportTaskDone, task_id=key, text="张三不在家", evidence=(file,))
    town.does(CLERK, SaveCommunityReport, **period, texts=texts(care="看望张三"))

    def left_after(days):
        town.wait(days)
        delete_old(town.databases["governance"], now=get_day_start(town.today))
        (own,), (sent,) = (town.ask(GetOwnTask(task_id=key), by).reports for by in (CLERK, "officer-cgj"))
        assert own.evidence == (file,)
        return bool(sent.evidence), bool(own.text), bool(town.ask(GetCivicSummary(**period), CLERK).texts)

    assert left_after(29) == (True, True, True)
    assert left_after(2) == (False, True, True)
    assert left_after(700) == (False, False, False)


def post(town, by, year, quarter=0):
    """Post a report that has the money of its draft."""
    period = {"code": town.who(by).scope["community"], "year": year, "quarter": quarter}
    found = town.ask(GetCivicSummary(**period), by)
    amounts = (Name(zh=each, en=each) for each in format_money(found.funds).values())
    money = replace(CONTENT.sections[0], lines=tuple(ReportLine(label=each, value=each) for each in amounts))
    content = replace(
        CONTENT, first_day=found.since, last_day=found.until - timedelta(days=1), sections=(money,)
    )
    town.does(by, PostCommunityReport, report_id=uuid4(), content=content, **period)


def to_correct(town, by=COMMITTEE):
    found = town.ask(ListGovernanceTodos(kinds=(TodoKind.REPORT_CORRECTION,), limit=9), by).items
    return {each.subject_id: (to_local_day(each.due_at) - town.today).days for each in found}


def test_the_committee_is_asked_to_correct_each_report_whose_money_has_changed(town):
    town.grant("east", 10_000)
    town.wait(40)
    wrong, paid_on = payment(5000), town.today
    town.send(COMMITTEE, wrong)
    town.wait(300)
    for quarter in (0, 1, 2, 3):
        post(town, COMMITTEE, 2030, quarter)
    town.wait(10)
    town.send(COMMITTEE, payment(1))
    assert to_correct(town) == {}
    town.does(COMMITTEE, ReverseEntry, entry_id=uuid4(), reverses=wrong.entry_id, reason="录错了")
    assert to_correct(town) == {"2030-0": 7, "2030-2": 7, "2030-3": 7}
    assert to_correct(town, "committee-west") == {}
    post(town, COMMITTEE, 2030, 2)
    assert to_correct(town).keys() == {"2030-0", "2030-3"}
    town.send(COMMITTEE, payment(500, day=paid_on))
    assert to_correct(town).keys() == {"2030-0", "2030-2", "2030-3"}


def test_the_heirs_report_replaces_the_one_that_its_reversal_has_outdated(town):
    town.grant("east", 10_000)
    wrong, paid_on = payment(5000), town.today
    town.send(COMMITTEE, wrong)
    town.wait(365)
    for each in (COMMITTEE, "committee-west"):
        post(town, each, 2030)
    town.reorganise(plan(ended={"east": "west"}))
    heir = replace(town.who("committee-west"), scope={"community": "west", INHERITED: "east"})
    assert to_correct(town, heir) == {}
    town.does(heir, ReverseEntry, entry_id=uuid4(), reverses=wrong.entry_id, reason="录错了")
    town.send(heir, payment(500, day=paid_on))
    assert to_correct(town, heir) == {"2030-0": 7}
    assert town.ask(GetCivicSummary(code="west", year=2030), heir).funds[0].paid_fen == 500
    post(town, heir, 2030)
    assert to_correct(town, heir) == {}
    assert [each.community for each in town.ask(ListCommunityReports(community="east")).items] == [
        "west",
        "east",
    ]


def test_a_stored_report_covers_the_communities_that_had_been_taken_over_by_then(town):
    town.grant("east", 10_000)
    post(town, "committee-west", 2030)
    town.reorganise(plan(ended={"east": "west"}))
    heir = replace(town.who("committee-west"), scope={"community": "west", INHERITED: "east"})
    post(town, heir, 2030)
    with town.databases["governance"].engine.begin() as connection:
        connection.exec_driver_sql("ALTER TABLE community_report DROP covers")
        connection.exec_driver_sql("ALTER TABLE ledger DROP recorded_at CASCADE")
        connection.exec_driver_sql("CREATE VIEW posting AS SELECT 1")
    run_again(
        town.databases["governance"], "services.governance.migrations.versions.0064_periods_of_reversals"
    )
    found = town.ask(ListCommunityReports(community="west")).items
    assert ([each.covers for each in found], to_correct(town, heir)) == ([("west", "east"), ("west",)], {})
