"""Reads the Chinese numerals of addresses. Pure."""

import re

_DIGITS = {char: str(value) for value, char in enumerate("零一二三四五六七八九")} | {"〇": "0"}
NUMERAL = "[零〇一二三四五六七八九十百]"
_NUMERALS = re.compile(f"{NUMERAL}+|[0-9]+")
_COUNTED = re.compile("(?:(.)百零?)?(?:(.)?(十))?(.)?")


def convert_to_digits(text: str) -> str:
    """Write every number in digits, without leading zeros: `二十一` is 21, and `一零一` is 101."""
    return _NUMERALS.sub(lambda found: _convert_numeral(found[0]), text)


def _convert_numeral(numeral: str) -> str:
    if "十" not in numeral and "百" not in numeral:
        return "".join(_DIGITS.get(char, char) for char in numeral).lstrip("0") or "0"
    found = _COUNTED.fullmatch(numeral)
    if found is None:
        return numeral
    hundreds, tens, ten, ones = found.groups()
    parts = (hundreds or "零", tens or ("一" if ten else "零"), ones or "零")
    if not all(each in _DIGITS for each in parts):
        return numeral
    return "".join(_DIGITS[each] for each in parts).lstrip("0")
