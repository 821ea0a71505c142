"""User-facing text in both languages. Pure."""

from typing import NamedTuple


class Text(NamedTuple):
    """A few words in both languages."""

    en: str
    zh: str
