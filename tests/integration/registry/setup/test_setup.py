"""The checklist with which a district goes live."""

from datetime import timedelta
from uuid import uuid4

import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.appointments import Appointment
from contracts.registry.commands.setup import TickSetupStep
from contracts.registry.queries.setup import GetSetup
from contracts.registry.views.setup import SetupStep
from contracts.vocabulary import Role
from services.registry import demo
from services.registry.setup import handlers
from tests.integration.registry.staffing import OPERATOR, WORKER, close, do, employ, invite, today


def setup(database, by=OPERATOR):
    return handlers.get_setup(database, by, GetSetup())


def lacking(database, role):
    return [place.zh for each in setup(database).vacancies if each.role is role for place in each.places]


def test_a_grid_is_vacant_until_somebody_is_appointed_for_today(staffed):
    assert "桥头第一网格" not in lacking(staffed, Role.GRID_WORKER)
    close(staffed, demo.derive_account_id("worker-c01-g01"), unattended=True)
    later = Appointment(
        roles=WORKER.roles, community="c01", grid="c01-g01", first_day=today(staffed) + timedelta(days=1)
    )
    employ(staffed, later, login="later")
    assert "桥头第一网格" in lacking(staffed, Role.GRID_WORKER)
    before = setup(staffed)
    invite(staffed, WORKER)
    after = setup(staffed)
    assert "桥头第一网格" not in lacking(staffed, Role.GRID_WORKER)
    assert (after.staff, after.invited) == (before.staff + 1, before.invited + 1)


def test_a_district_without_an_archivist_is_not_ready(staffed):
    assert setup(staffed).ready
    close(staffed, demo.derive_account_id("archivist"), unattended=True)
    found = setup(staffed)
    assert not found.ready
    assert [each.role for each in found.vacancies if not each.places] == [Role.ARCHIVIST]


def test_a_tick_can_be_repeated_and_taken_back(staffed):
    for step, ticked in [("calendar", True), ("calendar", True), ("outlines", True), ("outlines", False)]:
        do(staffed, TickSetupStep(command_id=uuid4(), step=SetupStep(step), ticked=ticked))
    assert setup(staffed).ticked == (SetupStep.CALENDAR,)


def test_only_operators_see_and_tick_the_checklist(staffed):
    dispatcher = Principal(subject=str(uuid4()), roles=frozenset({Role.DISPATCHER}), scope={})
    with pytest.raises(Forbidden):
        setup(staffed, dispatcher)
    do(staffed, TickSetupStep(command_id=uuid4(), step=SetupStep.BACKUP, ticked=True), dispatcher)
    assert setup(staffed).ticked == ()
