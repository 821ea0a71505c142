"""What a comparison finds."""

from collections.abc import Container, Iterable, Iterator
from typing import NamedTuple


class Break(NamedTuple):
    """A promise of a released version that is not kept today; `instead` says what to do."""

    where: str
    what: str
    instead: str

    def __str__(self) -> str:
        return f"{self.where}: {self.what}. {self.instead}."


def gone(
    kind: str, released: Iterable[str], today: Iterable[str], instead: str, *, where: str = ""
) -> Iterator[Break]:
    """Yield a break for each name of a kind that was released and is not there any more."""
    there = set(today)
    for name in released:
        if name not in there:
            yield Break(f"{where} {name}".strip(), f"the {kind} is gone", instead)


def report(version: str, breaks: Iterable[Break], *, corrected: Container[str] = ()) -> str:
    """Return a line for each break, for whoever has changed something; nothing where there is none.

    `corrected` names those by which a wrong result was put right.
    """
    lines = "".join(f"\n- {each}" for each in breaks if f"{each.where}: {each.what}" not in corrected)
    return f"Programs written against {version} break:{lines}" if lines else ""
