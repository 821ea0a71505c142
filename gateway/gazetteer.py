"""Finds known names in a text, however their numbers are written. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from chassis.tables.addresses import make_searchable


class Gazetteer:
    """Names, each with the code to which it leads. A name that leads to several codes decides nothing."""

    def __init__(self, names: Iterable[tuple[str, str]]) -> None:
        self._codes: dict[str, set[str]] = defaultdict(set)
        lengths: dict[str, set[int]] = defaultdict(set)
        for name, code in names:
            if key := make_searchable(name):
                self._codes[key].add(code)
                lengths[key[0]].add(len(key))
        self._lengths = {first: sorted(each, reverse=True) for first, each in lengths.items()}

    def find(self, texts: Sequence[str]) -> str | None:
        """Return the code on which the names in the first text that has any agree, or None."""
        for text in texts:
            if named := [codes for _, codes in self.mentions(text)]:
                codes = set.intersection(*named)
                return codes.pop() if len(codes) == 1 else None
        return None

    def mentions(self, text: str) -> Iterator[tuple[str, set[str]]]:
        """Yield each name in a text with its codes; of names that begin alike, the longest."""
        text, end = make_searchable(text), 0
        for start, first in enumerate(text):
            if start < end or _splits_number(text, start):
                continue
            for length in self._lengths.get(first, ()):
                name = text[start : start + length]
                if name in self._codes and not _splits_number(text, start + length):
                    end = start + length
                    yield name, self._codes[name]
                    break


def _splits_number(text: str, at: int) -> bool:
    """Building 1 is neither building 12 nor building 21."""
    return 0 < at < len(text) and text[at - 1 : at + 1].isdigit()
