"""The public result of a vote is in words and names, with its formula folded away."""

import re
from datetime import UTC, date, datetime
from html import escape

import pytest
from msgspec.structs import replace

from contracts.governance.queries import GetAssembly, GetVote
from contracts.governance.views.assemblies import Appraisal, AppraisedMember, AssemblyState, AssemblyView
from contracts.governance.views.elections import CandidateView, NominatedBy, RunOff
from contracts.governance.views.rules import Counts, Subject
from contracts.governance.views.votes import EarlierCount, Totals, VoteCorrection
from contracts.registry.queries.organisation import GetChart, ListReorganisations
from contracts.registry.queries.reference import NamePlaces
from contracts.registry.views.committees import Officer, SupervisoryCommittee
from contracts.registry.views.organisation import Chart, Reorganisations
from contracts.registry.views.reference import PlacePath
from contracts.vocabulary import Post, RollKind
from services.governance.rule.deciding import decide
from services.governance.rule.rules import RULES
from services.governance.vote.counting import compute_election_outcome, elect
from services.governance.vote.tally import Total
from tests.contract.samples import assembled
from tests.contract.samples.organisation import _UNIT
from tests.contract.samples.votes import _VIEW

RULE = {each.code: each for each in RULES}


def shown(cell, language="zh", **changes):
    """Return the text of the page, without what is folded away."""
    cell.rpc.tell("governance", GetVote.method, replace(_VIEW, **changes))
    html = cell.client.get(f"/public/votes/{_VIEW.vote_id}?lang={language}").get_data(as_text=True)
    return " ".join(re.sub(r"<details.*?</details>|<[^>]*>", " ", html, flags=re.DOTALL).split())


@pytest.mark.parametrize(
    ("language", "said"),
    [
        ("zh", "参加投票11人，占全部的91.7%，达到三分之二。"),
        ("zh", "同意的面积660.00平方米，占参加投票的75.0%，达到四分之三。"),
        ("zh", "同意8人，占参加投票的72.7%，未达四分之三。"),
        ("en", "In favour: 8 of the voters, 72.7% of those who took part, less than three quarters."),
    ],
)
def test_a_lift_that_fails_says_which_share_was_missed(cell, language, said):
    counts = Counts(T_area=96_000, P_area=88_000, Y_area=66_000, T_heads=12, P_heads=11, Y_heads=8)
    text = shown(cell, language, roll_kind=RollKind.OWNERS, outcome=decide(RULE["CN-OWNERS.major"], counts))
    assert said in text
    assert "Y_heads" not in text


@pytest.mark.parametrize(
    ("counts", "said"),
    [
        (Counts(n=30, p=16, y=8), "同意8户，占参加投票的50.0%，未超过半数。"),
        (Counts(n=30, p=16, y=9), "同意9户，占参加投票的56.3%，超过半数。"),
        (Counts(n=3, p=3, y=2), "同意2户，占参加投票的66.7%，超过半数。"),
        (Counts(n=3000, p=2501, y=1250), "同意1,250户，占参加投票的49.9%，未超过半数。"),
        (Counts(n=30, p=0, y=0), "参加投票0户，占全部的0.0%，未超过半数。"),
    ],
)
def test_exactly_half_is_said_to_be_too_few(cell, counts, said):
    assert said in shown(cell, outcome=decide(RULE["CN-2026.residents"], counts))


@pytest.mark.parametrize(
    ("ballots", "seats", "withdrawn", "said"),
    [
        ((5, 8, 2), 1, None, ["李<b>秀英</b>当选", "李<b>秀英</b> 当选 8 王建国 5 张敏 2"]),
        ((9, 7, 7), 2, None, ["王建国当选", "王建国 当选 9", "张敏 票数相同，须再次投票 7"]),
        ((4, 4, 4), 1, None, ["无人当选"]),
        ((9, 2, 8), 2, "c0", ["张敏当选；王建国已退出，名额空缺", "王建国 已退出 9"]),
    ],
)
def test_an_election_names_its_candidates_and_who_was_elected(cell, ballots, seats, withdrawn, said):
    names = {"c0": "王建国", "c1": "李<b>秀英</b>", "c2": "张敏"}
    options, rule, counts = (
        dict(zip(names, ballots, strict=True)),
        RULE["CN-2026.election"],
        Counts(n=20, p=13),
    )
    elected = elect(rule, counts, {code: Total(heads=heads) for code, heads in options.items()}, seats=seats)
    text = shown(
        cell,
        candidates=tuple(
            CandidateView(
                code=code,
                name=name,
                nominated_by=NominatedBy.PARTY,
                nominators=0,
                withdrawn=code == withdrawn,
            )
            for code, name in names.items()
        ),
        totals=Totals(
            roll=20,
            roll_area_hundredths_m2=0,
            ballots=13,
            ballots_area_hundredths_m2=0,
            options=options,
            options_area_hundredths_m2={},
            invalid=0,
            quarantined=0,
        ),
        elected=elected,
        outcome=compute_election_outcome(rule, counts, elected),
    )
    assert [each for each in said if escape(each, quote=False) not in text] == []
    assert not re.search(r"\bc\d\b|2p|面积", text)


def test_a_corrected_result_says_what_it_replaced(cell):
    count = EarlierCount(
        counted_at=_VIEW.drafted_at,
        totals=replace(_VIEW.totals, options={"yes": 8, "no": 8, "abstain": 0}),
        outcome=decide(RULE["CN-2026.residents"], Counts(n=30, p=16, y=8)),
    )
    text = shown(cell, corrections=(VoteCorrection(reason="一张纸质选票录错", count=count),))
    assert "一张纸质选票录错 更正前：同意8票，不同意8票，弃权0票；未通过。" in text


def test_the_count_of_a_void_vote_is_said_to_have_no_effect(cell):
    text = shown(cell, state="voided", void_reason="名册有误")
    assert "以下计票结果不生效" in text
    assert "名册有误" in text


def test_the_staircase_that_votes_is_named(cell):
    doorway = PlacePath(code="d1", tier="doorway", name_zh="3号楼1单元", name_en="", grid=None, within=())
    cell.rpc.tell("registry", NamePlaces.method, (doorway,))
    assert "范围 3号楼1单元" in shown(cell, places=("d1",))


@pytest.mark.parametrize(
    ("took_part", "changes", "said"),
    [
        (9, {}, "可以重新组织表决"),
        (20, {}, "不予实施"),
        (20, {"subject": Subject.RECALL}, "继续任职"),
        (9, {"subject": Subject.ELECTION}, "须重新选举"),
        (20, {"run_off": RunOff(rule="CN-2026.run_off", candidates=(), seats=2)}, "空缺的2个名额"),
        (9, {"followed_by": _VIEW.vote_id}, "已发起下一轮投票"),
    ],
)
def test_a_failed_vote_says_what_follows(cell, took_part, changes, said):
    outcome = decide(RULE["CN-2026.residents"], Counts(n=30, p=took_part, y=3))
    assert said in shown(cell, outcome=outcome, **changes)


def test_a_vote_that_passed_says_nothing_of_failure_or_needed_turnout(cell):
    assert not re.search("按此结果|重新组织|才有效", shown(cell))


@pytest.mark.parametrize(
    ("rule", "kind", "said"),
    [
        ("CN-OWNERS.major", RollKind.OWNERS, "面积须达到三分之二，人数须达到三分之二（至少8人）"),
        ("CN-2026.residents", RollKind.HOUSEHOLDS, "户数须超过半数（至少7户）"),
    ],
)
def test_the_turnout_that_is_needed_is_shown_before_the_count(cell, rule, kind, said):
    roll = replace(_VIEW.roll, count=12)
    assert said in shown(cell, outcome=None, totals=None, rule_data=RULE[rule], roll_kind=kind, roll=roll)


@pytest.mark.parametrize(
    ("state", "said"), [("published", "2099年3月9日09:00"), ("roll_published", "2099年2月6日09:00")]
)
def test_a_vote_on_display_says_until_when_and_where_to_object(cell, state, said):
    text = shown(
        cell,
        state=state,
        rule_data=replace(RULE["CN-2026.residents"], publication_days=7),
        roll_objections_until=datetime(2099, 2, 6, 1, tzinfo=UTC),
        published_at=datetime(2099, 3, 2, 1, tzinfo=UTC) if state == "published" else None,
    )
    assert f"公示到{said}。有异议的，请在此之前到社区服务中心窗口或居委会提出" in text


@pytest.mark.parametrize(("state", "year"), [("published", 2001), ("certified", 2099), ("void", 2099)])
def test_a_vote_that_is_no_longer_on_display_invites_no_objection(cell, state, year):
    assert "有异议的" not in shown(cell, state=state, published_at=datetime(year, 3, 2, tzinfo=UTC))


@pytest.mark.parametrize("state", [AssemblyState.PUBLISHED, AssemblyState.CERTIFIED])
def test_an_assembly_invites_objections_while_it_is_on_display(cell, state):
    (view,) = (each for each in assembled.ANSWERS if isinstance(each, AssemblyView))
    until = datetime(2099, 3, 9, 1, tzinfo=UTC)
    cell.rpc.tell("governance", GetAssembly.method, replace(view, state=state, certifiable_from=until))
    page = cell.client.get(f"/public/assemblies/{view.assembly_id}?lang=zh").get_data(as_text=True)
    assert ("公示到2099年3月9日09:00。有异议的" in page) is (state is AssemblyState.PUBLISHED)


def test_an_assembly_shows_how_it_has_appraised_each_member(cell):
    (view,) = (each for each in assembled.ANSWERS if isinstance(each, AssemblyView))
    member = AppraisedMember(name="欧阳晓峰", competent=271, basically_competent=20, incompetent=9)
    appraisal = Appraisal(members=(member,), recorded_at=datetime(2027, 3, 9, tzinfo=UTC))
    cell.rpc.tell("governance", GetAssembly.method, replace(view, appraisals=(appraisal,)))
    page = cell.client.get(f"/public/assemblies/{view.assembly_id}?lang=zh").get_data(as_text=True)
    assert "欧阳晓峰</b> 称职271票，基本称职20票，不称职9票" in page


def test_the_chart_names_those_who_were_elected_and_their_supervisors(cell):
    day = date(2027, 3, 9)
    director = Officer(name="欧阳晓峰", post=Post.DIRECTOR, first_day=day, last_day=None)
    supervisors = SupervisoryCommittee(
        names=("诸葛桂芳", "东方大年"), assembly_id=_VIEW.vote_id, chosen_on=day
    )
    unit = replace(_UNIT, officers=(director,), supervisors=supervisors)
    cell.rpc.tell("registry", GetChart.method, Chart(district=unit.name, items=(unit,)))
    cell.rpc.tell("registry", ListReorganisations.method, Reorganisations(items=()))
    page = cell.client.get("/public/organisation?lang=zh").get_data(as_text=True)
    assert "主任</b> 欧阳晓峰" in page
    assert "诸葛桂芳 · 东方大年" in page
