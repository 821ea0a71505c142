"""Dangers over a real database: the dispatcher's list, the five minutes, and a district's own rules."""

from datetime import timedelta
from uuid import uuid4

import msgspec
import pytest

from chassis.refusal import Forbidden, NotFound
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger, SaveDangerRules
from contracts.intake.queries import GetDangerRules, ListCases, ListDangers, TryDangerRules
from contracts.intake.views.danger import DangerRule
from services.intake.case.queries.case_lists import list_cases
from services.intake.danger.handlers import list_dangers
from services.intake.danger.rule_handlers import get_rules, try_rules
from services.intake.danger.timers import confirm_all_overdue
from services.intake.recognition.defaults import load_default_rules
from tests.integration.intake.district import (
    DISPATCHER,
    INSPECTOR,
    RESIDENT,
    WORKER,
    a_question,
    a_withdrawal,
    an_answer,
    answered,
    code_of,
    kinds,
    move_clock,
    receipt,
    reported,
)
from tests.integration.intake.running import Intake

GAS = "三号楼二单元楼道里有很浓的煤气味"
MINE = "三号井透水"


def listed(intake: Intake):
    return list_dangers(intake.database, DISPATCHER, ListDangers()).items


def rules(*lines: str, category: str = "0401"):
    rule = DangerRule(name="矿井", category=category, lines=lines)
    return msgspec.structs.replace(load_default_rules(), rules=(rule,), category=None, examples=False)


def saving(*lines: str, expected_version: int | None = None, **more: str) -> SaveDangerRules:
    return SaveDangerRules(command_id=uuid4(), rules=rules(*lines, **more), expected_version=expected_version)


def test_every_unanswered_danger_is_listed_and_the_next_to_be_confirmed_comes_first(intake: Intake) -> None:
    assert reported(intake).danger is msgspec.UNSET
    dispatched, waiting = reported(intake, text=GAS, category="0401"), reported(intake, text=GAS)
    assert waiting.danger is True
    second, first = listed(intake)
    assert (first.case_id, first.status, first.state) == (waiting.case_id, "suspected", "reported")
    assert (first.rule, first.words, first.lead) == ("燃气泄漏", "煤气味", "CGJ")
    assert (second.case_id, second.status, second.state) == (dispatched.case_id, "alerted", "classified")
    with pytest.raises(Forbidden):
        list_dangers(intake.database, WORKER, ListDangers())


def test_a_listed_danger_says_that_its_reporter_cannot_be_rung(intake: Intake) -> None:
    named, nameless = (reported(intake, text=GAS, anonymous=each) for each in (False, True))
    found = {each.case_id: each.anonymous for each in listed(intake)}
    assert found == {named.case_id: False, nameless.case_id: True}


def test_a_grid_worker_lists_the_dangers_that_have_woken_them_until_a_department_answers(
    intake: Intake,
) -> None:
    reported(intake)
    reported(intake, text=GAS)
    answered(intake, text=GAS, category="0401")
    live = {reported(intake, danger=True).case_id, reported(intake, text=GAS, category="0401").case_id}
    found = list_cases(intake.database, WORKER, ListCases(live_danger=True))
    assert {each.case_id for each in found.items} == live


def test_an_answered_or_withdrawn_danger_leaves_the_list_and_its_timer_does_nothing(intake: Intake) -> None:
    cases = confirmed, dismissed, withdrawn = [reported(intake, text=GAS) for _ in range(3)]
    intake.ask(
        (ConfirmDanger(command_id=uuid4(), case_id=confirmed.case_id), DISPATCHER),
        (DismissDanger(command_id=uuid4(), case_id=dismissed.case_id), DISPATCHER),
        (a_withdrawal(withdrawn), RESIDENT),
    )
    move_clock(intake, timedelta(minutes=6))
    confirm_all_overdue(intake.database)
    assert listed(intake) == ()
    assert [kinds(intake, each)[1:] for each in cases] == [
        ["danger_confirmed", "classified"],
        ["danger_dismissed", "classified"],
        ["cancelled"],
    ]
    assert intake.rows("SELECT 1 FROM cases WHERE danger_due_at IS NOT NULL") == []


def test_an_unanswered_danger_is_dispatched_after_five_minutes_and_only_once(intake: Intake) -> None:
    case = reported(intake, text=GAS)
    move_clock(intake, timedelta(minutes=4))
    confirm_all_overdue(intake.database)
    assert kinds(intake, case) == ["reported"]
    move_clock(intake, timedelta(minutes=5, seconds=1))
    for _ in range(2):
        confirm_all_overdue(intake.database)
    assert kinds(intake, case) == ["reported", "danger_confirmed", "classified"]
    assert [(each.status, each.confirms_at) for each in listed(intake)] == [("alerted", None)]


def test_a_danger_is_recognised_in_the_address_and_in_an_answer(intake: Intake) -> None:
    in_address, vague = reported(intake, address="3号楼 着火了"), reported(intake, category=None)
    intake.ask(
        (a_question(vague), DISPATCHER), (msgspec.structs.replace(an_answer(vague), text=GAS), RESIDENT)
    )
    assert [each.case_id for each in listed(intake)] == [in_address.case_id, vague.case_id]


def test_saved_rules_apply_to_the_next_report_and_earlier_versions_are_kept(intake: Intake) -> None:
    intake.ask((saving("冒顶"), DISPATCHER))
    assert reported(intake, text=MINE).danger is msgspec.UNSET
    (saved,) = intake.ask((saving("透水", expected_version=2), DISPATCHER))
    assert msgspec.json.decode(saved) == {"version": 3}
    case = reported(intake, text=MINE)
    (confirmed,) = intake.ask((ConfirmDanger(command_id=uuid4(), case_id=case.case_id), DISPATCHER))
    assert receipt(confirmed).state == "classified"
    assert intake.rows("SELECT category FROM cases WHERE rescue_of = :id", id=case.case_id) == [("0401",)]
    versions = [get_rules(intake.database, INSPECTOR, GetDangerRules(number=n)) for n in (1, 2, None)]
    assert [each.rules for each in versions] == [load_default_rules(), rules("冒顶"), rules("透水")]
    with pytest.raises(NotFound):
        get_rules(intake.database, INSPECTOR, GetDangerRules(number=4))


def test_rules_that_are_wrong_stale_or_from_the_wrong_person_are_refused(intake: Intake) -> None:
    first, *refused = intake.ask(
        (saving("透水", expected_version=1), DISPATCHER),
        (saving("冒顶", expected_version=1), DISPATCHER),
        (saving("冒顶 +"), DISPATCHER),
        (saving("冒顶", category="9999"), DISPATCHER),
        (saving("冒顶"), INSPECTOR),
    )
    assert msgspec.json.decode(first) == {"version": 2}
    assert list(map(code_of, refused)) == [
        "stale_version",
        "unreadable_rule",
        "unknown_category",
        "forbidden",
    ]
    assert get_rules(intake.database, DISPATCHER, GetDangerRules()).rules == rules("透水")


def test_a_sentence_is_tried_with_rules_that_are_not_saved(intake: Intake) -> None:
    trial = try_rules(intake.database, DISPATCHER, TryDangerRules(text=MINE, rules=rules("透水")))
    assert (trial.danger, trial.rule, trial.words) == (True, "矿井", "透水")
    assert try_rules(intake.database, DISPATCHER, TryDangerRules(text=GAS)).rule == "燃气泄漏"
    assert get_rules(intake.database, DISPATCHER, GetDangerRules()).version == 1
