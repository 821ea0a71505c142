"""Decides when to look for something new to group, which reads all cases of two years."""

import math
import time
from collections.abc import Callable

from chassis.data.engine import Database
from services.intake.recurring import repository

_CASES_PER_MINUTE = 10_000


class GroupingCheck:
    """Decides when to regroup cases. The more there are, the less often it checks, to bound the cost."""

    def __init__(self, *, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._next_at = -math.inf

    def is_due(self, database: Database) -> bool:
        """Return whether it is time to look, and there is something new to group."""
        if self._clock() < self._next_at:
            return False
        with database.reading() as connection:
            cases = repository.load_stored_marker(connection).cases
        self._next_at = self._clock() + 60 * (cases // _CASES_PER_MINUTE)
        return repository.is_outdated(database)
