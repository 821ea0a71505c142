"""The overview for open cockpits: asked for once after a change, and sent to all who watch."""

import threading
import time
from typing import Protocol

import msgspec
import structlog

from chassis.context import Context
from chassis.principal import Principal
from chassis.rpc_client import NoAnswer, RemoteRefusal, RpcClient, ServiceUnavailable
from contracts.envelope import uuid7
from contracts.intake.queries import GetOverview

log = structlog.get_logger()

# A cockpit shows a change within two seconds. It needs no more than one overview a second.
_EVERY_S = 1.0
# Time alone makes cases late.
_UNCHANGED_S = 60.0
_AFTER_A_FAILURE_S = 2.0


class Watchers(Protocol):
    """The open cockpits."""

    def watcher(self) -> Principal | None:
        """Return one of those who watch."""

    def show(self, overview: bytes) -> None:
        """Send an event to all of them."""


class Overviews(threading.Thread):
    """Asks intake how the district stands, whenever somebody watches and `changed` is set."""

    def __init__(self, rpc: RpcClient, watchers: Watchers, changed: threading.Event) -> None:
        super().__init__(name="overviews", daemon=True)
        self._rpc = rpc
        self._watchers = watchers
        self._changed = changed
        self._stopping = threading.Event()

    def stop(self) -> None:
        """End the thread, at the latest when the present question is answered."""
        self._stopping.set()
        self._changed.set()

    def run(self) -> None:
        """Ask until stopped."""
        again = False
        while not self._stopping.is_set():
            heard = self._changed.wait(0 if again else _UNCHANGED_S)
            self._changed.clear()
            began = time.monotonic()
            pause = _EVERY_S if self._ask() else _AFTER_A_FAILURE_S
            # Figures leave out what was committed while an older transaction was still open.
            again = heard
            self._stopping.wait(began + pause - time.monotonic())

    def _ask(self) -> bool:
        """Show the present overview; return False if there was no answer."""
        # In the name of somebody who watches: intake decides what they may see, and all have the same rights.
        principal = self._watchers.watcher()
        if principal is None:
            return True
        context = Context(principal=principal, correlation_id=str(uuid7()))
        try:
            overview = self._rpc.query(GetOverview(), context=context)
        # While a service and this process are of different releases, an answer may not fit.
        except (NoAnswer, RemoteRefusal, ServiceUnavailable, msgspec.MsgspecError) as error:
            log.warning("live.no_overview", error=type(error).__name__)
            self._changed.set()
            return False
        self._watchers.show(b"event: overview\ndata: " + msgspec.json.encode(overview) + b"\n\n")
        return True
