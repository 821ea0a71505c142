"""Validation of individual command fields. Pure."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from re import compile as pattern

from chassis.refusal import Invalid
from contracts.limits import MAX_PLACE_LENGTH
from contracts.vocabulary import Evidence, Point

MAX_EVIDENCE = 20
CLOCK_TOLERANCE = timedelta(minutes=5)
_SHA256 = pattern(r"[0-9a-f]{64}")


def clean_text(value: str, field: str) -> str:
    """Return a text stripped of surrounding whitespace. Raises: Invalid if it contains NUL."""
    if "\0" in value:
        raise Invalid("contains a null character", field=field)
    return value.strip()


def clean_address(value: str) -> str:
    """Return a stripped address. Raises: Invalid if it is longer than 200 characters."""
    address = clean_text(value, "address")
    if len(address) > MAX_PLACE_LENGTH:
        raise Invalid(f"at most {MAX_PLACE_LENGTH} characters", field="address")
    return address


def clean_instant(value: datetime, field: str, *, now: datetime) -> datetime:
    """Return an aware time, clamped to `now` if a fast phone clock put it up to five minutes ahead.

    Raises: Invalid if it has no time zone.
    """
    if value.tzinfo is None:
        raise Invalid("a time needs a time zone", field=field)
    return now if now < value <= now + CLOCK_TOLERANCE else value


def clean_point(value: Point | None) -> Point | None:
    """Return a valid position; None for (0, 0), which phones send without a fix. Raises: Invalid."""
    if value is None or not (value.longitude_deg or value.latitude_deg):
        return None
    if not (abs(value.longitude_deg) <= 180 and abs(value.latitude_deg) <= 90):  # noqa: PLR2004 - degrees
        raise Invalid("this is no position; choose the place on the map", field="point")
    return value


def clean_evidence(files: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Validate evidence: at most 20 distinct files, each with a well-formed hash. Raises: Invalid."""
    evidence = tuple(files)
    ids = {each.media_id for each in evidence}
    if len(evidence) > MAX_EVIDENCE or len(ids) < len(evidence):
        raise Invalid(f"at most {MAX_EVIDENCE} files, each only once", field="evidence")
    if not all(_SHA256.fullmatch(each.sha256) for each in evidence):
        raise Invalid("a hash is 64 hexadecimal digits", field="evidence")
    return evidence
