"""Who hears of a danger without a rescuer, and of a recording without a listener."""

from datetime import timedelta
from uuid import uuid4

from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.danger import DismissDanger, SaveDutyList, StateDanger
from contracts.intake.queries import GetDutyList, GetOverview, ListCases, ListDangers
from contracts.intake.views.danger import DutyLevel
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.queries.case_lists import list_cases
from services.intake.danger.duty_list import get_list
from services.intake.danger.handlers import list_dangers
from services.intake.danger.timers import alert_for_all_unheard, escalate_all
from services.intake.overview.queries import get_overview
from tests.integration.intake.district import (
    DISPATCHER,
    INSPECTOR,
    RESIDENT,
    answered,
    code_of,
    kinds,
    move_clock,
    reported,
)

GAS, DESCRIBED = "楼道里有很浓的煤气味", "我爸歪在椅子上怎么摇都不睁眼"
LEVELS = tuple(DutyLevel(after_min=each, accounts=(uuid4(),)) for each in (10, 20))


def counts_at(intake, minutes, cases, kind):
    move_clock(intake, timedelta(minutes=minutes))
    escalate_all(intake.database)
    alert_for_all_unheard(intake.database)
    return [kinds(intake, each).count(kind) for each in cases]


def test_an_unanswered_or_unsigned_danger_climbs_the_duty_list_once(intake):
    saves = [(SaveDutyList(command_id=uuid4(), levels=LEVELS[::-1]), by) for by in (INSPECTOR, DISPATCHER)]
    assert code_of(intake.ask(*saves)[1]) == "forbidden"
    assert get_list(intake.database, DISPATCHER, GetDutyList()).levels == LEVELS
    waiting = [reported(intake, text=GAS), reported(intake, text=GAS, category="0401")]
    settled = [reported(intake, text=GAS), answered(intake, text=GAS, category="0401"), reported(intake)]
    intake.ask((DismissDanger(command_id=uuid4(), case_id=settled[0].case_id), DISPATCHER))
    for minutes, alerts in ((9, 0), (11, 1), (12, 1), (21, 2), (600, 2)):
        assert counts_at(intake, minutes, waiting + settled, "danger_escalated") == [alerts, alerts, 0, 0, 0]


def test_without_a_duty_list_a_danger_is_escalated_after_half_an_hour(intake):
    cases = [reported(intake, danger=True)]
    assert [counts_at(intake, each, cases, "danger_escalated") for each in (29, 31)] == [[0], [1]]


def test_a_recording_that_nobody_has_written_down_calls_once_after_ten_minutes(intake):
    sound = Evidence(media_id=uuid4(), sha256="ab" * 32, kind=MediaKind.SOUND)
    cases = [reported(intake, evidence=(sound,)), reported(intake), reported(intake, evidence=(sound,))]
    intake.ask(
        (AddText(command_id=uuid4(), case_id=cases[1].case_id, text="请听", evidence=(sound,)), RESIDENT),
        (AddText(command_id=uuid4(), case_id=cases[2].case_id, text="路灯不亮"), DISPATCHER),
    )
    for minutes, calls in ((9, 0), (11, 1), (30, 1)):
        assert counts_at(intake, minutes, cases, "recording_unheard") == [calls, calls, 0]


def test_the_desk_and_the_cockpit_put_certain_dangers_first_and_the_wall_keeps_a_secret(intake):
    denied, possible, certain = (reported(intake, text=each).case_id for each in (DESCRIBED, DESCRIBED, GAS))
    secret = reported(intake, text=GAS, confidential=True).case_id
    intake.ask((StateDanger(command_id=uuid4(), case_id=denied, in_danger=False), RESIDENT))
    levels = [(certain, True, False), (secret, True, False), (possible, False, False), (denied, False, True)]
    desk = list_dangers(intake.database, DISPATCHER, ListDangers()).items
    assert [(each.case_id, each.certain, each.denied) for each in desk] == levels
    own = list_cases(intake.database, RESIDENT, ListCases()).items
    assert {(each.case_id, each.certain, each.danger_denied) for each in own} == set(levels)
    shown = get_overview(intake.database, INSPECTOR, GetOverview()).dangers
    assert [(each.case_id, each.kind, bool(each.community)) for each in shown] == [
        (certain, "燃气泄漏", True),
        (secret, None, False),
        (possible, None, False),
    ]
