"""Forty shops in the grid worker's grid, and a running fire safety canvass of them."""

from itertools import product

from demo.actors import Actors
from demo.life.setting import Days
from services.registry.demo import CLERK, HOME_GRID

# With the two that the register begins with, there are forty.
_NEW_SHOPS, _PER_BUILDING, _FIRST_BUILDING = 38, 5, 12
_NAMES = ("晋阳", "桃河", "鑫源", "惠民", "红星")
_TRADES = (
    ("粮油店", "shop"),
    ("饺子馆", "restaurant"),
    ("理发店", "shop"),
    ("五金店", "shop"),
    ("药房", "shop"),
    ("早餐铺", "restaurant"),
    ("果蔬店", "shop"),
    ("修车铺", "workshop"),
)


def start(actors: Actors, days: Days) -> None:
    """List the shops and start the canvass."""
    for index, (name, (trade, use)) in enumerate(list(product(_NAMES, _TRADES))[:_NEW_SHOPS]):
        building, door = divmod(index, _PER_BUILDING)
        shop = {"name": f"{name}{trade}(虚构)", "use": use, "location": f"底商{door + 1}号"}
        actors.post(
            CLERK, "/homes/premises", {"building": f"{HOME_GRID}-s{_FIRST_BUILDING + building}", **shop}
        )
    canvass = {
        "title": "沿街商铺消防安全排查",
        "office": "区消防救援大队",
        "subject": "premises",
        "places": [HOME_GRID],
        "questions": ["灭火器完好有效", "疏散通道畅通", "电线敷设规范", "店内无人留宿"],
        "due_on": days.on(6),
    }
    actors.post(CLERK, "/canvasses", canvass)
