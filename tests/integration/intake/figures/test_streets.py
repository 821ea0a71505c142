"""Cases are listed by the street that they lie in."""

import pytest
from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.intake.queries import ListCases
from contracts.intake.table import ListExportedCases
from contracts.registry.events import Tier
from services.intake.case.queries.case_lists import list_cases
from services.intake.table.queries import list_exported_cases
from tests.integration.intake.district import DISPATCHER, places, reported
from tests.integration.intake.figures.test_figures import PERIOD, found


def redefine(intake, code, **fields):
    subject = f"place:{code}"
    intake.tell("registry", (subject, replace(dict(places())[subject], **fields)))


def listed(intake, **asked):
    return {each.case_id for each in list_cases(intake.database, DISPATCHER, ListCases(**asked)).items}


def test_a_street_has_its_own_cases_and_those_of_its_communities(intake):
    street = replace(dict(places())["place:c01"], code="s01", tier=Tier.STREET, name_zh="城关街道")
    intake.tell("registry", ("place:s01", street))
    first, second, own = (reported(intake, grid=each).case_id for each in ("c01-g01", "c02-g01", "s01"))
    redefine(intake, "c01", parent="s01")
    assert listed(intake, street="s01") == listed(intake, street="城关街道") == {first, own}
    assert listed(intake, street="c01") == set()
    rows = list_exported_cases(intake.database, DISPATCHER, ListExportedCases(case_ids=(first, second, own)))
    assert [each.street for each in rows.items] == ["s01", None, "s01"]
    redefine(intake, "c02", parent="s01")
    assert listed(intake, street="s01") == listed(intake, street="s01", q="路灯") == {first, second, own}
    with pytest.raises(Invalid):
        listed(intake, street="\0")


def test_a_grid_that_was_removed_on_its_first_day_adds_no_working_days(intake):
    before = found(intake)
    place = dict(places())["place:c01-g01"]
    day = PERIOD.last
    intake.tell("registry", ("place:c01-g09", replace(place, code="c01-g09", valid_from=day, valid_to=day)))
    assert found(intake) == before
