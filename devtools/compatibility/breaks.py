"""Breaking changes, and the report that lists them."""

from collections.abc import Container, Iterable, Iterator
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


def format_report(version: str, breaks: Iterable[Break], *, corrected: Container[str] = ()) -> str:
    """Return one line for each breaking change; empty if there are none.

    `corrected` lists the changes that are accepted as bug fixes.
    """
    lines = "".join(f"\n- {each}" for each in breaks if f"{each.where}: {each.what}" not in corrected)
    return f"Programs written against {version} break:{lines}" if lines else ""
