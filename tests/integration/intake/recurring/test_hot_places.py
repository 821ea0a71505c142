"""Hot places, and problems whose cases are known only to a town or to no place."""

from datetime import UTC, date, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest
from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.categories import Flag
from contracts.intake.commands.cases import MarkConfidential
from contracts.intake.recurring_queries import ListHotPlaceCases, ListHotPlaces
from contracts.intake.views.recurring import HotPlaces
from contracts.procedures import Procedure
from contracts.registry.events import UNKNOWN_PLACE, Tier
from contracts.vocabulary import MentionSource, PlaceMention
from services.intake.recurring.grouping_program import group_all
from services.intake.recurring.queries import list_hot_place_cases, list_hot_places
from tests.integration.intake.district import DISPATCHER, WORKER, places, reported, somebody
from tests.integration.intake.recurring.test_recurring_problems import COMMITTEE, SMOKE, STRANGERS, grouped
from tests.integration.intake.reference.test_own_categories import define
from tests.integration.intake.running import Intake

HOTLINE = somebody("hotline")


@pytest.fixture(autouse=True)
def _towns(intake: Intake) -> None:
    _, district = next(places())
    for code, tier, parent in (
        ("east", Tier.STREET, district.code),
        ("west", Tier.STREET, district.code),
        ("v1", Tier.COMMUNITY, "east"),
        ("v2", Tier.COMMUNITY, "west"),
    ):
        intake.tell("registry", (f"place:{code}", replace(district, code=code, tier=tier, parent=parent)))


def call(intake: Intake, *grids: str, text: str = SMOKE, **fields: Any) -> set[UUID]:
    return {reported(intake, HOTLINE, text=text, grid=each, point=None, **fields).case_id for each in grids}


def around_today() -> dict[str, Any]:
    today = to_local_day(datetime.now(UTC))
    return {"since": today - timedelta(days=1), "until": today + timedelta(days=2)}


def hot(intake: Intake, by: Principal = DISPATCHER, **days: date) -> HotPlaces:
    return list_hot_places(intake.database, by, ListHotPlaces(**(around_today() | days)))


def cases_of(intake: Intake, place: str, by: Principal = DISPATCHER) -> set[UUID]:
    found = list_hot_place_cases(intake.database, by, ListHotPlaceCases(place=place, **around_today()))
    return {each.case_id for each in found.items}


def test_cases_at_any_level_or_none_are_one_problem_if_they_name_one_estate(intake: Intake) -> None:
    cases = call(intake, "v1", "east", "140303", UNKNOWN_PLACE)
    assert list(grouped(intake).values()) == [cases]
    (estate,) = hot(intake).estates
    assert (estate.name, estate.street, cases_of(intake, estate.code)) == ("翠柳新城", "east", cases)


@pytest.mark.parametrize("place", [UNKNOWN_PLACE, "140303", "east"])
def test_sharing_a_code_above_the_village_makes_no_problem_and_no_hot_place(
    intake: Intake, place: str
) -> None:
    call(intake, *[place] * 3, text="路灯不亮了，晚上很黑")
    assert (grouped(intake), hot(intake)) == ({}, HotPlaces(estates=(), villages=()))


@pytest.mark.parametrize("name", ["翠柳新城", "柳树沟村"])
def test_namesakes_in_two_towns_are_two_problems(intake: Intake, name: str) -> None:
    text, mention = f"{name}的路灯不亮", PlaceMention(code="v2", source=MentionSource.TEXT, start=0, end=2)
    east = call(intake, "v1", "v1", "east", text=text)
    west = call(intake, "v2", "west", text=text) | call(intake, UNKNOWN_PLACE, text=text, mention=mention)
    call(intake, UNKNOWN_PLACE, text=text)
    assert set(map(frozenset, grouped(intake).values())) == {frozenset(east), frozenset(west)}


def test_hot_places_count_any_matter_of_the_period_and_keep_namesakes_apart(intake: Intake) -> None:
    east = call(intake, "v1", "v1") | call(intake, "v1", text="翠柳新城屋顶漏水", category="0301")
    call(intake, "v2", "v2")
    group_all(intake.database)
    found = hot(intake)
    assert [(each.street, each.cases) for each in found.estates] == [("east", 3), ("west", 2)]
    assert [(each.code, each.street, each.cases) for each in found.villages] == [
        ("v1", "east", 3),
        ("v2", "west", 2),
    ]
    assert cases_of(intake, found.estates[0].code) == cases_of(intake, "v1") == east
    assert hot(intake, until=around_today()["since"]) == HotPlaces(estates=(), villages=())


def test_private_matters_count_for_no_hot_place(intake: Intake) -> None:
    define(intake, "637", procedure=Procedure.DISPUTE, flags=(Flag.GROUPED_BY_NAME,))
    define(intake, "638", "困难老人关爱")
    for category in ("637", "638"):
        call(intake, "v1", category=category)
    ordinary, (secret,) = call(intake, "v1", "v1"), call(intake, "v1")
    group_all(intake.database)
    intake.ask((MarkConfidential(command_id=uuid4(), case_id=secret), DISPATCHER))
    found = hot(intake)
    assert [(each.cases, cases_of(intake, each.code)) for each in (*found.estates, *found.villages)] == [
        (2, ordinary)
    ] * 2


def test_a_committee_has_only_its_own_cases_and_an_operator_no_estates(intake: Intake) -> None:
    own = {reported(intake, WORKER, text=SMOKE, address=uuid4().hex).case_id for _ in range(2)}
    call(intake, UNKNOWN_PLACE)
    group_all(intake.database)
    (estate,), operator = hot(intake).estates, somebody("operator")
    assert (estate.cases, hot(intake, COMMITTEE).estates[0].cases) == (3, 2)
    assert [cases_of(intake, estate.code, by) for by in (COMMITTEE, STRANGERS, operator)] == [
        own,
        set(),
        set(),
    ]
    assert hot(intake, operator).estates == ()
