"""Previews of pictures, which are small enough to be part of a list."""

import base64
from io import BytesIO
from pathlib import Path

from PIL import Image

MAX_SIDE_PX = 64
MAX_URL_BYTES = 1_200
_PREFIX = "data:image/webp;base64,"
# Base64 writes three bytes as four.
MAX_PREVIEW_BYTES = (MAX_URL_BYTES - len(_PREFIX)) // 4 * 3
# With the last one, even noise is small enough.
_QUALITIES = (60, 45, 30, 15, 0)


def make_preview(picture: Image.Image) -> bytes:
    """Return a picture as a WebP of at most 64 pixels and 882 bytes, without metadata."""
    small = picture.convert("RGB")
    small.thumbnail((MAX_SIDE_PX, MAX_SIDE_PX), Image.Resampling.LANCZOS)
    small.info.clear()
    for quality in _QUALITIES:
        written = BytesIO()
        small.save(written, "WEBP", quality=quality, method=6)
        if written.tell() <= MAX_PREVIEW_BYTES:
            return written.getvalue()
    return b""


def make_preview_of_file(shown: Path) -> bytes:
    """Return the preview of a served JPEG, or no bytes if it cannot be read."""
    try:
        with Image.open(shown, formats=["JPEG"]) as picture:
            # Decoding at an eighth of the size is enough and several times as fast.
            picture.draft("RGB", (MAX_SIDE_PX, MAX_SIDE_PX))
            return make_preview(picture)
    except OSError, ValueError, SyntaxError:
        return b""


def encode_data_url(preview: bytes) -> str:
    """Return a preview as a `data:` URL."""
    return _PREFIX + base64.b64encode(preview).decode()
