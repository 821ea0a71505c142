"""对账 when a program starts: the system sends every open order again, so older offers need no handling."""

import logging
import time
from uuid import UUID

from qiaotou_department.messages import Answer, Offer

log = logging.getLogger(__name__)

AGAIN_AFTER_S = 60.0


class Reconciling:
    """Tracks a reconcile request, and decides which offers are duplicates.

    Before the answer, all offers are dropped except orders that were being handled when a program crashed:
    only the old message has their delivery count. After the answer, the copies of those orders are dropped.
    """

    def __init__(self) -> None:
        self._due_at: float | None = None
        self._asked: UUID | None = None
        self._kept: set[UUID] = set()
        self._copies = 0

    def request(self) -> None:
        """Have all open orders sent again, now."""
        self._due_at = time.monotonic()

    @property
    def is_due(self) -> bool:
        """Whether a reconcile request should be sent now."""
        return self._due_at is not None and self._due_at <= time.monotonic()

    def ask(self, message_id: UUID) -> None:
        """Record the id of the reconcile request."""
        self._due_at, self._asked = None, message_id
        self._kept.clear()

    def hear(self, answer: Answer) -> None:
        """Record an answer; a refused request is retried later."""
        if answer.in_reply_to != self._asked:
            return
        self._asked, self._copies = None, answer.open_orders or 0
        if not answer.accepted:
            log.warning("reconcile refused: %s, again in %.0f s", answer.code, AGAIN_AFTER_S)
            self._due_at = time.monotonic() + AGAIN_AFTER_S

    def is_repeated(self, offer: Offer, *, attempts: int) -> bool:
        """Return whether an offer can be dropped."""
        if self._asked is not None:
            if attempts:
                self._kept.add(offer.order_id)
            return not attempts
        if self._copies == 0:
            return False
        self._copies -= 1
        return offer.order_id in self._kept
