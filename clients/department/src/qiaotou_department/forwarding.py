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
    """Forwards messages to the webhook in queue order, and acknowledges each once it is delivered.

    While the webhook fails, the message is back in the queue and the queue has no consumer, so operators can
    see the outage.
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
                self._retry_until_delivered(failed)

    def _forward(self, link: Link) -> bytes:
        """Forward messages until a delivery fails; return the body of the failed message."""
        link.consume()
        while not self._stopping.is_set():
            delivery = link.next(POLL_S)
            if delivery is None:
                continue
            # The broker delivers a message again that was received, but not acknowledged.
            if delivery.body != self._received and not self._try_to_send(delivery.body):
                return delivery.body
            link.resume()
            link.ack(delivery)
        return b""

    def _retry_until_delivered(self, body: bytes) -> None:
        """Resend a message until the webhook accepts it.

        The message is not taken from the queue again, because each redelivery counts towards the broker's
        limit.
        """
        pause_s = SHORTEST_PAUSE_S
        while body and not self._stopping.wait(pause_s) and not self._try_to_send(body):
            pause_s = min(pause_s * 2, LONGEST_PAUSE_S)

    def _try_to_send(self, body: bytes) -> bool:
        """Send a message to the webhook, and return whether it was delivered."""
        try:
            self._webhook.send(body)
        except NotDelivered as error:
            log.warning("not delivered: %s", error)
            return False
        self._received = body
        return True
