"""Finds the layers in a file or in a zip of files."""

import io
import zipfile
import zlib
from collections.abc import Collection, Iterator, Mapping
from pathlib import PurePosixPath

from chassis.tables.encoding import detect_encoding
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.formats import SHAPEFILE, ZIP, is_geojson, is_kml
from services.registry.places.outlines.reading.geojson import read_geojson
from services.registry.places.outlines.reading.kml import read_kml
from services.registry.places.outlines.reading.layer import Layer, check_count
from services.registry.places.outlines.reading.shapes import read_shapefile

_MAX_UNPACKED_BYTES, _MAX_FILES = 20 * 1024 * 1024, 1_000
_READ = (".shp", ".shx", ".dbf", ".prj", ".kml", ".geojson", ".json")
_ENTRY = b"PK\x01\x02"
_ENCRYPTED, _NAMED_IN_UTF8 = 0x1, 0x800
# The others cannot be unpacked up to a limit.
_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)


def read_layers(content: bytes) -> list[Layer]:
    """Return the layers with their areas; points and lines are left out. Raises: ReferenceDataError."""
    found = (
        list(_read_unpacked_layers(_unpack(content))) if content.startswith(ZIP) else [_read_layer(content)]
    )
    check_count(sum(len(layer.features) for layer in found))
    areas = [layer._replace(features=[each for each in layer.features if each.polygons]) for layer in found]
    if not any(layer.features for layer in areas):
        raise ReferenceDataError("the file", "no_features")
    return [layer for layer in areas if layer.features]


def _read_layer(content: bytes) -> Layer:
    if is_geojson(content):
        return read_geojson(content)
    if is_kml(content):
        return read_kml(content)
    if content.startswith(SHAPEFILE):
        raise ReferenceDataError("the file", "part_missing")
    raise ReferenceDataError("the file", "no_map_file")


def _read_unpacked_layers(files: Mapping[PurePosixPath, bytes]) -> Iterator[Layer]:
    """Yield a layer for each map file of a zip, with the names of its file and folders on each feature."""
    for path, content in files.items():
        if path.suffix == ".shp":
            shx, dbf, prj = (files.get(path.with_suffix(each)) for each in (".shx", ".dbf", ".prj"))
            if dbf is None:
                raise ReferenceDataError(path.name, "part_missing")
            layer = read_shapefile(path.name, shp=content, shx=shx, dbf=dbf, prj=prj or b"")
        elif path.suffix in (".kml", ".geojson") or (path.suffix == ".json" and b'"Feature' in content):
            layer = _read_layer(content)
        else:
            continue
        above = (path.stem, *reversed(path.parent.parts))
        features = [each._replace(folders=(*each.folders, *above)) for each in layer.features]
        yield Layer(features, layer.system, path.name)


def _unpack(content: bytes) -> dict[PurePosixPath, bytes]:
    if content.count(_ENTRY) > _MAX_FILES:
        raise ReferenceDataError("the file", "too_many_files", most=_MAX_FILES)
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as packed:
            entries = {path: each for each in packed.infolist() if _is_supported(path := _decode_path(each))}
            _check_entries(entries.values())
            return {path: packed.open(each).read(each.file_size) for path, each in entries.items()}
    except ReferenceDataError:
        raise
    except (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, ValueError) as error:
        raise ReferenceDataError("the file", "no_zip") from error


def _check_entries(entries: Collection[zipfile.ZipInfo]) -> None:
    if sum(each.file_size for each in entries) > _MAX_UNPACKED_BYTES:
        raise ReferenceDataError("the file", "too_large_unpacked", most_mb=_MAX_UNPACKED_BYTES >> 20)
    if any(each.flag_bits & _ENCRYPTED or each.compress_type not in _METHODS for each in entries):
        raise ReferenceDataError("the file", "no_zip")


def _is_supported(path: PurePosixPath) -> bool:
    return path.suffix in _READ and "__macosx" not in path.parts and not path.name.startswith(".")


def _decode_path(entry: zipfile.ZipInfo) -> PurePosixPath:
    """Return a file's path in lower case; Windows writes it in GBK, and macOS in UTF-8 without saying so."""
    name = entry.orig_filename
    if not entry.flag_bits & _NAMED_IN_UTF8:
        written = name.encode("cp437")
        name = written.decode(detect_encoding(written) or "cp437")
    return PurePosixPath(name.replace("\\", "/").lower())
