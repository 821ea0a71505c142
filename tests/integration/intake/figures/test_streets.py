"""Cases are listed and counted by the street office that their community belongs to."""

import pytest
from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.intake.queries import ListCases
from services.intake.case.queries.cases import list_cases
from tests.integration.intake.district import DISPATCHER, places, reported
from tests.integration.intake.figures.test_figures import PERIOD, found


def redefine(intake, code, **fields):
    subject = f"place:{code}"
    intake.tell("registry", (subject, replace(dict(places())[subject], **fields)))


def listed(intake, **asked):
    return {each.case_id for each in list_cases(intake.database, DISPATCHER, ListCases(**asked)).items}


def test_a_street_office_has_the_cases_and_figures_of_its_communities(intake):
    first, second = (reported(intake, grid=each).case_id for each in ("c01-g01", "c02-g01"))
    redefine(intake, "c01", street="城关街道")
    assert listed(intake, street="城关街道") == {first}
    redefine(intake, "c02", street="城关街道")
    assert listed(intake, street="城关街道") == listed(intake, street="城关街道", q="路灯") == {first, second}
    with pytest.raises(Invalid):
        listed(intake, street="\0")


def test_a_grid_that_was_removed_on_its_first_day_adds_no_working_days(intake):
    before = found(intake)
    place = dict(places())["place:c01-g01"]
    day = PERIOD.last
    intake.tell("registry", ("place:c01-g09", replace(place, code="c01-g09", valid_from=day, valid_to=day)))
    assert found(intake) == before
