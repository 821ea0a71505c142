"""Breaking changes."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple


class Break(NamedTuple):
    """A breaking change since a released version. `instead` is advice on how to avoid the change."""

    where: str
    what: str
    instead: str

    def __str__(self) -> str:
        return f"{self.where}: {self.what}. {self.instead}."


def find_removed_names(
    kind: str, released: Iterable[str], today: Iterable[str], instead: str, *, where: str = ""
) -> Iterator[Break]:
    """Yield a breaking change for each released name that no longer exists."""
    there = set(today)
    for name in released:
        if name not in there:
            yield Break(f"{where} {name}".strip(), f"the {kind} is gone", instead)
