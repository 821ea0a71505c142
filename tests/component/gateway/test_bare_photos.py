"""The copy of a photo that is kept for a confidential or anonymous report."""

from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image, ImageCms, ImageOps
from PIL.ExifTags import Base
from PIL.PngImagePlugin import PngInfo
from pillow_heif import open_heif

from gateway.background.stripper import copy_photo
from tests.component.gateway.pictures import a_photo_that_knows_where
from tests.component.gateway.test_photos_of_phones import HEIC

KNOWING = a_photo_that_knows_where(orientation=6)
PROFILE = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes()


def a_telling_photo(form: str, mode: str, **options: object) -> bytes:
    """Noise with a canary in every place for metadata, and a second photo in its EXIF and after its end."""
    picture, out, text = Image.effect_noise((200, 120), 80).convert(mode), BytesIO(), PngInfo()
    text.add_text("Source", "canary-text")
    text.add_itxt("XML:com.adobe.xmp", "<x>canary-xmp</x>")
    exif = Image.open(BytesIO(KNOWING)).info["exif"] + KNOWING
    notes = {"xmp": b"<x>canary-xmp</x>", "comment": b"canary-comment", "pnginfo": text}
    picture.save(out, form, exif=exif, icc_profile=PROFILE, **notes, **options)
    return out.getvalue() + KNOWING


def strip(content: bytes, folder: Path) -> bytes:
    (folder / "photo").write_bytes(content)
    copy_photo(folder / "photo", folder / "bare")
    return (folder / "bare").read_bytes()


@pytest.mark.parametrize(
    ("form", "mode", "options"),
    [
        ("JPEG", "RGB", {}),
        ("JPEG", "RGB", {"progressive": True, "restart_marker_rows": 1}),
        ("JPEG", "CMYK", {}),
        ("MPO", "RGB", {"save_all": True, "append_images": [Image.new("RGB", (8, 8))]}),
        ("PNG", "RGBA", {}),
        ("PNG", "P", {"transparency": 3}),
        ("PNG", "I;16", {}),
        ("WEBP", "RGB", {}),
    ],
)
def test_a_photo_keeps_pixels_orientation_and_colours_and_nothing_else(
    form: str, mode: str, options: dict[str, object], tmp_path: Path
) -> None:
    sent = a_telling_photo(form, mode, **options)

    kept = strip(sent, tmp_path)

    before, after = Image.open(BytesIO(sent)), Image.open(BytesIO(kept))
    assert b"canary" not in kept
    assert dict(after.getexif()) == {Base.Orientation: 6}
    assert (after.size, after.mode, after.tobytes()) == (before.size, before.mode, before.tobytes())
    assert (after.info["icc_profile"], after.info.get("transparency")) == (
        PROFILE,
        options.get("transparency"),
    )


def test_a_heic_photo_keeps_its_pixels_the_right_way_up(tmp_path: Path) -> None:
    after = Image.open(BytesIO(strip(HEIC, tmp_path)))

    assert set(after.getexif()) <= {Base.Orientation}
    upright = ImageOps.exif_transpose(after)
    assert (upright.size, upright.tobytes()) == ((80, 120), open_heif(BytesIO(HEIC)).to_pillow().tobytes())
