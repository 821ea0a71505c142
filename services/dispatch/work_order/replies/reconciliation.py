"""Limits how often a department may have all its open orders resent.

Otherwise a program that crashes at startup would fill its queue with copies of the same orders.
"""

from collections import defaultdict, deque
from uuid import UUID

from chassis.refusal import Refusal

MAX_RECONCILES, WITHIN_S = 10, 600.0


class TooManyReconciles(Refusal):
    """The department has reconciled too often in the last ten minutes."""

    code = "too_many_requests"


class ReconcileLimiter:
    """Rate-limits each department's reconcile requests within this process."""

    def __init__(self) -> None:
        self._last: dict[str, deque[tuple[UUID, float]]] = defaultdict(lambda: deque(maxlen=MAX_RECONCILES))

    def check(self, department: str, message_id: UUID, *, now: float) -> None:
        """Count a reconcile request, ignoring repeats; `now` is in monotonic seconds.

        Raises: TooManyReconciles.
        """
        last = self._last[department]
        if any(message_id == known for known, _ in last):
            return
        if len(last) == MAX_RECONCILES and now - last[0][1] < WITHIN_S:
            raise TooManyReconciles
        last.append((message_id, now))
