"""The optional map service whose tiles are drawn under the district's outlines."""

import re

import msgspec

from contracts.registry.views.outlines import Coordinates
from gateway.settings import GatewaySettings

_ADDRESS = re.compile(
    r"(?P<origin>https?://(?:[a-z0-9.-]|\{s\})+(:[0-9]{1,5})?)/[\w./?=&%{}~+:@,!*()$-]*", re.IGNORECASE
)
# Tile map services, such as GeoServer's TMS, count rows from the south.
_PLACEHOLDERS = ({"{x}", "{y}", "{z}"}, {"{x}", "{-y}", "{z}"})
_NAMES = re.compile(r"[a-z0-9]+(,[a-z0-9]+)*")
# lbs.tianditu.gov.cn/server/MapService.html. Its CGCS2000 is within a metre of WGS-84.
TIANDITU = "tianditu"
_TIANDITU_LAYER = (
    "https://t{{s}}.tianditu.gov.cn/{layer}_w/wmts?SERVICE=WMTS&REQUEST=GetTile&VERSION=1.0.0&LAYER={layer}"
    "&STYLE=default&TILEMATRIXSET=w&FORMAT=tiles&TILEMATRIX={{z}}&TILEROW={{y}}&TILECOL={{x}}&tk={key}"
)


class MapView(msgspec.Struct, frozen=True, kw_only=True):
    """A map service: its tile URL with `{z}`, `{x}` and `{y}`, its coordinate system and its attribution.

    `labels` is a second layer, with names. `{s}` in either URL stands for one of the `subdomains`. Beyond the
    zoom level `last_zoom`, the tiles are enlarged. Without tiles, maps show only outlines.
    """

    tiles: str | None
    coordinates: Coordinates
    credit: str
    labels: str | None = None
    subdomains: tuple[str, ...] = ()
    last_zoom: int = 19


def read_map_settings(settings: GatewaySettings) -> MapView:
    """Return the configured map service. Raises: ValueError if a setting is invalid."""
    tiles = settings.map_tiles
    if tiles == TIANDITU:
        return _build_tianditu_map(settings)
    if tiles and (
        _ADDRESS.fullmatch(tiles) is None or {*re.findall(r"\{.*?\}", tiles)} - {"{s}"} not in _PLACEHOLDERS
    ):
        raise ValueError(
            "QIAOTOU_MAP_TILES is neither tianditu nor an address such as "
            "https://tiles.example/{z}/{x}/{y}.png, with these three placeholders"
        )
    if not _NAMES.fullmatch(settings.map_subdomains):
        raise ValueError("QIAOTOU_MAP_SUBDOMAINS must look like a,b,c")
    return MapView(
        tiles=tiles or None,
        coordinates=settings.map_coordinates,
        credit=settings.map_credit,
        subdomains=tuple(settings.map_subdomains.split(",")) if "{s}" in tiles else (),
        last_zoom=settings.map_last_zoom,
    )


def list_tile_origins(view: MapView) -> str:
    """Return the origins from which pages may load tiles, separated by spaces; empty without tiles."""
    found = _ADDRESS.fullmatch(view.tiles or "")
    origins = (found["origin"].replace("{s}", each) for each in view.subdomains or ("",)) if found else ()
    return " ".join(dict.fromkeys(origins))


def _build_tianditu_map(settings: GatewaySettings) -> MapView:
    key = settings.map_key
    if not (key.isascii() and key.isalnum()):
        raise ValueError("QIAOTOU_MAP_KEY must be the key for browsers 浏览器端 that 天地图 has issued")
    if settings.map_coordinates is not Coordinates.WGS_84:
        raise ValueError("QIAOTOU_MAP_COORDINATES must not be set for 天地图: its maps are not shifted")
    return MapView(
        tiles=_TIANDITU_LAYER.format(layer="vec", key=key),
        labels=_TIANDITU_LAYER.format(layer="cva", key=key),
        subdomains=tuple("01234567"),
        last_zoom=18,
        coordinates=Coordinates.WGS_84,
        credit=settings.map_credit or "天地图",
    )
