"""Outlines of communities and grids are imported as reference data, and anybody may read them."""

import json
from datetime import date
from typing import Any
from uuid import uuid4

import msgspec
import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.commands import Request
from chassis.refusal import Refusal
from contracts.registry.commands.reference import LoadReference
from contracts.registry.queries.reference import CheckReference, FindGrid, ListOutlines
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.reference import ReferenceChange, ReferenceChanges
from contracts.vocabulary import Point, Role
from demo.district.seed import seed as seed_demo
from services.registry.places.locating import find_grid
from services.registry.places.outlines.queries import outlines
from services.registry.places.reference import queries
from services.registry.service import COMMANDS

OPERATOR = Principal(subject=str(uuid4()), roles=frozenset({Role.OPERATOR}))
CONTEXT = Context(principal=OPERATOR, correlation_id="t")
RING = [[113.5, 37.8], [113.5, 37.81], [113.51, 37.81], [113.5, 37.8]]


def geojson(code: str) -> bytes:
    feature = {
        "type": "Feature",
        "properties": {"code": code},
        "geometry": {"type": "Polygon", "coordinates": [RING]},
    }
    return json.dumps({"type": "FeatureCollection", "features": [feature]}).encode()


def load(database: Database, code: str, **how: Any) -> tuple[ReferenceChange, ...]:
    command = LoadReference(command_id=uuid4(), content=geojson(code), **how)
    (outcome,) = COMMANDS.run(database, [Request(command.command_id, command, CONTEXT)])
    if isinstance(outcome, Refusal):
        raise outcome
    return msgspec.json.decode(outcome, type=ReferenceChanges).items


def drawn(database: Database) -> dict[str, tuple[bool, float]]:
    """Return whether each outline is fictional, and the longitude at which it begins."""
    return {
        each.properties.code: (each.properties.fictional, each.geometry.coordinates[0][0][0][0])
        for each in outlines(database, ListOutlines()).features
    }


def test_a_demo_draws_each_community_and_grid_until_the_district_brings_its_own(staffed: Database) -> None:
    before = drawn(staffed)
    assert (len(before), {fictional for fictional, _ in before.values()}) == (286, {True})

    query = CheckReference(content=geojson("c01-g01"))
    (looked,) = queries.check_reference(staffed, CONTEXT, query).items
    assert (looked.code, [each.field for each in looked.fields]) == ("c01-g01", ["outline"])
    assert drawn(staffed) == before

    assert load(staffed, "c01-g01") == (looked,)
    assert load(staffed, "c01-g01") == ()
    seed_demo(staffed, mode="test", district="140303")
    assert drawn(staffed) == before | {"c01-g01": (False, 113.5)}


def test_an_outline_finds_its_place_by_name(founded: Database) -> None:
    assert [each.code for each in load(founded, "桥头第一网格")] == ["c01-g01"]


def test_outlines_of_a_chinese_map_are_stored_where_they_are(founded: Database) -> None:
    assert drawn(founded) == {}
    load(founded, "c01", coordinates=Coordinates.GCJ_02)
    assert drawn(founded) == {"c01": (False, pytest.approx(113.4933, abs=0.0001))}


@pytest.mark.parametrize(
    ("code", "how", "reason"),
    [
        ("c77", {}, "unfit_reference"),
        ("140303", {}, "unfit_reference"),
        ("c01", {"on": date(2100, 1, 1)}, "invalid"),
    ],
)
def test_an_outline_belongs_to_a_community_or_grid_of_today(
    founded: Database, code: str, how: dict[str, Any], reason: str
) -> None:
    with pytest.raises(Refusal) as refusal:
        load(founded, code, **how)
    assert refusal.value.code == reason


def test_a_position_near_a_corner_belongs_to_the_grid_whose_outline_holds_it(staffed: Database) -> None:
    grids = [each for each in outlines(staffed, ListOutlines()).features if each.properties.tier == "grid"]
    assert grids
    for grid in grids[::20]:
        corners = grid.geometry.coordinates[0][0][:-1]
        x, y = (sum(each) / len(corners) for each in zip(*corners, strict=True))
        for east, north in corners:
            point = Point(longitude_deg=east + (x - east) / 10, latitude_deg=north + (y - north) / 10)
            assert find_grid(staffed, OPERATOR, FindGrid(points=(point,))).grid == grid.properties.code
