"""The public site: what a page shows, in which language, and what it says when something is missing."""

import json
import re
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import UUID
from xml.etree import ElementTree as ET

import msgspec
import pytest
from werkzeug.test import TestResponse

from chassis.rpc_client import RemoteRefusal
from contracts.governance.queries import GetAssembly, GetVote
from contracts.governance.views.assemblies import (
    AssemblyPage,
    AssemblyState,
    AssemblySummary,
    AssemblyView,
    WorkPage,
    WorkView,
)
from contracts.governance.views.committee_elections import Elections
from contracts.governance.views.hearings import HearingPage, HearingState, HearingSummary
from contracts.governance.views.topics import TopicPage, TopicState, TopicView
from contracts.governance.views.votes import VotePage, VoteView
from contracts.intake.views.figures import Figures, FigureView, GroupFigures
from contracts.intake.views.incidents import PublicIncidents
from contracts.intake.views.review import CaseTotals, FigureRows
from contracts.registry.events import Tier
from contracts.registry.views.announcements import PublicAnnouncement, PublicAnnouncements
from contracts.registry.views.reference import PlacePath, PlaceView
from gateway.site.rates import FIGURES, format_figure
from gateway.site.words import TEXTS
from tests.component.gateway.cell import CASE_ID, THEN, Cell
from tests.component.gateway.test_district_routes import NAMED
from tests.contract.samples import assembled, votes
from tests.support.incidents import an_incident

TOPIC = TopicView(
    topic_id=UUID("33333333-3333-5333-8333-333333333333"),
    community="c01",
    subject="common_space",
    title="<script>alert(1)</script> 健身器材",
    text="第一行\n第二行 & 更多",
    state=TopicState.ADMITTED,
    raised_by="resident",
    raised_at=THEN,
    supporters=23,
    hearing_required=True,
    may_be_decided=False,
)


def a_figure(figure: str, numerator: int, denominator: int) -> FigureView:
    return FigureView(figure=figure, numerator=numerator, denominator=denominator, value=None)


def figures(asked: Any) -> Figures:
    """Half a year as in the article; a month has a tenth of it."""
    since = asked.query.since or date(2012, 6, 1)
    part = 10 if asked.query.since else 1
    found = (
        a_figure("completion", 1116 // part, 1151 // part),
        a_figure("on_time", 0, 0),
        a_figure("reporting", 1151 // part, 1400 // part),
        a_figure("disputes", 30 // part, 40 // part),
        a_figure("spot", 200 // part, 1351 // part),
    )
    return Figures(
        scope=asked.query.scope,
        since=since,
        until=asked.query.until or date(2012, 12, 1),
        at=datetime(2012, 12, 1, tzinfo=UTC),
        working_days=126,
        provisional=False,
        groups=(GroupFigures(group="*", figures=found),),
    )


def test_the_first_page_is_found_without_its_last_slash(cell: Cell) -> None:
    response = cell.client.get("/public")
    assert (response.status_code, response.location) == (308, "http://localhost/public/")


@pytest.fixture
def public(cell: Cell) -> Cell:
    cell.rpc.answers["intake", "figures"] = figures
    cell.rpc.tell("intake", "case_totals", CaseTotals(reported=1400, closed=1340, refused=10))
    cell.rpc.tell("registry", "public_announcements", PublicAnnouncements(items=()))
    cell.rpc.tell("intake", "list_public_incidents", PublicIncidents(items=()))
    cell.rpc.tell("governance", "decided_work", WorkPage(items=(), next_cursor=None))
    cell.rpc.tell("governance", "topics", TopicPage(items=(TOPIC,), next_cursor="next"))
    cell.rpc.tell("governance", "hearings", HearingPage(items=(), next_cursor=None))
    cell.rpc.tell("governance", "assemblies", AssemblyPage(items=(), next_cursor=None))
    cell.rpc.tell("governance", "list_votes", VotePage(items=(), next_cursor=None))
    cell.rpc.tell("governance", "list_elections", Elections(items=()))
    return cell


def opened(cell: Cell, path: str, language: str = "zh-CN") -> TestResponse:
    headers = {"Accept": "text/html", "Accept-Language": language}
    return cell.client.get(f"/public{path}", headers=headers, buffered=True)


@pytest.mark.parametrize(("days", "danger", "leads"), [(6, False, True), (7, False, False), (30, True, True)])
def test_an_announcement_leads_the_first_page_for_a_week_and_a_warning_until_it_ends(
    public: Cell, *, days: int, danger: bool, leads: bool
) -> None:
    made_at = THEN - timedelta(days=days)
    ongoing = PublicAnnouncement(
        announcement_id=CASE_ID, places=(), text="东门封闭", danger=danger, made_at=made_at
    )
    public.rpc.tell("registry", "public_announcements", PublicAnnouncements(items=(ongoing,)))
    page = opened(public, "/").text
    assert page.count("东门封闭") == 1
    assert (page.index("东门封闭") < page.index("<h1>")) is leads


def test_the_first_page_says_how_the_district_does(public: Cell) -> None:
    page = opened(public, "/")
    assert page.status_code == 200
    assert "半年里上报常规案件1,400件，已结案1,340件。" in page.text
    assert all(
        each in page.text
        for each in ("在办的常规案件50件", "不予受理10件", "网格员上报1,151件，其中结案1,116件")
    )
    assert "有效诉求共1,640件：常规案件1,400件，矛盾纠纷40件，信访0件，当场解决200件。" in page.text
    assert (page.text.count("<circle"), page.text.count('class="open"')) == (1390, 50)
    assert (
        "In half a year, 1,400 ordinary cases were reported and 1,340 of them closed."
        in opened(public, "/", "en").text
    )


@pytest.mark.parametrize("path", ["/", "/figures"])
def test_the_main_rates_read_as_on_the_cockpit_the_wall_and_the_report(public: Cell, path: str) -> None:
    rates = json.loads((Path(__file__).parents[3] / "web/tests/mainRates.json").read_text(encoding="utf-8"))
    found = tuple(a_figure(each["figure"], each["numerator"], each["denominator"]) for each in rates)
    public.rpc.answers["intake", "figures"] = lambda asked: msgspec.structs.replace(
        figures(asked), groups=(GroupFigures(group="*", figures=found),)
    )
    text = re.sub(r"<.*?>|\s", "", opened(public, path).text)
    assert [each["reads"] for each in rates if "".join(each["reads"]) not in text] == []


def test_the_rows_behind_a_month_are_linked_and_need_no_sign_in(public: Cell) -> None:
    public.rpc.answers["intake", "figure_rows"] = lambda asked: FigureRows(
        columns=("since", "until"), rows=((str(asked.query.since), str(asked.query.until)),)
    )
    link = "/figures/rows.csv?month=2012-09"
    assert f'href="/public{link}"' in opened(public, "/figures?month=2012-09").text
    assert 'href="/public/figures/rows.csv"' in opened(public, "/data").text
    heading, *weeks = (line.split(",") for line in opened(public, link).text[1:].splitlines())
    assert heading == ["since", "until"]
    assert [since for since, _ in weeks] == ["2012-09-01", *(until for _, until in weeks[:-1])]
    assert weeks[-1][1] == "2012-10-01"
    assert opened(public, "/figures/rows.csv?month=9999-12").status_code == 200


@pytest.mark.parametrize(
    ("origin", "path"),
    [
        ("vote", "/votes/{}"),
        ("hearing", "/hearings/{}"),
        ("assembly", "/assemblies"),
        ("conference", "/decisions"),
    ],
)
def test_work_leads_to_what_decided_it(public: Cell, origin: str, path: str) -> None:
    work = WorkView(
        case_id=CASE_ID,
        resolution_id=CASE_ID,
        origin=origin,
        origin_id=TOPIC.topic_id,
        community="c01",
        grid="c01-g01",
        category="0202",
        text="加装路灯",
        due_on=None,
        certified_at=THEN,
        number=None,
        case_state="classified",
        moved_at=None,
        done=False,
    )
    public.rpc.tell("governance", "decided_work", WorkPage(items=(work,), next_cursor=None))
    page = opened(public, "/").text
    assert f'<a href="/public{path.format(TOPIC.topic_id)}">加装路灯</a>' in page
    assert ">待签收<" in page


def test_what_is_to_come_is_listed_by_its_day(public: Cell) -> None:
    common = {"community": "c01", "sitting": 1, "venue": "社区活动室", "present": 0}
    hearing = HearingSummary(
        hearing_id=CASE_ID,
        topic_id=CASE_ID,
        title="幼儿园听证会",
        state=HearingState.REGISTRATION,
        seats=15,
        registered=0,
        noticed_at=THEN,
        held_at=THEN + timedelta(days=9),
        registration_until=None,
        **common,
    )
    assembly = AssemblySummary(
        assembly_id=CASE_ID,
        title="居民会议",
        state=AssemblyState.CONVENED,
        rule="CN-2026.residents",
        rule_hash="",
        convened_at=THEN,
        held_at=THEN + timedelta(days=3),
        published_at=None,
        certifiable_from=None,
        **common,
    )
    held = msgspec.structs.replace(hearing, title="已经开过", state=HearingState.ARCHIVED)
    public.rpc.tell("governance", "hearings", HearingPage(items=(hearing, held), next_cursor=None))
    public.rpc.tell("governance", "assemblies", AssemblyPage(items=(assembly,), next_cursor=None))
    found = re.findall(r'<a href="/public/(\w+)/[^"]+">([^<]+)</a>', opened(public, "/").text)
    assert found == [("assemblies", "居民会议"), ("hearings", "幼儿园听证会")]


def test_the_latest_results_are_on_the_first_page_in_words(public: Cell) -> None:
    vote = next(each for each in votes.ANSWERS if isinstance(each, VoteView))
    assembly = next(each for each in assembled.ANSWERS if isinstance(each, AssemblyView))
    later = msgspec.structs.replace(assembly, published_at=assembly.held_at + timedelta(days=1))
    others = (msgspec.structs.replace(vote, state=state) for state in ("voided", "counting", "preliminary"))
    public.rpc.tell("governance", "list_votes", VotePage(items=(vote, *others), next_cursor=None))
    public.rpc.tell("governance", "assemblies", AssemblyPage(items=(later,), next_cursor=None))
    public.rpc.tell("governance", GetVote.method, vote)
    public.rpc.tell("governance", GetAssembly.method, later)
    page = opened(public, "/", "en").text
    links = re.findall(r'href="/public/(?:votes|assemblies)/([^"]+)"', page)
    assert links == [str(assembly.assembly_id), str(vote.vote_id)]
    assert all(each in page for each in ("<br>Passed<br>", "74.9%", "161 of 187 present in favour"))


def test_a_chosen_language_stays_on_every_link(public: Cell) -> None:
    page = opened(public, "/figures?lang=en").text
    links = re.findall(r'href="(/public/[^"]*)"', page)
    assert all("lang=" in link for link in links if not link.endswith((".css", "/feed")))


def test_the_figures_of_an_earlier_day_mark_a_community_that_has_ended(public: Cell) -> None:
    about = {"tier": "community", "parent": None, "name_zh": "", "name_en": "", "fictional": True}
    public.rpc.answers["registry", "places"] = lambda asked: tuple(
        PlaceView(code=code, valid_from=date.min, valid_to=end, **about)
        for code, end in (("gone", date(2012, 1, 1)), ("heir", None))
        if asked.query.tier == Tier.COMMUNITY
    )
    public.rpc.answers["intake", "figures"] = lambda asked: msgspec.structs.replace(
        figures(asked), groups=tuple(GroupFigures(group=code, figures=()) for code in ("gone", "heir"))
    )
    assert opened(public, "/figures?cut_on=2011-12-31").text.count("（已撤销）") == 1


def test_a_month_has_its_own_figures(public: Cell) -> None:
    assert "1,116" in opened(public, "/figures").text
    month = opened(public, "/figures?month=2012-09").text
    assert "2012年9月1日至2012年9月30日" in month
    assert "网格员上报115件，其中结案111件" in month


@pytest.mark.parametrize(
    ("scope", "listed", "rest"),
    [
        ("community", (1100, 1130), [("不计入社区的", "16/21")]),
        ("category", (1116, 1150), [("未分类", "0/1")]),
        ("community", (1116, 1151), []),
        ("department", (1117, 1152), []),
    ],
)
def test_a_table_of_groups_ends_with_the_rest_and_the_district(
    public: Cell, scope: str, listed: tuple[int, int], rest: list[tuple[str, str]]
) -> None:
    group = GroupFigures(group="c01", figures=(a_figure("completion", *listed),))
    public.rpc.answers["intake", "figures"] = lambda asked: (
        msgspec.structs.replace(figures(asked), groups=(group,))
        if asked.query.scope == scope
        else figures(asked)
    )
    table = opened(public, f"/figures?scope={scope}").text.rpartition("<table>")[2]
    rows = re.findall(r'<th scope="row">(.+?)</th>.*?([\d,]+/[\d,]+)', table)
    assert rows[1:] == [*rest, ("全区合计", "1,116/1,151")]
    assert TEXTS[f"rest_{scope}_how"].zh in table


@pytest.mark.parametrize(("scope", "town"), [("community", "青石镇（未具体到村）"), ("street", "s01")])
def test_places_above_the_level_have_plain_names(public: Cell, scope: str, town: str) -> None:
    places = {Tier.STREET: ("s01", "青石镇"), Tier.DISTRICT: ("140303", "桥头区")}
    public.rpc.answers["registry", "places"] = lambda asked: tuple(
        PlaceView(
            code=code,
            tier=tier,
            parent=None,
            name_zh=name,
            name_en=name,
            fictional=True,
            valid_from=date.min,
            valid_to=None,
        )
        for tier, (code, name) in places.items()
        if tier == asked.query.tier
    )
    groups = tuple(GroupFigures(group=code, figures=()) for code in ("s01", "140303", "unknown"))
    public.rpc.answers["intake", "figures"] = lambda asked: msgspec.structs.replace(
        figures(asked), groups=groups
    )
    table = opened(public, f"/figures?scope={scope}").text.rpartition("<table>")[2]
    assert re.findall(r'<th scope="row">(.+?)</th>', table) == [town, "全区", "地点不明", "全区合计"]


def test_what_people_wrote_stays_text(public: Cell) -> None:
    public.rpc.tell("governance", "topic", TOPIC)
    for path in ("/topics", f"/topics/{TOPIC.topic_id}"):
        page = opened(public, path).text
        assert "<script" not in page
        assert "&lt;script&gt;alert(1)&lt;/script&gt; 健身器材" in page


def test_the_link_to_earlier_ones_leads_to_them(public: Cell) -> None:
    cursor = "c" * 180 + "+/="
    public.rpc.tell("governance", "topics", TopicPage(items=(TOPIC,), next_cursor=cursor))
    (link,) = re.findall(r'href="/public(/topics\?cursor=[^"]*)"', opened(public, "/topics?lang=en").text)
    assert opened(public, link.replace("&amp;", "&")).status_code == 200
    assert public.rpc.last().query.cursor == cursor
    assert opened(public, f"/topics?cursor={'c' * 600}").status_code == 404


def test_the_feed_is_atom_with_absolute_addresses(public: Cell) -> None:
    root = ET.fromstring(opened(public, "/feed").data)  # noqa: S314 - our own feed
    atom = {"a": "http://www.w3.org/2005/Atom"}
    assert [each.text for each in root.findall("a:entry/a:title", atom)] == [f"议题：{TOPIC.title}"]
    link = root.find("a:entry/a:link", atom)
    assert link is not None
    assert link.get("href") == f"http://localhost/public/topics/{TOPIC.topic_id}"


@pytest.mark.parametrize("path", ["/nowhere", f"/topics/{TOPIC.topic_id}"])
def test_what_is_not_public_is_a_page_that_says_so(public: Cell, path: str) -> None:
    public.rpc.tell("governance", "topic", RemoteRefusal("not_found"))
    page = opened(public, path)
    assert (page.status_code, page.mimetype) == (404, "text/html")
    assert "没有这个页面" in page.text


def test_a_service_that_is_away_is_a_page_that_says_so(public: Cell) -> None:
    public.rpc.is_away = True
    page = opened(public, "/decisions")
    assert page.status_code == 503
    assert "请过一会儿再试" in page.text


def test_a_page_is_made_once_for_all_who_ask_at_the_same_time(public: Cell) -> None:
    first = opened(public, "/decisions").text
    asked = len(public.rpc.asked)
    assert opened(public, "/decisions?anything=else").text == first
    assert len(public.rpc.asked) == asked


def test_a_rate_is_rounded_down_and_never_divided_by_nothing() -> None:
    assert format_figure(a_figure("completion", 9996, 10_000)) == "99.9%"
    assert format_figure(a_figure("completion", 0, 0)) is None
    assert format_figure(a_figure("intensity", 1151, 6300)) == "0.18"


def test_every_figure_and_every_text_has_both_languages() -> None:
    names = [*TEXTS.values(), *(each.name for each in FIGURES.values())]
    assert all(each.zh and each.en for each in names)


def test_the_site_bears_the_name_emblem_and_phones_of_the_district(public: Cell) -> None:
    public.rpc.tell("registry", "district", msgspec.structs.replace(NAMED, name_en="<Xihu> {0}"))
    page = opened(public, "/").text
    assert "<title>西湖区 · 桥头</title>" in page
    assert 'src="/api/v1/district/emblem?v=0123456789abcdef"' in page
    assert "值班电话 0571-12345678" in page
    assert "&lt;Xihu&gt; {0} · Qiaotou</title>" in opened(public, "/data", "en").text
    assert "<title>西湖区 · 桥头</title>" in opened(public, "/feed").text


def test_a_district_without_a_name_has_the_name_of_the_product(public: Cell) -> None:
    page = opened(public, "/").text
    assert "<title>桥头</title>" in page
    assert '<img src="/icon.svg"' in page


def test_an_incident_of_one_building_is_not_announced_for_its_whole_community(public: Cell) -> None:
    incident = an_incident(places=("c01-g01-s01",)).to_public_view(THEN)
    within = ("c01", "c01-g01", "c01-g01-s01")
    building = PlacePath(
        code=within[2], tier="building", name_zh="3号楼", name_en="", grid=within[1], within=within
    )
    public.rpc.tell("intake", "list_public_incidents", PublicIncidents(items=(incident,)))
    public.rpc.tell("registry", "name_places", (building,))
    assert "3号楼</small>" in opened(public, "/").text


@pytest.mark.parametrize("is_trial", [True, False])
def test_the_public_pages_of_a_trial_copy_say_so(tmp_path: Path, *, is_trial: bool) -> None:
    assert ("演练副本" in opened(Cell(tmp_path, trial=is_trial), "/privacy").text) == is_trial
