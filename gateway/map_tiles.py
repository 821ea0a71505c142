"""The optional map service whose tiles are drawn under the district's outlines."""

import re

import msgspec

from contracts.registry.views.outlines import Coordinates
from gateway.settings import GatewaySettings

_ADDRESS = re.compile(r"(?P<origin>https?://[a-z0-9.-]+(:[0-9]{1,5})?)/[\w./?=&%{}~+-]*", re.IGNORECASE)
_PLACEHOLDERS = {"{x}", "{y}", "{z}"}


class MapView(msgspec.Struct, frozen=True, kw_only=True):
    """A map service: its tile URL with `{z}`, `{x}` and `{y}`, its coordinate system and its attribution.

    Without tiles, maps show only the outlines of communities and grids.
    """

    tiles: str | None
    coordinates: Coordinates
    credit: str


def map_of(settings: GatewaySettings) -> MapView:
    """Return the configured map service. Raises: ValueError if its tile URL is invalid."""
    tiles = settings.map_tiles
    if tiles and (_ADDRESS.fullmatch(tiles) is None or {*re.findall(r"\{.*?\}", tiles)} != _PLACEHOLDERS):
        raise ValueError(
            "QIAOTOU_MAP_TILES is no address such as https://tiles.example/{z}/{x}/{y}.png: "
            "with one host and these three placeholders"
        )
    return MapView(tiles=tiles or None, coordinates=settings.map_coordinates, credit=settings.map_credit)


def origin_of(view: MapView) -> str:
    """Return the origin of the tile URL, from which pages may load images; empty without tiles."""
    found = _ADDRESS.fullmatch(view.tiles or "")
    return found["origin"] if found else ""
