"""Copies the pixels, orientation and colours of a photo, and nothing else: `bare_photo.py IN OUT`.

It runs as a program of its own, like `reduce.py`. A JPEG is compressed again with its own tables, which
changes nothing that can be seen. Any other photo becomes a PNG.
"""

import sys

from PIL import Image
from PIL.ExifTags import Base
from PIL.JpegImagePlugin import JpegImageFile, get_sampling


def main(photo: str, bare: str) -> None:
    """Copy a photo."""
    from pillow_heif import options, register_heif_opener  # noqa: PLC0415 - the gateway does not load it

    # Each thread would need address space, which is limited.
    options.DECODE_THREADS = 1
    register_heif_opener()
    with Image.open(photo, formats=["JPEG", "HEIF", "PNG", "WEBP"]) as picture:
        exif = Image.Exif()
        if (orientation := picture.getexif().get(Base.Orientation, 0)) in range(1, 9):
            exif[Base.Orientation] = int(orientation)
        if isinstance(picture, JpegImageFile):
            quality = {"qtables": picture.quantization, "subsampling": get_sampling(picture)}
            profile = picture.info.get("icc_profile")
            # Pillow would write some of what it has read, such as a comment.
            picture.info.clear()
            picture.save(bare, "JPEG", exif=exif, icc_profile=profile, **quality)
        else:
            # Of what it has read, Pillow writes only the transparency and the colour profile.
            picture.save(bare, "PNG", compress_level=1, exif=exif)


if __name__ == "__main__":
    main(*sys.argv[1:])
