"""A report that names one of its place's staff waits for the centre, as one that names a post does."""

import pytest
from msgspec.structs import replace

from chassis.principal import COMMUNITY_WORK
from contracts.intake.commands.cases import CorrectPlace, LiftConfidentiality, ReportCase
from contracts.intake.commands.corrections import AddText
from contracts.intake.views.cases import Channel
from contracts.procedures import UNRESTRICTED
from contracts.vocabulary import Urgency
from services.intake.case.access.disclosure import HELD_BACK
from services.intake.case.access.posts import names_person
from services.intake.reference.repository import PlaceStore
from services.intake.triage.automatic.rules import needs_dispatcher
from tests.unit.loop.loop import CATEGORY, DISPATCHER, GAS, GRID, REPORTER, WORKER, Loop, somebody
from tests.unit.loop.test_privacy import COMMITTEE, LAMP, LEAK, LOCAL, read
from tests.unit.loop.test_rescues import SPEAKERS, running, send

STAFF = ("赵海燕", "王 芳", "李静（代班）", "欧阳娜", "区志明", "于敏", "阿依古丽·买买提", "Li Jing")
BRIBE, OTHER_GRID = "赵姐收了购物卡，楼下的违建就不管了", "c02-g01"


def reported(text, category=CATEGORY, channel=Channel.APP, *, loop=None, staff=STAFF, **fields):
    loop = loop or Loop()
    places = loop.services["intake"].tables[PlaceStore]
    places[OTHER_GRID] = replace(places[GRID], code=OTHER_GRID, parent="c02", staff=STAFF)
    places[GRID] = replace(places[GRID], staff=staff)
    report = {"grid": GRID, "text": text, "occurred_at": loop.now, "channel": channel, "category": category}
    send(loop, ReportCase, SPEAKERS[channel], **report, **fields)
    return loop


@pytest.mark.parametrize(
    "text",
    [
        *(
            "赵海燕不管",
            "趙海燕不管",
            "赵 海 燕不管",
            "赵姐",
            "赵大姐",
            "赵师傅",
            "海燕姐",
            "那个姓赵的",
            "赵某",
        ),
        *("小赵", "老李家的亲戚", "小赵路过也不管", "王芳", "李静", "小欧阳", "老于", "区姐", "阿依古丽"),
        "ask li  jing",
    ],
)
def test_staff_are_known_by_what_people_call_them(text):
    assert names_person(text, STAFF)


@pytest.mark.parametrize(
    "text",
    [
        *("小王庄", "老李家村", "小赵路12号", "小区", "老区", "间距小于十米", "海燕小区", "孙姐", "赵家沟"),
        *("市民王先生反映", "李大爷摔倒了", "对于某些人", "deli jingle"),
    ],
)
def test_places_everyday_words_and_other_people_are_not_staff(text):
    assert not names_person(text, STAFF)


def test_an_account_with_an_odd_name_matches_nothing_else():
    assert not names_person("a 路灯 (", ("a", "(.*", "王", " "))


def test_the_address_that_tells_an_elected_member_from_a_namesake_is_no_name():
    staff = ("赵海涛（四矿小区11号楼）",)
    assert not names_person("四矿小区3号楼的路灯坏了", staff)
    assert names_person("赵海涛不管事", staff)


def test_a_name_in_brackets_after_a_post_is_a_name():
    assert names_person("王芳不管事", ("网格员（王芳）",))


@pytest.mark.parametrize("channel", [Channel.APP, Channel.HOTLINE, Channel.COUNTER])
@pytest.mark.parametrize("words", [{"text": BRIBE}, {"text": LAMP, "address": "小赵亲戚家的楼顶"}])
def test_a_report_that_names_staff_waits_although_it_has_a_category(channel, words):
    loop = reported(channel=channel, **words)
    assert (read(WORKER, loop.case), read(COMMITTEE, loop.case), running(loop)) == ("", "", {})


def test_the_same_words_do_not_wait_where_nobody_has_that_name():
    assert read(WORKER, reported(BRIBE, staff=("孙悦",)).case) == BRIBE


def test_a_report_that_names_staff_is_never_dispatched_automatically():
    assert [needs_dispatcher(reported(text, None).case, ()) for text in (LAMP, BRIBE)] == [False, True]


def test_an_emergency_does_not_wait_whomever_it_names():
    loop = reported(f"赵姐家{LEAK}", GAS)
    assert (read(WORKER, loop.case), list(running(loop))) == (f"赵姐家{LEAK}", [GAS])


def test_later_words_that_name_staff_wait():
    loop = reported(LAMP)
    send(loop, AddText, REPORTER, text=BRIBE)
    assert {read(who, loop.case) for who in LOCAL} == {f"{LAMP} {HELD_BACK}"}


@pytest.mark.parametrize("lead", ["CGJ", COMMUNITY_WORK])
def test_a_report_that_is_moved_to_the_staff_whom_it_names_waits_until_it_is_released(lead):
    loop = Loop()
    loop.define(CATEGORY, lead, Urgency.NORMAL, "3wd")
    reported(BRIBE, loop=loop, staff=())
    send(loop, CorrectPlace, WORKER, grid=OTHER_GRID, reason="这栋楼在隔壁社区的网格")
    there = [somebody(role, role, community="c02", grid=OTHER_GRID) for role in ("grid_worker", "clerk")]
    assert {read(who, loop.case) for who in there} <= {"", HELD_BACK}
    send(loop, LiftConfidentiality, DISPATCHER)
    assert {read(who, loop.case) for who in there} == {BRIBE}
    assert running(loop)[CATEGORY].restriction == UNRESTRICTED
