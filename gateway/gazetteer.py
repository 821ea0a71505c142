"""Finds known names in a text, however their numbers are written. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from chassis.numerals import NUMERAL, in_digits
from chassis.tables.cells import half_width

BUILDING = "号楼"
_GAP = re.compile(r"[^\w#]+")
_IDLE_GAP = re.compile(r"(?<!\d) | (?!\d)")
# 三栋楼 are three buildings, but 三栋楼下 is below building 3.
_NUMBER = re.compile(
    f"的?第?({NUMERAL}{{1,6}}(?![栋幢](?:居民)?楼(?![上下前后内外道顶梯门]))|(?<![0-9])[0-9]{{1,6}})"
    "(?=[号栋幢#区期]|网格)"
)
_BUILDING = re.compile("(?<=[0-9a-z])(?:号楼|号?[栋幢座]|#楼?)")


class Gazetteer:
    """Names, each with the code to which it leads. A name that leads to several codes decides nothing."""

    def __init__(self, names: Iterable[tuple[str, str]]) -> None:
        self._codes: dict[str, set[str]] = defaultdict(set)
        lengths: dict[str, set[int]] = defaultdict(set)
        for name, code in names:
            if key := plain(name):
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
        text, end = plain(text), 0
        for start, first in enumerate(text):
            if start < end or _splits_number(text, start):
                continue
            for length in self._lengths.get(first, ()):
                name = text[start : start + length]
                if name in self._codes and not _splits_number(text, start + length):
                    end = start + length
                    yield name, self._codes[name]
                    break


def plain(text: str) -> str:
    """Return what all spellings have in common: `桥头一区 二栋` is `桥头1区2号楼`."""
    text = _IDLE_GAP.sub("", _GAP.sub(" ", half_width(text).casefold()))
    text = _NUMBER.sub(lambda found: f" {in_digits(found[1])}", text)
    return _BUILDING.sub(BUILDING, _IDLE_GAP.sub("", text.replace("  ", " ")))


def _splits_number(text: str, at: int) -> bool:
    """Building 1 is neither building 12 nor building 21."""
    return 0 < at < len(text) and text[at - 1 : at + 1].isdigit()
