"""Detects a restore from a backup, by the restore message or by a higher epoch in any other message."""

import json
import logging
from collections.abc import Callable

from qiaotou_department.errors import MalformedMessage
from qiaotou_department.messages import Incoming, Restored

log = logging.getLogger(__name__)

FIRST_EPOCH = 1

RestoredHandler = Callable[[Restored], None]


class Epochs:
    """Tracks the highest epoch received since the program started. Each restore begins a new epoch."""

    def __init__(self) -> None:
        self._highest: int | None = None

    def check(self, message: Incoming | None, body: bytes) -> Restored | None:
        """Return a `Restored` notice if this message is the first of a new epoch, otherwise None.

        Raises: MalformedMessage.
        """
        epoch, before = epoch_of(body), self._highest
        self._highest = max(epoch, before or FIRST_EPOCH)
        if before is not None and epoch <= before:
            return None
        if isinstance(message, Restored):
            found = message
        elif before is not None:
            found = Restored(epoch=epoch)
        else:
            return None
        log.warning("the system was restored to its backup of %s", found.known_until or "an unknown time")
        return found


def epoch_of(body: bytes) -> int:
    """Return a message's epoch; a message without one is in the first epoch. Raises: MalformedMessage."""
    try:
        return int(json.loads(body).get("epoch", FIRST_EPOCH))
    except (ValueError, TypeError, AttributeError, RecursionError) as error:
        raise MalformedMessage(f"{type(error).__name__}: {error}") from error
