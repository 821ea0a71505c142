from datetime import UTC, date, datetime, timedelta
from itertools import product
from typing import Any
from uuid import uuid4

import pytest

from chassis.refusal import IllegalTransition, Invalid
from contracts.governance.commands import assemblies as asks
from contracts.governance.commands.assemblies import PlainAssemblyStep, Point
from contracts.governance.events import ResolutionCertified
from contracts.governance.views.assemblies import AssemblyState
from contracts.governance.views.rules import Counts
from contracts.vocabulary import Role
from services.governance.assembly import deciding, errors
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.entitlement import set_number_entitled
from services.governance.assembly.guards import GuardInput
from services.governance.assembly.lifecycle import TABLE, Step, transition
from services.governance.assembly.repository import Assemblies
from services.governance.errors import (
    AlreadyResolved,
    NoticeTooShort,
    ObjectionsOpen,
    QuorumMissed,
    TooEarly,
    UnsuitableRule,
)
from services.governance.rule.errors import ImpossibleCounts, MissingCount
from services.governance.rule.rules import get_rule, hash_rule
from services.refusals import TextTooLong, TextTooShort
from tests.unit.governance.builders import an_id
from tests.unit.governance.in_memory import governance
from tests.unit.governance.neighbours import A_RESIDENT, COMMITTEE, NOW, RESIDENT, THE_COMMITTEE

State = AssemblyState
ALLOWED = {(row.source, row.step) for row in TABLE}
REFUSED = [(state, step) for state, step in product((None, *State), Step) if (state, step) not in ALLOWED]
HELD_AT = NOW + timedelta(days=11)
IT = {"command_id": an_id("command"), "assembly_id": an_id("assembly")}
ONE, TWO = an_id("point one"), an_id("point two")


def convening(**changes: Any) -> asks.ConveneAssembly:
    given: dict[str, Any] = {
        **IT,
        "rule": "CN-2026.residents",
        "title": "四矿小区居民会议",
        "venue": "社区活动室",
        "held_at": HELD_AT,
        "counts": Counts(n=280),
        "agenda": (Point(point_id=ONE, question="是否兴办幼儿园?"),),
    }
    return asks.ConveneAssembly(**{**given, **changes})


def called(**changes: Any) -> Assembly:
    command = convening(**changes)
    return set_number_entitled(deciding.convene(command, by=THE_COMMITTEE, now=NOW), command, ())


def taken(assembly: Assembly, step: str, reason: str = "", *, now: datetime = HELD_AT) -> Assembly:
    return deciding.take_plain_step(assembly, PlainAssemblyStep(step), reason, by=THE_COMMITTEE, now=now)


def an_open_one(present: int = 187, **changes: Any) -> Assembly:
    return taken(
        deciding.record_attendance(called(**changes), present, by=THE_COMMITTEE, now=HELD_AT), "open"
    )


def hands(point: Any = ONE, **changes: Any) -> asks.CountHands:
    given: dict[str, Any] = {
        **IT,
        "point_id": point,
        "yes": 161,
        "no": 20,
        "abstain": 6,
        "text": "同意兴办幼儿园",
        "owner": "居委会",
        "due_on": date(2026, 9, 1),
    }
    return asks.CountHands(**{**given, **changes})


def counted(assembly: Assembly, **changes: Any) -> Assembly:
    return deciding.count_hands(assembly, hands(**changes), by=THE_COMMITTEE, now=HELD_AT)


def published(**changes: Any) -> Assembly:
    return taken(taken(counted(an_open_one(), **changes), "close"), "publish")


def test_a_step_without_a_row_is_refused() -> None:
    for state, step in REFUSED:
        with pytest.raises(IllegalTransition):
            transition(state, step, GuardInput(by=Role.COMMITTEE, now=NOW))


def test_no_chair_can_skip_a_stage() -> None:
    order = [State.CONVENED, State.OPEN, State.CLOSED, State.PUBLISHED, State.CERTIFIED]
    place = {state: number for number, state in enumerate(order)}
    jumps = {
        place[row.target] - place[row.source]
        for row in TABLE
        if row.source in place and row.target in place and row.source is not row.target
    }
    assert jumps == {1}
    assert [(row.source, row.step) for row in TABLE if row.emits is ResolutionCertified] == [
        (State.CERTIFIED, Step.DISPATCH)
    ]


def test_an_assembly_is_bound_to_a_rule_from_the_notice_on() -> None:
    assembly = called()
    assert (assembly.state, assembly.sitting) == (State.CONVENED, 1)
    assert assembly.rule_hash == hash_rule(get_rule("CN-2026.residents"))
    assert (assembly.notice_days, assembly.publication_days) == (10, 15)


@pytest.mark.parametrize(
    "change",
    [
        {"rule": "CN-1990.residents"},
        {"rule": "CN-OWNERS.ordinary"},
        {"rule": "CN-2026.election"},
        {"rule": "whatever"},
        {"rule": "\0"},
    ],
)
def test_the_rule_is_one_in_force_by_which_residents_who_meet_decide_a_question(
    change: dict[str, str],
) -> None:
    with pytest.raises(UnsuitableRule):
        called(**change)


def test_the_articles_own_rule_was_in_force_at_its_time() -> None:
    then = datetime(2012, 6, 1, tzinfo=UTC)
    asked = convening(rule="CN-1990.residents", held_at=then + timedelta(hours=1))
    assembly = deciding.convene(asked, by=THE_COMMITTEE, now=then)
    assert (assembly.rule, assembly.notice_days) == ("CN-1990.residents", 0)
    with pytest.raises(UnsuitableRule):
        deciding.convene(convening(held_at=then + timedelta(days=11)), by=THE_COMMITTEE, now=then)


@pytest.mark.parametrize(("days", "seconds", "enough"), [(10, 0, True), (10, -1, False)])
def test_the_rules_notice_lies_before_it(days: int, seconds: int, *, enough: bool) -> None:
    held_at = NOW + timedelta(days=days, seconds=seconds)
    if enough:
        assert called(held_at=held_at).held_at == held_at
    else:
        with pytest.raises(NoticeTooShort):
            called(held_at=held_at)


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ({"counts": Counts()}, MissingCount),
        ({"rule": "CN-2026.assembly", "counts": Counts(n=280)}, MissingCount),
        ({"rule": "CN-2026.assembly", "counts": Counts(m=40, reps=50)}, ImpossibleCounts),
        ({"agenda": ()}, Invalid),
        (
            {"agenda": (Point(point_id=ONE, question="一问"), Point(point_id=ONE, question="再问"))},
            Invalid,
        ),
        ({"agenda": (Point(point_id=ONE, question=" "),)}, TextTooShort),
        ({"title": "长" * 201}, TextTooLong),
        ({"venue": ""}, TextTooShort),
    ],
)
def test_a_notice_says_whom_the_rule_counts_and_what_is_asked(
    change: dict[str, Any], error: type[Exception]
) -> None:
    with pytest.raises(error):
        called(**change)


@pytest.mark.parametrize(
    ("rule", "counts", "present", "enough"),
    [
        ("CN-2026.residents", Counts(n=280), 141, True),
        ("CN-2026.residents", Counts(n=280), 140, False),
        ("CN-2026.assembly", Counts(m=60, reps=48), 40, True),
        ("CN-2026.assembly", Counts(m=60, reps=48), 39, False),
        ("CN-2026.assembly", Counts(m=60, reps=47), 60, False),
    ],
)
def test_it_opens_with_the_rules_quorum_and_not_before_its_time(
    rule: str, counts: Counts, present: int, *, enough: bool
) -> None:
    attended = deciding.record_attendance(
        called(rule=rule, counts=counts), present, by=THE_COMMITTEE, now=HELD_AT
    )
    with pytest.raises(TooEarly):
        taken(attended, "open", now=HELD_AT - timedelta(seconds=1))
    if enough:
        assert taken(attended, "open").state is State.OPEN
    else:
        with pytest.raises(QuorumMissed):
            taken(attended, "open")
    with pytest.raises(QuorumMissed):
        taken(called(rule=rule, counts=counts), "open")


def test_more_cannot_be_there_than_there_are() -> None:
    with pytest.raises(ImpossibleCounts):
        deciding.record_attendance(called(), 281, by=THE_COMMITTEE, now=HELD_AT)


def test_after_a_missed_quorum_it_is_called_again_with_its_notice() -> None:
    adjourned = taken(
        deciding.record_attendance(called(), 100, by=THE_COMMITTEE, now=HELD_AT),
        "adjourn",
        "到会人数未过半数",
    )
    early = asks.ReconveneAssembly(**IT, held_at=HELD_AT + timedelta(days=9), venue="社区活动室")
    with pytest.raises(NoticeTooShort):
        deciding.reconvene(adjourned, early, by=THE_COMMITTEE, now=HELD_AT)
    again = asks.ReconveneAssembly(**IT, held_at=HELD_AT + timedelta(days=10), venue="社区活动室")
    second = deciding.reconvene(adjourned, again, by=THE_COMMITTEE, now=HELD_AT)
    assert (second.state, second.sitting, second.present, second.reason) == (State.CONVENED, 2, None, None)


@pytest.mark.parametrize(
    ("present", "yes", "passed", "decided_by"),
    [
        (187, 94, True, "2y > p: 188 > 187"),
        (187, 93, False, "2y > p: 186 < 187"),
        (188, 94, False, "2y > p: 188 = 188"),
    ],
)
def test_hands_are_counted_by_the_rule_and_who_raises_none_is_there_all_the_same(
    present: int, yes: int, decided_by: str, *, passed: bool
) -> None:
    (point,) = counted(an_open_one(present), yes=yes, no=0, abstain=0).agenda
    assert (point.passed, point.decided_by) == (passed, decided_by)
    assert (point.owner, point.due_on) == ("居委会", date(2026, 9, 1))


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ({"yes": 162}, Invalid),
        ({"due_on": date(2026, 3, 12)}, Invalid),
        ({"text": ""}, TextTooShort),
        ({"owner": "长" * 65}, TextTooLong),
        ({"point_id": TWO}, errors.UnknownPoint),
    ],
)
def test_a_count_that_cannot_be_is_not_taken(change: dict[str, Any], error: type[Exception]) -> None:
    with pytest.raises(error):
        counted(an_open_one(), **change)


def test_the_hands_of_every_point_are_counted_once() -> None:
    agenda = tuple(Point(point_id=point, question="是否同意?") for point in (ONE, TWO))
    first = counted(an_open_one(agenda=agenda))
    with pytest.raises(AlreadyResolved):
        counted(first)
    with pytest.raises(errors.PointsOpen):
        taken(first, "close")
    assert taken(counted(first, point_id=TWO), "close").state is State.CLOSED


def objection(text: str = "到会人数有误") -> asks.ObjectToAssembly:
    return asks.ObjectToAssembly(**IT, objection_id=an_id("objection"), text=text)


def test_nothing_is_certified_before_it_was_published_long_enough_and_every_objection_answered() -> None:
    result = published()
    end = HELD_AT + timedelta(days=15)
    with pytest.raises(TooEarly):
        taken(result, "certify", now=end - timedelta(seconds=1))
    objected = deciding.object_to(result, objection(), by=A_RESIDENT, now=end - timedelta(seconds=1))
    # Also before the end: waiting alone would not help.
    for now in (end - timedelta(seconds=1), end):
        with pytest.raises(ObjectionsOpen):
            taken(objected, "certify", now=now)
    reply = asks.AnswerAssemblyObjection(**IT, objection_id=an_id("objection"), answer="已与签到册核对")
    answered = deciding.answer_objection(objected, reply, by=THE_COMMITTEE, now=end)
    assert taken(answered, "certify", now=end).state is State.CERTIFIED
    with pytest.raises(errors.UnknownPoint):
        deciding.answer_objection(result, reply, by=THE_COMMITTEE, now=end)
    with pytest.raises(errors.TooLate):
        deciding.object_to(result, objection(), by=A_RESIDENT, now=end)
    with pytest.raises(Invalid):
        deciding.object_to(objected, objection(), by=A_RESIDENT, now=HELD_AT)
    with pytest.raises(TextTooShort):
        deciding.object_to(result, objection(" "), by=A_RESIDENT, now=HELD_AT)


def test_what_has_passed_makes_work_once_and_what_has_not_makes_none() -> None:
    end = HELD_AT + timedelta(days=15)
    passed, failed = taken(published(), "certify", now=end), taken(published(yes=20), "certify", now=end)
    done = deciding.dispatch(passed, ONE, 1, by=THE_COMMITTEE, now=end)
    with pytest.raises(AlreadyResolved):
        deciding.dispatch(done, ONE, 1, by=THE_COMMITTEE, now=end)
    with pytest.raises(errors.NotPassed):
        deciding.dispatch(failed, ONE, 1, by=THE_COMMITTEE, now=end)
    for number in (0, 21):
        with pytest.raises(Invalid):
            deciding.dispatch(passed, ONE, number, by=THE_COMMITTEE, now=end)


@pytest.mark.parametrize("step", ["adjourn", "cancel"])
def test_whoever_calls_it_off_says_why(step: str) -> None:
    with pytest.raises(TextTooShort):
        taken(called(), step, " ")
    assert taken(called(), step, "另行安排").reason == "另行安排"


def test_a_mistyped_count_is_corrected_through_its_steps_once_the_objection_is_upheld() -> None:
    closed = taken(counted(an_open_one(261, counts=Counts(n=500)), yes=28, no=20), "close")
    service = governance({Assemblies: [taken(closed, "publish")]})

    def take(message: Any, who: Any = COMMITTEE, days: int = 0, **said: Any) -> Any:
        command = message(command_id=uuid4(), assembly_id=IT["assembly_id"], **said)
        return service.carry_out(command, who, now=HELD_AT + timedelta(days=days))

    right = {"point_id": ONE, "yes": 228, "no": 20, "abstain": 0, "reason": "少写一位"}
    with pytest.raises(errors.ObjectionNeeded):
        take(asks.CorrectHands, **right)
    objected = an_id("objection")
    take(asks.ObjectToAssembly, RESIDENT, objection_id=objected, text="赞成的不止二十八人")
    take(asks.AnswerAssemblyObjection, objection_id=objected, answer="确系笔误", upheld=True)
    certify = {"step": PlainAssemblyStep.CERTIFY}
    with pytest.raises(errors.ObjectionUpheld):
        take(asks.MoveAssembly, days=16, **certify)
    take(asks.CorrectHands, days=16, objection_id=objected, **right)
    with pytest.raises(TooEarly):
        take(asks.MoveAssembly, days=17, **certify)
    take(asks.MoveAssembly, days=32, **certify)
    (point,) = service.tables[Assemblies][IT["assembly_id"]].agenda
    assert (point.yes, point.passed) == (228, True)
    assert [(each.yes, each.passed, each.objection_id) for each in point.earlier] == [(28, False, objected)]


def test_an_assembly_keeps_when_it_was_opened_until_it_is_adjourned() -> None:
    late = HELD_AT + timedelta(days=2)
    opened = taken(deciding.record_attendance(called(), 187, by=THE_COMMITTEE, now=late), "open", now=late)
    assert (opened.held_at, opened.opened_at) == (HELD_AT, late)
    assert taken(opened, "adjourn", "有人离开, 人数不够", now=late).opened_at is None


def test_an_assembly_that_is_entered_afterwards_keeps_the_time_of_its_notice() -> None:
    late = HELD_AT + timedelta(days=6)
    met = deciding.record_attendance(called(), 187, by=THE_COMMITTEE, now=late)
    opened = deciding.take_plain_step(
        met, PlainAssemblyStep.OPEN, "", by=THE_COMMITTEE, now=late, as_announced=True
    )
    assert opened.opened_at == HELD_AT
