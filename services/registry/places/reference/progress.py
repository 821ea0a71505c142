"""The interface by which the loading of a file reports its progress. Pure."""

from collections.abc import Iterator, Sequence
from typing import Protocol

from chassis.yielding import iter_yielding
from contracts.registry.views.imports import ImportState


class Progress(Protocol):
    """Reports the progress of a loop over the rows of a file."""

    def __call__[T](self, state: ImportState, items: Sequence[T], /) -> Iterator[T]:
        """Yield the items, and let the service's other work go on meanwhile."""


def iter_without_progress[T](_state: ImportState, items: Sequence[T], /) -> Iterator[T]:
    """Yield the items without reporting progress."""
    return iter_yielding(items)
