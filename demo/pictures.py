"""The files that the demo's people upload: drawn photos, and a signed paper."""

import io
import time
from functools import cache
from random import Random

from PIL import Image, ImageDraw

from demo.scenes import draw_scene

# The half-year uploads thousands of photos, so they are small.
SIZE, LARGE = (320, 240), (640, 480)
PAPER, TALLY_SHEET = "signed-paper", "tally-sheet"


@cache
def render_picture(name: str, size: tuple[int, int] = SIZE) -> bytes:
    """Return the file of a picture named `MOTIF-STAGE[-PLACE]`, e.g. `lamp-before`; `PAPER` is a PDF."""
    if name == PAPER:
        # Fixed dates, so that a repeated upload is the same file.
        return _encode(_draw_signed_paper(), "PDF", creationDate=time.gmtime(0), modDate=time.gmtime(0))
    if name.startswith(TALLY_SHEET):
        return _encode(_draw_signed_paper().rotate(Random(name).uniform(-3, 3), fillcolor="#6b5138"), "JPEG")
    motif, _, rest = name.partition("-")
    stage, _, place = rest.partition("-")
    image = draw_scene(motif, place, done=stage.startswith(("after", "done")), width=size[0] * 3 // 2)
    # Each is framed a little differently: evidence that was used before is refused.
    rng = Random(name)
    left, top = (rng.uniform(0, 0.08) * each for each in image.size)
    frame = (left, top, left + 0.92 * image.width, top + 0.92 * image.height)
    return _encode(image.resize(size, Image.Resampling.BILINEAR, frame), "JPEG", quality=80)


def get_file_name(name: str) -> str:
    """Return the name under which a picture is uploaded."""
    return f"{name}.pdf" if name == PAPER else f"{name}.jpg"


def _draw_signed_paper() -> Image.Image:
    image = Image.new("RGB", (595, 842), "white")
    draw = ImageDraw.Draw(image)
    for line in range(12):
        draw.rectangle((70, 120 + 40 * line, 525 - 60 * (line % 3), 128 + 40 * line), fill="#9a9a9a")
    draw.ellipse((380, 640, 500, 760), outline="#b23a2e", width=8)
    return image


def _encode(image: Image.Image, kind: str, **options: object) -> bytes:
    stream = io.BytesIO()
    image.save(stream, kind, **options)
    return stream.getvalue()
