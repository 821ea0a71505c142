"""Runs functions at intervals, in only one of a cell's gateways at a time."""

import threading
import time
from collections.abc import Callable

import structlog

from chassis.data.changes import read_version
from chassis.data.engine import Database
from chassis.data.leases import Leases
from chassis.shutdown import wait_for

log = structlog.get_logger()

_LEASE = "background"
_STOP_WITHIN_S, _MAX_REST_S = 2.0, 60.0
# Lets one timer at a time read the version. They tick together, and would otherwise each open a connection.
_version_lock = threading.Lock()


class Resting:
    """Wraps a timer's work, and skips it for up to a minute while the database is unchanged.

    All databases of a cell are on one server, so the gateway's own connection notices any service's writes.
    """

    def __init__(self, database: Database, work: Callable[[], None]) -> None:
        self._database = database
        self._work = work
        self._version = ""
        self._done_at = 0.0

    def __call__(self) -> None:
        """Do the work if the database has changed since its last successful run, or a minute has passed."""
        with _version_lock, self._database.reading() as connection:
            version = read_version(connection)
        if version != self._version or time.monotonic() - self._done_at > _MAX_REST_S:
            self._work()
            self._version, self._done_at = version, time.monotonic()


class Timers:
    """Runs each function in a thread of its own, while this process holds the lease.

    The lease is checked before a run, not during it, so a function must be safe if two runs overlap.
    """

    def __init__(self, leases: Leases) -> None:
        self._leases = leases
        self._threads: dict[threading.Thread, threading.Event] = {}
        self._is_stopped = False

    def start(self, name: str, work: Callable[[], None], *, every_s: float) -> threading.Event:
        """Start calling `work` at intervals. Return an event that starts the next call at once."""
        due = threading.Event()
        thread = threading.Thread(
            target=self._repeat, args=(name, work, every_s, due), name=name, daemon=True
        )
        self._threads[thread] = due
        thread.start()
        return due

    def stop(self) -> None:
        """Stop the threads, wait briefly for running calls, and give up the lease."""
        self._is_stopped = True
        for due in self._threads.values():
            due.set()
        wait_for(list(self._threads), within_s=_STOP_WITHIN_S)
        self._leases.release()

    def _repeat(self, name: str, work: Callable[[], None], every_s: float, due: threading.Event) -> None:
        while not self._is_stopped:
            due.wait(every_s)
            due.clear()
            try:
                if not self._is_stopped and self._leases.acquire([_LEASE]):
                    work()
            except Exception as error:  # noqa: BLE001 - the next run tries again
                log.warning(f"{name}.postponed", error=type(error).__name__)  # noqa: G004 - an event name
