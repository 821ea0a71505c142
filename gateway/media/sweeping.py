"""Periodically deletes expired and unused data, in a thread of each worker process."""

import threading
from typing import Protocol

import structlog

log = structlog.get_logger()

EVERY_S = 600.0


class Sweepable(Protocol):
    """A store whose expired entries can be deleted."""

    def sweep(self) -> int:
        """Delete the expired entries; return their number."""


class Sweeper:
    """Runs the cleanup at startup and then every ten minutes. Several sweepers can run at once."""

    def __init__(self, *swept: Sweepable, every_s: float = EVERY_S) -> None:
        self._swept = swept
        self._every_s = every_s
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._sweep, name="sweeper", daemon=True)

    def start(self) -> None:
        """Start the thread."""
        self._thread.start()

    def stop(self) -> None:
        """Stop the thread after its current run."""
        self._ended.set()
        self._thread.join()

    def _sweep(self) -> None:
        while True:
            for each in self._swept:
                name = type(each).__name__.lower()
                try:
                    removed = each.sweep()
                except Exception as error:  # noqa: BLE001 - the next run tries again
                    log.warning("gateway.not_swept", swept=name, error=type(error).__name__)
                else:
                    if removed:
                        log.info("gateway.swept", swept=name, removed=removed)
            if self._ended.wait(self._every_s):
                return
