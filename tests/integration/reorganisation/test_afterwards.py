"""What has to go on working once a reorganisation is in force."""

from datetime import timedelta
from uuid import uuid4

import pytest
from msgspec.structs import replace
from qiaotou_verifier.check import verify

from chassis.crypto.signing import SigningKey
from chassis.principal import INHERITED
from contracts.governance.commands.funds import ReverseEntry
from contracts.intake.commands.cases import ArchiveCase
from contracts.intake.queries import GetFigures
from contracts.registry.commands.organisation import EditReorganisation
from services.intake.archive.keeping import append_all_seals
from services.intake.figures.projection import project_all
from services.intake.figures.reads import Period
from services.intake.publication.writing import publish
from tests.integration.reorganisation.test_funds import payment
from tests.integration.reorganisation.town import FIRST_DAY, community, grid, plan

KEY = SigningKey("11" * 32, district="140303")
INTO_NORTH = plan(ended={"east": "north", "west": "north"})


@pytest.mark.parametrize("days", [1, 40], ids=["a period before it", "a period around it"])
def test_the_verifier_accepts_a_publication(town, tmp_path, days):
    finished = town.settle("east-1")
    for each in ("east-1", "east-2", "west-1"):
        town.report(each)
    town.reorganise(plan(founded=(grid("g", "north"),), ended={"east": "west", "east-2": "g"}), days=2)
    town.wait(40)
    town.does("archivist", ArchiveCase, case_id=finished)
    intake = town.databases["intake"]
    project_all(intake)
    append_all_seals(intake, KEY)
    publish(
        intake, KEY, Period(FIRST_DAY, FIRST_DAY + timedelta(days=days)), tmp_path / "out", minimum_volume=1
    )
    assert list(verify(tmp_path / "out").findings) == []


def test_the_figures_by_the_communities_of_an_earlier_day_stay_as_they_were(town):
    town.settle("east-1")
    query = GetFigures(
        scope="community", since=FIRST_DAY, until=FIRST_DAY + timedelta(days=1), cut_on=FIRST_DAY
    )
    project_all(town.databases["intake"])
    before = town.ask(query).groups
    town.reorganise(INTO_NORTH, days=2)
    project_all(town.databases["intake"])
    assert town.ask(query).groups == before


def test_an_undoing_that_was_edited_pays_nothing_to_a_community_that_stays_ended(town):
    for each in ("east", "west"):
        town.grant(each, 900)
    key = town.draft(undoes=town.reorganise(INTO_NORTH))
    half = plan(founded=(community("east"),), moved={"east-1": "east", "east-2": "east"})
    edited = {"title": "恢复", "effective_on": town.today + timedelta(days=1), "plan": half}
    town.does("dispatcher", EditReorganisation, reorganisation_id=key, **edited)
    town.approve(key)
    chair = next(each.account_id for each in town.file(key).staff if each.after == "east")
    town.election(key, "east", "committee", chair)
    town.wait(1)
    assert town.balances() == {"east": 600, "north": 1200}


def test_the_heir_reverses_a_wrong_payment_of_a_community_that_has_ended(town):
    town.grant("east", 1000)
    wrong = payment(600)
    town.send("committee-east", wrong)
    town.reorganise(plan(ended={"east": "west"}))
    heir = replace(town.who("committee-west"), scope={"community": "west", INHERITED: "east"})
    asked = {"reverses": wrong.entry_id, "reason": "录错了"}
    assert town.tries("committee-north", ReverseEntry, entry_id=uuid4(), **asked)["code"] == "not_found"
    town.does(heir, ReverseEntry, entry_id=uuid4(), **asked)
    assert town.balances() == {"west": 1000}


def test_a_resident_with_a_login_stays_a_resident_without_appointments(town):
    town.reorganise(plan(ended={"east": "west"}))
    found = town.rows(
        "registry", """SELECT community, appointments FROM account WHERE roles = '["resident"]'"""
    )
    assert found == [("west", [])]
