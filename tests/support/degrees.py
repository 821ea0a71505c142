"""Finds coordinates in a text, without confusing them with the seconds of a time."""

import re


def says_degrees(text: str, degrees: str) -> bool:
    """Return whether a text contains degrees that begin with these digits; `11:44:37.870123` is a time."""
    return re.search(rf"(?<!\d)(?<!\d:){re.escape(degrees)}", text) is not None
