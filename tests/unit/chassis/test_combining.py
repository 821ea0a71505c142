"""Events that can share a message, in which order, and what readers find in it."""

from collections.abc import Sequence
from datetime import UTC, datetime
from uuid import UUID

import pytest

from chassis.combining import MAX_BYTES, MAX_EVENTS, combine
from chassis.data.outbox import UnsentRow
from contracts.envelope import BATCH_CONTENT_TYPE, CONTENT_TYPE, join, split
from contracts.naming import DEPARTMENTS_EXCHANGE, EVENTS_EXCHANGE, LANES
from contracts.streams import STREAMS
from contracts.topology import LIVE_STREAMS


def row(
    position: int,
    key: str,
    *,
    type_: str = "intake.case.closed.v1",
    size: int = 0,
    exchange: str = EVENTS_EXCHANGE,
) -> UnsentRow:
    body = b'{"n":%d,"x":"%s"}' % (position, b"x" * size)
    routing_key = type_ if exchange == EVENTS_EXCHANGE else "CGJ"
    now = datetime.now(UTC)
    return UnsentRow(position, UUID(int=position), exchange, routing_key, "events", key, type_, body, now)


def sizes(rows: Sequence[UnsentRow]) -> list[int]:
    return [len(parcel.rows) for parcel in combine(rows)]


def test_events_keep_their_order_for_each_ordering_key() -> None:
    types = ["intake.case.closed.v1", "intake.case.closed.v1", "intake.export.made.v1"]
    rows = [row(n, f"case {n % 7}", type_=types[n % 3]) for n in range(200)]
    parcels = combine(rows)
    sent = [each for parcel in parcels for each in parcel.rows]
    assert sorted(sent) == rows
    assert len(parcels) < len(rows)
    for key in {each.ordering_key for each in rows}:
        assert [each for each in sent if each.ordering_key == key] == [
            each for each in rows if each.ordering_key == key
        ]
    assert {parcel.message.ordering_key for parcel in parcels} <= set(LANES)


def test_events_for_a_single_process_share_messages_across_ordering_keys() -> None:
    rows = [row(n, f"case {n}") for n in range(MAX_EVENTS)]
    assert len(combine(rows)) == len(LANES)
    ((message, sent),) = combine(rows, lanes=LANES[:1])
    assert (message.ordering_key, list(sent)) == (LANES[0], rows)


def test_a_message_of_several_events_has_each_of_them_whole() -> None:
    rows = [row(1, "a case"), row(2, "a case")]
    ((message, sent),) = combine(rows)
    assert (message.routing_key, message.content_type) == ("intake.case.batch", BATCH_CONTENT_TYPE)
    assert (list(sent), split(message.body)) == (rows, [each.body for each in rows])


def test_a_single_event_is_sent_as_itself() -> None:
    one = row(1, "a case")
    ((message, _),) = combine([one])
    assert (message.body, message.type, message.content_type) == (one.body, one.type, CONTENT_TYPE)


def test_events_that_others_follow_do_not_share_a_message() -> None:
    """intake follows resolutions and not votes: it would miss one in a message that is named after a vote."""
    types = ["governance.vote.closed.v1", "governance.resolution.adopted.v1", "governance.vote.opened.v1"]
    parcels = combine([row(n, "a vote", type_=type_) for n, type_ in enumerate(types)])
    assert [[each.type for each in parcel.rows] for parcel in parcels] == [[type_] for type_ in types]


def test_messages_to_departments_are_never_combined() -> None:
    rows = [row(n, "an order", exchange=DEPARTMENTS_EXCHANGE) for n in range(3)]
    assert [(each.message.ordering_key, each.message.body) for each in combine(rows)] == [
        ("an order", each.body) for each in rows
    ]


def test_a_message_has_a_limited_number_of_events_and_bytes() -> None:
    assert sizes([row(n, "a case") for n in range(MAX_EVENTS + 1)]) == [MAX_EVENTS, 1]
    assert sizes([row(n, "a case", size=MAX_BYTES // 2) for n in range(3)]) == [1, 1, 1]
    assert sizes([row(1, "a case", size=MAX_BYTES * 2)]) == [1]


def test_whoever_follows_an_event_gets_the_messages_that_can_contain_it() -> None:
    """A subscription to less than `intake.case.#` would miss `intake.case.batch`."""
    patterns = {pattern for each in (*STREAMS.values(), LIVE_STREAMS) for pattern in each}
    assert all(pattern.endswith(".#") and pattern.count(".") <= 2 for pattern in patterns)


@pytest.mark.parametrize("body", [b"", b"[]", b"[{", b"[1]", b'[{"a":1},2]', b"[{}] x", b'{"a":1}'])
def test_what_is_not_several_events_stays_whole(body: bytes) -> None:
    assert split(body) == [body]


def test_events_are_split_as_they_were_joined() -> None:
    events = [b'{"a":[{"b":1}]}', b"{}"]
    assert split(join(events)) == events
