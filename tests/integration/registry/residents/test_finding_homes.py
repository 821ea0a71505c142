"""A clerk finds a home by its address, however it is written."""

import pytest

from chassis.data.engine import Database
from chassis.principal import SHARED_PHONE, Principal
from contracts.registry.queries.people import FindHomes, GetOwnHome, ListHomes
from services.registry.residents.people.homes import find_homes, get_own_home, list_homes
from tests.integration.registry.residents.test_people import CLERK, DISPATCHER, FOREIGNER, HOME, do, refused
from tests.unit.registry.neighbours import registering

BUILDING, DOORWAY = "c02-g01-s01", "c02-g01-s01-d1"


def found(database: Database, address: str, by: Principal = CLERK) -> list[str]:
    return [each.code for each in find_homes(database, by, FindHomes(address=address)).items]


@pytest.mark.parametrize(
    "address",
    [
        "四矿小区1号楼1单元101",
        "四矿 1-1-101",
        "四矿小区1栋1单元101室",
        "１号楼１单元１０１户",
        "sikuang 1 1 101",
    ],
)
def test_a_household_is_found_as_people_write_its_address(estate: Database, address: str) -> None:
    assert found(estate, address) == [HOME]


def test_the_building_comes_before_what_is_in_it(estate: Database) -> None:
    first, second, *_ = found(estate, "四矿小区1号楼")
    assert (first, second) == (BUILDING, DOORWAY)


def test_more_homes_than_are_shown_are_not_kept_secret(estate: Database) -> None:
    homes = find_homes(estate, CLERK, FindHomes(address="四矿"))
    assert (len(homes.items), homes.more) == (50, True)


@pytest.mark.parametrize("address", ["(.*", "?+", "\\"])
def test_an_address_is_no_pattern(estate: Database, address: str) -> None:
    assert refused(lambda: found(estate, f"{address}-")) == "invalid"
    assert found(estate, f"{address}9999") == []


def test_only_the_homes_of_ones_own_community_are_found(estate: Database) -> None:
    assert found(estate, "四矿", FOREIGNER) == []
    assert refused(lambda: found(estate, "四矿", DISPATCHER)) == "forbidden"


def test_a_building_shows_who_is_at_home_where(estate: Database) -> None:
    do(estate, registering(HOME), registering(HOME))
    homes = {each.code: each for each in list_homes(estate, CLERK, ListHomes(place=BUILDING)).items}
    assert (homes[HOME].residents, homes[BUILDING].residents) == (2, None)
    assert {each.residents for code, each in homes.items() if code.startswith(DOORWAY)} == {None, 0, 2}
    assert list_homes(estate, DISPATCHER, ListHomes(place=HOME)).items == (homes[HOME],)


@pytest.mark.parametrize("place", ["c02-g01-s99", "140303", BUILDING])
def test_the_homes_of_elsewhere_are_not_shown(estate: Database, place: str) -> None:
    assert refused(lambda: list_homes(estate, FOREIGNER, ListHomes(place=place))) == "not_found"


def test_a_resident_is_told_their_home_but_not_on_a_shared_phone(estate: Database) -> None:
    person = registering(HOME)
    do(estate, person, registering(HOME))
    for scope, codes in (({}, [BUILDING, HOME]), (dict(SHARED_PHONE), [])):
        resident = Principal(subject=str(person.person_id), roles=frozenset({"resident"}), scope=scope)
        assert [each.code for each in get_own_home(estate, resident, GetOwnHome()).items] == codes
