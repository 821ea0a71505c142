"""A report is private until somebody knows that it is a repair, and so is what is made from a private one."""

from uuid import uuid4

import pytest

from chassis.refusal import Forbidden, Invalid
from contracts.intake.commands.cases import (
    ClassifyCase,
    LiftConfidentiality,
    MarkConfidential,
    NameAccused,
    ReopenCase,
    ReportCase,
    SplitCase,
)
from contracts.intake.commands.corrections import AddText, CorrectCategory
from contracts.intake.views.cases import Channel
from contracts.procedures import UNRESTRICTED, CaseAudience
from contracts.vocabulary import Evidence, Kind, MediaKind, Role, Urgency
from services.dispatch.work_order.work_order import find_own_party
from services.intake.case.access.disclosure import (
    HELD_BACK,
    find_department_disclosure,
    find_disclosure,
    hide_unreadable,
)
from services.intake.case.access.four_eyes import list_verifiers
from services.intake.case.access.posts import names_post
from services.intake.case.queries.views import build_timeline_view
from services.intake.case.store.repository import Timeline
from services.intake.reference.repository import DepartmentStore
from services.intake.reference.values import Department
from services.intake.triage.automatic.rules import needs_dispatcher
from services.refusals import DepartmentAccused
from tests.unit.intake.danger.test_danger_recognition import labelled
from tests.unit.loop.loop import (
    CATEGORY,
    CLERK,
    COMMUNITY,
    DISPATCHER,
    GAS,
    GRID,
    HELPER,
    LEAD,
    OFFICERS,
    OTHER,
    REPORTER,
    WORKER,
    Loop,
    somebody,
)
from tests.unit.loop.test_rescues import CATEGORIES, DESCRIBED, assert_rescued, reported, running, send

COMMITTEE = somebody("committee", "committee", community=COMMUNITY)
COLLEAGUE = somebody("colleague", "clerk", community=COMMUNITY)
INSPECTOR = somebody("inspector", "inspector")
LOCAL = (WORKER, CLERK, COMMITTEE)
FLAT, LAMP, FRUIT = "3单元402", "楼下的路灯不亮了", "网格员说不给她买水果就不给我报修"
BEATEN, LEAK = "我老公正在打我，救命", "楼道里有很浓的煤气味"
DISPUTE = "0601"
PHOTO = Evidence(media_id=uuid4(), sha256="cd" * 32, kind=MediaKind.PHOTO)
HOME = {"address": FLAT, "evidence": (PHOTO,)}


def read(who, case):
    """Return all the words, the address and the files that somebody gets of a case."""
    disclosure = find_disclosure(who, case) or find_department_disclosure(who, case)
    if disclosure is None:
        return None
    shown = hide_unreadable(case, disclosure)
    return " ".join(
        (
            shown.report.text,
            *shown.report.later_words,
            shown.place.address,
            *("photo" for _ in shown.report_files),
        )
    ).strip()


def story(who, loop):
    disclosure = find_disclosure(who, loop.case) or find_department_disclosure(who, loop.case)
    entries = [each for each in loop.services["intake"].journals[Timeline] if each.case_id == loop.case_id]
    return repr(build_timeline_view(loop.case, entries, disclosure))


def officer(case):
    return somebody("officer", "department", department=case.work.lead)


def other_case(loop):
    (found,) = (each for each in loop.cases() if each.case_id != loop.case_id)
    return found


def test_no_accusation_without_a_category_and_none_that_names_a_post_reaches_local_staff():
    named, described = (labelled("unseen_accusations.txt", sign) for sign in "+-")
    assert (len(named), len(described)) == (30, 10)
    cases = [reported(text, **HOME).case for text in (*named, *described)]
    cases += [reported(text, CATEGORY, **HOME).case for text in named]
    assert {read(who, case) for who in LOCAL for case in cases} <= {"", None}
    assert {case.work.lead for case in cases} == {None}


@pytest.mark.parametrize(
    ("text", "is_named"),
    [
        ("網格員從來不上門", True),
        ("网 格 员不来", True),
        ("网各员拿了我妈的手机", True),
        ("打社区值班电话没人接", True),
        ("The grid worker never came", True),
        ("桥头街道平安社区的路灯不亮", False),
        ("找了镇政府好几次", True),
        ("王镇长答应过修路", True),
        ("街道办不管我们村的路", True),
        ("青石镇柳树湾村的路灯不亮", False),
        ("青石镇长岭村的路灯不亮", False),
        ("我住城关街道办事处东关村", False),
        ("镇政府对面的路灯不亮", False),
        ("尊敬的书记：路灯不亮", False),
        ("楼道长期堆着杂物", False),
    ],
)
def test_a_post_is_known_as_people_type_it_and_not_in_an_address(text, is_named):
    assert names_post(text) is is_named


@pytest.mark.parametrize(("text", "category"), [(LAMP, None), ("居委会门口的路灯不亮了", CATEGORY)])
def test_classifying_releases_a_report_without_a_version_for_the_department(text, category):
    loop = reported(text, category, **HOME)
    assert (read(WORKER, loop.case), running(loop)) == ("", {})
    loop.walk("classify")
    assert read(WORKER, loop.case) == read(OFFICERS[LEAD], loop.case) == f"{text} {FLAT} photo"
    assert running(loop)[CATEGORY].restriction == UNRESTRICTED


def test_a_report_that_names_a_post_is_never_dispatched_automatically():
    assert [needs_dispatcher(reported(text).case, ()) for text in (LAMP, FRUIT)] == [False, True]


def test_the_clerk_who_took_a_report_down_reads_it_and_adds_to_it_but_no_colleague():
    loop = reported(FRUIT, channel=Channel.COUNTER, caller=REPORTER.account)
    send(loop, AddText, CLERK, text=LAMP)
    assert (read(CLERK, loop.case), read(COLLEAGUE, loop.case)) == (f"{FRUIT} {LAMP}", "")
    with pytest.raises(Forbidden):
        send(loop, AddText, COLLEAGUE, text=LAMP)


@pytest.mark.parametrize(("by", "channel"), [(WORKER, Channel.DOOR), (CLERK, Channel.APP)])
def test_what_staff_have_seen_themselves_does_not_wait(by, channel):
    loop, text = Loop(), "居委会门口的路灯不亮了"
    report = {"grid": GRID, "occurred_at": loop.now, "category": CATEGORY, "evidence": (PHOTO,)}
    send(loop, ReportCase, by, text=text, channel=channel, **report)
    assert (read(COMMITTEE, loop.case), list(running(loop))) == (f"{text}  photo", [CATEGORY])


@pytest.mark.parametrize("category", [GAS, None])
def test_a_gas_leak_does_not_wait_whatever_it_names(category):
    text = f"居委会隔壁{LEAK}"
    assert read(COMMITTEE, reported(text, category).case) == text


def test_later_words_that_name_a_post_wait_with_their_files_and_all_that_follows():
    loop = reported(LAMP, CATEGORY)
    loop.wait(minutes=1)
    send(loop, AddText, REPORTER, text="是东边那盏")
    loop.wait(minutes=1)
    send(loop, AddText, REPORTER, text=FRUIT, evidence=(PHOTO,))
    send(loop, AddText, REPORTER, text="就是姓王的那个")
    for who in (*LOCAL, OFFICERS[LEAD]):
        assert read(who, loop.case) == f"{LAMP} 是东边那盏 {HELD_BACK} {HELD_BACK}"
        assert ("东边" in story(who, loop), "水果" in story(who, loop)) == (True, False)
    assert FRUIT in read(DISPATCHER, loop.case)
    assert FRUIT in read(REPORTER, loop.case)
    with pytest.raises(Forbidden):
        send(loop, LiftConfidentiality, WORKER)
    send(loop, LiftConfidentiality, DISPATCHER)
    assert FRUIT in read(WORKER, loop.case)
    assert "release" in story(WORKER, loop)


def test_the_reason_for_reopening_waits_too():
    loop = reported(LAMP, CATEGORY)
    loop.walk(f"{LEAD} signs", f"{LEAD} completes", "pass the check", "be satisfied")
    send(loop, ReopenCase, REPORTER, reason=FRUIT)
    assert [FRUIT in story(who, loop) for who in (WORKER, DISPATCHER)] == [False, True]


@pytest.mark.parametrize(
    "text",
    [
        BEATEN,
        "我儿子站在楼顶要跳楼",
        "我爸突然晕倒了叫不醒",
        "我妈走失了，找不到人",
        DESCRIBED,
        f"家里着火了，{BEATEN}",
        "my husband just collapsed, please send someone",
    ],
)
def test_of_a_danger_to_a_person_the_grid_worker_gets_kind_and_place_and_the_rescuer_all(text):
    loop = reported(text, **HOME)
    assert {read(who, loop.case) for who in LOCAL} == {""}
    loop.walk("confirm the danger")
    told, kind = read(WORKER, loop.case), loop.case.current_alarm.kind or ""
    assert (kind in told, FLAT in told, text in told, "photo" in told) == (True, True, False, False)
    assert read(CLERK, loop.case) == read(COMMITTEE, loop.case) == ""
    assert read(officer(loop.case), loop.case) == f"{text} {FLAT} photo"
    assert [each.restriction.audience for each in running(loop).values()] == [CaseAudience.CENTRE]
    assert list_verifiers(loop.case) == ("dispatcher",)


def test_the_rescuer_of_a_confidential_danger_gets_its_kind_and_place_at_once():
    loop = reported(BEATEN, confidential=True, **HOME)
    loop.walk("confirm the danger")
    told = read(officer(loop.case), loop.case)
    assert ("暴力" in told, FLAT in told, BEATEN in told) == (True, True, False)


def test_a_grid_worker_who_may_be_the_accused_does_not_find_the_danger():
    loop = reported("网格员的老公正在打我爸，救命", **HOME)
    loop.walk("confirm the danger")
    assert {read(who, loop.case) for who in LOCAL} == {None}
    assert FLAT in read(officer(loop.case), loop.case)


def test_a_repair_is_private_while_its_later_words_are_a_danger_to_a_person():
    loop = reported(LAMP, CATEGORY)
    send(loop, AddText, REPORTER, text=BEATEN)
    assert (read(COMMITTEE, loop.case), running(loop)[CATEGORY].restriction.audience) == (
        "",
        CaseAudience.CENTRE,
    )
    loop.walk("dismiss the danger")
    assert (LAMP in read(COMMITTEE, loop.case), running(loop)[CATEGORY].restriction.is_private) == (
        True,
        False,
    )


def test_a_cry_for_help_on_a_closed_case_is_read_on_neither_case():
    loop = reported(LAMP, CATEGORY)
    loop.walk(f"{LEAD} signs", f"{LEAD} completes", "pass the check", "be satisfied")
    send(loop, AddText, REPORTER, text=BEATEN)
    assert (read(COMMITTEE, loop.case), read(COMMITTEE, other_case(loop))) == (f"{LAMP} {HELD_BACK}", "")


def test_a_dispatcher_can_release_a_danger_of_unknown_kind_until_a_new_one_is_told():
    loop = reported("井盖没了", CATEGORY, danger=True)
    loop.walk("classify")
    assert read(COMMITTEE, loop.case) == ""
    send(loop, LiftConfidentiality, DISPATCHER)
    assert read(COMMITTEE, loop.case) == "井盖没了"
    send(loop, AddText, REPORTER, text=BEATEN)
    assert read(COMMITTEE, loop.case) == ""


def test_the_rescue_of_a_complaint_is_as_hidden_but_no_exclusion_bars_its_rescuer():
    loop = reported("网格员带人上门报复，正在打我爸，救命", complaint=True, danger=True, **HOME)
    police = other_case(loop).work.lead
    loop.services["intake"].tables[DepartmentStore][police] = Department(code=police)
    send(loop, NameAccused, INSPECTOR, accused_role=Role.DISPATCHER, accused_department=police)
    rescue = other_case(loop)
    assert {read(who, rescue) for who in (*LOCAL, DISPATCHER)} == {None}
    assert FLAT in read(officer(rescue), rescue)
    assert_rescued(loop)
    order = running(loop)[rescue.classification.category]
    assert (order.restriction.is_hidden, find_own_party(officer(rescue), order)) == (True, police)


def with_split(loop):
    """Split a repair off, and return a function that takes a dispatcher's step on it."""
    second = uuid4()
    send(loop, SplitCase, DISPATCHER, second_id=second, text=LAMP)

    def take(kind, **fields):
        command = kind(command_id=uuid4(), case_id=second, **fields)
        loop.services["intake"].carry_out(command, DISPATCHER, now=loop.now)
        loop.drain()

    return take


def test_a_repair_that_is_split_off_a_complaint_stays_hidden_and_away_from_the_accused():
    loop = reported(FRUIT, complaint=True, **HOME)
    send(loop, NameAccused, DISPATCHER, accused_department=OTHER)
    take = with_split(loop)
    with pytest.raises(DepartmentAccused):
        take(ClassifyCase, category=CATEGORY, lead=OTHER)
    take(ClassifyCase, category=CATEGORY, lead=HELPER)
    assert {read(who, other_case(loop)) for who in LOCAL} == {None}
    with pytest.raises((Forbidden, Invalid)):
        take(LiftConfidentiality)


@pytest.mark.parametrize("is_later", [False, True])
def test_a_split_is_as_private_as_a_dispute_whenever_that_becomes_one(is_later):
    loop = reported("和楼上吵了三个月，路灯也不亮", CATEGORY)
    loop.define(DISPUTE, LEAD, Urgency.MEDIATION, CATEGORIES[DISPUTE].limit, Kind.DISPUTE)
    steps = [
        lambda: send(loop, CorrectCategory, DISPATCHER, category=DISPUTE, reason="是邻里纠纷"),
        lambda: with_split(loop)(ClassifyCase, category=CATEGORY),
    ]
    for step in reversed(steps) if is_later else steps:
        step()
    assert [read(who, other_case(loop)) for who in LOCAL] == ["", LAMP, ""]
    assert running(loop)[CATEGORY].restriction.audience is CaseAudience.WINDOW


def test_a_private_split_leaves_the_first_case_open_but_its_mark_goes_back():
    loop = reported(LAMP, CATEGORY)
    loop.define(DISPUTE, LEAD, Urgency.MEDIATION, CATEGORIES[DISPUTE].limit, Kind.DISPUTE)
    take = with_split(loop)
    take(ClassifyCase, category=DISPUTE)
    assert read(WORKER, loop.case) == LAMP
    take(MarkConfidential)
    assert loop.case.confidential
