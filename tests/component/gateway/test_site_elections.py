"""The public sees who presides over an election, where to vote, and the result by post and by box."""

import re
from datetime import timedelta
from uuid import UUID

import pytest
from msgspec.structs import replace

from contracts.governance.views.boxes import Boxes, BoxKind, BoxRecount, BoxStage, BoxView, Subtotal
from contracts.governance.views.committee_elections import (
    ElectionRound,
    Elections,
    ElectionStage,
    ElectionView,
    ElectionWarning,
    PresidingMember,
    VacancyCause,
    VacatedSeat,
    Winner,
)
from contracts.governance.views.elections import CandidateView, Elected, NominatedBy, PostResult, PostSeats
from contracts.governance.views.votes import About, AnsweredObjection, EarlierCount, VoteCorrection
from contracts.registry.queries.reference import NamePlaces
from contracts.registry.views.reference import PlacePath
from contracts.vocabulary import Post
from tests.component.gateway.cell import THEN
from tests.component.gateway.test_site import public  # noqa: F401 - a fixture
from tests.component.gateway.test_site_results import shown
from tests.contract.samples.votes import _VIEW

ELECTION = ElectionView(
    election_id=UUID(int=7),
    community="c01",
    stage=ElectionStage.VOTING,
    formed_at=THEN,
    assembly_id=UUID(int=8),
    members=(
        PresidingMember(name="赵敏", is_chair=True),
        PresidingMember(name="孙涛", is_chair=False, left_at=THEN, reason="本人参选"),
    ),
    is_by_election=False,
    rounds=(
        ElectionRound(vote_id=_VIEW.vote_id, title="第十二届选举", subject="election", state="published"),
    ),
    winners=(Winner(post=Post.DIRECTOR, name="王芳"),),
    warnings=tuple(ElectionWarning),
    next_round="run_off",
    took_office_on=None,
    called_off_for=None,
    version=3,
)
VOTES = {"d1": 25, "d2": 70, "m1": 55, "m2": 40, "w1": 54}
NAMED = tuple(
    CandidateView(
        code=code, name=name, post=post, write_in=code == "w1", nominated_by=NominatedBy.PARTY, nominators=0
    )
    for code, name, post in (
        ("d1", "李强", Post.DIRECTOR),
        ("d2", "王芳", Post.DIRECTOR),
        ("m1", "张伟", Post.MEMBER),
        ("m2", "刘洋", Post.MEMBER),
        ("w1", "王芳", Post.MEMBER),
    )
)
BOXES = Boxes(
    vote_id=_VIEW.vote_id,
    edition=1,
    items=(
        BoxView(
            number=1, name="东门", kind=BoxKind.POLLING_PLACE, places=(), listed=70, stage=BoxStage.SETTLED
        ),
        BoxView(
            number=2,
            name="西<b>门",
            kind=BoxKind.POLLING_PLACE,
            places=("b",),
            listed=40,
            stage=BoxStage.SETTLED,
        ),
        BoxView(
            number=3,
            name="上门",
            kind=BoxKind.MOBILE,
            places=(),
            listed=6,
            stage=BoxStage.MIXED,
            mixed_into=2,
        ),
    ),
)
ROUND = {
    "election_id": ELECTION.election_id,
    "posts": (PostSeats(post=Post.DIRECTOR, seats=1), PostSeats(post=Post.MEMBER, seats=2)),
    "opens_at": THEN,
    "online_until": THEN + timedelta(days=1),
    "polls_open_at": THEN + timedelta(days=2),
    "closes_at": THEN + timedelta(days=2, hours=8),
    "run_off": None,
    "followed_by": None,
    "corrections": (),
}


def elected(*winners, among, vacant):
    outcomes = dict.fromkeys(among, _VIEW.outcome)
    return Elected(valid=True, decided_by="", elected=winners, tied=(), vacant=vacant, candidates=outcomes)


def a_subtotal(*boxes, online, returned, votes):
    figures = {"listed": returned + 9, "issued": returned, "returned": returned, "invalid": 1, "blank": 0}
    return Subtotal(boxes=boxes, online=online, votes=dict(zip(VOTES, votes, strict=True)), **figures)


COUNTED = ROUND | {
    "candidates": NAMED,
    "totals": replace(_VIEW.totals, options=VOTES, ballots=100, invalid=2),
    "elected": elected("d2", "m1", among=("d1", "d2", "m1", "m2"), vacant=1),
    "post_results": (
        PostResult(post=Post.DIRECTOR, seats=1, elected=elected("d2", among=("d1", "d2"), vacant=0)),
        PostResult(
            post=Post.MEMBER, seats=2, elected=elected("m1", among=("m1", "m2"), vacant=1), run_off=("m2",)
        ),
    ),
}
COUNTED_BOXES = replace(
    BOXES,
    subtotals=(
        a_subtotal(1, online=0, returned=60, votes=(15, 40, 30, 20, 40)),
        a_subtotal(2, 3, online=4, returned=40, votes=(10, 30, 25, 20, 14)),
    ),
    recounts=(BoxRecount(box=1, at=THEN, reason="两叠选票放混了"),),
)


def with_boxes(cell, boxes):
    cell.rpc.tell("governance", "list_boxes", boxes)
    cell.rpc.tell(
        "registry",
        NamePlaces.method,
        (PlacePath(code="b", tier="building", grid=None, within=(), name_zh="3号楼", name_en="Building 3"),),
    )
    return cell


def text_of(response):
    assert response.status_code == 200
    return " ".join(re.sub(r"<[^>]*>", " ", response.text).split())


def missing(text, *expected):
    return [each for each in expected if each not in text]


def test_an_election_shows_its_committee_its_rounds_and_its_winners(cell):
    cell.rpc.tell("governance", "get_election", ELECTION)
    page = cell.client.get(f"/public/elections/{ELECTION.election_id}?lang=zh")
    assert not missing(text_of(page), "王芳 主任", "赵敏 主任", "退出：本人参选", "另行选举", "应当有妇女")
    assert not missing(page.text, f"/public/votes/{_VIEW.vote_id}", f"/public/assemblies/{UUID(int=8)}")


def test_every_seat_that_stays_empty_is_shown_with_its_cause(cell):
    vacated = tuple(VacatedSeat(post=Post.MEMBER, name="张伟", cause=each) for each in VacancyCause)
    cell.rpc.tell("governance", "get_election", replace(ELECTION, vacated=vacated))
    text = text_of(cell.client.get(f"/public/elections/{ELECTION.election_id}?lang=zh"))
    assert not missing(text, "名额空缺", "张伟", "已退出", "已去世", "已不在本社区", "近亲属回避")


@pytest.mark.parametrize("stage", ElectionStage)
def test_every_stage_has_its_words_and_one_called_off_has_no_winners(cell, stage):
    cell.rpc.tell("governance", "get_election", replace(ELECTION, stage=stage, next_round="repetition"))
    text = text_of(cell.client.get(f"/public/elections/{ELECTION.election_id}?lang=en"))
    assert ("王芳" in text) is (stage is not ElectionStage.CALLED_OFF)


@pytest.mark.parametrize("path", ["/public/decisions", "/public/elections?community=c01"])
def test_the_decisions_lead_to_an_election(public, path):  # noqa: F811 - the fixture
    public.rpc.tell("governance", "list_elections", Elections(items=(ELECTION,)))
    assert f'href="/public/elections/{ELECTION.election_id}"' in public.client.get(path).text


def test_before_the_count_a_round_shows_candidates_by_post_and_where_to_vote(cell):
    uncounted = dict.fromkeys(("totals", "outcome", "elected"))
    text = shown(with_boxes(cell, BOXES), **ROUND, **uncounted, candidates=NAMED[:4])
    assert not missing(
        text,
        "主任（应选1人） 李强 王芳 委员（应选2人） 张伟 刘洋",
        "投票站 · 3号楼",
        "现场投票：",
        "线上投票：",
    )
    assert "与“西&lt;b&gt;门”合并计票" in text
    assert "各票箱的票数" not in text


@pytest.mark.parametrize(("destroyed", "said"), [(0, "线上选票不足10张的"), (3, "只有3张，已按公告全部销毁")])
def test_a_round_says_what_becomes_of_few_online_ballots(cell, destroyed, said):
    boxed, announced = with_boxes(cell, BOXES), ROUND | {"min_online_ballots": 10, "candidates": NAMED[:4]}
    announced |= dict.fromkeys(("totals", "outcome", "elected"))
    assert said in shown(boxed, **announced, destroyed_ballots=destroyed)


def test_the_result_is_shown_by_post_and_by_box_with_recounts_and_complaints(cell):
    complaint = AnsweredObjection(
        objection_id=UUID(int=9),
        about=About.CONDUCT,
        raised_at=THEN,
        due_at=None,
        upheld=False,
        reason="监票人全程在场",
        answered_at=THEN,
    )
    assert not missing(
        shown(with_boxes(cell, COUNTED_BOXES), **COUNTED, objections=(complaint,)),
        "王芳（主任）、张伟（委员）当选",
        "王芳 当选 70 李强 25",
        "张伟 当选 55 王芳（另选他人） 已当选更高职务 54 刘洋 40 空缺1个名额",
        "日期由居民选举委员会公告",
        "票箱 东门 西&lt;b&gt;门 + 上门 + 线上投票",
        "收回 60 40",
        "王芳（主任） 40 30",
        "东门 两叠选票放混了",
        "对选举过程的投诉 不成立：监票人全程在场",
        "纸质选票本身无法这样核对",
    )


def test_an_earlier_count_gives_no_write_in_the_name_of_todays(cell):
    count = EarlierCount(
        counted_at=THEN,
        totals=replace(_VIEW.totals, options=VOTES | {"w2": 60}),
        outcome=_VIEW.outcome,
        elected=elected("d2", "w2", among=VOTES, vacant=1),
    )
    text = shown(with_boxes(cell, COUNTED_BOXES), **COUNTED | {"corrections": (VoteCorrection(count=count),)})
    assert "另选他人60票，另选他人54票；王芳（主任）、另选他人当选" in text
