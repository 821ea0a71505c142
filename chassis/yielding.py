"""Cooperative iteration: long loops yield to the other green threads of a service."""

import time
from collections.abc import Iterable, Iterator

# A request takes dozens of turns, and waits for one slice before each.
_SLICE_S = 0.001


class YieldingList[T](list[T]):
    """A list that periodically yields to other green threads while it is iterated."""

    def __iter__(self) -> Iterator[T]:
        """Iterate in order, letting other green threads run every millisecond."""
        return iter_yielding(super().__iter__())


def iter_yielding[T](items: Iterable[T]) -> Iterator[T]:
    """Iterate in order, letting other green threads run every millisecond."""
    until = 0.0
    for item in items:
        if time.monotonic() >= until:
            time.sleep(0)
            until = time.monotonic() + _SLICE_S
        yield item
