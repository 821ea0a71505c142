"""Outlines of communities and grids are imported as reference data, and anybody may read them."""

import json
import subprocess
import sys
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
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.commands.reference import LoadReference
from contracts.registry.queries.outlines import CheckOutlines
from contracts.registry.queries.reference import FindGrid, ListOutlines
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.reference import ReferenceChange, ReferenceChanges
from contracts.vocabulary import Point, Role
from demo.district.seed import seed as seed_demo
from services.registry.places.locating import find_grid
from services.registry.places.outlines.queries import list_outlines
from services.registry.places.reference import handlers as reference_handlers
from services.registry.places.reference import outline_files
from services.registry.service import COMMANDS
from tests.support.outlines import middle_of, projected, zipped, zipped_shapefile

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
    return run(database, LoadReference(command_id=uuid4(), content=geojson(code), **how))


def run(database, command):
    (outcome,) = COMMANDS.run(database, [Request(command.command_id, command, CONTEXT)])
    if isinstance(outcome, Refusal):
        raise outcome
    return msgspec.json.decode(outcome, type=ReferenceChanges).items


def drawn(database: Database) -> dict[str, tuple[bool, float]]:
    """Return whether each outline is fictional, and the longitude at which it begins."""
    return {
        each.properties.code: (each.properties.fictional, each.geometry.coordinates[0][0][0][0])
        for each in list_outlines(database, ListOutlines()).features
    }


def test_a_demo_draws_each_community_and_grid_until_the_district_brings_its_own(staffed: Database) -> None:
    before = drawn(staffed)
    assert (len(before), {fictional for fictional, _ in before.values()}) == (286, {True})

    with staffed.transaction(CONTEXT) as uow:
        (looked,) = reference_handlers.load(
            LoadReference(command_id=uuid4(), content=geojson("c01-g01")), uow
        ).items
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
    grids = [
        each for each in list_outlines(staffed, ListOutlines()).features if each.properties.tier == "grid"
    ]
    assert grids
    for grid in grids[::20]:
        corners = grid.geometry.coordinates[0][0][:-1]
        x, y = (sum(each) / len(corners) for each in zip(*corners, strict=True))
        for east, north in corners:
            point = Point(longitude_deg=east + (x - east) / 10, latitude_deg=north + (y - north) / 10)
            assert find_grid(staffed, OPERATOR, FindGrid(points=(point,))).grid == grid.properties.code


def refusal_of(database, content, **how):
    with pytest.raises(Refusal) as refusal:
        run(database, LoadOutlines(command_id=uuid4(), content=content, **how))
    return refusal.value.fields["why"], refusal.value.fields["item"]


def test_a_shapefile_is_previewed_and_saved_without_what_is_unknown(founded):
    at = (113.5, 37.8)
    content = zipped_shapefile({"桥头社区": ["第一网格", "第九十网格"]}, at=at, prj=False)
    preview = outline_files.check(founded, OPERATOR, CheckOutlines(content=content))
    assert [each.code or each.label for each in preview.outlines] == ["c01", "c01-g01", "桥头社区 第九十网格"]
    assert (preview.far, {"c01-g01", "c01-g02"} & {*preview.missing}) == (None, {"c01-g02"})
    assert refusal_of(founded, content) == ("not_outlined", "桥头社区 第九十网格")
    assert drawn(founded) == {}

    run(founded, LoadOutlines(command_id=uuid4(), content=content, leave_unmatched=True))
    assert drawn(founded).keys() == {"c01", "c01-g01"}
    longitude_deg, latitude_deg = middle_of(0, 0, at=at)
    point = Point(longitude_deg=longitude_deg, latitude_deg=latitude_deg)
    assert find_grid(founded, OPERATOR, FindGrid(points=(point,))).grid == "c01-g01"


def test_outlines_far_from_the_district_are_refused_unless_the_operator_insists(founded):
    content = zipped_shapefile({"桥头社区": []})
    far = outline_files.check(founded, OPERATOR, CheckOutlines(content=content)).far
    assert (far.label, far.km) == ("桥头社区", pytest.approx(1180, abs=20))
    assert refusal_of(founded, content) == ("far_from_district", "桥头社区")
    assert len(run(founded, LoadOutlines(command_id=uuid4(), content=content, allow_far=True))) == 1


def move_building(database, x, y, **how):
    content = f"编码,经度,纬度\nc01-g01-b01,{x},{y}\n".encode()
    (change,) = run(database, LoadReference(command_id=uuid4(), content=content, **how))
    return tuple(float(each.after) for each in change.fields)


@pytest.mark.parametrize(
    ("given", "how"),
    [
        (lambda: (113.50664, 37.80085), {"coordinates": Coordinates.GCJ_02}),
        (lambda: projected([(113.5, 37.8)], 4526)[0], {}),
        (lambda: projected([(113.5, 37.8)], 4547)[0][::-1], {}),
    ],
    ids=["GCJ-02", "metres with their zone", "swapped metres without it"],
)
def test_the_position_of_a_building_is_stored_where_it_is(founded, given, how):
    assert move_building(founded, *given(), **how) == pytest.approx((113.5, 37.8), abs=0.0003)


@pytest.mark.parametrize(
    ("x", "y", "why"),
    [
        (116.4, 39.9, "far_from_district"),
        (0, 0, "outside_china"),
        (113.5, "", "half_position"),
        (410_000, 3_386_000, "zone_missing"),
    ],
)
def test_a_building_that_is_astray_is_refused_by_its_row(founded, x, y, why):
    with pytest.raises(Refusal) as refusal:
        move_building(founded, x, y)
    assert (refusal.value.fields["item"], refusal.value.fields["why"]) == ("row 2", why)


def test_a_zip_bomb_is_refused_by_its_size(founded):
    assert refusal_of(founded, zipped({"a.kml": bytes(21 << 20)})) == ("too_large_unpacked", "the file")


def test_only_operators_preview_outlines(founded):
    clerk = Principal(subject=str(uuid4()), roles=frozenset({Role.CLERK}))
    with pytest.raises(Refusal) as refusal:
        outline_files.check(founded, clerk, CheckOutlines(content=geojson("c01")))
    assert refusal.value.code == "forbidden"


def test_the_service_loads_no_library_for_maps():
    loaded = "import sys, services.registry.service; print(*sys.modules)"
    modules = subprocess.run(
        [sys.executable, "-c", loaded], capture_output=True, text=True, check=True
    ).stdout
    assert {"numpy", "shapely", "pyproj", "shapefile"}.isdisjoint(modules.split())
