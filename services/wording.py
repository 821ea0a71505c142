"""Validation of the length of user-written texts. Pure."""

import re

from chassis.refusal import Invalid
from services.refusals import TextTooLong, TextTooShort

# Characters of names that Python does not count as printable: those of private use, in which police and bank
# systems write rare characters, and the CJK extensions that are newer than its Unicode tables.
_RARE = re.compile("[\ue000-\uf8ff\U00020000-\U0002fffd\U00030000-\U0003347f\U000f0000-\U000ffffd]")


def fit_text(text: str, field: str, at_least: int, at_most: int) -> str:
    """Strip a text and check its length. Raises: Invalid, TextTooShort, TextTooLong."""
    if "\0" in text:
        raise Invalid("contains a null character", field=field)
    text = text.strip()
    if not text and at_least:
        raise TextTooShort("write a few words", field=field, at_least=at_least)
    if len(text) < at_least:
        raise TextTooShort(field=field, at_least=at_least)
    if len(text) > at_most:
        raise TextTooLong(field=field, at_most=at_most)
    return text


def is_printable_line(text: str, max_length: int) -> bool:
    """Return whether `text` is one printable line of limited length, without surrounding spaces."""
    return 1 <= len(text) <= max_length and text == text.strip() and _RARE.sub("", text).isprintable()
