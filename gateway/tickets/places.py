"""Finds the grid or the community that a ticket's words name. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence

from chassis.tables.cells import compact


class Gazetteer:
    """Names, each with the code to which it leads. A name that leads to several codes decides nothing."""

    def __init__(self, names: Iterable[tuple[str, str]]) -> None:
        self._codes: dict[str, set[str]] = defaultdict(set)
        for name, code in names:
            if plain := _plain(name):
                self._codes[plain].add(code)
        longest_first = sorted(self._codes, key=len, reverse=True)
        # Building 1 is neither building 12 nor building 21.
        self._pattern = re.compile(
            "|".join(
                (r"(?<!\d)" if name[0].isdigit() else "")
                + re.escape(name)
                + (r"(?!\d)" if name[-1].isdigit() else "")
                for name in longest_first
            )
            or "(?!)"
        )

    def find(self, texts: Sequence[str]) -> str | None:
        """Return the code on which the names in the first text that has any agree, or None."""
        for text in texts:
            if named := [self._codes[name] for name in self._pattern.findall(_plain(text))]:
                codes = set.intersection(*named)
                return codes.pop() if len(codes) == 1 else None
        return None


def _plain(text: str) -> str:
    return re.sub(r"(?<=\d)(号楼|栋|幢)", "号楼", compact(text).casefold())
