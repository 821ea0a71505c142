import json

import pytest

from contracts.registry.views.outlines import Coordinates
from contracts.vocabulary import Point
from services.distance import distance_m
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.gcj02 import to_wgs84
from services.registry.places.outlines.handlers import is_geojson
from services.registry.places.outlines.reading import outlines_of

SQUARE = [[113.567, 37.871], [113.567, 37.867], [113.572, 37.867], [113.572, 37.871], [113.567, 37.871]]


def collection(*rings: list[list[float]], code: str = "c01-g01") -> bytes:
    features = [
        {
            "type": "Feature",
            "properties": {"编码": code},
            "geometry": {"type": "Polygon", "coordinates": [each]},
        }
        for each in rings
    ]
    return json.dumps({"type": "FeatureCollection", "features": features}).encode("utf-8-sig")


@pytest.mark.parametrize(
    ("wgs84", "gcj02"),
    [
        ((121.5272106, 31.1774276), (121.531541859215, 31.17530398364597)),
        ((113.912316, 22.543847), (113.9171764808363, 22.540796131694766)),
        ((116.377817, 39.911954), (116.38404722455657, 39.91334545536069)),
    ],
)
def test_positions_of_chinese_maps_are_those_of_satellites(
    wgs84: tuple[float, float], gcj02: tuple[float, float]
) -> None:
    found = to_wgs84(*gcj02)
    assert distance_m(point(found), point(wgs84)) < 0.01
    assert distance_m(point(gcj02), point(wgs84)) > 400


def point(position: tuple[float, float]) -> Point:
    return Point(longitude_deg=position[0], latitude_deg=position[1])


def test_an_outline_keeps_its_corners_and_no_position_between_them() -> None:
    between = [[113.567, 37.869], [113.567, 37.868]]
    (found,) = outlines_of(collection([SQUARE[0], *between, *SQUARE[1:]]), Coordinates.WGS_84)
    assert found.polygons == ((tuple(map(tuple, SQUARE)),),)
    assert found.area_ha == round(440 * 445 / 10_000)


@pytest.mark.parametrize(
    ("content", "named"),
    [
        (b'{"type": "FeatureCollection", "features": []}', "the file has no features"),
        (b'{"type": "Point", "coordinates": [1, 2]}', "the file is no GeoJSON with polygons"),
        (collection(SQUARE, code=""), "feature 1 has no property `code`"),
        (collection(SQUARE[:2]), "c01-g01 has an outline without an area"),
        (collection([[38461990.5, 4192800], *SQUARE]), "has a position in metres: 38461990.5, 4192800"),
        pytest.param(
            b'{"type": "Feature", "properties": {"note": ' + b"[" * 5000 + b"]" * 5000 + b"}}",
            "the file is nested too deeply",
            id="nested",
        ),
        (collection([each[::-1] for each in SQUARE]), "Longitude comes first"),
        (collection([SQUARE[0], SQUARE[1], SQUARE[1], SQUARE[0]]), "has an outline without an area"),
    ],
)
def test_what_no_map_could_draw_is_refused_with_its_reason(content: bytes, named: str) -> None:
    with pytest.raises(ReferenceDataError) as refused:
        outlines_of(content, Coordinates.WGS_84)
    assert named in str(refused.value)


AREA = {"type": "Polygon", "coordinates": [SQUARE]}
LABEL = {"type": "Point", "coordinates": SQUARE[0]}


def feature(geometry, properties=None, encoding="utf-8"):
    made = {"type": "Feature", "properties": properties or {"编码": "c01-g01"}, "geometry": geometry}
    return json.dumps(made, ensure_ascii=False).encode(encoding)


@pytest.mark.parametrize(
    "content",
    [
        pytest.param(feature(AREA), id="one feature"),
        pytest.param(feature(AREA, encoding="gbk"), id="GBK"),
        pytest.param(feature(AREA, encoding="utf-16"), id="UTF-16"),
        pytest.param(feature(AREA, {"CODE": " c01-g01"}), id="capitals"),
        pytest.param(feature(AREA, {"社区编码": "c01", "网格编码": "c01-g01"}), id="with its community"),
        pytest.param(feature({"type": "GeometryCollection", "geometries": [LABEL, AREA]}), id="collection"),
        pytest.param(collection(SQUARE[:-1]), id="not closed"),
        pytest.param(collection(SQUARE, SQUARE), id="twice"),
    ],
)
def test_a_file_as_a_survey_bureau_saves_it_gives_the_same_outline(content):
    assert is_geojson(content)
    assert outlines_of(content, Coordinates.WGS_84) == outlines_of(collection(SQUARE), Coordinates.WGS_84)


def test_several_features_of_a_place_make_one_outline():
    beside = [[longitude + 0.01, latitude] for longitude, latitude in SQUARE]
    (found,) = outlines_of(collection(SQUARE, beside), Coordinates.WGS_84)
    assert (len(found.polygons), found.area_ha) == (2, 39)
