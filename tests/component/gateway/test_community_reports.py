"""A community's report: how the gateway assembles it, and how the public site shows it."""

from datetime import UTC, datetime

import pytest
from msgspec.structs import replace

from chassis.rpc_client import ServiceUnavailable
from contracts.governance.queries import GetAccounts
from contracts.governance.views.community_reports import CommunityReports
from contracts.intake.views.figures import GroupFigures
from contracts.intake.views.review import ProcedureCounts
from contracts.registry.queries.organisation import ListAgreements
from contracts.registry.views.community import Offices, PublicOffice
from contracts.vocabulary import Name
from tests.component.gateway.cell import Cell
from tests.component.gateway.test_site import a_figure, figures, opened, public
from tests.contract.samples.community_reports import CARE, REPORT, SUMMARY
from tests.contract.samples.organisation import GOVERNANCE_ANSWERS, REGISTRY_ANSWERS

__all__ = ["public"]

DRAFT = "/communities/c02/report-draft?year=2012&quarter=3"
COUNTS = ProcedureCounts(
    disputes=9,
    disputes_settled=8,
    agreements_kept=7,
    became_petitions=77,
    backlog=77,
    backlog_closed=77,
    applications=1,
    applications_approved=1,
)


@pytest.fixture
def sources(public: Cell) -> Cell:
    public.rpc.tell("governance", "civic_summary", SUMMARY)
    public.rpc.tell("intake", "get_procedure_counts", COUNTS)
    public.rpc.tell("registry", "care_counts", CARE)
    own = GroupFigures(
        group="c02",
        figures=(
            a_figure("acceptance", 18, 20),
            a_figure("completion", 3, 4),
            a_figure("on_time", 1, 2),
            a_figure("rework", 1, 15),
            a_figure("resolution", 11, 12),
        ),
    )
    other = GroupFigures(group="c03", figures=(a_figure("acceptance", 77, 77),))
    public.rpc.tell("intake", "figures", lambda asked: replace(figures(asked), groups=(own, other)))
    return public


def test_a_report_has_no_petitions_and_no_small_or_expired_counts_of_care(sources: Cell) -> None:
    draft = sources.get(DRAFT, token=sources.token("clerk", community="c02")).get_json()
    lines = {line["label"]["en"]: line["value"]["en"] for each in draft["sections"] for line in each["lines"]}
    assert (lines["Disputes"], lines["Closing balance"], draft["last_day"]) == ("9", "5.50", "2012-09-30")
    assert lines["Promises kept"] == lines["Applications"] == "fewer than 5 (for privacy)"
    assert (lines["Of these, reported as done"], lines["Confirmed as solved"]) == ("15", "11")
    assert (lines["Ordinary cases"], lines["Answered in time"]) == ("20", "50.0% (1/2)")
    assert "Vote: 加装电梯" in lines
    assert "Errands run" not in lines
    assert "77" not in lines.values()


def test_a_source_that_fails_gives_no_report_with_zeros(sources: Cell) -> None:
    sources.rpc.tell("registry", "care_counts", ServiceUnavailable("registry"))
    assert sources.get(DRAFT, token=sources.token("clerk", community="c02")).status_code == 503


def test_a_corrected_report_is_one_notice_that_leads_to_both_versions(public: Cell) -> None:
    shown = replace(REPORT, posted_until=datetime(2099, 1, 1, tzinfo=UTC))
    public.rpc.tell("governance", "community_reports", CommunityReports(items=(shown, shown)))
    public.rpc.tell("registry", "offices", ServiceUnavailable("registry"))
    path = "/communities/c02/reports?period=2012-3"
    assert opened(public, "/notices?lang=en").text.count(f"{path}&amp;lang=en") == 1
    assert opened(public, path).text.count("活动室换了灯") == 2
    assert opened(public, f"{path}&lang=zh").text.count("这是更正版，取代") == 1


def test_a_report_gives_the_phone_of_its_community(public: Cell) -> None:
    centre = PublicOffice(
        code="c02",
        name=Name(zh="段南沟", en="Duannangou"),
        number="0000-123",
        hours="",
        location="",
        workers=(),
    )
    public.rpc.tell("governance", "community_reports", CommunityReports(items=(REPORT,)))
    public.rpc.tell("registry", "offices", Offices(centre=centre, grids=()))
    assert "tel:0000-123" in opened(public, "/communities/c02/reports").text


@pytest.mark.parametrize(("days_left", "shown"), [(None, "履行中"), (0, "履行中"), (-1, "已到期")])
def test_an_agreement_has_expired_after_its_last_day(public: Cell, days_left: int | None, shown: str) -> None:
    samples = {type(each): each for each in (*GOVERNANCE_ANSWERS, *REGISTRY_ANSWERS)}
    found = samples[ListAgreements.answer_type()]
    found = replace(found, items=(replace(found.items[0], days_left=days_left),))
    public.rpc.tell("registry", ListAgreements.method, found)
    public.rpc.tell("governance", GetAccounts.method, samples[GetAccounts.answer_type()])
    page = opened(public, "/communities/c02?lang=zh").text
    assert [each for each in ("履行中", "已到期") if each in page] == [shown]
