"""Distinguishes files of outlines from tables, without unpacking them. Pure."""

import re

ZIP, SHAPEFILE = b"PK\x03\x04", b"\x00\x00\x27\x0a"
# Byte order marks, the other half of a UTF-16 character, and white space.
_BEFORE_TEXT = b"\xef\xbb\xbf\xff\xfe\0 \t\r\n"
_HEAD_BYTES = 2048
_OF_WORKBOOKS = (b"[Content_Types].xml", b"META-INF/manifest.xml")
_END_OF_ZIP = b"PK\x05\x06"
_OF_MAPS = re.compile(rb"\.(shp|dbf|kml|geojson|json)", re.IGNORECASE)
_KML = re.compile(rb"<(\w+:)?kml\b")


def is_geojson(content: bytes) -> bool:
    """Return whether a file is JSON."""
    return content.lstrip(_BEFORE_TEXT).startswith(b"{")


def is_kml(content: bytes) -> bool:
    """Return whether a file is KML."""
    head = content.lstrip(_BEFORE_TEXT)[:_HEAD_BYTES].replace(b"\0", b"")
    return head.startswith(b"<") and _KML.search(head) is not None


def has_outlines(content: bytes) -> bool:
    """Return whether a file is in a map format rather than a table."""
    if content.startswith(ZIP):
        names = _extract_zip_directory(content)
        return not any(each in names for each in _OF_WORKBOOKS) and _OF_MAPS.search(names) is not None
    return content.startswith(SHAPEFILE) or is_geojson(content) or is_kml(content)


def _extract_zip_directory(packed: bytes) -> bytes:
    """Return a zip's central directory, which lists its own files but not those of a nested zip."""
    end = packed.rfind(_END_OF_ZIP)
    if end < 0:
        return packed[:_HEAD_BYTES]
    return packed[end - int.from_bytes(packed[end + 12 : end + 16], "little") : end]
