"""The identity number 公民身份号码 according to GB 11643-1999. Pure."""

import re
from datetime import date

_FORM = re.compile(r"[1-9][0-9]{5}[0-9]{8}[0-9]{3}[0-9X]")
_OLD_FORM = re.compile(r"[1-9][0-9]{14}")
_CHECK = "10X98765432"
# An unassigned region code: such numbers belong to nobody.
DEMO_PREFIX = "99"


def compute_check_digit(first_seventeen: str) -> str:
    """Return the eighteenth character according to ISO 7064 MOD 11-2."""
    # The weights are the powers of 2 modulo 11, and so are the place values of base 13.
    return _CHECK[2 * int(first_seventeen, 13) % 11]


def convert_to_18_digits(text: str) -> str:
    """Convert an old 15-digit number to 18 digits, and return any other text unchanged.

    Fifteen digits that could also be a truncated 18-digit number are not converted.
    """
    if not _OLD_FORM.fullmatch(text) or (text[6:8] in {"19", "20"} and _try_extract_birthday(text)):
        return text
    longer = f"{text[:6]}19{text[6:]}"
    return longer + compute_check_digit(longer) if _try_extract_birthday(longer) else text


def find_fault(text: str, *, demo: bool, today: date) -> str | None:
    """Return a code word for what is wrong with an identity number, or None if it is valid."""
    if not _FORM.fullmatch(text):
        return "not_an_id_number"
    if compute_check_digit(text[:17]) != text[17]:
        return "check_digit"
    birthday = _try_extract_birthday(text)
    if birthday is None or not date(1880, 1, 1) <= birthday <= today:
        return "no_such_birthday"
    if text.startswith(DEMO_PREFIX) and not demo:
        return "demo_id_number"
    return None


def extract_birthday(number: str) -> date:
    """Return the birthday contained in a valid number."""
    return date.fromisoformat(number[6:14])


def _try_extract_birthday(text: str) -> date | None:
    try:
        return extract_birthday(text)
    except ValueError:
        return None
