"""Who is told when a neighbour watch pauses or ends."""

from uuid import UUID, uuid4

import pytest

from contracts.registry.events import AccountOpened, CareChanged, CareNews, WatchChange, WatchChanged
from contracts.vocabulary import Building, Name, Role
from tests.integration.notify.message.test_telling import messages
from tests.integration.notify.message.test_votes_told import hear
from tests.unit.notify.builders import AT

WORKER, CLERK, NEIGHBOUR = (UUID(int=each) for each in range(501, 504))


def told_of(database, change, *, grid="c01-g01", **more):
    """Return what the worker, the clerk and the neighbour are told of a change."""
    for account, role, place in ((WORKER, Role.GRID_WORKER, "c01-g01"), (CLERK, Role.CLERK, None)):
        opened = AccountOpened(account_id=account, roles=(role,), community="c01", grid=place)
        hear(database, opened, source="registry")
    changed = WatchChanged(commitment_id=uuid4(), community="c01", grid=grid, at=AT, change=change, **more)
    hear(database, changed, source="registry")
    pages = (messages(database, each, everything=True) for each in (WORKER, CLERK, NEIGHBOUR))
    return [[each.template for each in page.items] for page in pages]


@pytest.mark.parametrize("change", WatchChange)
def test_the_grid_worker_is_told_of_every_change(database, change):
    assert told_of(database, change, by=CLERK) == [[f"watch.{change}"], [], []]


def test_the_service_centre_is_told_where_the_grid_has_no_worker(database):
    assert told_of(database, WatchChange.ENDED, grid="c01-g02") == [[], ["watch.ended"], []]


def test_the_helpers_are_told_of_an_end_and_the_worker_who_made_it_is_not(database):
    assert told_of(database, WatchChange.ENDED, by=WORKER, helpers=(NEIGHBOUR,)) == [[], [], ["watch.over"]]


@pytest.mark.parametrize(
    ("grid", "persons", "told"),
    [
        ("c01-g01", (NEIGHBOUR,), NEIGHBOUR),
        ("c01-g01", (), WORKER),
        ("c01-g02", (), CLERK),
        (None, (), CLERK),
    ],
)
def test_an_alarm_that_changes_hands_always_reaches_somebody(database, grid, persons, told):
    told_of(database, WatchChange.ENDED, by=WORKER)
    place = {"community": "c01", "grid": grid, "persons": persons}
    hear(database, CareChanged(news=CareNews.ALARM_ARRIVED, about=uuid4(), at=AT, **place), source="registry")
    pages = {each: messages(database, each, everything=True).items for each in (WORKER, CLERK, NEIGHBOUR)}
    assert [(to, each.template) for to in pages for each in pages[to]] == [(told, "watch.worker_called")]


def test_a_handover_names_the_building(database):
    building = Building(code="c01-g01-s01", name=Name(zh="桥东3号楼", en="Building 3"))
    place = {"community": "c01", "persons": (WORKER,), "building": building}
    hear(database, CareChanged(news=CareNews.HANDED_OVER, about=uuid4(), at=AT, **place), source="registry")
    assert "您在桥东3号楼照看的" in messages(database, WORKER, everything=True).items[0].text_zh
