"""Restates counted people and depths in the words that the danger rules know. Pure."""

import re

from chassis.numerals import convert_to_digits

_COUNT = "(?<![0-9.第])(?:[1-9][0-9]*|[一二两三四五六七八九十百几数多]+)[多余来]?"
_PEOPLE = re.compile(f"{_COUNT}(?:[名位]|[个口]?人)")
_LENGTH = re.compile(
    r"(?<![0-9.])([0-9]{1,4}(?:\.[0-9]+)?|[一二两三四五六七八九十百]{1,5}) ?多?(厘米|公分|cm|米|m(?![a-z]))"
)
_CENTIMETRES = frozenset({"厘米", "公分", "cm"})


def restate_quantities(text: str) -> str:
    """Rewrite the quantities in a folded text in the words that the danger rules look for.

    A count of people, such as 三人, becomes 有人. A length of a metre or more becomes 一米以上.
    """
    return _LENGTH.sub(_restate_length, _PEOPLE.sub("有人", text))


def _restate_length(found: re.Match[str]) -> str:
    """Return 一米以上 for a matched length of a metre or more, and any other length unchanged."""
    unchanged = found.group()
    number, unit = found.groups()
    if number.isalpha():
        number = convert_to_digits(number.replace("两", "二"))
    if not number.isascii():
        return unchanged  # The Chinese numerals form no number.
    one_metre = 100 if unit in _CENTIMETRES else 1
    return "一米以上" if float(number) >= one_metre else unchanged
