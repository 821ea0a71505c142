"""Reduces a photo to a PNG of the size that is served, with its EXIF data: `reduce.py PHOTO PNG PIXELS`.

It runs as a program of its own, without the rest of the gateway, for photos that need much memory or a large
C++ library. It prints the number of pixels and writes nothing if the photo has more than PIXELS.
"""

import sys

from PIL import Image

_LONGER_SIDE_PX = 1600
# The width of a long screenshot whose text can be read.
_SHORTER_SIDE_PX = 800
_MAX_SOURCE_SIDE_PX = 16_000


def compute_served_size(width: int, height: int) -> tuple[int, int]:
    """Return the size at which a photo is served, in pixels."""
    longer = max(width, height)
    shorter = min(width, height)
    scale = min(1, _MAX_SOURCE_SIDE_PX / longer, max(_LONGER_SIDE_PX / longer, _SHORTER_SIDE_PX / shorter))
    return max(1, round(width * scale)), max(1, round(height * scale))


def with_eight_bits(picture: Image.Image) -> Image.Image:
    """Convert deep greyscale (as in scans) to 8 bits; Pillow alone would clip nearly all of it to white."""
    if not picture.mode.startswith("I"):
        return picture
    return picture.convert("I").point(lambda grey: grey / 256).convert("L")


def main(photo: str, png: str, most_pixels: str) -> None:
    """Reduce a photo."""
    from pillow_heif import options, register_heif_opener  # noqa: PLC0415 - the gateway does not load it

    # Each thread would need address space, which is limited.
    options.DECODE_THREADS = 1
    register_heif_opener()
    Image.MAX_IMAGE_PIXELS = None
    with Image.open(photo, formats=["JPEG", "HEIF", "PNG", "WEBP"]) as picture:
        pixels = picture.width * picture.height
        if pixels > int(most_pixels):
            sys.stdout.write(str(pixels))
            return
        exif = picture.getexif().tobytes()
        picture.thumbnail(compute_served_size(*picture.size), Image.Resampling.LANCZOS)
        colours = with_eight_bits(picture).convert("RGBA" if picture.has_transparency_data else "RGB")
    colours.save(png, "PNG", compress_level=1, exif=exif)


if __name__ == "__main__":
    main(*sys.argv[1:])
