"""Says which field of a department's message is wrong and why, without repeating what it contains. Pure."""

import re
from typing import NamedTuple

from contracts.envelope import MalformedEvent

_PATH = re.compile(r" - at `\$\.([a-z_]+\d{0,3})`$")
# Another name could be personal data.
_NAME = re.compile(r"Object (?:missing required|contains unknown) field `([A-Za-z_-]{1,40}\d{0,3})`")
# By the beginning of msgspec's error, which has no attributes.
_REASONS = {
    "missing": ("Object missing required field",),
    "unknown_field": ("Object contains unknown field",),
    "expected_uuid": ("Invalid UUID", "Expected `uuid"),
    "expected_time": ("Invalid RFC3339 encoded datetime", "Expected `datetime"),
    "expected_date": ("Invalid RFC3339 encoded date", "Expected `date"),
    "expected_integer": ("Expected `int",),
    "expected_string": ("Expected `str",),
    "expected_object": ("Expected `object",),
    "expected_json": ("JSON is", "Input data was truncated", "Invalid UTF-8", "'utf-8' codec"),
}


class Mistake(NamedTuple):
    """A path such as `data.days`, or None for the whole message, and the code of what is wrong with it."""

    field: str | None
    reason: str


def find_mistake(error: MalformedEvent, *, within: str | None = None) -> Mistake:
    """Return the field and the cause of a decoding error. `within` is the attribute that was decoded."""
    text = str(error)
    found = _NAME.fullmatch(text) if text.startswith("Object ") else _PATH.search(text)
    name = found[1] if found else error.attribute
    reason = next((code for code, starts in _REASONS.items() if text.startswith(starts)), "invalid_value")
    return Mistake(".".join(filter(None, (within, name))) or None, reason)
