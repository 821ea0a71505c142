"""A person whom a check has not reached stays on a list that somebody works on."""

from tests.integration.changes.world import CLERK, FAR_GRID, HOME_GRID, NEXT_GRID

_RUNNING_GRIDS = "SELECT place_above(building, 'grid') FROM canvass_part WHERE ended_at IS NULL"


def test_somebody_who_moves_in_does_not_reopen_a_check_that_has_ended_there(world, cast):
    asked = {"title": "取暖安全", "subject": "people", "questions": ["烟囱是否通畅"], "due_on": world.day(20)}
    canvass = world.post(CLERK, "/canvasses", {"places": [HOME_GRID, NEXT_GRID], **asked})
    world.transfer_building(cast.homes[NEXT_GRID].rsplit("-", 2)[0], FAR_GRID)
    world.settle()
    world.post("clerk-c06", f"/canvasses/{canvass['canvass_id']}/ending")
    world.move(cast.neighbours[0], cast.homes[NEXT_GRID])
    world.settle()
    assert world.rows("registry", _RUNNING_GRIDS) == [(HOME_GRID,)]
