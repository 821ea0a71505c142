"""Unacknowledged orders that a program holds while it handles another order.

If the program crashes, the broker counts a delivery attempt for each held order. The broker also closes a
channel on which a message stays unacknowledged too long. So only a few orders are held, and only briefly.
"""

import time
from collections import deque

from qiaotou_department.link import Delivery
from qiaotou_department.messages import Change, Offer

Task = Offer | Change  # messages for a handler, acknowledged after it
Waiting = tuple[Delivery, Task]

# An order that was in hand at this many crashes is handled when no other waits.
SUSPECTED_AFTER = 3
LONGEST_S = 600.0  # a third of the broker's consumer_timeout
REMEMBERED = 100


class Held:
    """The unacknowledged orders that wait for their turn.

    An order is held if it arrived while a step waited for an answer, if it is suspected of crashing the
    program, or if its handler has failed.
    """

    def __init__(self, most: int) -> None:
        self._most = most
        self._ahead: deque[Waiting] = deque()
        self._suspected: deque[tuple[float, Waiting]] = deque()
        self._failed: list[tuple[float, Delivery]] = []
        self._done: deque[bytes] = deque(maxlen=REMEMBERED)

    @property
    def is_full(self) -> bool:
        """Whether no further order should be taken from the queue."""
        return len(self._ahead) + len(self._suspected) + len(self._failed) >= self._most

    def read_ahead(self, waiting: Waiting) -> None:
        """Keep an order that arrived before an answer."""
        self._ahead.append(waiting)

    def suspect(self, waiting: Waiting) -> bool:
        """Defer an often redelivered order until the others are done; return whether it was deferred."""
        if waiting[0].attempts < SUSPECTED_AFTER:
            return False
        self._suspected.append((time.monotonic(), waiting))
        return True

    def fail(self, delivery: Delivery, *, pause_s: float) -> None:
        """Hold an order whose handler has failed; after `pause_s` it is due to be requeued."""
        self._failed.append((time.monotonic() + pause_s, delivery))

    def next(self, *, idle: bool) -> Waiting | None:
        """Return the next order to handle, if any; `idle` means that the queue is empty."""
        if self._ahead:
            return self._ahead.popleft()
        if self._suspected and (idle or time.monotonic() - self._suspected[0][0] > LONGEST_S):
            return self._suspected.popleft()[1]
        return None

    def due(self) -> list[Delivery]:
        """Remove and return the failed orders whose retry pause is over."""
        now = time.monotonic()
        due = [delivery for at, delivery in self._failed if at <= now]
        self._failed = [(at, delivery) for at, delivery in self._failed if at > now]
        return due

    def finish(self, delivery: Delivery) -> None:
        """Remember a finished order, in case the acknowledgement is lost and the order is redelivered."""
        self._done.append(delivery.body)

    def is_done(self, delivery: Delivery) -> bool:
        """Return whether a delivery repeats an order that is already finished."""
        return delivery.body in self._done

    def clear(self) -> None:
        """Forget the held orders; the broker redelivers them on the next connection."""
        self._ahead.clear()
        self._suspected.clear()
        self._failed.clear()
