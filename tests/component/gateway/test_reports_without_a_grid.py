from typing import Any

import pytest

from chassis.rpc_client import ServiceUnavailable
from contracts.registry.views.reference import GridFound
from contracts.vocabulary import Building, ChosenPlace, Name
from tests.component.gateway.cell import Cell, a_receipt, a_report, code_of
from tests.component.gateway.pictures import a_photo, a_photo_that_knows_where
from tests.support.named_places import PLACES

GAS = "灶那儿有股怪味"
POINT = {"longitude_deg": 113.57, "latitude_deg": 37.87}
FLAT = ChosenPlace(
    grid="c01-g01",
    building=Building(code="c01-g01-b01", name=Name(zh="1号楼", en="Building 1")),
    name="1号楼1单元101",
    household="c01-g01-b01-d1-h101",
)


@pytest.fixture
def district(cell: Cell) -> Cell:
    cell.rpc.tell("intake", "report_case", a_receipt())
    cell.rpc.tell(
        "intake",
        "recognise_dangers",
        lambda asked: [at for at, text in enumerate(asked.query.texts) if text == GAS],
    )
    cell.rpc.tell("registry", "find_grid", GridFound(grid="c01-g03"))
    cell.rpc.tell(
        "registry", "places", lambda asked: [each for each in PLACES if each.tier == asked.query.tier]
    )
    return cell


def report(cell: Cell, token: str, **said: Any) -> None:
    body = {name: value for name, value in a_report(**said).items() if value is not None}
    assert cell.post("/cases", body, token=token).status_code == 201


def asked_of_registry(cell: Cell) -> dict[str, Any]:
    (asked,) = (each for each in cell.rpc.asked if each.method == "find_grid")
    return asked.said


def test_the_grid_follows_from_the_reported_position_then_from_that_of_a_photo(district: Cell) -> None:
    token = district.token("resident")
    photos = [
        district.upload(content, token=token).get_json()["media_id"]
        for content in (a_photo(), a_photo_that_knows_where())
    ]
    report(district, token, grid=None, point=POINT, evidence=photos)
    first, second = asked_of_registry(district)["points"]
    assert first == POINT
    assert second["latitude_deg"] == pytest.approx(37.870139, abs=1e-6)
    command = district.rpc.last().command
    assert (command.found_grid, command.grid_code) == ("c01-g03", "c01-g03")


def test_a_building_can_be_named_instead(district: Cell) -> None:
    report(district, district.token("resident"), grid=None, building="c01-g03-b01")
    assert asked_of_registry(district) == {"building": "c01-g03-b01"}
    assert district.rpc.last().command.building == "c01-g03-b01"


def test_a_grid_worker_reports_in_the_own_grid(district: Cell) -> None:
    report(district, district.worker(), grid=None, point=POINT)
    assert [each.service for each in district.rpc.asked] == ["intake"]
    assert district.rpc.last().command.grid_code == "c01-g01"


@pytest.mark.parametrize(("found", "reported"), [("c01-g03", "c01-g03"), ("c02-g01", "c01-g01")])
def test_of_several_own_grids_it_is_the_one_where_the_worker_stands(
    district: Cell, found: str, reported: str
) -> None:
    district.rpc.tell("registry", "find_grid", GridFound(grid=found))
    report(district, district.worker_of("c01-g01", "c01-g03"), grid=None, point=POINT)
    assert district.rpc.last().command.grid_code == reported


def test_a_report_that_names_its_grid_is_sent_as_it_always_was(district: Cell) -> None:
    report(district, district.token("resident"), point=POINT)
    assert [each.service for each in district.rpc.asked] == ["intake"]
    command = district.rpc.last().command
    assert (command.grid, bool(command.building), bool(command.found_grid)) == ("c01-g01", False, False)


def test_a_report_waits_for_registry_and_is_not_refused_without_it(district: Cell) -> None:
    district.rpc.tell("registry", "find_grid", ServiceUnavailable())
    response = district.post("/cases", a_report(grid=None), token=district.token("resident"))
    assert code_of(response) == "unavailable"
    assert "Retry-After" in response.headers


def test_intake_decides_on_a_report_that_leads_to_no_grid(district: Cell) -> None:
    """So that the repeat of a report which it has accepted gets the same answer."""
    district.rpc.tell("registry", "find_grid", GridFound(grid=None))
    report(district, district.token("resident"), grid=None)
    assert district.rpc.last().command.grid_code is None


@pytest.mark.parametrize(
    ("said", "home", "grid", "unconfirmed"),
    [
        ({"text": GAS}, None, None, None),
        ({"danger": True, "address": "东门"}, None, None, None),
        ({"text": GAS}, "g3", "g3", "g3"),
        ({"text": GAS, "anonymous": True}, "g3", None, None),
        ({"danger": True, "elsewhere": True}, "g3", None, None),
        ({"elsewhere": True}, "g3", None, None),
        ({}, "g3", "g3", None),
    ],
)
def test_a_danger_gets_no_made_up_place_and_gives_no_anonymous_home_away(
    district: Cell, said: dict[str, Any], home: str | None, grid: str | None, unconfirmed: str | None
) -> None:
    district.rpc.tell("registry", "find_grid", GridFound(grid=home, by_home=bool(home)))
    report(district, district.token("resident"), **{"grid": None, "address": None} | said)
    command = district.rpc.last().command
    assert (command.grid_code, command.mention.code if command.mention else None) == (grid, unconfirmed)


def test_the_words_of_a_call_only_mention_a_place(district: Cell) -> None:
    district.rpc.tell("registry", "find_grid", GridFound(grid=None))
    report(district, district.token("hotline"), grid=None, address=None, text="桥头一区二栋路灯不亮")
    command = district.rpc.last().command
    assert (command.grid_code, command.mention.code) == (None, "g3")


def test_a_chosen_household_is_looked_up_even_if_the_grid_is_known(district: Cell) -> None:
    district.rpc.tell("registry", "find_grid", GridFound(grid=FLAT.grid, place=FLAT))
    report(district, district.worker(), building=FLAT.building.code, household=FLAT.household)
    assert asked_of_registry(district) == {"building": FLAT.household}
    assert district.rpc.last().command.found_place == FLAT


def test_a_report_with_its_grid_does_not_wait_for_the_name_of_its_building(district: Cell) -> None:
    district.rpc.tell("registry", "find_grid", ServiceUnavailable())
    report(district, district.token("resident"), building=FLAT.building.code)
    assert district.rpc.last().command.grid_code == "c01-g01"


def test_what_is_settled_on_the_spot_finds_its_grid_as_a_report_does(district: Cell) -> None:
    district.rpc.tell("intake", "settle_on_spot", a_receipt())
    body = {"category": "0101", "occurred_at": a_report()["occurred_at"], "confirmed": True, "point": POINT}
    token = district.worker_of("c01-g01", "c01-g03")
    assert (
        district.post("/cases/on-the-spot", {**body, "before": [], "after": []}, token=token).status_code
        == 201
    )
    assert district.rpc.last().command.grid_code == "c01-g03"


@pytest.mark.parametrize(
    ("text", "home", "position", "grid"),
    [
        ("桥头一区二栋路灯不亮", "g1", None, "g3"),
        ("桥头一区二栋路灯不亮", "g1", "g1", "g3"),
        ("桥头一区二栋路灯不亮", "g1", "g2", "g2"),
        ("桥头一区二栋路灯不亮", None, None, "g3"),
        ("十五号楼路灯不亮", "g1", None, "g2"),
        ("四矿小区路灯不亮", "g2", None, "g2"),
        ("四矿小区着火了", "g3", None, "g1"),
        ("四矿小区路灯不亮", None, None, None),
    ],
)
def test_a_named_place_beats_the_home_but_not_a_position_elsewhere(
    district: Cell, text: str, home: str | None, position: str | None, grid: str | None
) -> None:
    district.rpc.tell(
        "registry", "find_grid", lambda asked: GridFound(grid=position if asked.query.points else home)
    )
    report(district, district.token("resident"), grid=None, text=text, point=position and POINT)
    command = district.rpc.last().command
    assert (command.grid_code, bool(command.found_place)) == (grid, False)


def test_anybody_may_ask_which_places_a_text_names(district: Cell) -> None:
    found = district.post("/reference/places/search", {"text": "", "address": "四矿五栋", "near": None})
    assert [each["code"] for each in found.get_json()["items"]] == ["s5"]


@pytest.mark.parametrize(
    ("said", "in_doubt"),
    [
        ({"text": "桥头一区二栋路灯不亮"}, True),
        ({"text": "十五号楼路灯不亮"}, True),
        ({"text": "桥头一区二栋路灯不亮", "address": "四矿小区5号楼"}, True),
        ({"text": "四矿小区1号楼路灯不亮", "building": "s5"}, True),
        ({"text": "四矿小区路灯不亮", "building": "s5"}, False),
        ({"text": "四矿小区1号楼路灯不亮"}, False),
        ({"text": "门口的路灯不亮"}, False),
        ({"text": "桥头一区二栋路灯不亮", "grid": None}, False),
    ],
)
def test_intake_learns_that_the_words_name_another_place(
    district: Cell, said: dict[str, Any], *, in_doubt: bool
) -> None:
    report(district, district.token("resident"), **{"grid": "g1", "category": None} | said)
    assert bool(district.rpc.last().command.place_in_doubt) is in_doubt


def test_without_the_names_of_places_a_report_goes_on_with_its_place_in_doubt(district: Cell) -> None:
    district.rpc.tell("registry", "places", ServiceUnavailable())
    report(district, district.token("resident"), category=None)
    assert district.rpc.last().command.place_in_doubt is True
