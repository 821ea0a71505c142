"""对账 when a program starts: the system resends every open order, so older offers can be dropped."""

import logging
import time
from uuid import UUID

from qiaotou_department.messages import Answer, Offer

log = logging.getLogger(__name__)

AGAIN_AFTER_S = 60.0
ANSWER_WITHIN_S = 60.0


class Reconciling:
    """Tracks a reconcile request, and decides which offers are duplicates.

    Until the request is answered, offers are dropped, because the system will resend them. The exception is
    an order that was being handled when a program crashed: only the old message has its delivery count. For
    such an order the old message is kept, and the resent copy is dropped.

    The answer may go to another program of the department. So offers are dropped for a limited time, and
    those dropped without an answer are requested once more.
    """

    def __init__(self) -> None:
        self._due_at: float | None = None
        self._asked: UUID | None = None
        self._kept: set[UUID] = set()
        self._copies = 0
        self._drops_until = 0.0

    def request(self) -> None:
        """Make a reconcile request due immediately."""
        self._due_at = time.monotonic()

    @property
    def is_due(self) -> bool:
        """Whether a reconcile request should be sent now."""
        return self._due_at is not None and self._due_at <= time.monotonic()

    def ask(self, message_id: UUID) -> None:
        """Record the message id of the reconcile request that has just been sent."""
        was_unanswered = self._asked is not None
        self._drops_until = time.monotonic() + (0.0 if was_unanswered else ANSWER_WITHIN_S)
        self._due_at, self._asked = None, message_id
        self._kept.clear()

    def hear(self, answer: Answer) -> None:
        """Record the answer to the reconcile request, ignoring other answers; retry later after a refusal."""
        if answer.in_reply_to != self._asked:
            return
        self._due_at, self._asked, self._copies = None, None, answer.open_orders or 0
        if not answer.accepted:
            log.warning("reconcile refused: %s, again in %.0f s", answer.code, AGAIN_AFTER_S)
            self._due_at = time.monotonic() + AGAIN_AFTER_S

    def is_repeated(self, offer: Offer, *, attempts: int) -> bool:
        """Return whether an offer can be dropped."""
        if self._asked is not None:
            if attempts:
                self._kept.add(offer.order_id)
            elif time.monotonic() < self._drops_until:
                self._due_at = self._drops_until
                return True
            return False
        if self._copies == 0:
            return False
        self._copies -= 1
        return offer.order_id in self._kept
