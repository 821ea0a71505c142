"""Registry tells the other services of every death and move, however it was entered."""

import json

import pytest

from contracts.changes import Change
from services.registry.hooks import APPLY_PERSON_CHANGES
from tests.integration.changes.world import CLERK, FAR_GRID, NEXT_GRID, Person

_EVENTS = "SELECT body FROM outbox WHERE type = 'registry.person.changed.v1' ORDER BY position"


def list_events(world):
    """Return the sequence number and the data of each event about a change."""
    events = [json.loads(bytes(each.body)) for each in world.rows("registry", _EVENTS)]
    return [(int(each["sequence"]), each["data"]) for each in events]


@pytest.mark.parametrize(
    ("change", "status", "grid"),
    [
        (Change.DEATH, "deceased", None),
        (Change.MOVE_IN_COMMUNITY, "resident", NEXT_GRID),
        (Change.MOVE_TO_OTHER_COMMUNITY, "resident", FAR_GRID),
        (Change.MOVE_AWAY, "moved_away", None),
    ],
)
def test_the_event_has_only_an_id_the_change_and_the_new_grid_and_building(world, cast, change, status, grid):
    person_id, community = cast.neighbours[0], grid and grid.partition("-")[0]
    world.apply(change, [Person(person_id, "", "")], cast.homes)
    said = {"person_id": person_id, "change": change, "status": status, "community": community, "grid": grid}
    assert list_events(world) == [(1, said | {"building": grid and world.find_home(person_id).building})]


def test_an_undone_death_is_the_next_event_about_the_person(world, cast):
    for change in (Change.DEATH, Change.DEATH_UNDONE):
        world.apply(change, [Person(cast.neighbours[0], "", "")], cast.homes)
    assert [(number, each["status"]) for number, each in list_events(world)] == [
        (1, "deceased"),
        (2, "resident"),
    ]


@pytest.mark.parametrize(
    "change", [Change.DELETION, Change.BUILDING_TRANSFER, Change.REORGANISATION, Change.STAFF_DEPARTURE]
)
def test_changes_that_have_events_of_their_own_are_no_moves(world, cast, change):
    world.apply(change, [Person(cast.neighbours[0], "", "")], cast.homes)
    assert list_events(world) == []
    assert world.rows("registry", "SELECT FROM person_change") == []


def test_a_corrected_flat_is_a_move_but_a_corrected_name_is_none(world, cast):
    first, second = cast.neighbours
    reason = {"reason": "与户口簿核对"}
    world.post(CLERK, f"/people/{first}/corrections", {"name": "白守仁", **reason})
    home = {"household": cast.homes[NEXT_GRID], "relation": "other"}
    world.post(CLERK, f"/people/{second}/corrections", {**home, **reason})
    world.settle()
    assert [(each["person_id"], each["grid"]) for _, each in list_events(world)] == [(second, NEXT_GRID)]


def test_a_feature_that_fails_for_one_person_holds_up_nobody_else(world, cast, monkeypatch):
    first, second = cast.neighbours

    def fail_for_the_first(changes, _uow):
        if any(str(each.person_id) == first for each in changes):
            raise ZeroDivisionError

    world.record_death(first)
    world.record_death(second)
    with monkeypatch.context() as patch:
        patch.setattr(APPLY_PERSON_CHANGES, "collect", lambda: [fail_for_the_first])
        with pytest.raises(ZeroDivisionError):
            world.settle()
    assert [each["person_id"] for _, each in list_events(world)] == [second]
    world.settle()
    assert [each["person_id"] for _, each in list_events(world)] == [second, first]
