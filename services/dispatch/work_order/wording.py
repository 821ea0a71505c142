"""Validation of texts: their length, and no null characters. Pure."""

from collections.abc import Mapping

from chassis.refusal import Invalid
from contracts.limits import LONGEST_TEXT
from services.refusals import TextTooLong, TextTooShort


def check_fit(texts: Mapping[str, str]) -> None:
    """Check that PostgreSQL can store these texts, given by field name. Raises: Invalid."""
    for field, text in texts.items():
        if "\0" in text:
            raise Invalid("contains a null character", field=field)


def check_length(text: str) -> None:
    """Check a text of 1 to 5,000 characters. Raises: TextTooShort, TextTooLong."""
    if not text.strip():
        raise TextTooShort("write a few words", at_least=1)
    if len(text) > LONGEST_TEXT:
        raise TextTooLong(at_most=LONGEST_TEXT)
