"""Long loops in a service, whose requests share one thread."""

import time
from collections.abc import Iterable, Iterator
from typing import TypeVar

T = TypeVar("T")
_STEP = 200


class Considerate(list[T]):
    """A list that lets other requests go on while a loop goes through it."""

    def __iter__(self) -> Iterator[T]:
        """Yield everything in order."""
        return considerately(super().__iter__())


def considerately(each: Iterable[T]) -> Iterator[T]:
    """Yield everything in order, and let other requests go on meanwhile."""
    for number, one in enumerate(each):
        if number % _STEP == 0:
            time.sleep(0)
        yield one
