"""Draws a street of an estate with a problem in it, before and after it was fixed."""

from collections.abc import Callable
from itertools import product
from math import cos, sin, tau
from random import Random

from PIL import Image, ImageDraw

_WALLS = ("#dcc7a8", "#d3a58c", "#d9d5c9", "#e3cf9a")
_DARK, _SHADOW, _WOOD = "#30343a", "#00000030", "#b07a45"


class Canvas:
    """A picture of 320 by 240 units; `done` is whether it shows the problem fixed."""

    def __init__(self, width: int, rng: Random, *, done: bool) -> None:
        self.image = Image.new("RGB", (width, width * 3 // 4), "#cfe4f2")
        self.rng = rng
        self.done = done
        self._scale = width / 320
        self._draw = ImageDraw.Draw(self.image, "RGBA")

    def shape(self, colour: str, *corners: float) -> None:
        """Fill a polygon."""
        self._draw.polygon([each * self._scale for each in corners], colour)

    def box(self, colour: str, x: float, y: float, width: float, height: float) -> None:
        """Fill a rectangle from its top left corner."""
        self._draw.rectangle([each * self._scale for each in (x, y, x + width, y + height)], colour)

    def oval(self, colour: str, x: float, y: float, across: float, up: float) -> None:
        """Fill an ellipse around its centre."""
        self._draw.ellipse([each * self._scale for each in (x - across, y - up, x + across, y + up)], colour)

    def blot(self, colour: str, x: float, y: float, across: float, up: float) -> None:
        """Fill a ragged ellipse."""
        rays = [(tau * step / 22, self.rng.uniform(0.84, 1.1)) for step in range(22)]
        self.shape(colour, *(v for a, r in rays for v in (x + across * r * cos(a), y + up * r * sin(a))))


def draw_scene(motif: str, place: str, *, done: bool, width: int) -> Image.Image:
    """Return the picture of a motif; the same place always has the same street."""
    canvas = Canvas(width, Random(place or motif), done=done)
    _draw_street(canvas)
    _PAINTERS.get(motif, _draw_cones)(canvas)
    return canvas.image


def _draw_street(c: Canvas) -> None:
    c.box("#b4c4d0", 250, 50, 44, 100)
    c.box("#c0ced8", 290, 74, 30, 80)
    c.box(c.rng.choice(_WALLS), 0, 0, 244, 150)
    c.box(_SHADOW, 232, 0, 12, 150)
    c.box("#9b9187", 0, 134, 244, 16)
    for x, y in product(range(14, 220, 44), (6, 48, 90)):
        c.box(_SHADOW, x - 2, y + 26, 32, 3)
        c.box("#f5f3ee", x, y, 28, 26)
        for pane in (2, 15):
            c.box(c.rng.choice(("#6f8fa6", "#86a5b8", "#5d7a90")), x + pane, y + 2, 11, 22)
    c.box("#48625c", 55, 90, 34, 60)
    c.box(_DARK, 71.5, 90, 1, 60)
    c.box("#8a4b3c", 49, 85, 46, 6)
    c.box("#c6c0b5", 0, 150, 320, 44)
    for x in range(-60, 380, 20):
        c.shape("#b0aa9f", x, 150, x + 0.6, 150, 1.4 * x - 63, 194, 1.4 * x - 64, 194)
    for y in (158, 168, 180):
        c.box("#b0aa9f", 0, y, 320, 0.4)
    c.box("#e0dcd3", 0, 191, 320, 4)
    c.box("#7b7e82", 0, 195, 320, 45)
    c.oval(_SHADOW, 280, 160, 28, 5)
    c.box("#6b5138", 277, 96, 7, 64)
    for green in ("#4c7a48", "#5d8f52", "#72a35f") * 4:
        c.blot(green, c.rng.uniform(260, 302), c.rng.uniform(58, 100), 19, 16)


def _draw_lamp(c: Canvas) -> None:
    c.box("#0d1636b0", 0, 0, 320, 240)
    for x, y in ((16, 50), (29, 50), (104, 8), (205, 92)):
        c.box("#e8c56e", x, y, 11, 22)
    for spread in range(10, 80 if c.done else 0, 12):
        c.shape("#ffe9a018", 142, 44, 158, 44, 150 + spread, 190, 150 - spread, 190)
        c.oval("#ffe9a024", 150, 190, spread + 6, spread / 5)
    c.shape("#161a24", 181, 186, 183, 40, 150, 40, 150, 36, 187, 36, 189, 186)
    c.oval("#fff6cf" if c.done else "#7b8190", 150, 43, 12, 5)
    c.oval("#161a24", 150, 39, 16, 4)


def _draw_rubbish(c: Canvas) -> None:
    for x, colour in ((120, "#3f8a5a"), (156, "#3c6fa8"), (192, "#666c72")):
        c.oval(_SHADOW, x + 16, 174, 19, 4)
        c.shape(colour, x, 130, x + 30, 130, x + 27, 173, x + 3, 173)
        c.box(_DARK, x - 2, 126, 34, 5)
        c.shape("#ffffffc0", x + 15, 142, x + 22, 154, x + 8, 154)
    for y in range(162, 0 if c.done else 196, 2):
        x, colour = c.rng.randint(90, 235), c.rng.choice((_DARK, "#474c55", "#e8e4da", "#b8564a"))
        c.box("#b98f5c", c.rng.uniform(80, 235), y, 15, 10)
        c.blot(colour, x, y, 14, 11)
        c.shape(colour, x, y - 8, x - 5, y - 16, x + 5, y - 15)


def _draw_posters(c: Canvas) -> None:
    c.box("#e4e1da", 96, 84, 170, 90)
    c.box("#6d7278", 92, 79, 178, 6)
    for _ in range(0 if c.done else 18):
        x, y = c.rng.uniform(100, 238), c.rng.uniform(88, 144)
        c.box(c.rng.choice(("#ffffff", "#f6e27a", "#f3b9c0")), x, y, 22, 26)
        c.box("#b23a2e", x + 3, y + 3, 16, 4)
        for line in (11, 16, 21):
            c.box(_DARK, x + 3, y + line, c.rng.uniform(9, 16), 0.8)


def _draw_stalls(c: Canvas) -> None:
    for x, colour in () if c.done else ((96, "#c4483c"), (204, "#3c6fa8")):
        c.oval(_SHADOW, x, 190, 46, 6)
        c.box(_DARK, x - 1, 110, 2, 50)
        c.shape(colour, x - 50, 120, x - 28, 104, x, 98, x + 28, 104, x + 50, 120)
        for step in range(-30, 35, 10):
            c.blot(c.rng.choice(("#6aa84f", "#e0862e", "#cf4436")), x + step, 155, 7, 7)
        c.box(_WOOD, x - 38, 158, 76, 20)
        _draw_wheels(c, x)


def _draw_cars(c: Canvas) -> None:
    for x, colour in () if c.done else ((92, "#f0f0ec"), (208, "#a8433a")):
        c.oval(_SHADOW, x, 189, 54, 5)
        c.shape(colour, x - 38, 162, x - 26, 142, x + 16, 142, x + 32, 162)
        c.shape("#56718a", x - 31, 160, x - 23, 146, x + 14, 146, x + 25, 160)
        c.shape(colour, x - 48, 160, x + 32, 160, x + 50, 166, x + 50, 181, x - 50, 181)
        _draw_wheels(c, x)


def _draw_wheels(c: Canvas, x: float) -> None:
    for side in (-27, 27):
        c.oval(_DARK, x + side, 181, 9, 9)
        c.oval("#b9bdc2", x + side, 181, 4, 4)


def _draw_garden(c: Canvas) -> None:
    c.shape("#74a659" if c.done else "#7d5d3e", 100, 150, 250, 150, 280, 190, 70, 190)
    for x, y in product(range(106, 250, 17), (158, 170, 182)):
        if c.done:
            c.oval("#f7eec0", x + c.rng.uniform(-7, 7), y + c.rng.uniform(-4, 4), 1.4, 1.4)
        else:
            c.blot("#8cc063", x, y - 2, 6, 5)
            c.box(_WOOD, 1.35 * x - 60, 168, 2, 23)


def _draw_road(c: Canvas) -> None:
    c.box("#7b7e82", 0, 168, 320, 72)
    if c.done:
        c.shape("#55585d", 105, 176, 220, 176, 238, 216, 88, 216)
        return
    for colour, across in (("#9a968d", 62), ("#4a4540", 52), ("#35312e", 36)):
        c.blot(colour, 162, 196, across, across / 3)


def _draw_drain(c: Canvas) -> None:
    for across in () if c.done else (120, 90, 60):
        c.blot("#55603c90", 150, 186, across, across / 4)
    c.oval(_DARK, 160, 178, 30, 10)
    c.oval("#6b6862", 160 if c.done else 172, 177, 27, 8)
    for x in range(146, 176, 7):
        c.box(_DARK, x if c.done else x + 12, 173, 1.5, 8)


def _draw_bench(c: Canvas) -> None:
    c.oval(_SHADOW, 170, 187, 68, 5)
    for x in (120, 216):
        c.box(_DARK, x, 128, 5, 58)
    for y in (128, 139, 150, 163) if c.done else (128, 150):
        c.box(_WOOD, 110, y, 120, 8)
    if not c.done:
        c.shape(_WOOD, 110, 162, 170, 180, 163, 187, 108, 170)
        c.shape(_WOOD, 230, 162, 184, 172, 190, 179, 231, 170)


def _draw_smoke(c: Canvas) -> None:
    for step in range(0 if c.done else 14):
        c.blot("#77706650", 110 + 9 * step, 150 - 7 * step, 14 + 3 * step, 10 + 2 * step)


def _draw_cones(c: Canvas) -> None:
    for x in () if c.done else (110, 160, 210):
        c.box(_DARK, x - 14, 184, 28, 3)
        c.shape("#e5682d", x - 2, 148, x + 2, 148, x + 11, 184, x - 11, 184)
        c.shape("#ffffff", x - 5, 160, x + 5, 160, x + 7, 168, x - 7, 168)


_PAINTERS: dict[str, Callable[[Canvas], None]] = {
    "lamp": _draw_lamp,
    "rubbish": _draw_rubbish,
    "bills": _draw_posters,
    "cars": _draw_cars,
    "garden": _draw_garden,
    "road": _draw_road,
    "gym": _draw_bench,
    **dict.fromkeys(("stall", "food", "school"), _draw_stalls),
    **dict.fromkeys(("dust", "gas"), _draw_smoke),
    **dict.fromkeys(("drain", "burst", "flood", "manhole"), _draw_drain),
}
