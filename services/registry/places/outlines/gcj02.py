"""Converts GCJ-02, the coordinates of Chinese map services, to WGS-84. Pure.

GCJ-02 shifts every position by some hundred metres, by a sum of waves over longitude and latitude.
"""

from collections.abc import Iterable
from math import cos, pi, radians, sin, sqrt

# Krasovsky's ellipsoid, as GCJ-02 has it.
_RADIUS_M, _ECCENTRICITY_SQUARED = 6_378_245.0, 0.00669342162296594323
# Amplitude in metres, and half-waves in a degree.
_EITHER = ((20, 6), (20, 2))
_EAST = ((20, 1), (40, 1 / 3), (150, 1 / 12), (300, 1 / 30))
_NORTH = ((20, 1), (40, 1 / 3), (160, 1 / 12), (320, 1 / 30))
# The shift changes by less than 1 % of the way, so each round leaves less than a hundredth of the error.
_ROUNDS = 4


def to_wgs84(longitude_deg: float, latitude_deg: float) -> tuple[float, float]:
    """Return longitude and latitude in WGS-84 of a position in GCJ-02, exact to a centimetre."""
    longitude, latitude = longitude_deg, latitude_deg
    for _ in range(_ROUNDS):
        east, north = _compute_shift(longitude, latitude)
        longitude, latitude = longitude_deg - east, latitude_deg - north
    return longitude, latitude


def _compute_shift(longitude_deg: float, latitude_deg: float) -> tuple[float, float]:
    """Return by how many degrees GCJ-02 moves a position in WGS-84 to the east and to the north."""
    x, y = longitude_deg - 105, latitude_deg - 35
    either = _sum_waves(_EITHER, x)
    east_m = 300 + x + 2 * y + 0.1 * x * x + 0.1 * x * y + 0.1 * sqrt(abs(x)) + either + _sum_waves(_EAST, x)
    north_m = (
        -100 + 2 * x + 3 * y + 0.2 * y * y + 0.1 * x * y + 0.2 * sqrt(abs(x)) + either + _sum_waves(_NORTH, y)
    )
    latitude = radians(latitude_deg)
    flattened = 1 - _ECCENTRICITY_SQUARED * sin(latitude) ** 2
    across_m = _RADIUS_M / sqrt(flattened) * cos(latitude)
    along_m = _RADIUS_M * (1 - _ECCENTRICITY_SQUARED) / flattened**1.5
    return east_m * 180 / (across_m * pi), north_m * 180 / (along_m * pi)


def _sum_waves(waves: Iterable[tuple[float, float]], degrees: float) -> float:
    return sum(metres * sin(per_degree * degrees * pi) for metres, per_degree in waves) * 2 / 3
