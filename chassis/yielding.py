"""Cooperative iteration: long loops yield to the other green threads of a service."""

import time
from collections.abc import Iterable, Iterator
from typing import TypeVar

T = TypeVar("T")
# A request takes dozens of turns, and waits for one step before each.
_STEP = 25


class YieldingList(list[T]):
    """A list that periodically yields to other green threads while it is iterated."""

    def __iter__(self) -> Iterator[T]:
        """Iterate in order, letting other green threads run every 25 items."""
        return iter_yielding(super().__iter__())


def iter_yielding(items: Iterable[T]) -> Iterator[T]:
    """Iterate in order, letting other green threads run every 25 items."""
    for number, item in enumerate(items):
        if number % _STEP == 0:
            time.sleep(0)
        yield item
