"""A message received from the broker. Pure."""

from collections.abc import Mapping
from hashlib import sha256
from typing import Any, NamedTuple


class Inbound(NamedTuple):
    """A message delivered by the broker. If `user_id` is set, the broker has verified that sender."""

    body: bytes
    queue: str
    routing_key: str
    headers: Mapping[str, Any]
    delivery_tag: int = 0
    redelivered: bool = False
    message_id: str | None = None
    correlation_id: str | None = None
    reply_to: str | None = None
    user_id: str | None = None

    @property
    def fallback_key(self) -> str:
        """A key for a message that has no readable id."""
        return f"sha256:{sha256(self.body).hexdigest()}"
