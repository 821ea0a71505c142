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
    """Return a folded text with 有人 for a count of people, and 一米以上 for a metre or more."""
    return _LENGTH.sub(_restate_length, _PEOPLE.sub("有人", text))


def _restate_length(found: re.Match[str]) -> str:
    number = convert_to_digits(found[1].replace("两", "二")) if found[1].isalpha() else found[1]
    if not number.isascii():
        return found[0]
    return "一米以上" if float(number) >= (100 if found[2] in _CENTIMETRES else 1) else found[0]
