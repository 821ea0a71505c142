"""Limits how often a department has all its open orders sent again.

A program that fails at its start would otherwise fill its queue with copies of the same orders.
"""

from collections import defaultdict, deque
from uuid import UUID

from chassis.refusal import Refusal

MOST, WITHIN_S = 10, 600.0


class TooManyReconciles(Refusal):
    """The orders of the last ten minutes' reconciles are in the queue already."""

    code = "too_many_requests"


class Reconciles:
    """The last reconciles of each department, in this process."""

    def __init__(self) -> None:
        self._last: dict[str, deque[tuple[UUID, float]]] = defaultdict(lambda: deque(maxlen=MOST))

    def check(self, department: str, message_id: UUID, *, now: float) -> None:
        """Count a reconcile, a repeated message once; `now` in monotonic seconds.

        Raises: TooManyReconciles.
        """
        last = self._last[department]
        if any(message_id == known for known, _ in last):
            return
        if len(last) == MOST and now - last[0][1] < WITHIN_S:
            raise TooManyReconciles
        last.append((message_id, now))
