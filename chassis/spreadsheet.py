"""Cells of CSV files that people open in a spreadsheet. Pure."""

import re
from datetime import datetime

from chassis.local_time import SHANGHAI

# A cell that begins with one of these is a formula to a spreadsheet.
_FORMULA = ("=", "+", "-", "@", "\t", "\r")
# Such codes lose their zeros, or their last digits, where they are taken for numbers.
_CODE = re.compile(r"0\d+|\d{12,}", re.ASCII)


def cell(value: object, *, plain_codes: bool = False) -> str:
    """Return a value as a spreadsheet shows it: local time, codes as text, and never a formula.

    A tab after a code keeps it text; `plain_codes` leaves the tab out, for programs.
    """
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, datetime):
        return f"{value.astimezone(SHANGHAI):%Y-%m-%d %H:%M:%S}"
    text = str(value)
    if not plain_codes and _CODE.fullmatch(text):
        return f"{text}\t"
    return f"'{text}" if text.startswith(_FORMULA) else text
