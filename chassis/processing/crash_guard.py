"""Redelivered messages: a message that crashes the process is detected and parked."""

from collections.abc import Callable
from contextlib import suppress

from chassis.data.engine import Database
from chassis.processing import parking


class CrashGuard:
    """Records each attempt at a redelivered message in the database, where it survives a crash."""

    def __init__(self) -> None:
        self._survived: set[str] = set()

    def take(
        self,
        database: Database,
        key: str,
        *,
        work: Callable[[], None],
        park: Callable[[], None],
        was_done: Callable[[], bool] = lambda: False,
    ) -> None:
        """Handle a redelivered message, or park it if a process has crashed on it before.

        Use this method for redelivered messages only. Recording first deliveries too would park a harmless
        message when the process is killed twice. `was_done` returns whether the message was committed before
        the crash, and so did not cause the crash. Raises: any exception from `work`.
        """
        attempts = parking.record_attempt(database, key, survived=key in self._survived)
        if attempts > 1 and not was_done():
            park()
        else:
            self._survived.add(key)
            try:
                work()
            except Exception:
                # The process has survived, so the message does not crash it.
                with suppress(Exception):
                    parking.clear_attempts(database, key)
                raise
        parking.clear_attempts(database, key)
        # Only now: if the database fails before this point, the message must not come under suspicion.
        self._survived.discard(key)
