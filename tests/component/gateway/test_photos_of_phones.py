"""Photos as phones take them."""

from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image

from gateway.media.inspection import Inspector
from gateway.media.rendering import MediaRenderer
from tests.component.gateway.cell import Cell, code_of
from tests.component.gateway.fakes import FakeVideos

# 120 × 80 pixels, red on the left and blue on the right, turned by 90 degrees, with a place in its EXIF.
HEIC = (Path(__file__).parent / "data" / "turned-with-place.heic").read_bytes()


def test_a_heic_photo_is_shown_as_a_jpeg_the_right_way_up(cell: Cell) -> None:
    token = cell.worker()
    response = cell.upload(HEIC, token=token, name="IMG_0001.HEIC")
    assert response.status_code == 201, response.data
    stored = response.get_json()
    assert (stored["mime"], stored["width"], stored["height"]) == ("image/jpeg", 80, 120)
    shown = Image.open(BytesIO(cell.get(f"/media/{stored['media_id']}", token=token).data))
    red, _, blue = shown.getpixel((40, 20))  # type: ignore[misc]
    assert red > 150 > blue


def test_the_place_of_a_heic_photo_is_known_but_not_shown(cell: Cell, tmp_path: Path) -> None:
    original = tmp_path / "photo"
    original.write_bytes(HEIC)
    made = MediaRenderer(FakeVideos()).render(original, Inspector(None).identify(HEIC), folder=tmp_path)
    assert made.capture.latitude_deg == pytest.approx(37.8701, abs=1e-3)
    assert b"Exif" not in made.file.read_bytes()


@pytest.mark.parametrize("content", [HEIC[:500], HEIC[:40] + bytes(4000)], ids=["cut short", "zeros"])
def test_a_heic_photo_that_cannot_be_read_is_refused_with_the_formats_that_can(
    cell: Cell, content: bytes
) -> None:
    response = cell.upload(content, token=cell.worker(), name="IMG_0001.HEIC")
    assert (response.status_code, code_of(response)) == (415, "media_type_refused")
    assert "HEIC" in response.get_json()["title"]
