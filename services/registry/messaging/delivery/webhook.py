"""Sends messages to the district's webhook as CloudEvents, signed according to Standard Webhooks."""

import base64
import hmac
from datetime import UTC, datetime
from http import HTTPStatus
from uuid import UUID

import msgspec

from services.registry.messaging.delivery import https
from services.registry.messaging.delivery.message import Outcome, State, WebhookMessage
from services.registry.messaging.delivery.settings import WebhookSettings

TYPE = "notify.message.forwarded.v1"
# The receiver has done nothing, and wants the message later.
_AGAIN = (HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.SERVICE_UNAVAILABLE)


class Webhook:
    """A client that posts each message to the district's webhook URL."""

    def __init__(self, settings: WebhookSettings) -> None:
        self._settings = settings

    def send(self, delivery_id: UUID, message: WebhookMessage) -> Outcome:
        """Send a message. A redirection is not followed: it could lead anywhere."""
        now = datetime.now(UTC)
        event = {"specversion": "1.0", "id": delivery_id, "source": "notify", "type": TYPE, "time": now}
        body = msgspec.json.encode({**event, "data": msgspec.structs.asdict(message)})
        timestamp = int(now.timestamp())
        digest = hmac.digest(self._settings.key, f"{delivery_id}.{timestamp}.".encode() + body, "sha256")
        headers = {
            "Content-Type": "application/cloudevents+json",
            "webhook-id": str(delivery_id),
            "webhook-timestamp": str(timestamp),
            "webhook-signature": f"v1,{base64.b64encode(digest).decode()}",
        }
        answer = https.request("POST", self._settings.url, body=body, headers=headers)
        return answer if isinstance(answer, Outcome) else _classify_status(answer.status)

    def find_problem(self) -> str:
        """Return why the receiver cannot be reached, or an empty string."""
        answer = https.request("OPTIONS", self._settings.url)
        return answer.reason if isinstance(answer, Outcome) else ""


def _classify_status(status: int) -> Outcome:
    if status < HTTPStatus.MULTIPLE_CHOICES:
        return Outcome(State.ACCEPTED)
    state = State.FAILED if status < HTTPStatus.INTERNAL_SERVER_ERROR else State.UNKNOWN
    return Outcome(State.WAITING if status in _AGAIN else state, reason=f"http_{status}")
