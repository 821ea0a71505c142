"""Outlines are read from the files of map programs, in any of their usual forms."""

import json
import time
from datetime import date
from random import Random

import pytest

from contracts.details import format_detail
from contracts.registry.events import Tier
from contracts.vocabulary import Point
from services.distance import measure_distance_m
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.extent import check_near
from services.registry.places.outlines.formats import has_outlines
from services.registry.places.outlines.gcj02 import to_wgs84
from services.registry.places.outlines.jobs import ReadOutlines
from services.registry.places.outlines.outline import Outline
from services.registry.places.outlines.reading.program import run_job
from tests.support.outlines import CHENGDU, ZONE_35, box, layer, projected, zipped, zipped_shapefile

NAMES = {
    "c01": "东风社区",
    "c01-g01": "第一网格",
    "c01-g02": "第二网格",
    "c02": "红星社区",
    "c02-g01": "第一网格",
    "c02-g02": "河湾网格",
}
PLACES = tuple(
    Place(
        code=code,
        tier=Tier.GRID if "-" in code else Tier.COMMUNITY,
        parent=code[:3] if "-" in code else "510107",
        name_zh=name,
        name_en=name,
        fictional=False,
        valid_from=date(2020, 1, 1),
    )
    for code, name in NAMES.items()
)
SQUARE = box(CHENGDU)
CORNERS = {(round(x, 5), round(y, 5)) for x, y in SQUARE}
GRID = {"SQMC": "红星社区", "WGMC": "第一网格"}
# Gauss-Krüger with the central meridian 105°: 3° without the zone's number, and 6° with it.
UNZONED, ZONE_18, WEB_MERCATOR, XIAN_1980 = 4544, 4496, 3857, 2359


def read(content, **how):
    return run_job(ReadOutlines(content=content, places=PLACES, **how))


def area(*rings):
    return {"type": "Polygon", "coordinates": rings}


def geojson(*features, encoding="utf-8", crs=None):
    made = [{"type": "Feature", "properties": named, "geometry": geometry} for named, geometry in features]
    stated = {"crs": {"type": "name", "properties": {"name": crs}}} if crs else {}
    whole = {"type": "FeatureCollection", **stated, "features": made}
    return json.dumps(whole, ensure_ascii=False).encode(encoding)


def shapes(ring=SQUARE, epsg=None, *, prj=None, attributes=GRID, encoding="gbk"):
    files = layer("a", [(attributes, [ring])], epsg=epsg, encoding=encoding)
    return files | ({"a.prj": shapes(epsg=prj)["a.prj"]} if prj else {})


def kml(data, folder="图层", encoding="utf-8"):
    ring = "\n".join(f"{x}, {y},0" for x, y in SQUARE)
    outer = f"<outerBoundaryIs><LinearRing><coordinates>{ring}</coordinates></LinearRing></outerBoundaryIs>"
    return (
        f'<?xml version="1.0" encoding="{encoding}"?><kml xmlns="http://www.opengis.net/kml/2.2"><Document>'
        f"<Folder><name>{folder}</name><Placemark>{data}<MultiGeometry><Polygon>{outer}</Polygon>"
        "</MultiGeometry></Placemark></Folder></Document></kml>"
    ).encode(encoding)


def workbook():
    """Return a zip that stays legible within another, as it cannot be compressed further."""
    return zipped({"[Content_Types].xml": Random(1).randbytes(40_000), "xl/media/a.json": b""})


def swapped(ring):
    return [(y, x) for x, y in ring]


LABEL = {"type": "Point", "coordinates": SQUARE[0]}
SCHEMA = "".join(f'<SimpleData name="{name}">{value}</SimpleData>' for name, value in GRID.items())
TABLE = "".join(f"<tr><td>{name}</td>\n<td>{value}</td></tr>" for name, value in GRID.items())
VARIANTS = {
    "GeoJSON": lambda: geojson((GRID, area(SQUARE))),
    "GBK": lambda: geojson((GRID, area(SQUARE)), encoding="gbk"),
    "UTF-16": lambda: geojson((GRID, area(SQUARE)), encoding="utf-16"),
    "one feature": lambda: json.dumps(
        {"type": "Feature", "properties": GRID, "geometry": area(SQUARE)}
    ).encode(),
    "collection": lambda: geojson(
        (GRID, {"type": "GeometryCollection", "geometries": [LABEL, area(SQUARE)]})
    ),
    "with a label": lambda: geojson(({"name": "区政府"}, LABEL), (GRID, area(SQUARE))),
    "not closed": lambda: geojson((GRID, area(SQUARE[:-1]))),
    "twice": lambda: geojson((GRID, area(SQUARE)), (GRID, area(SQUARE))),
    "a position on an edge": lambda: geojson((GRID, area([SQUARE[0], (104.07, 30.602), *SQUARE[1:]]))),
    "latitude first": lambda: geojson((GRID, area(swapped(SQUARE)))),
    "crs": lambda: geojson((GRID, area(projected(SQUARE, UNZONED))), crs="urn:ogc:def:crs:EPSG::4544"),
    "crs of degrees": lambda: geojson((GRID, area(projected(SQUARE, ZONE_35))), crs="EPSG:4490"),
    "web mercator": lambda: geojson((GRID, area(projected(SQUARE, WEB_MERCATOR))), crs="EPSG:3857"),
    "zipped GeoJSON": lambda: zipped({"a.geojson": geojson((GRID, area(SQUARE)))}),
    "shapefile in degrees": lambda: zipped(shapes(epsg=4490)),
    "without .prj": lambda: zipped(shapes()),
    "without .shx": lambda: zipped({name: each for name, each in shapes().items() if name != "a.shx"}),
    "UTF-8": lambda: zipped(shapes(encoding="utf-8") | {"a.cpg": b"UTF-8"}),
    "UTF-8 cut within a character": lambda: zipped(
        {
            name: each.replace(b"OBJECTID\0\0", "网格编号".encode()[:10])
            for name, each in shapes(encoding="utf-8").items()
        }
    ),
    "a wrong .cpg": lambda: zipped(shapes() | {"a.cpg": b"UTF-8"}),
    "from a Mac": lambda: zipped(
        {f"成果/{name.upper()}": each for name, each in shapes(epsg=ZONE_35).items()}
        | {"__MACOSX/成果/._A.SHP": b"\0\5\26\7", "成果/说明.doc": b"x"}
    ),
    "with a workbook": lambda: zipped(shapes() | {"说明.xlsx": workbook()}),
    "3° without zone": lambda: zipped(shapes(epsg=UNZONED)),
    "6° with zone": lambda: zipped(shapes(epsg=ZONE_18)),
    "3° zone alone": lambda: zipped(shapes(projected(SQUARE, ZONE_35))),
    "6° zone alone": lambda: zipped(shapes(projected(SQUARE, ZONE_18))),
    "X and Y swapped": lambda: zipped(shapes(swapped(projected(SQUARE, UNZONED)), prj=UNZONED)),
    "swapped, zone alone": lambda: zipped(shapes(swapped(projected(SQUARE, ZONE_35)))),
    "zone in .prj only": lambda: zipped(shapes(projected(SQUARE, UNZONED), prj=ZONE_35)),
    "zone not in .prj": lambda: zipped(shapes(projected(SQUARE, ZONE_35), prj=UNZONED)),
    "KML": lambda: kml(f"<ExtendedData><SchemaData>{SCHEMA}</SchemaData></ExtendedData>"),
    "KML in GBK, by folder": lambda: kml("<name>一网格</name>", "红星社区", "gbk"),
    "KMZ of ArcGIS": lambda: zipped(
        {"doc.kml": kml(f"<name>0</name><description><![CDATA[<table>{TABLE}</table>]]></description>")}
    ),
}


@pytest.mark.parametrize("variant", VARIANTS)
def test_a_file_as_a_survey_bureau_saves_it_gives_the_same_outline(variant):
    content = VARIANTS[variant]()
    assert has_outlines(content)
    (found,) = read(content).outlines
    ((ring,),) = found.polygons
    assert (found.code, set(ring), len(ring)) == ("c02-g01", CORNERS, 5)


def test_a_workbook_is_no_file_of_outlines():
    assert not has_outlines(workbook())
    assert not has_outlines("编码,名称\nc01,a.kml\n".encode())


@pytest.mark.parametrize(
    ("attributes", "expected"),
    [
        ({"CODE": " C02-G01"}, "c02-g01"),
        ({"code": "c01", "name": "改了名的社区"}, "c01"),
        ({"社区编码": "c02", "网格编码": "c02-g01"}, "c02-g01"),
        ({"社区编码": "c02"}, "c02"),
        ({"OBJECTID": 1, "SQMC": "红星"}, "c02"),
        ({"FID": 1, "JDMC": "东风", "XZQMC": "红星社区居委会", "备注": "下辖2个网格"}, "c02"),
        ({"SQMC": "红星社区", "BM": "510107001", "网格数": 2}, "c02"),
        ({"NAME": "红星社区第1网格"}, "c02-g01"),
        ({"NAME": "河湾"}, "c02-g02"),
        ({"甲": "红星社区", "乙": "1号网格"}, "c02-g01"),
        ({"所属社区": "东风社区", "网格编号": 2.0}, "c01-g02"),
        ({"社区名\ufffd": "东风社区", "网格名\ufffd": "02"}, "c01-g02"),
        ({"SQMC": "红星社区", "WGMC": ""}, "c02"),
        ({"WGMC": "第一网格"}, ("ambiguous", "第一网格")),
        ({"SQMC": "红星社区", "WGMC": "第九网格", "WGBH": 1}, ("unknown", "红星社区 第九网格")),
        ({"甲": "红星社区", "乙": "第九网格"}, ("unknown", "红星社区 第九网格")),
        ({"SQMC": "红星社区", "NAME": "人民公园"}, ("unknown", "红星社区 人民公园")),
        ({"SQMC": "邻区社区", "WGMC": "第二网格"}, ("unknown", "邻区社区 第二网格")),
        ({"OBJECTID": 1}, ("unnamed", "feature 1")),
    ],
)
def test_a_feature_finds_its_place_whatever_its_attributes_are_called(attributes, expected):
    (found,) = read(geojson((attributes, area(SQUARE)))).outlines
    assert (found.code or (found.unmatched, found.label)) == expected


def test_a_placemark_that_is_named_after_another_attribute_is_no_grid():
    data = {"JDMC": "人民路街道", "SQMC": "红星社区"}
    given = "".join(f'<Data name="{name}"><value>{value}</value></Data>' for name, value in data.items())
    (found,) = read(kml(f"<name>人民路街道</name><ExtendedData>{given}</ExtendedData>")).outlines
    assert found.code == "c02"


def test_a_layer_of_communities_and_one_of_grids_are_read_together():
    content = zipped_shapefile({"东风社区": ["第一网格", "第二网格"], "红星社区": ["第一网格"]})
    areas = {each.code: Outline(code="", polygons=each.polygons).area_ha for each in read(content).outlines}
    assert areas == {"c01": 34, "c02": 17, "c01-g01": 17, "c01-g02": 17, "c02-g01": 17}


def test_features_of_one_place_are_joined_and_keep_their_holes():
    hole = [(104.071, 30.601), (104.071, 30.603), (104.073, 30.603), (104.073, 30.601), (104.071, 30.601)]
    features = [(GRID, [SQUARE, hole]), (GRID, [box(CHENGDU, 1)]), (GRID, [box(CHENGDU, 5)])]
    (found,) = read(zipped(layer("a", features, epsg=None))).outlines
    assert sorted(map(len, found.polygons)) == [1, 2]
    assert Outline(code="", polygons=found.polygons).area_ha == 47


def test_a_detailed_outline_is_thinned():
    edge = [(104.07 + n / 1e6, 30.6 + n % 40 / 1e5) for n in range(8000)]
    (found,) = read(geojson((GRID, area([*edge, (104.078, 30.61), (104.07, 30.61)])))).outlines
    assert sum(len(ring) for rings in found.polygons for ring in rings) <= 150
    assert Outline(code="", polygons=found.polygons).area_ha == pytest.approx(84, abs=2)


def test_metres_without_a_zone_wait_for_a_choice_unless_the_district_has_positions():
    content = zipped(shapes(projected(SQUARE, UNZONED)))
    asked = read(content)
    assert (asked.outlines, asked.meridian_deg) == ((), None)
    places = {each.meridian_deg: (each.longitude_deg, each.latitude_deg) for each in asked.meridians}
    assert (places[105], places[108]) == (CHENGDU, (107.07, 30.6))
    for found in (read(content, meridian_deg=105), read(content, known=((104.1, 30.5),))):
        assert (found.meridian_deg, set(found.outlines[0].polygons[0][0])) == (105, CORNERS)


def locked(content):
    """Return a zip whose first file is marked as having a password."""
    flags = content.index(b"PK\x01\x02") + 8
    return content[:flags] + b"\x01" + content[flags + 1 :]


REFUSED = {
    "no_features": lambda: geojson((GRID, LABEL)),
    "no_geojson": lambda: b'{"type": "Point", "coordinates": [1, 2]}',
    "no_area": lambda: geojson((GRID, area([SQUARE[0], SQUARE[1], SQUARE[1], SQUARE[0]]))),
    "too_deep": lambda: b'{"type": "Feature", "properties": {"a": ' + b"[" * 5000 + b"]" * 5000 + b"}}",
    "too_deep KML": lambda: b"<kml>" + b"<Folder>" * 5000,
    "no_kml": lambda: kml("<name>")[:-20],
    "no_kml with entities": lambda: b'<!DOCTYPE kml [<!ENTITY a "b">]><kml>&a;</kml>',
    "no_map_file": lambda: b"Rar!\x1a\x07",
    "no_zip": lambda: zipped(shapes())[:-30],
    "no_zip with a password": lambda: locked(zipped(shapes())),
    "too_large_unpacked": lambda: zipped({"a.kml": bytes(21 << 20)}),
    "too_many_files": lambda: zipped({f"{n}.kml": b"" for n in range(1001)}),
    "too_many_features": lambda: geojson(*[({}, None)] * 5001),
    "part_missing": lambda: zipped({"a.shp": shapes()["a.shp"]}),
    "part_missing unzipped": lambda: shapes()["a.shp"],
    "damaged_layer": lambda: zipped(shapes() | {"a.shp": shapes()["a.shp"][:130]}),
    "old_datum": lambda: zipped(shapes(epsg=XIAN_1980)),
    "unknown_system": lambda: zipped(
        shapes([(x - 200_000, y - 3_300_000) for x, y in projected(SQUARE, UNZONED)])
    ),
    "outside_china": lambda: geojson((GRID, area(box((2.35, 48.85))))),
}


@pytest.mark.parametrize("case", REFUSED)
def test_what_no_map_could_draw_is_refused_with_its_cause(case):
    with pytest.raises(ReferenceDataError) as refused:
        read(REFUSED[case]())
    assert refused.value.faults["why"] == case.split()[0]
    fields = {"item": refused.value.code, **refused.value.faults}
    assert "请" in format_detail("unfit_reference", "", fields, chinese=True)


@pytest.mark.parametrize("case", [each for each in REFUSED if each.startswith("too_")])
def test_a_file_past_a_limit_costs_less_than_a_second(case):
    content = REFUSED[case]()
    began = time.thread_time()
    with pytest.raises(ReferenceDataError):
        read(content)
    assert time.thread_time() - began < 1


@pytest.mark.parametrize(
    ("longitudes", "known", "refusal"),
    [
        ([104.0, 104.1], [], None),
        ([104.0, 104.1, 107.1], [], "107.1 lies 287 km from the rest of the file"),
        ([107.0, 107.1], [CHENGDU], "107.0 lies 280 km from the district's other places"),
        ([104.4, 104.8, 105.2, 105.6], [CHENGDU], None),
    ],
)
def test_positions_must_adjoin_the_district_or_each_other(longitudes, known, refusal):
    given = [(str(each), (each, 30.6)) for each in longitudes]
    if refusal is None:
        check_near(given, known)
    else:
        with pytest.raises(ReferenceDataError, match=refusal):
            check_near(given, known)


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
    assert measure_distance_m(point(found), point(wgs84)) < 0.01
    assert measure_distance_m(point(gcj02), point(wgs84)) > 400


def point(position: tuple[float, float]) -> Point:
    return Point(longitude_deg=position[0], latitude_deg=position[1])


@pytest.mark.parametrize("name", ["第一网格", "WG-07"])
def test_unmatched_features_of_one_name_are_assigned_separately(name):
    content = geojson(*(({"WGMC": name}, area(box(CHENGDU, n))) for n in range(3)))
    first, second, third = read(content).outlines
    found = read(content, assigned={first.label: "c01-g01", third.label: "c02-g01"}).outlines
    assert [(each.code, each.polygons) for each in found] == [
        ("c01-g01", first.polygons),
        (None, second.polygons),
        ("c02-g01", third.polygons),
    ]


def test_a_feature_is_not_assigned_to_a_place_that_does_not_exist():
    with pytest.raises(ReferenceDataError, match="WG-07"):
        read(geojson(({"WGMC": "WG-07"}, area(SQUARE))), assigned={"WG-07": "c99"})
