"""Departments find the cases of their work orders by words."""

from typing import Any
from uuid import UUID, uuid4

import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.intake.commands.cases import ClassifyCase
from contracts.intake.queries import FindHandledCases
from contracts.intake.views.cases import CaseReceipt
from services.intake.case.queries import department_search
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    FOREIGN_OFFICER,
    OFFICER,
    RESIDENT,
    closed,
    reported,
)
from tests.integration.intake.running import Intake


def found(intake: Intake, principal: Principal, q: str, **more: Any) -> set[UUID]:
    return set(
        department_search.find_handled_cases(
            intake.database, principal, FindHandledCases(q=q, **more)
        ).case_ids
    )


def given_to(intake: Intake, lead: str, *co_handlers: str, **fields: Any) -> CaseReceipt:
    case = reported(intake, category=None, **fields)
    named = {"category": "0202", "lead": lead, "co_handlers": co_handlers}
    intake.ask((ClassifyCase(command_id=uuid4(), case_id=case.case_id, **named), DISPATCHER))
    return case


def test_a_department_finds_what_it_handles_by_text_address_and_number(intake: Intake) -> None:
    lamp = reported(intake, address="赛鱼路 15 号")
    gate = given_to(intake, "ZJJ", text="大门坏了两天，请来看看。")
    for typed in ("路灯", "赛鱼路", "赛鱼 路灯", lamp.number, lamp.number[-6:], f"尾号{lamp.number[-4:]}"):
        assert found(intake, OFFICER, typed) == {lamp.case_id}, typed
        assert found(intake, FOREIGN_OFFICER, typed) == set(), typed
    assert found(intake, OFFICER, "大门") == set()
    assert found(intake, FOREIGN_OFFICER, "大门") == {gate.case_id}


def test_a_co_handler_finds_its_cases_too(intake: Intake) -> None:
    shared = given_to(intake, "CGJ", "ZJJ", address="赛鱼路 15 号")
    reported(intake, RESIDENT, address="赛鱼路 16 号")
    for typed in ("赛鱼路", "路灯 赛鱼"):
        assert found(intake, FOREIGN_OFFICER, typed) == {shared.case_id}
    assert found(intake, FOREIGN_OFFICER, "大门") == set()


def test_open_cases_are_found_behind_any_number_of_newer_closed_ones(
    intake: Intake, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(department_search, "MAX_RESULTS", 1)
    waiting = reported(intake)
    done = closed(intake)
    assert found(intake, OFFICER, "路灯") == {done.case_id}
    assert found(intake, OFFICER, "路灯", unfinished=True) == {waiting.case_id}


def test_a_communitys_staff_do_not_find_a_departments_work(intake: Intake) -> None:
    lamp = reported(intake)
    assert [found(intake, each, "路灯") for each in (OFFICER, CLERK)] == [{lamp.case_id}, set()]


def test_only_departments_search_like_this_and_only_for_words(intake: Intake) -> None:
    for principal in (DISPATCHER, RESIDENT):
        with pytest.raises(Forbidden):
            found(intake, principal, "路灯")
    with pytest.raises(Invalid) as refused:
        found(intake, OFFICER, "灯")
    assert refused.value.fields["field"] == "q"
