from datetime import date
from uuid import uuid4

import pytest

from chassis.refusal import Invalid
from contracts.registry.commands.community import CountContact, RemoveListing, SaveListing, SaveOffice
from contracts.registry.queries.rounds import (
    GetCommunityLife,
    GetDirectory,
    GetOffices,
    GetServiceCard,
    ListServiceCards,
)
from contracts.registry.views.community import Facility, FacilityKind, Premises, Provider
from contracts.vocabulary import Point
from services.registry.care.community import offices, queries
from services.registry.care.community.coverage import Building, compute_coverage
from services.registry.care.rounds import cards
from tests.integration.registry.care.test_rounds import WORKER
from tests.integration.registry.residents.test_people import CLERK, FOREIGNER, do, refused

HERE = Point(longitude_deg=113.5642, latitude_deg=37.8469)
METRES_PER_DEGREE = 111_195
# The example of GB 32100-2015.
CREDIT_CODE = "91350100M000100Y43"


def enter(database, by=CLERK, **given):
    return do(database, SaveListing(command_id=uuid4(), listing_id=uuid4(), name="便民点", **given), by=by)[0]


def a_shop(north_m=0):
    point = Point(
        longitude_deg=HERE.longitude_deg, latitude_deg=HERE.latitude_deg + north_m / METRES_PER_DEGREE
    )
    return Facility(kind=FacilityKind.SHOP, point=point, hours="全天", step_free=True)


def community(database, by=CLERK):
    return queries.get_community(database, by, GetCommunityLife(code="c02"))


def figure(database, name):
    return next(
        (each.numerator, each.denominator) for each in community(database).figures if each.name == name
    )


@pytest.mark.parametrize(("north_m", "households"), [(384, 50), (386, 0)])
def test_ten_minutes_are_385_metres_in_a_straight_line(north_m, households):
    shops, *others = compute_coverage([Building("a", HERE, 50), Building("b", None, 7)], [a_shop(north_m)])
    assert (shops.households, {each.households for each in others}) == (households, {0})


def test_a_shop_of_another_community_counts_until_that_one_takes_it_out(estate):
    removal = {"listing_id": enter(estate, FOREIGNER, facility=a_shop())["listing_id"], "reason": "已停业"}
    found = community(estate)
    assert 500 <= found.coverage[0].households < found.households == 3050
    assert do(estate, RemoveListing(command_id=uuid4(), **removal))[0]["code"] == "not_found"
    do(estate, RemoveListing(command_id=uuid4(), **removal), by=FOREIGNER)
    assert community(estate).coverage[0].households == 0
    assert refused(lambda: community(estate, FOREIGNER)) == "forbidden"


def test_rooms_that_are_planned_shared_or_given_back_are_no_space_for_activities(estate):
    room = {"use": "activity", "area_hundredths_m2": 12_000, "tenure": "lent", "step_free": True}
    for changes in ({}, {"planned": True}, {"use": "shared"}, {"until": date(2020, 1, 1)}):
        enter(estate, premises=Premises(**room | changes))
    assert figure(estate, "activity_area") == (12_000, 3050)
    assert len(queries.get_directory(estate, GetDirectory()).items) == 2


def test_a_provider_needs_a_credit_code_without_a_typing_error(estate):
    for code in (CREDIT_CODE.lower(), CREDIT_CODE.replace("35", "53")):
        answer = enter(estate, provider=Provider(credit_code=code, services="保洁", phone="12000000000"))
    assert answer["code"] == enter(estate)["code"] == "invalid"
    assert [each.provider.credit_code for each in queries.get_directory(estate, GetDirectory()).items] == [
        CREDIT_CODE
    ]


def test_what_is_settled_at_the_first_contact_is_counted_for_the_community(estate):
    do(estate, *(CountContact(command_id=uuid4(), settled=each) for each in (True, False, True)))
    do(estate, CountContact(command_id=uuid4(), settled=True), by=FOREIGNER)
    assert figure(estate, "settled_at_once") == (2, 3)
    assert figure(estate, "grid_days_staffed") == (0, 140)


def test_a_card_keeps_its_code_and_names_the_worker(staffed):
    first, again = (cards.list_cards(staffed, WORKER, ListServiceCards()).items for _ in range(2))
    assert first == again
    assert len({each.code for each in first}) == 50
    card = cards.get_card(staffed, GetServiceCard(code=first[0].code))
    assert (card.building, len(card.workers)) == ("c02-g01-s01", 1)
    assert refused(lambda: cards.get_card(staffed, GetServiceCard(code="c02-g01-s01-d1"))) == "not_found"
    assert figure(staffed, "grid_days_staffed") == (140, 140)


def save_office(database, code, by=CLERK, **given):
    return do(database, SaveOffice(command_id=uuid4(), code=code, **given), by=by)[0]


def test_a_building_is_told_the_numbers_of_its_grid_and_its_centre_as_last_saved(estate):
    save_office(estate, "c02", number="010-1111", location="3号楼")
    save_office(estate, "c02", number="０１０-2222", hours=" 8:30-17:30 ")
    save_office(estate, "c02-g01", number="010-3333")
    found = offices.list_offices(estate, GetOffices(code="c02-g01-s01"))
    assert (found.centre.number, found.centre.hours, found.centre.location) == ("010-2222", "8:30-17:30", "")
    assert [(each.code, each.number) for each in found.grids] == [("c02-g01", "010-3333")]
    assert len(offices.list_offices(estate, GetOffices(code="c02")).grids) == 10


def test_an_office_is_saved_by_its_own_centre_with_a_number_that_can_be_dialled(estate):
    assert save_office(estate, "c02", FOREIGNER, number="010-1111")["code"] == "not_found"
    assert save_office(estate, "c02-g01", WORKER, number="010-1111")["code"] == "forbidden"
    assert save_office(estate, "c02", number="问小王")["code"] == Invalid.code
    assert offices.list_offices(estate, GetOffices(code="c02")).centre.number == ""


@pytest.mark.parametrize("code", ["nowhere", "c02-g01-s01-d1-h101"])
def test_offices_do_not_tell_which_flats_exist(estate, code):
    assert refused(lambda: offices.list_offices(estate, GetOffices(code=code))) == "not_found"
