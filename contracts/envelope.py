"""The envelope of every event on the bus: CloudEvents 1.0 in structured JSON.

Besides the extension attribute `sequence` of CloudEvents it has `orderingkey`, `correlationid`,
`causationid` and `epoch`.
"""

import time
from collections.abc import Sequence
from datetime import UTC, datetime
from os import urandom
from typing import ClassVar, Protocol
from uuid import UUID

import msgspec

from contracts.nesting import check_depth

CONTENT_TYPE = "application/cloudevents+json"
BATCH_CONTENT_TYPE = "application/cloudevents-batch+json"
ORDERING_KEY_HEADER = "ordering-key"
# The limit of a column, an index and an AMQP short string: a longer name could not even be parked.
MAX_NAME_LENGTH = 255
_LAST_SEQUENCE = 2**63 - 1
# The type Integer of CloudEvents has 32 bits.
FIRST_EPOCH, LAST_EPOCH = 1, 2**31 - 1
# What decoding of untrusted JSON can raise.
UNREADABLE = (msgspec.MsgspecError, UnicodeDecodeError)


class Payload(Protocol):
    """A message body: a frozen struct with its message type, for example `intake.case.closed.v1`."""

    type: ClassVar[str]


class CloudEvent(msgspec.Struct, frozen=True, kw_only=True):
    """An event on the bus; `data` stays raw JSON until its type is known.

    `sequence` numbers the events of `source` for the aggregate `subject`, from 1 and without gaps.
    `orderingkey` selects the partition. `epoch` is absent until the cell is restored from a backup. After
    that, another event can have the same sequence; the event with the higher epoch is valid.
    """

    specversion: str = "1.0"
    id: UUID
    source: str
    type: str
    subject: str
    time: datetime
    datacontenttype: str = "application/json"
    sequence: int
    epoch: int | msgspec.UnsetType = msgspec.UNSET
    orderingkey: str
    correlationid: str
    causationid: str | None = None
    data: msgspec.Raw


class MalformedEvent(ValueError):  # noqa: N818 - the name describes the message
    """The body is not a valid event.

    If an attribute has the right type but a wrong value, `attribute` is its name.
    """

    def __init__(self, message: str = "", *, attribute: str | None = None) -> None:
        super().__init__(message)
        self.attribute = attribute


_decoder = msgspec.json.Decoder(CloudEvent)
_encoder = msgspec.json.Encoder()
_batch_decoder = msgspec.json.Decoder(list[msgspec.Raw])


def get_epoch(event: CloudEvent) -> int:
    """Return the epoch of an event."""
    return FIRST_EPOCH if event.epoch is msgspec.UNSET else event.epoch


def to_epoch_attribute(epoch: int) -> int | msgspec.UnsetType:
    """Return the envelope's attribute for an epoch; the first epoch has none."""
    return msgspec.UNSET if epoch == FIRST_EPOCH else epoch


def uuid7() -> UUID:
    """Return a time-ordered UUID (RFC 9562 version 7); for ids, not for cursors.

    Unlike `uuid.uuid7` it has no counter, so one id says nothing about the next.
    """
    milliseconds = time.time_ns() // 1_000_000
    random = int.from_bytes(urandom(10), "big")
    value = (milliseconds & (2**48 - 1)) << 80
    value |= 0x7 << 76 | (random >> 68) << 64 | 0b10 << 62 | random & (2**62 - 1)
    return UUID(int=value)


def utc_now() -> datetime:
    """Return the machine's time in UTC, for ids and envelopes, not for business rules."""
    return datetime.now(UTC)


def raw(payload: Payload) -> msgspec.Raw:
    """Return a message body as the raw JSON that an envelope carries."""
    return msgspec.Raw(_encoder.encode(payload))


def encode(event: CloudEvent) -> bytes:
    """Return the envelope as structured JSON."""
    return _encoder.encode(event)


def decode(body: bytes) -> CloudEvent:
    """Decode an envelope. Raises: MalformedEvent."""
    try:
        event = _decoder.decode(check_depth(body))
    except (*UNREADABLE, TypeError) as error:
        raise MalformedEvent(str(error)) from error
    if event.specversion != "1.0":
        raise MalformedEvent("specversion must be 1.0", attribute="specversion")
    if not 1 <= event.sequence <= _LAST_SEQUENCE:
        raise MalformedEvent("sequence must be a positive number of 64 bits", attribute="sequence")
    if not FIRST_EPOCH <= get_epoch(event) <= LAST_EPOCH:
        raise MalformedEvent("epoch must be a positive number of 32 bits", attribute="epoch")
    for name in ("source", "type", "subject", "orderingkey"):
        text = getattr(event, name)
        if not 0 < len(text) <= MAX_NAME_LENGTH or "\0" in text:
            raise MalformedEvent(f"{name} has 1 to {MAX_NAME_LENGTH} characters, none null", attribute=name)
    if "\0" in event.correlationid:
        raise MalformedEvent("correlationid has a null character", attribute="correlationid")
    return event


def join(events: Sequence[bytes]) -> bytes:
    """Return one message body for several encoded events, as a CloudEvents batch."""
    return b"[" + b",".join(events) + b"]"


def split(body: bytes) -> list[bytes]:
    """Return the encoded events of a message.

    A body that is not a batch is returned whole, even if invalid.
    """
    if not body.startswith(b"[{"):
        return [body]
    try:
        events = [bytes(each) for each in _batch_decoder.decode(check_depth(body))]
    except UNREADABLE:
        return [body]
    return events if all(each.startswith(b"{") for each in events) else [body]


def decode_data[T](raw: msgspec.Raw | bytes, payload_type: type[T]) -> T:
    """Decode a message body as `payload_type`. Raises: MalformedEvent."""
    try:
        return msgspec.json.decode(check_depth(raw), type=payload_type)
    except UNREADABLE as error:
        raise MalformedEvent(str(error)) from error
