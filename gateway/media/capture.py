"""Reads from metadata where and when a photo or a video was taken.

Access to this data is restricted. It is not in served files, events or logs.
"""

import math
import re
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime, timedelta, timezone
from typing import Any

import msgspec
from PIL import Image
from PIL.ExifTags import GPS, IFD, Base

_CHINA = timezone(timedelta(hours=8))
_YEARS = range(2000, 2100)
_EXIF_TIME = "%Y:%m:%d %H:%M:%S"
# Decimal degrees after ISO 6709, as Android and Apple write them: +37.8702+112.5503+780.000/
_ISO_6709 = re.compile(r"([+-]\d{2}(?:\.\d+)?)([+-]\d{3}(?:\.\d+)?)(?![\d.])")
_PLACE_TAGS = ("location", "com.apple.quicktime.location.ISO6709")
_TIME_TAG = "creation_time"


class Capture(msgspec.Struct, frozen=True, kw_only=True):
    """Where (WGS-84 degrees) and when a photo or a video was taken. Both coordinates are set, or neither."""

    longitude_deg: float | None = None
    latitude_deg: float | None = None
    taken_at: datetime | None = None


def read_from_photo(picture: Image.Image) -> Capture:
    """Read position and time from a photo's EXIF data, ignoring invalid values."""
    return _build_capture(
        _read_or_none(lambda: _read_photo_position(picture)), _read_or_none(lambda: _read_photo_time(picture))
    )


def read_from_video(tags: Mapping[str, str]) -> Capture:
    """Read position and time from a video's tags, ignoring invalid values."""
    text = next((tags[name] for name in _PLACE_TAGS if name in tags), "")
    found = _ISO_6709.match(text)
    place = None if found is None else _parse_position(float(found[2]), float(found[1]))
    return _build_capture(
        place, _read_or_none(lambda: _keep_if_plausible(datetime.fromisoformat(tags.get(_TIME_TAG, ""))))
    )


def _read_or_none[T](read: Callable[[], T]) -> T | None:
    """Return the result of `read`, None if it fails: metadata can be malicious."""
    try:
        return read()
    except Exception:  # noqa: BLE001 - parsers of metadata can raise anything
        return None


def _build_capture(place: tuple[float, float] | None, at: datetime | None) -> Capture:
    longitude_deg, latitude_deg = place or (None, None)
    return Capture(longitude_deg=longitude_deg, latitude_deg=latitude_deg, taken_at=at)


def _read_photo_position(picture: Image.Image) -> tuple[float, float] | None:
    gps = picture.getexif().get_ifd(IFD.GPSInfo)
    if GPS.GPSLatitude not in gps or GPS.GPSLongitude not in gps:
        return None
    latitude = _to_decimal_degrees(gps[GPS.GPSLatitude], gps.get(GPS.GPSLatitudeRef), "S")
    return _parse_position(
        _to_decimal_degrees(gps[GPS.GPSLongitude], gps.get(GPS.GPSLongitudeRef), "W"), latitude
    )


def _to_decimal_degrees(parts: Sequence[Any], side: object, negative: str) -> float:
    """Return degrees, minutes and seconds as degrees; west and south are negative."""
    degrees, minutes, seconds = (float(part) for part in parts)
    return (-1 if side == negative else 1) * (degrees + minutes / 60 + seconds / 3600)


def _parse_position(longitude: float, latitude: float) -> tuple[float, float] | None:
    """Return a position if it is valid. Receivers without a fix often write zeros."""
    possible = math.isfinite(longitude) and abs(longitude) <= 180 and abs(latitude) <= 90  # noqa: PLR2004
    return (longitude, latitude) if possible and (longitude, latitude) != (0, 0) else None


def _read_photo_time(picture: Image.Image) -> datetime | None:
    """Return when a photo was taken. The default time zone is that of China."""
    exif, gps = (picture.getexif().get_ifd(directory) for directory in (IFD.Exif, IFD.GPSInfo))
    text = exif.get(Base.DateTimeOriginal)
    if text is not None and (zone := exif.get(Base.OffsetTimeOriginal)) is not None:
        return _keep_if_plausible(datetime.strptime(f"{text}{zone}", f"{_EXIF_TIME}%z"))
    if GPS.GPSDateStamp in gps and GPS.GPSTimeStamp in gps:
        hours, minutes, seconds = (float(part) for part in gps[GPS.GPSTimeStamp])
        day = datetime.strptime(gps[GPS.GPSDateStamp], "%Y:%m:%d").replace(tzinfo=UTC)
        return _keep_if_plausible(day + timedelta(hours=hours, minutes=minutes, seconds=seconds))
    if text is None:
        return None
    return _keep_if_plausible(datetime.strptime(text, _EXIF_TIME).replace(tzinfo=_CHINA))


def _keep_if_plausible(at: datetime) -> datetime | None:
    """Return a time in UTC, or None if its year suggests that the camera's clock was never set."""
    return at.astimezone(UTC) if at.tzinfo is not None and at.year in _YEARS else None
