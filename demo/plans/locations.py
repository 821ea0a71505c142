"""Grids, addresses and coordinates of the demo's reports. Pure."""

from collections.abc import Iterable
from random import Random
from typing import NamedTuple

from contracts.registry.events import Tier
from services.registry.places.organisation.place import Place

# A check has to be made within 200 m of the reported position; this is 60 m at most.
_NEAR_DEG, _ABOUT_DEG = 0.0004, 0.0015
_PLACES = 5
_FICTIONAL = "(虚构)"
_DOORWAYS = 6


class Grid(NamedTuple):
    """A grid with its known buildings."""

    grid: str
    community: str
    buildings: tuple[str, ...]
    longitude_deg: float
    latitude_deg: float


class Location(NamedTuple):
    """The place of one report, as an address and as coordinates."""

    building: str
    address: str
    longitude_deg: float
    latitude_deg: float

    @property
    def point(self) -> dict[str, float]:
        """The coordinates as the API takes them."""
        return {"longitude_deg": self.longitude_deg, "latitude_deg": self.latitude_deg}

    def draw_nearby_point(self, rng: Random) -> dict[str, float]:
        """Return random coordinates near this location: the position of the person who inspects it."""
        return {
            "longitude_deg": _jitter(self.longitude_deg, _NEAR_DEG, rng),
            "latitude_deg": _jitter(self.latitude_deg, _NEAR_DEG, rng),
        }


def list_grids(places: Iterable[Place]) -> list[Grid]:
    """Return every grid of the district whose position is known, ordered by code."""
    known = list(places)
    names = {each.code: each.name_zh for each in known}
    buildings: dict[str, list[str]] = {}
    for each in known:
        if each.tier is Tier.BUILDING and each.parent is not None:
            buildings.setdefault(each.parent, []).append(each.name_zh)
    grids = sorted((each for each in known if each.tier is Tier.GRID), key=lambda each: each.code)
    return [
        Grid(
            grid=each.code,
            community=str(each.parent),
            buildings=tuple(
                buildings.get(each.code) or _invent_buildings(names[str(each.parent)], each.code)
            ),
            longitude_deg=each.longitude_deg,
            latitude_deg=each.latitude_deg,
        )
        for each in grids
        if each.longitude_deg is not None and each.latitude_deg is not None
    ]


def draw_location(grid: Grid, rng: Random) -> Location:
    """Return a random address in a grid, down to the doorway 门院."""
    building = rng.choice(grid.buildings)
    return Location(
        building=building,
        address=f"{building}{rng.randint(1, _DOORWAYS)}单元",
        longitude_deg=_jitter(grid.longitude_deg, _ABOUT_DEG, rng),
        latitude_deg=_jitter(grid.latitude_deg, _ABOUT_DEG, rng),
    )


def _invent_buildings(community: str, grid: str) -> list[str]:
    """Invent building names for a grid that has none in the reference data."""
    name = community.replace(_FICTIONAL, "").removesuffix("社区")
    yard = int(grid.rpartition("g")[2])
    return [f"{name}{yard}号院{number}号楼" for number in range(1, 6)]


def _jitter(degrees: float, by: float, rng: Random) -> float:
    """Return a coordinate shifted at random by at most `by` degrees."""
    return round(degrees + rng.uniform(-by, by), _PLACES)
