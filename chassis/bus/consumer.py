"""A consumer that handles messages in batches: read until the socket is empty, handle, acknowledge once.

It uses plain threads and does not depend on nameko; under nameko they are green threads.
"""

import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from enum import Enum, auto

import structlog

from chassis import metrics
from chassis.bus.connection import BROKER_ERRORS, HEARTBEAT_S, LINK_ERRORS
from chassis.bus.inbound import Inbound
from chassis.bus.link import Link

log = structlog.get_logger()

MAX_BATCH = 200
PREFETCH = 2 * MAX_BATCH
# Under load, waiting this long for more messages saves CPU; an idle consumer does not wait.
LINGER_S = 0.025
# On a busy machine a batch takes long. Waiting as long for the next one makes it larger, up to a limit.
LINGER_PER_HANDLED_S, MAX_LINGER_FACTOR = 1.0, 4.0
# If nothing arrives for this part of the wait, the burst is over: do not keep its last messages waiting.
QUIET_FRACTION = 0.25
# The consumer is under load if this many messages arrive within this time, or within a longer linger.
BUSY_MESSAGES, BUSY_WITHIN_S = 4, 0.1
QUIET_BEFORE_CLOSE_S = 0.3
IDLE_READ_S = 1.0
FIRST_PAUSE_S, MAX_PAUSE_S = 0.2, 5.0


class Acks(Enum):
    """Whether the consumer or its handler acknowledges messages."""

    BATCH = auto()  # the consumer, once per batch, after the handler has returned
    HANDLER = auto()  # the handler, each message separately


class Consumer:
    """Consumes queues on a connection of its own, and reconnects until it is stopped.

    `handle` gets the link and a batch. If `handle` raises, the messages are kept, and the same batch is
    handled again after a pause, as long as the connection lasts.
    """

    def __init__(
        self,
        uri: str,
        queues: Sequence[str],
        handle: Callable[[Link, list[Inbound]], None],
        *,
        service: str,
        acks: Acks = Acks.BATCH,
        linger_s: float = LINGER_S,
        prefetch: int = PREFETCH,
    ) -> None:
        self._uri = uri
        self._queues = queues
        self._handle = handle
        self._service = service
        self._acks = acks
        self._linger_s = linger_s
        self._prefetch = prefetch
        self._stopping = threading.Event()
        self._stopped = threading.Event()
        self.connected = threading.Event()
        self._tags: dict[str, str] = {}
        self._pending: list[Inbound] = []
        self._arrivals: deque[float] = deque(maxlen=BUSY_MESSAGES)
        self._handled_s = 0.0
        self.in_flight = 0

    def run(self) -> None:
        """Consume until `stop` is called."""
        pause = FIRST_PAUSE_S
        try:
            while not self._stopping.is_set():
                try:
                    self._run_connection()
                    pause = FIRST_PAUSE_S
                except BROKER_ERRORS as error:
                    if self.connected.is_set():
                        pause = FIRST_PAUSE_S
                    log.warning("broker.lost", service=self._service, error=type(error).__name__)
                finally:
                    self.connected.clear()
                    metrics.BROKER_CONNECTED.labels(self._service).set(0)
                if not self._stopping.wait(pause):
                    pause = min(pause * 2, MAX_PAUSE_S)
        finally:
            self._stopped.set()

    def stop(self, timeout_s: float = 25.0) -> None:
        """Take no new messages, handle and acknowledge those that have arrived, then close the connection."""
        self._stopping.set()
        self._stopped.wait(timeout_s)

    def _run_connection(self) -> None:
        self._pending.clear()
        self._arrivals.clear()
        self._tags.clear()
        link = Link(self._uri)
        closed = threading.Event()
        try:
            self._subscribe(link)
            self.connected.set()
            metrics.BROKER_CONNECTED.labels(self._service).set(1)
            threading.Thread(target=_send_heartbeats, args=(link, closed), daemon=True).start()
            while not self._stopping.is_set():
                self._process_next_batch(link)
            self._shut_down(link, list(self._tags.values()))
        finally:
            closed.set()
            link.drop()

    def _subscribe(self, link: Link) -> None:
        # The limit applies to each consumer: quorum queues do not support one for the whole channel.
        link.channel.basic_qos(0, max(1, self._prefetch // len(self._queues)), a_global=False)
        for queue in self._queues:
            self._consume(link, queue)

    def _consume(self, link: Link, queue: str) -> None:
        """Subscribe to a queue and store the consumer tag."""
        self._tags[queue] = link.consume(queue, self._on_message)

    def _on_message(self, message: Inbound) -> None:
        self._pending.append(message)
        self._arrivals.append(time.monotonic())

    def _process_next_batch(self, link: Link) -> None:
        """Wait for a message, collect a batch and handle it."""
        if not self._pending and not link.drain(IDLE_READ_S):
            return
        self._collect_batch(link)
        self._handle_pending(link)

    def _collect_batch(self, link: Link) -> None:
        """Read the messages that have arrived and, under load, wait briefly for more to fill the batch."""
        self._read_available(link)
        if not self._is_under_load():
            return
        max_linger_s = self._linger_s * MAX_LINGER_FACTOR
        linger_s = min(max(self._linger_s, self._handled_s * LINGER_PER_HANDLED_S), max_linger_s)
        until = time.monotonic() + linger_s
        quiet_s = linger_s * QUIET_FRACTION
        while len(self._pending) < MAX_BATCH and (left := until - time.monotonic()) > 0:
            if not link.drain(min(left, quiet_s)):
                break

    def _read_available(self, link: Link) -> None:
        """Read the messages that have already arrived, up to one full batch."""
        while len(self._pending) < MAX_BATCH and link.drain(0):
            pass

    def _is_under_load(self) -> bool:
        full = len(self._arrivals) == BUSY_MESSAGES
        return full and time.monotonic() - self._arrivals[0] < max(BUSY_WITHIN_S, self._linger_s)

    def _handle_pending(self, link: Link) -> None:
        """Handle the next batch of received messages, retrying with back-off until the handler succeeds."""
        batch, self._pending = self._pending[:MAX_BATCH], self._pending[MAX_BATCH:]
        if not batch:
            return
        pause = FIRST_PAUSE_S
        while True:
            began = time.monotonic()
            try:
                self._handle(link, batch)
                self._handled_s = time.monotonic() - began
                break
            except BROKER_ERRORS:
                raise
            except Exception as error:  # noqa: BLE001 - no error may lose the messages
                log.warning("batch.kept", service=self._service, error=type(error).__name__, size=len(batch))
                self._pause(link, pause)
                pause = min(pause * 2, MAX_PAUSE_S)
        link.resume()
        if self._acks is Acks.BATCH:
            link.ack(batch[-1].delivery_tag, multiple=True)

    def _pause(self, link: Link, seconds: float) -> None:
        """Pause while still reading from the connection, so that its loss is noticed.

        The broker delivers the messages of a lost connection again.
        """
        if self._stopping.is_set():
            raise ConnectionAbortedError("stopping with messages that cannot be handled now")
        until = time.monotonic() + seconds
        while (left := until - time.monotonic()) > 0:
            link.drain(left)

    def _shut_down(self, link: Link, tags: list[str]) -> None:
        """Cancel the subscriptions, handle the messages still in transit, and close the connection."""
        for tag in tags:
            link.cancel(tag)
        quiet_since = time.monotonic()
        while self._pending or self.in_flight or time.monotonic() - quiet_since < QUIET_BEFORE_CLOSE_S:
            if link.drain(0.05) or not all(map(link.is_cancelled, tags)):
                # A quorum queue confirms the cancellation only after writing its log, which can take longer.
                quiet_since = time.monotonic()
            self._read_available(link)
            if self._pending:
                self._handle_pending(link)
                # Nothing was read while the handler was running, so this time does not count.
                quiet_since = time.monotonic()
        link.close()


def _send_heartbeats(link: Link, closed: threading.Event) -> None:
    """Send heartbeats from a separate thread, so that a long batch does not look like a dead connection."""
    while not closed.wait(HEARTBEAT_S / 2.5):
        try:
            link.send_heartbeat()
        except LINK_ERRORS:
            return
