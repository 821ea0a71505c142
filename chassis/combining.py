"""Combines outbox events into fewer broker messages, because the cost is mostly per message."""

from collections.abc import Sequence
from typing import NamedTuple
from zlib import crc32

from chassis.bus.publisher import Message
from chassis.data.outbox import UnsentRow
from contracts.envelope import BATCH_CONTENT_TYPE, join
from contracts.naming import EVENTS_EXCHANGE, LANES

# After a crash, a consumer handles every event of a message separately.
MAX_EVENTS, MAX_BYTES = 20, 64 * 1024


class OutgoingBatch(NamedTuple):
    """A broker message and the outbox rows that it contains."""

    message: Message
    rows: tuple[UnsentRow, ...]


def combine(rows: Sequence[UnsentRow], *, lanes: Sequence[str] = LANES) -> list[OutgoingBatch]:
    """Group outbox rows into messages, preserving their order within each ordering key.

    The events of a stream are spread over `lanes`. Fewer lanes make fewer and larger messages.
    """
    groups: list[list[UnsentRow]] = []
    last: dict[str, list[UnsentRow]] = {}
    for row in rows:
        lane = _choose_lane(row, lanes)
        if lane not in last or not _fits_in_group(last[lane], row):
            last[lane] = []
            groups.append(last[lane])
        last[lane].append(row)
    return [
        OutgoingBatch(_build_message(group, _choose_lane(group[0], lanes)), tuple(group)) for group in groups
    ]


def _choose_lane(row: UnsentRow, lanes: Sequence[str]) -> str:
    """Return the ordering key of the message for a row: a lane for events, otherwise the row's own key.

    The publisher refuses a row without an ordering key.
    """
    if row.exchange != EVENTS_EXCHANGE or not row.ordering_key:
        return row.ordering_key
    return lanes[crc32(row.ordering_key.encode()) % len(lanes)]


def _fits_in_group(group: list[UnsentRow], row: UnsentRow) -> bool:
    """Return whether a row can join a group: an event of the same stream, within the size limits."""
    return (
        row.exchange == group[0].exchange == EVENTS_EXCHANGE
        and _get_stream(row) == _get_stream(group[0])
        and len(group) < MAX_EVENTS
        and sum(len(each.body) for each in group) + len(row.body) <= MAX_BYTES
    )


def _get_stream(row: UnsentRow) -> str:
    """Return the stream of a row: the first two parts of its type, such as `intake.case`."""
    return ".".join(row.type.split(".")[:2])


def _build_message(rows: list[UnsentRow], lane: str) -> Message:
    """Build the broker message for a group of outbox rows."""
    first = rows[0]
    single = Message(str(first.id), first.exchange, first.routing_key, lane, first.type, bytes(first.body))
    if len(rows) == 1:
        return single
    name = f"{_get_stream(first)}.batch"
    body = join([bytes(each.body) for each in rows])
    return single._replace(routing_key=name, type=name, body=body, content_type=BATCH_CONTENT_TYPE)
