"""How much waits at each desk, over a real database."""

from datetime import timedelta

from chassis.principal import Principal
from contracts.desks import DeskCount
from contracts.intake.queries import CountDesks
from services.intake.desk_counts import count_desks
from tests.integration.intake.district import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    RESIDENT,
    WORKER,
    a_check,
    answered,
    closed,
    move_clock,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake


def counted(intake: Intake, principal: Principal) -> dict[str, DeskCount]:
    found = count_desks(intake.database, principal, CountDesks())
    return {each.desk.value: each for each in found.items}


def waiting(intake: Intake, principal: Principal) -> dict[str, int]:
    return {desk: each.waiting for desk, each in counted(intake, principal).items()}


def test_each_role_counts_what_waits_for_it(intake: Intake) -> None:
    reported(intake, category=None)
    reported(intake, category=None)
    answered(intake)
    intake.ask((a_check(answered(intake)), WORKER))
    closed(intake)
    assert waiting(intake, DISPATCHER) == {"triage": 2, "conference": 0}
    assert waiting(intake, WORKER) == {"checks": 1}
    assert waiting(intake, CLERK) == {"visits": 1}
    assert waiting(intake, ARCHIVIST) == {"archive": 1}
    assert waiting(intake, RESIDENT) == {}


def test_nobody_counts_what_waits_at_another_place(intake: Intake) -> None:
    intake.ask((a_check(answered(intake)), WORKER))
    answered(intake)
    assert waiting(intake, somebody("grid_worker", community="c01", grid="c01-g02")) == {"checks": 0}
    assert waiting(intake, somebody("clerk", community="c02")) == {"visits": 0}
    assert waiting(intake, somebody("clerk")) == {"visits": 0}


def test_a_desk_says_since_when_the_first_waits_and_what_is_late(intake: Intake) -> None:
    first = reported(intake, category=None)
    move_clock(intake, timedelta(days=30))
    reported(intake, category=None)
    triage = counted(intake, DISPATCHER)["triage"]
    (since,) = intake.rows("SELECT state_since FROM cases WHERE case_id = :id", id=first.case_id)
    assert (triage.waiting, triage.late, triage.oldest) == (2, 1, since[0])
    assert counted(intake, DISPATCHER)["conference"].oldest is None
