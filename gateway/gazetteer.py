"""Finds known names in a text, however their numbers are written. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from msgspec import UnsetType

from chassis.tables.addresses import make_searchable
from chassis.tables.own_numbers import normalise_own_number


class Gazetteer:
    """Finds known names in texts, and returns the codes that the names stand for.

    A name that stands for several codes is not enough to choose one of them.
    """

    def __init__(self, names: Iterable[tuple[str, str]]) -> None:
        self._codes: dict[str, set[str]] = defaultdict(set)
        lengths: dict[str, set[int]] = defaultdict(set)
        for name, code in names:
            if key := make_searchable(name):
                self._codes[key].add(code)
                lengths[key[0]].add(len(key))
        self._lengths = {first: sorted(each, reverse=True) for first, each in lengths.items()}

    def find(self, texts: Sequence[str]) -> str | None:
        """Return the one code that the names in a text have in common, or None if there is not exactly one.

        Only the first text that contains a known name is used.
        """
        for text in texts:
            if named := [codes for _, codes in self.mentions(text)]:
                codes = set.intersection(*named)
                return codes.pop() if len(codes) == 1 else None
        return None

    def mentions(self, text: str) -> Iterator[tuple[str, set[str]]]:
        """Yield each known name in a text with its codes."""
        text = make_searchable(text)
        return ((text[start:end], self._codes[text[start:end]]) for start, end in self.find_spans(text))

    def find_spans(self, text: str) -> Iterator[tuple[int, int]]:
        """Yield the start and end of each known name in a text that is already searchable.

        If several names start at the same position, only the longest is yielded.
        """
        end = 0
        for start, first in enumerate(text):
            if start < end or _splits_number(text, start):
                continue
            for length in self._lengths.get(first, ()):
                name = text[start : start + length]
                if name in self._codes and not _splits_number(text, start + length):
                    end = start + len(name)
                    yield start, end
                    break


class NumberIndex:
    """Finds codes by the district's own numbers. A cell must be the whole number, with its leading zeros."""

    def __init__(self, numbers: Iterable[tuple[str | UnsetType, str]]) -> None:
        self._codes: dict[str, set[str]] = defaultdict(set)
        for number, code in numbers:
            if number:
                self._codes[normalise_own_number(number)].add(code)

    def find(self, cell: str) -> str | None:
        """Return the one code that has this number, or None."""
        codes = self._codes.get(normalise_own_number(cell), ())
        return next(iter(codes)) if len(codes) == 1 else None


def _splits_number(text: str, at: int) -> bool:
    """Return whether a position lies between two digits, so that building 1 does not match 12 or 21."""
    return 0 < at < len(text) and text[at - 1 : at + 1].isdigit()
