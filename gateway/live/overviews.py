"""The live overview for open cockpits: fetched once after a change and sent to all subscribers."""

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


class OverviewSubscribers(Protocol):
    """The open cockpits that subscribe to the overview."""

    def watcher(self) -> Principal | None:
        """Return any one subscriber's principal, used to fetch the overview; None without subscribers."""

    def show(self, overview: bytes) -> None:
        """Send the overview event to all subscribers."""


class Overviews(threading.Thread):
    """Fetches the district overview from intake whenever `changed` is set and there are subscribers."""

    def __init__(self, rpc: RpcClient, watchers: OverviewSubscribers, changed: threading.Event) -> None:
        super().__init__(name="overviews", daemon=True)
        self._rpc = rpc
        self._watchers = watchers
        self._changed = changed
        self._stopping = threading.Event()

    def stop(self) -> None:
        """Stop the thread, at the latest when the current query returns."""
        self._stopping.set()
        self._changed.set()

    def run(self) -> None:
        """Fetch and send overviews until stopped."""
        again = False
        while not self._stopping.is_set():
            heard = self._changed.wait(0 if again else _UNCHANGED_S)
            self._changed.clear()
            began = time.monotonic()
            pause = _EVERY_S if self._refresh() else _AFTER_A_FAILURE_S
            # Figures leave out what was committed while an older transaction was still open.
            again = heard
            self._stopping.wait(began + pause - time.monotonic())

    def _refresh(self) -> bool:
        """Fetch the overview and send it; return False if intake did not answer."""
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
