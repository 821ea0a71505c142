"""Copies the pixels, orientation and colours of a photo, and nothing else: `bare_photo.py IN OUT`.

It runs as a program of its own, like `reduce.py`. Encoding a JPEG again would change its pixels, so its
segments are copied. Any other photo becomes a PNG.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

from PIL import Image
from PIL.ExifTags import Base

# ITU-T T.81, annex B. In compressed data, 0xFF is followed only by zero or a restart marker.
_MARKER = re.compile(rb"\xff[^\x00\x01\xd0-\xd8\xff]")
_START, _END, _APP0, _APP1 = b"\xff\xd8", b"\xff\xd9", b"\xff\xe0", b"\xff\xe1"
_SCAN = b"\xff\xda"
# Tables, frames and scans, and the two application segments that say what the colours mean.
_NEEDED = re.compile(rb"\xff(?:[\xc0-\xdf]|\xe2..ICC_PROFILE\0|\xee..Adobe)", re.DOTALL)
# The header of JFIF, up to the size of its thumbnail.
_JFIF = re.compile(rb"\xff\xe0..(JFIF\0.{7})", re.DOTALL)


def _iter_segments(jpeg: bytes) -> Iterator[bytes]:
    """Yield the segments of a JPEG's first picture; phones append further pictures and videos after it.

    A segment is a marker, two bytes that give its length, and its content.
    """
    marker = _MARKER.search(jpeg)
    while marker and marker.group() != _END:
        length = int.from_bytes(jpeg[marker.end() : marker.end() + 2])
        end = marker.end() + length
        next_marker = _MARKER.search(jpeg, end)
        if marker.group() == _SCAN:
            # The length of a scan covers only its header; its data run on to the next marker.
            end = next_marker.start() if next_marker else len(jpeg)
        yield jpeg[marker.start() : end]
        marker = next_marker


def _build_segment(marker: bytes, content: bytes) -> bytes:
    """Return a JPEG segment. Its length field counts its own two bytes too."""
    return marker + (len(content) + 2).to_bytes(2) + content


def _copy_jpeg(jpeg: bytes, exif: bytes) -> bytes:
    """Return a JPEG with the same pixels and colours, and with `exif` in place of all its metadata."""
    segments = list(_iter_segments(jpeg))
    headers = [found[1] for found in map(_JFIF.match, segments) if found]
    # Keep the JFIF header without its thumbnail, whose size the two zero bytes set to 0 by 0.
    jfif = [_build_segment(_APP0, header + bytes(2)) for header in headers]
    return b"".join((_START, *jfif, _build_segment(_APP1, exif), *filter(_NEEDED.match, segments), _END))


def main(photo: str, bare: str) -> None:
    """Copy the file `photo` to `bare`, with no metadata but its orientation and colours."""
    from pillow_heif import options, register_heif_opener  # noqa: PLC0415 - the gateway does not load it

    # Each thread would need address space, which is limited.
    options.DECODE_THREADS = 1
    register_heif_opener()
    with Image.open(photo, formats=["JPEG", "HEIF", "PNG", "WEBP"]) as picture:
        exif = Image.Exif()
        if (orientation := picture.getexif().get(Base.Orientation, 0)) in range(1, 9):
            exif[Base.Orientation] = int(orientation)
        if picture.format in {"JPEG", "MPO"}:
            Path(bare).write_bytes(_copy_jpeg(Path(photo).read_bytes(), exif.tobytes()))
        else:
            # Of what it has read, Pillow writes only the transparency and the colour profile.
            picture.save(bare, "PNG", compress_level=1, exif=exif)


if __name__ == "__main__":
    main(*sys.argv[1:])
