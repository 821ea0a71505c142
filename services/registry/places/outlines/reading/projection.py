"""Converts projected metres to degrees. CGCS2000 counts as WGS-84: they differ by centimetres.

Gauss-Krüger eastings lie around 500 km, and may have their zone's number in front: 13 to 23 for the zones of
6°, 24 to 45 for those of 3°. In China no northing looks like an easting, so the order of X and Y is free.
"""

from collections.abc import Iterable, Sequence
from functools import cache

from pyproj import CRS, Proj
from pyproj.exceptions import CRSError

from contracts.registry.views.outlines import MERIDIANS_DEG, MeridianChoice, Position
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.extent import check_in_china, format_position, is_in_china, is_near

_ZONE_M, _FALSE_EASTING_M = 1_000_000, 500_000
_ZONES = {zone: 6 * zone - 3 for zone in range(13, 24)} | {zone: 3 * zone for zone in range(24, 46)}
_SOUTH_M, _NORTH_M, _WIDEST_M = 1_000_000, 6_100_000, 400_000
# Krasovsky's ellipsoid of Beijing 1954, and that of Xi'an 1980.
_OLD_RADII_M = (6_378_245, 6_378_140)
_FALSE_EASTING = "8806"


def parse_system(text: str, subject: str) -> CRS | None:
    """Return the system that a file states, or None if it cannot be read. Raises: ReferenceDataError."""
    try:
        system = CRS.from_epsg(text[5:]) if text.startswith("EPSG:") else CRS.from_wkt(text)
    except CRSError:
        return None
    if system.ellipsoid is not None and round(system.ellipsoid.semi_major_metre) in _OLD_RADII_M:
        raise ReferenceDataError(subject, "old_datum")
    return system


def needs_meridian(projected: Position, system: CRS | None) -> bool:
    """Return whether a position is in Gauss-Krüger, and neither its numbers nor its system give the zone."""
    return _is_gauss_kruger(projected) and max(projected) < _NORTH_M and not (system and system.is_projected)


def list_meridian_choices(projected: Position) -> tuple[MeridianChoice, ...]:
    """Return where a position without a zone would lie with each central meridian."""
    places = (
        (each, _unproject(_make_gauss_kruger(each), *_put_easting_first(projected))) for each in MERIDIANS_DEG
    )
    return tuple(
        MeridianChoice(meridian_deg=meridian, longitude_deg=round(at[0], 4), latitude_deg=round(at[1], 4))
        for meridian, at in places
        if is_in_china(at)
    )


def find_meridian_near(choices: Iterable[MeridianChoice], known: Sequence[Position]) -> int | None:
    """Return the only central meridian that puts a position near the known ones."""
    near = [each for each in choices if is_near((each.longitude_deg, each.latitude_deg), known)]
    return near[0].meridian_deg if len(near) == 1 else None


class Unprojection:
    """Converts a layer's positions by its stated system, their zone's number, or a central meridian."""

    def __init__(self, system: CRS | None, meridian_deg: int | None) -> None:
        self._meridian_deg = meridian_deg
        self._stated: Proj | None = None
        self._zone: int | None = None
        if system is not None and system.is_projected:
            flat = (
                system.sub_crs_list[0]
                if system.is_compound
                else system.source_crs
                if system.is_bound
                else system
            )
            self._stated = Proj(flat)
            operation = flat and flat.coordinate_operation
            if operation and operation.method_name == "Transverse Mercator":
                false_easting = next(each.value for each in operation.params if each.code == _FALSE_EASTING)
                self._zone = int(false_easting) // _ZONE_M

    def __call__(self, subject: str, projected: Position) -> Position:
        """Return longitude and latitude of a position. Raises: ReferenceDataError."""
        found = self._convert(subject, projected)
        check_in_china(subject, found, projected)
        return found

    def _convert(self, subject: str, projected: Position) -> Position:
        """Convert one position to degrees, by the stated system, its zone number or the central meridian."""
        is_usual = _is_gauss_kruger(projected)
        if self._stated is not None and (self._zone is None or not is_usual):
            return _unproject(self._stated, *projected)
        if not is_usual:
            raise ReferenceDataError(subject, "unknown_system", at=format_position(projected))
        easting, northing = _put_easting_first(projected)
        zone, within = divmod(easting, _ZONE_M)
        if self._stated is not None and self._zone is not None and zone in (0, self._zone):
            return _unproject(self._stated, self._zone * _ZONE_M + within, northing)
        meridian = _ZONES.get(int(zone), self._meridian_deg)
        if meridian is None:
            raise ReferenceDataError(subject, "zone_missing", at=format_position(projected))
        return _unproject(_make_gauss_kruger(meridian), within, northing)


def _unproject(projection: Proj, easting: float, northing: float) -> Position:
    longitude, latitude = projection(easting, northing, inverse=True)
    return longitude, latitude


def _put_easting_first(projected: Position) -> Position:
    return (projected[1], projected[0]) if _SOUTH_M < projected[0] < _NORTH_M else projected


def _is_gauss_kruger(projected: Position) -> bool:
    easting, northing = _put_easting_first(projected)
    zone, within = divmod(easting, _ZONE_M)
    is_easting = (zone == 0 or zone in _ZONES) and abs(within - _FALSE_EASTING_M) < _WIDEST_M
    return is_easting and _SOUTH_M < northing < _NORTH_M


@cache
def _make_gauss_kruger(meridian_deg: int) -> Proj:
    return Proj(proj="tmerc", lon_0=meridian_deg, x_0=_FALSE_EASTING_M, ellps="GRS80")
