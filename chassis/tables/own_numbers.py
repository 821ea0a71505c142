"""Reads the numbers that a district has given its units and places. Pure."""

import re

from chassis.tables.cells import compact

_NUMBER = re.compile(r"[^\W_][\w./-]{0,31}")
_ROUNDED = re.compile(r"\d(\.\d+)?e\+\d+|\d\.\d+e\d+", re.IGNORECASE)
_WRAPPED = re.compile(r"""^['‘’`]|^="|"$""")
_WHOLE = re.compile(r"(\d+)\.0")


def unwrap_number(typed: str) -> str:
    """Return a number without what spreadsheets put around it. Leading zeros count."""
    plain = _WRAPPED.sub("", compact(typed))
    return whole[1] if (whole := _WHOLE.fullmatch(plain)) else plain


def normalise_own_number(typed: str) -> str:
    """Return the number of a unit or place as it is stored: unwrapped, and in capitals."""
    return unwrap_number(typed).upper()


def is_own_number(number: str) -> bool:
    """Return whether a normalised number is well-formed, and has not lost digits in a spreadsheet."""
    return _NUMBER.fullmatch(number) is not None and _ROUNDED.fullmatch(number) is None
