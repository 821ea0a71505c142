"""Poison messages, and an event type that makes a service raise or exit."""

import os
import pickle
from collections.abc import Callable
from enum import StrEnum
from typing import Any, ClassVar, NamedTuple
from uuid import uuid4

import msgspec

from contracts import envelope
from contracts.envelope import ORDERING_KEY_HEADER, CloudEvent

SOURCE = "fault"
_LARGE_BYTES = 5_000_000
_DEEP = b'", "data": ' + b"[" * 3000 + b"]" * 3000 + b"}"


class Reaction(StrEnum):
    """What a service does with a `FaultEvent`."""

    GO_ON = "go on"
    RAISE = "raise"
    DIE = "die"


class FaultEvent(msgspec.Struct, frozen=True, kw_only=True):
    """The event type that `tools.fault.faulty_service` adds to a service."""

    type: ClassVar[str] = "fault.service.struck.v1"
    way: Reaction


class RawMessage(NamedTuple):
    """A message as it is published: its body and headers."""

    body: bytes
    headers: dict[str, Any]


def make_event(way: Reaction) -> CloudEvent:
    """Return the first event of a new aggregate."""
    aggregate = str(uuid4())
    return CloudEvent(
        id=envelope.uuid7(),
        source=SOURCE,
        type=FaultEvent.type,
        subject=aggregate,
        time=envelope.utc_now(),
        sequence=1,
        orderingkey=aggregate,
        correlationid="a fault",
        data=msgspec.Raw(msgspec.json.encode(FaultEvent(way=way))),
    )


def to_message(event_: CloudEvent) -> RawMessage:
    """Return an event as the relay publishes it."""
    return RawMessage(envelope.encode(event_), {ORDERING_KEY_HEADER: event_.orderingkey})


def _make_message_without_key() -> RawMessage:
    fields = msgspec.json.decode(envelope.encode(make_event(Reaction.GO_ON)))
    del fields["orderingkey"]
    return RawMessage(msgspec.json.encode(fields), {})


def _make_message_with_key(body: bytes) -> RawMessage:
    return RawMessage(body, {ORDERING_KEY_HEADER: str(uuid4())})


# Each function returns a new message.
KINDS: dict[str, Callable[[], RawMessage]] = {
    "bad JSON": lambda: _make_message_with_key(b'{"id": ' + os.urandom(8).hex().encode()),
    "a pickle": lambda: _make_message_with_key(pickle.dumps({"id": os.urandom(8)})),
    "no ordering key": _make_message_without_key,
    "5 MB": lambda: _make_message_with_key(os.urandom(8).hex().encode() + b"x" * _LARGE_BYTES),
    "nested too deep": lambda: _make_message_with_key(b'{"id": "' + os.urandom(8).hex().encode() + _DEEP),
    "a handler that raises": lambda: to_message(make_event(Reaction.RAISE)),
    "kills the process": lambda: to_message(make_event(Reaction.DIE)),
}
KILLING = frozenset({"kills the process"})
