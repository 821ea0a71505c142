"""Whom a case can be handed over to, and who is in charge of a grid."""

from datetime import timedelta
from uuid import UUID, uuid4

import pytest

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.appointments import Appointment
from contracts.registry.queries.accounts import ListColleagues, ListGrids, NameColleagues
from contracts.vocabulary import Role
from services.registry.accounts import colleagues, grids
from tests.integration.registry.staffing import OPERATOR, WORKER, close, employ, today


def at(database: Database, place: str, by: Principal = OPERATOR) -> set[UUID]:
    query = ListColleagues(community=place[:3], grid=place)
    return {each.account_id for each in colleagues.list_colleagues(database, by, query).items}


def test_colleagues_are_those_who_work_for_the_district_or_at_the_place_today(staffed: Database) -> None:
    worker = employ(staffed, WORKER, login="worker")
    clerk = employ(staffed, Appointment(roles=(Role.CLERK,), community="c01"), login="clerk")
    dispatcher = employ(staffed, Appointment(roles=(Role.DISPATCHER,)), login="dispatcher-new")
    officer = employ(staffed, Appointment(roles=(Role.DEPARTMENT,), department="CGJ"), login="officer-new")
    later = Appointment(roles=(Role.DISPATCHER,), first_day=today(staffed) + timedelta(days=1))
    not_yet = employ(staffed, WORKER, later, login="later")
    mine = {worker, clerk, dispatcher, officer, not_yet}
    assert at(staffed, "c01-g01") & mine == {worker, clerk, dispatcher, not_yet}
    assert at(staffed, "c01-g02") & mine == {clerk, dispatcher}
    assert at(staffed, "c02-g01") & mine == {dispatcher}
    myself = Principal(subject=str(dispatcher), roles=frozenset({Role.DISPATCHER}), scope={})
    assert at(staffed, "c02-g01", by=myself) & mine == set()


def test_somebody_who_has_left_keeps_a_name_but_gets_no_more_cases(staffed: Database) -> None:
    gone = employ(staffed, WORKER, login="gone")
    close(staffed, gone)
    assert gone not in at(staffed, "c01-g01")
    named = colleagues.get_colleague_names(
        staffed, OPERATOR, NameColleagues(account_ids=(gone, uuid4()))
    ).items
    assert [(each.account_id, each.name) for each in named] == [(gone, "张三")]


def test_a_resident_learns_no_names(staffed: Database) -> None:
    resident = Principal(subject=str(uuid4()), roles=frozenset({Role.RESIDENT}), scope={})
    with pytest.raises(Forbidden):
        at(staffed, "c01-g01", by=resident)
    with pytest.raises(Forbidden):
        colleagues.get_colleague_names(staffed, resident, NameColleagues(account_ids=()))


def test_a_grid_names_who_is_in_charge_of_it_to_staff_alone(staffed: Database) -> None:
    worker = employ(staffed, WORKER, login="in-charge")
    found = {each.code: each for each in grids.list_grids(staffed, OPERATOR, ListGrids()).items}
    assert (found["c01-g01"].community, found["c01-g01"].name_zh) == ("c01", "桥头第一网格")
    assert worker in {each.account_id for each in found["c01-g01"].in_charge}
    assert worker not in {each.account_id for each in found["c01-g02"].in_charge}
    of_another = grids.list_grids(staffed, OPERATOR, ListGrids(community="c02")).items
    assert {each.community for each in of_another} == {"c02"}
    resident = Principal(subject=str(uuid4()), roles=frozenset({Role.RESIDENT}), scope={})
    with pytest.raises(Forbidden):
        grids.list_grids(staffed, resident, ListGrids())
