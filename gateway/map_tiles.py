"""The map service whose tiles lie under the district's outlines, if it has one."""

import re

import msgspec

from contracts.registry.views.outlines import Coordinates
from gateway.settings import GatewaySettings

_ADDRESS = re.compile(r"(?P<origin>https?://[a-z0-9.-]+(:[0-9]{1,5})?)/[\w./?=&%{}~+-]*", re.IGNORECASE)
_PLACEHOLDERS = {"{x}", "{y}", "{z}"}


class MapView(msgspec.Struct, frozen=True, kw_only=True):
    """The tiles of maps: their address with `{z}`, `{x}` and `{y}`, their coordinates, and whom to credit.

    Without tiles, maps show the outlines of communities and grids alone.
    """

    tiles: str | None
    coordinates: Coordinates
    credit: str


def map_of(settings: GatewaySettings) -> MapView:
    """Return the configured map. Raises: ValueError if the address of its tiles is none."""
    tiles = settings.map_tiles
    if tiles and (_ADDRESS.fullmatch(tiles) is None or {*re.findall(r"\{.*?\}", tiles)} != _PLACEHOLDERS):
        raise ValueError(
            "QIAOTOU_MAP_TILES is no address such as https://tiles.example/{z}/{x}/{y}.png: "
            "with one host and these three placeholders"
        )
    return MapView(tiles=tiles or None, coordinates=settings.map_coordinates, credit=settings.map_credit)


def origin_of(view: MapView) -> str:
    """Return the scheme, host and port of its tiles, all that pages may load pictures from; or nothing."""
    found = _ADDRESS.fullmatch(view.tiles or "")
    return found["origin"] if found else ""
