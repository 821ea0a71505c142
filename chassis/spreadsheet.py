"""Text for the files that we write: cells of CSV files, and the XML of workbooks and feeds. Pure."""

import re
from datetime import datetime

from chassis.local_time import SHANGHAI

# A cell that begins with one of these is a formula to a spreadsheet.
_FORMULA = ("=", "+", "-", "@", "\t", "\r")
# Such codes lose their zeros, or their last digits, where they are taken for numbers.
_CODE = re.compile(r"0\d+|\d{12,}", re.ASCII)
_NOT_IN_XML = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


def clean_xml_text(text: str) -> str:
    """Return a text without the characters that XML 1.0 cannot contain, not even as references."""
    return _NOT_IN_XML.sub("", text)


def format_cell(value: object, *, plain_codes: bool = False) -> str:
    """Return a value as a spreadsheet shows it: local time, codes as text, and never a formula.

    A tab is appended to a code, so that the spreadsheet does not turn the code into a number. `plain_codes`
    leaves the tab out, for files that programs read.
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
