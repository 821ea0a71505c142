"""A diary entry at the wrong household, or with the wrong result, is put right with what followed."""

from datetime import timedelta

from chassis.data.engine import Database
from contracts.registry.queries.rounds import ListDoorsteps
from contracts.registry.views.rounds import Met
from services.registry.care.rounds import queries
from tests.integration.registry.care.test_confidences import PROMISE, TOLD, correct, diary, notes, told
from tests.integration.registry.care.test_rounds import GRID, WORKER, planned, the_round, today, wrote
from tests.integration.registry.care.test_watches import DAUGHTER, ELDER, town
from tests.integration.registry.residents.test_people import HOME, NEXT_DOOR
from tests.support.messages import rows

__all__ = ["town"]


def due(town: Database) -> set[tuple[str, str | None]]:
    return {(each.kind, each.household) for each in the_round(town).items}


def test_a_moved_entry_takes_its_visit_and_its_promise_along(town: Database) -> None:
    planned(town)
    planned(town, NEXT_DOOR)
    entry_id = told(town, met=Met.SPOKE, promise=PROMISE, promise_by=today(town))
    assert due(town) == {("visit", NEXT_DOOR), ("promise", HOME)}
    assert correct(town, entry_id, household=NEXT_DOOR) == "done"
    assert due(town) == {("visit", HOME), ("promise", NEXT_DOOR)}
    assert [each.seen_on for each in the_round(town).items] == [None, None]
    (entry,) = diary(town)
    assert (entry.household, entry.heard, entry.speaker, notes(town, ELDER)) == (NEXT_DOOR, TOLD, None, set())
    (version,) = entry.earlier
    assert version.address is not None
    assert version.address.zh.endswith("1单元101")


def test_a_visit_that_really_took_place_still_counts_after_another_has_moved_away(town: Database) -> None:
    planned(town)
    told(town, met=Met.SPOKE)
    assert correct(town, told(town, met=Met.NOT_HOME), household=NEXT_DOOR) == "done"
    assert rows(town, "SELECT due_on, seen_on FROM commitment") == [
        (today(town) + timedelta(days=30), today(town))
    ]


def test_a_stray_result_of_a_visit_is_taken_back(town: Database) -> None:
    planned(town)
    entry_id = told(town, met=Met.DECLINED)
    assert due(town) == set()
    assert correct(town, entry_id, met=None) == "done"
    assert (due(town), diary(town)[0].earlier[0].met) == ({("visit", HOME)}, Met.DECLINED)


def test_an_entry_does_not_move_out_of_ones_care_or_with_a_speaker_from_elsewhere(town: Database) -> None:
    entry_id = told(town)
    assert correct(town, entry_id, household="c02-g02-s11-d1-h101") == "unknown_household"
    assert correct(town, entry_id, household=GRID) == "unknown_household"
    assert correct(town, entry_id, household=NEXT_DOOR, person_id=DAUGHTER) == "invalid"
    assert correct(town, told(town, heard="", met=Met.SPOKE), met=None) == "nothing_written"
    assert {(each.household, each.earlier) for each in diary(town)} == {(HOME, ())}


def test_visits_agreed_without_knowing_of_earlier_ones_amend_those(town: Database) -> None:
    first = planned(town)
    again = planned(town, every_days=7, about="刚出院", amends=True)
    (visits,) = the_round(town).items
    assert again["commitment_id"] == first["commitment_id"]
    assert (visits.every_days, visits.about) == (7, "独居，腿脚不便；刚出院")


WEEKLY = {"met": Met.SPOKE, "every_days": 7, "visits_about": "刚出院"}
OPEN_VISITS = "SELECT household, every_days, due_on, seen_on FROM commitment WHERE state = 'open'"


def test_the_visit_at_which_regular_visits_are_agreed_is_the_first_of_them(town: Database) -> None:
    told(town, **WEEKLY)
    assert rows(town, OPEN_VISITS) == [(HOME, 7, today(town) + timedelta(days=7), today(town))]
    assert wrote(town, heard=TOLD, every_days=7, visits_about="刚出院")["code"] == "invalid"
    assert wrote(town, heard=TOLD, household=HOME, every_days=7)["code"] == "invalid"


def test_a_moved_entry_takes_along_the_regular_visits_that_it_began(town: Database) -> None:
    entry_id = told(town, **WEEKLY)
    assert correct(town, entry_id, household=NEXT_DOOR) == "done"
    assert rows(town, OPEN_VISITS) == [(NEXT_DOOR, 7, today(town) + timedelta(days=7), today(town))]
    assert correct(town, entry_id, household=None) == "done"
    assert rows(town, OPEN_VISITS) == []


def test_regular_visits_that_move_to_a_visited_household_amend_its_own(town: Database) -> None:
    planned(town, NEXT_DOOR)
    entry_id = told(town, **WEEKLY)
    assert correct(town, entry_id, household=NEXT_DOOR) == "done"
    assert rows(town, OPEN_VISITS) == [(NEXT_DOOR, 7, today(town) + timedelta(days=7), today(town))]
    assert correct(town, entry_id, household=HOME) == "done"
    assert [each[0] for each in rows(town, OPEN_VISITS)] == [NEXT_DOOR]


def test_a_household_is_listed_with_its_building(town: Database) -> None:
    homes = queries.list_doorsteps(town, WORKER, ListDoorsteps()).items
    assert next(each.building for each in homes if each.code == HOME) == "c02-g01-s01"
