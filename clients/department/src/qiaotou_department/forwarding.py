"""`qiaotou-department forward`: forwards the queue's messages to an HTTP endpoint."""

import logging
import threading
from collections.abc import Callable
from contextlib import closing

from qiaotou_department.errors import LinkLost
from qiaotou_department.link import Link
from qiaotou_department.settings import Settings
from qiaotou_department.webhook import NotDelivered, Webhook

log = logging.getLogger(__name__)

POLL_S = 0.5
SHORTEST_PAUSE_S, LONGEST_PAUSE_S = 1.0, 300.0


class Forwarder:
    """Delivers one message after the other, in the queue's order, and acknowledges what was received.

    While the receiver fails, the message is back in the queue and nobody consumes it, which operators see.
    """

    def __init__(
        self, settings: Settings, webhook: Webhook, *, connect: Callable[[Settings], Link] = Link
    ) -> None:
        self._settings = settings
        self._webhook = webhook
        self._connect = connect
        self._stopping = threading.Event()
        self._received = b""

    def stop(self) -> None:
        """End `run` after the current attempt."""
        self._stopping.set()

    def run(self) -> None:
        """Forward until `stop`; reconnects by itself. Raises: NotAllowed."""
        while not self._stopping.is_set():
            try:
                with closing(self._connect(self._settings)) as link:
                    failed = self._forward(link)
            except LinkLost as error:
                log.warning("link lost: %s", error)
                self._stopping.wait(SHORTEST_PAUSE_S)
            else:
                self._send_again(failed)

    def _forward(self, link: Link) -> bytes:
        """Forward messages; return the first one that is not received."""
        link.consume()
        while not self._stopping.is_set():
            delivery = link.next(POLL_S)
            if delivery is None:
                continue
            # The broker delivers a message again that was received, but not acknowledged.
            if delivery.body != self._received and not self._send(delivery.body):
                return delivery.body
            link.resume()
            link.ack(delivery)
        return b""

    def _send_again(self, body: bytes) -> None:
        """Send a message until it is received; taking it from the queue again would use up deliveries."""
        pause_s = SHORTEST_PAUSE_S
        while body and not self._stopping.wait(pause_s) and not self._send(body):
            pause_s = min(pause_s * 2, LONGEST_PAUSE_S)

    def _send(self, body: bytes) -> bool:
        try:
            self._webhook.send(body)
        except NotDelivered as error:
            log.warning("not delivered: %s", error)
            return False
        self._received = body
        return True
