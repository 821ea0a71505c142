"""Writes outlines as survey bureaus deliver them."""

import io
import zipfile
from collections.abc import Iterable, Mapping, Sequence

import shapefile
from pyproj import CRS, Transformer

Ring = list[tuple[float, float]]
Features = Sequence[tuple[Mapping[str, str | int], Sequence[Ring]]]

CHENGDU = (104.07, 30.6)
# CGCS2000, Gauss-Krüger zone 35 of 3°, with the zone's number.
ZONE_35 = 4523
SIDE_DEG = 0.004


def zipped_shapefile(
    grids: Mapping[str, Sequence[str]], *, at: tuple[float, float] = CHENGDU, prj: bool = True
) -> bytes:
    """Return a layer of communities and one of grids, in Gauss-Krüger metres with attributes in GBK.

    `grids` has the names of each community's grids. They are squares in a row to the east of `at`, and each
    community lies north of the one before; `middle_of` gives their positions.
    """
    epsg = ZONE_35 - 35 + round(at[0] / 3)
    communities, squares = [], []
    for row, (community, names) in enumerate(grids.items()):
        communities.append(({"SQMC": community}, [box(at, 0, row, wide=max(1, len(names)))]))
        squares += [({"SQMC": community, "WGMC": name}, [box(at, n, row)]) for n, name in enumerate(names)]
    files = layer("边界/社区", communities, epsg=epsg)
    if squares:
        files |= layer("边界/网格", squares, epsg=epsg)
    return zipped({name: content for name, content in files.items() if prj or not name.endswith(".prj")})


def middle_of(community: int, grid: int, *, at: tuple[float, float] = CHENGDU) -> tuple[float, float]:
    """Return longitude and latitude of a grid of `zipped_shapefile`; both are counted from 0."""
    return at[0] + (grid + 0.5) * SIDE_DEG, at[1] + (community + 0.5) * SIDE_DEG


def box(at: tuple[float, float], east: int = 0, north: int = 0, *, wide: int = 1) -> Ring:
    """Return a closed, clockwise ring in degrees, some squares away from `at`."""
    corners = ((0, 0), (0, 1), (wide, 1), (wide, 0), (0, 0))
    return [(at[0] + (east + x) * SIDE_DEG, at[1] + (north + y) * SIDE_DEG) for x, y in corners]


def projected(ring: Iterable[tuple[float, float]], epsg: int) -> Ring:
    """Return a ring in another system, eastings first."""
    return list(Transformer.from_crs(4490, epsg, always_xy=True).itransform(ring))


def layer(name: str, features: Features, *, epsg: int | None, encoding: str = "gbk") -> dict[str, bytes]:
    """Return the files of a shapefile; without `epsg`, positions stay as they are and there is no .prj."""
    parts = {each: io.BytesIO() for each in ("shp", "shx", "dbf")}
    with shapefile.Writer(**parts, encoding=encoding) as writer:
        writer.field("OBJECTID", "N", 9)
        for field in features[0][0]:
            writer.field(field, "C", 80)
        for number, (attributes, rings) in enumerate(features, start=1):
            writer.poly([projected(each, epsg) if epsg else each for each in rings])
            writer.record(number, *attributes.values())
    files = {f"{name}.{suffix}": each.getvalue() for suffix, each in parts.items()}
    return files | ({f"{name}.prj": CRS(epsg).to_wkt("WKT1_ESRI").encode()} if epsg else {})


def zipped(files: Mapping[str, bytes]) -> bytes:
    """Return a zip of files by their paths."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as writer:
        for name, content in files.items():
            writer.writestr(name, content)
    return packed.getvalue()
