"""A building gets another community without a reorganisation."""

from datetime import timedelta
from uuid import uuid4

import pytest

from chassis.data.engine import Database
from contracts.registry.commands.reference import DefinePlace
from services.registry.hooks import TRANSFER_BUILDINGS, BuildingTransfer
from services.registry.places.reference.handlers import apply_due
from services.registry.reorganisation.buildings import apply_building_transfers
from tests.integration.registry.places.test_reference_changes import TODAY, be_on, change
from tests.support.messages import rows


@pytest.mark.parametrize("days_ahead", [0, 3])
def test_features_hear_once_of_a_moved_building_on_its_day(
    founded: Database, monkeypatch: pytest.MonkeyPatch, days_ahead: int
) -> None:
    heard: list[BuildingTransfer] = []
    monkeypatch.setattr(TRANSFER_BUILDINGS, "collect", lambda: [lambda moved, _uow: heard.extend(moved)])
    (building,), *_ = rows(founded, "SELECT code FROM place WHERE parent = 'c05-g01'")
    be_on(founded, TODAY)
    day = TODAY + timedelta(days=days_ahead)
    change(founded, DefinePlace(command_id=uuid4(), code=building, parent="c06-g01", on=day))
    apply_building_transfers(founded)
    assert bool(heard) == (day == TODAY)
    be_on(founded, day)
    apply_due(founded)
    for _ in range(2):
        apply_building_transfers(founded)
    assert heard == [
        BuildingTransfer(
            building=building, grid_before="c05-g01", community_before="c05", grid="c06-g01", community="c06"
        )
    ]
