"""Normalises text for comparison. What is stored or shown stays as it was typed."""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from unicodedata import normalize

# Unicode's default ignorable code points. Contacts and chats wrap a copied number or name in some of them.
_INVISIBLE = re.compile(
    r"[\xad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180b-\u180f\u200b-\u200f\u202a-\u202e\u2060-\u206f\u3164"
    r"\ufe00-\ufe0f\ufeff\uffa0\ufff0-\ufff8\U0001bca0-\U0001bca3\U0001d173-\U0001d17a\U000e0000-\U000e0fff]"
)
# The dots of minority names, and the two lower cases of Σ.
_SIGNS = ("·•‧∙⋅・⸱", "σς")
# What comes along when a name or a number is copied out of a sentence, after `fold_width`.
SEPARATORS = " \t\r\n,.;:、。\"'“”‘’"
_NOT_OF_NAME = re.compile(rf"[\s·{SEPARATORS}]+")


def fold_width(text: str) -> str:
    """Convert full-width characters and remove invisible ones. Case is kept, as numbers and codes need."""
    return normalize("NFKC", _INVISIBLE.sub("", text))


def fold_text(text: str) -> str:
    """Normalise a text for comparison: half-width, lower case, simplified characters, no invisible marks.

    The various middle dots in names such as 阿依·买买提 all become `·`. Other punctuation, blanks and
    line ends stay. Each character is simplified regardless of its neighbours, so a search word folds
    as it does inside a longer text. The result can be wrong Chinese (乾隆 becomes 干隆), so fold both
    sides of a comparison.
    """
    if text.isascii():
        return text.lower()
    return normalize("NFKC", fold_width(text).lower()).translate(_build_folding_table())


def fold_name(name: str) -> str:
    """Return a folded name without blanks, dots and commas: `阿依.買買提，` is `阿依买买提`."""
    return _NOT_OF_NAME.sub("", fold_text(name))


def match_both_scripts(pattern: str) -> str:
    """Make a regular expression match simplified and traditional characters: `国` becomes `[国國]`.

    Use it to search text that has not been folded. The pattern must not contain `[...]` itself.
    """
    return pattern.translate(_build_regex_classes())


@cache
def _build_folding_table() -> dict[int, int]:
    """Return the table for `str.translate` that turns each character into the first of its group."""
    return {ord(each): ord(group[0]) for group in _iter_groups() for each in group[1:]}


@cache
def _build_regex_classes() -> dict[int, str]:
    return {ord(each): f"[{group}]" for group in _iter_groups() for each in group}


def _iter_groups() -> Iterator[str]:
    """Yield each group of equivalent characters, such as `国國`, with the standard form first.

    The Chinese ones come from a file, since OpenCC takes 7 MB to load.
    """
    yield from _SIGNS
    for line in Path(__file__).with_name("simplified.txt").read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            yield from line.split()
