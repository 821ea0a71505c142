"""Queries that trace one case's messages: those each service has sent, and how the others handled them.

Every service answers these queries from its outbox and inbox, which keep a message for a day after all
consumers have handled it.
"""

from datetime import datetime
from enum import StrEnum
from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.rpc import Query


class SentMessage(msgspec.Struct, frozen=True, kw_only=True):
    """A message in a service's outbox. `sent_at` is null until the broker has confirmed it.

    `sequence` numbers the service's messages about `subject`.
    """

    id: UUID
    type: str
    destination: str
    subject: str
    sequence: int
    created_at: datetime
    sent_at: datetime | None


class SentMessages(msgspec.Struct, frozen=True, kw_only=True):
    """The messages of a service about a case, the oldest first."""

    items: tuple[SentMessage, ...]


class ListSent(Query[SentMessages]):
    """List the messages that a service has sent about a case."""

    service: ClassVar[str] = ""
    method: ClassVar[str] = "sent_messages"
    case_id: UUID


class Reception(StrEnum):
    """The processing state of a received message."""

    APPLIED = "applied"
    WAITING = "waiting"  # For an earlier one.
    PARKED = "parked"
    SKIPPED = "skipped"  # Somebody has given it up.


class ReceivedMessage(msgspec.Struct, frozen=True, kw_only=True):
    """A received message, its processing state and the time when it reached that state.

    `tries` counts the first attempt and each replay; `reason` is why the message was parked.
    """

    id: UUID
    state: Reception
    at: datetime
    tries: int
    reason: str | None


class ReceivedMessages(msgspec.Struct, frozen=True, kw_only=True):
    """The messages that a service has received, in no particular order."""

    items: tuple[ReceivedMessage, ...]


class ListReceived(Query[ReceivedMessages]):
    """List the messages that a service has received from `source` about these subjects."""

    service: ClassVar[str] = ""
    method: ClassVar[str] = "received_messages"
    source: str
    subjects: tuple[str, ...]
