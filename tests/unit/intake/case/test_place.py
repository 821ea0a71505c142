"""The place of a case is the building or household that somebody has chosen."""

from typing import Any

import msgspec
import pytest

from chassis.refusal import Invalid
from contracts.vocabulary import Building, ChosenPlace, Name, Point
from services.intake.case.access.disclosure import OF_OTHER_RESIDENTS, hide_unreadable
from services.intake.case.model.case import Case
from services.intake.case.steps.corrections import correct_place
from services.intake.reference.values import Area
from tests.unit.intake.asked import a_correction
from tests.unit.intake.builders import DISPATCHER, LAMP_POST, NOW, reported

FIVE = Building(code="c01-g01-b05", name=Name(zh="桥头一区5号楼", en="Qiaotou 1, building 5"))
FLAT = ChosenPlace(
    grid="c01-g01",
    building=FIVE,
    name="桥头一区5号楼1单元101",
    household="c01-g01-b05-d1-h101",
    point=LAMP_POST,
)
BUILDING = ChosenPlace(grid="c01-g01", building=FIVE, name=FIVE.name.zh, point=LAMP_POST)
NINE = Building(code="c02-g01-s09", name=Name(zh="四矿小区9号楼", en="Mine 4, building 9"))
OTHER_GRID = Area(code="c02-g01", community="c02", district="140303")
BEIJING = Point(longitude_deg=116.4, latitude_deg=39.9)
AT_THE_DOOR = Point(longitude_deg=LAMP_POST.longitude_deg, latitude_deg=LAMP_POST.latitude_deg + 0.0003)


def corrected(**fields: Any) -> Case:
    case = reported(found_place=BUILDING, address="楼后", point=AT_THE_DOOR).case
    return correct_place(case, a_correction(**fields), DISPATCHER, OTHER_GRID, now=NOW).case


@pytest.mark.parametrize(
    ("typed", "address"),
    [
        ("", "桥头一区5号楼1单元101"),
        ("厨房", "桥头一区5号楼1单元101 厨房"),
        ("桥头一区5号楼1单元101 厨房", "桥头一区5号楼1单元101 厨房"),
        ("很" * 200, "很" * 200),
    ],
)
def test_a_chosen_household_is_stored_and_named_once_in_the_address(typed: str, address: str) -> None:
    case = reported(found_place=FLAT, address=typed).case
    assert (case.place.building, case.place.household, case.place.address) == (FIVE, FLAT.household, address)


@pytest.mark.parametrize(("sent", "kept"), [(BEIJING, LAMP_POST), (AT_THE_DOOR, AT_THE_DOOR), (None, None)])
def test_a_chosen_building_beats_a_position_far_from_it(sent: Point | None, kept: Point | None) -> None:
    assert reported(found_place=BUILDING, point=sent).case.place.point == kept


def test_events_name_the_building_but_no_household_and_nothing_of_a_confidential_report() -> None:
    events = reported(found_place=FLAT).events
    assert [each.building for each in events] == [FIVE, FIVE]
    assert "101" not in msgspec.json.encode([each.building for each in events]).decode()
    assert [bool(each.building) for each in reported(found_place=FLAT, confidential=True).events] == [False]


def test_whoever_may_not_know_the_address_does_not_learn_the_building() -> None:
    seen = hide_unreadable(reported(found_place=FLAT).case, OF_OTHER_RESIDENTS)
    assert (seen.place.building, seen.place.household) == (None, None)


def test_grid_address_and_position_follow_a_corrected_building() -> None:
    place = ChosenPlace(grid="c02-g01", building=NINE, name=NINE.name.zh, point=BEIJING)
    case = corrected(address=None, building=NINE.code, found_place=place)
    assert (case.place.building, case.place.community, case.place.grid) == (NINE, "c02", "c02-g01")
    assert (case.place.address, case.place.point) == ("四矿小区9号楼 楼后", BEIJING)


@pytest.mark.parametrize(
    ("fields", "building"),
    [
        ({"address": "桥头一区5号楼 楼前"}, FIVE),
        ({"address": "桥头街"}, None),
        ({"address": None, "grid": "c02-g01"}, None),
    ],
)
def test_a_correction_that_leads_elsewhere_drops_the_building(fields: dict[str, Any], building: Any) -> None:
    assert corrected(**fields).place.building == building


def test_a_correction_to_an_unknown_building_is_refused() -> None:
    with pytest.raises(Invalid):
        corrected(building="c99-g01-b01")
