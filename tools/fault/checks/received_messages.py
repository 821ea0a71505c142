"""Checks that each department received everything in order, and no contradicting messages."""

from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from tools.fault.checks.recorded_run import RecordedRun
from tools.fault.checks.violations import Kind, Violation
from tools.fault.history import ReceivedMessage

# Sent to one department only: the versions of an order that do not concern it are left out.
_TO_ONE_DEPARTMENT = "department."
_REPLY = "department.reply."
_ORDER = "department.order."
_OFFERED = "department.order.offered."
_RECONCILE = "reconcile"


class _Stream(NamedTuple):
    """The messages that one department receives about one subject from one source."""

    department: str
    source: str
    subject: str


def check(run: RecordedRun) -> Iterator[Violation]:
    """Yield the violations in what departments received from their queues."""
    reconciling = {entry.client for entry in run.entries if entry.action == _RECONCILE}
    streams: defaultdict[_Stream, dict[str, ReceivedMessage]] = defaultdict(dict)
    lasting: defaultdict[_Stream, dict[str, ReceivedMessage]] = defaultdict(dict)
    owners: dict[str, ReceivedMessage] = {}
    for each in run.received:
        first = owners.setdefault(each.event_id, each)
        if _get_comparable_fields(first) != _get_comparable_fields(each):
            yield Violation(Kind.DOUBLED, f"event {each.event_id} was received with two contents")
        elif first.department != each.department and each.type.startswith(_TO_ONE_DEPARTMENT):
            both = f"{first.department} and {each.department}"
            yield Violation(Kind.DOUBLED, f"event {each.event_id} to one department was received by {both}")
        # A repeat under the same id is dropped by its reader: only the first delivery counts.
        stream = _Stream(each.department, each.source, each.subject)
        streams[stream].setdefault(each.event_id, each)
        if not run.may_be_lost(each):
            lasting[stream].setdefault(each.event_id, each)
    yield from _find_unknown_orders(run)
    yield from _check_epochs(run)
    for stream, events in streams.items():
        yield from _check_gaps(stream, list(events.values()))
    for stream, events in lasting.items():
        yield from _check_sequence_order(stream, list(events.values()))
        # After a restore, all orders are offered again, as after a reconcile.
        reconciled = bool(run.restores) or any(client.endswith(stream.department) for client in reconciling)
        yield from _check_reused_sequences(stream, list(events.values()), reconciled=reconciled)


def _find_unknown_orders(run: RecordedRun) -> Iterator[Violation]:
    """Yield a violation for each order that a department received but the final state lacks.

    Orders that appear in a timeline are checked in `steps`.
    """
    existing = {order.order_id for order in run.state.orders}
    existing |= {line.detail.get("order_id", "") for case in run.state.cases for line in case.life}
    received = {
        each.order_id: each.case_id
        for each in run.received
        if each.type.startswith(_ORDER) and each.case_id in run.op_of and not run.may_be_lost(each)
    }
    for order_id in received.keys() - existing:
        words = f"a department received order {order_id}, which does not exist"
        yield Violation(Kind.LOST, f"case {received[order_id]}: {words}")


def _check_epochs(run: RecordedRun) -> Iterator[Violation]:
    """Yield a violation for each message of an earlier epoch that follows a message of a later epoch.

    A department cannot tell such a message from one that a restore has rolled back.
    """
    latest: dict[tuple[str, str], int] = {}
    for each in run.received:
        known = latest.setdefault((each.department, each.source), each.epoch)
        if each.epoch < known:
            words = f"received event {each.event_id} of epoch {each.epoch} after epoch {known}"
            yield Violation(Kind.DISORDERED, f"{each.department}, from {each.source}, {words}")
        latest[each.department, each.source] = max(known, each.epoch)


def _get_comparable_fields(message: ReceivedMessage) -> tuple[object, ...]:
    return (
        message.source,
        message.subject,
        message.sequence,
        message.type,
        message.case_id,
        message.order_id,
    )


def _check_sequence_order(stream: _Stream, events: list[ReceivedMessage]) -> Iterator[Violation]:
    highest = 0
    for event in events:
        if event.sequence < highest:
            yield _make_ordering_violation(stream, f"received {event.sequence} after {highest}")
        highest = max(highest, event.sequence)


def _check_gaps(stream: _Stream, events: list[ReceivedMessage]) -> Iterator[Violation]:
    """Yield a violation if a sequence number is missing among the events that go to all departments.

    Messages to one department are left out: it never receives the versions of an order that concern others.
    """
    to_all = {event.sequence for event in events if not event.type.startswith(_TO_ONE_DEPARTMENT)}
    missing = sorted(set(range(1, max(to_all, default=0))) - to_all)
    if missing:
        yield _make_ordering_violation(stream, f"never received {', '.join(map(str, missing))}")


def _check_reused_sequences(
    stream: _Stream, events: list[ReceivedMessage], *, reconciled: bool
) -> Iterator[Violation]:
    """Yield a violation for each sequence number that came with two event ids, except valid repeats."""
    by_sequence: dict[int, ReceivedMessage] = {}
    for event in events:
        before = by_sequence.setdefault(event.sequence, event)
        if before is event or _is_repeat(before, event, reconciled=reconciled):
            continue
        types = " and ".join(dict.fromkeys((before.type, event.type)))
        yield Violation(
            Kind.DOUBLED, f"{_describe_stream(stream)} received {event.sequence} under two ids: {types}"
        )


def _is_repeat(before: ReceivedMessage, event: ReceivedMessage, *, reconciled: bool) -> bool:
    """Whether two events may share a sequence number.

    They may if the same reply was sent again. After a reconcile they also may if both are about the same
    order and one of them is its offer, because a reconcile offers orders again.
    """
    if before.type == event.type and event.type.startswith(_REPLY):
        return True
    same = (before.case_id, before.order_id) == (event.case_id, event.order_id)
    return reconciled and same and any(each.type.startswith(_OFFERED) for each in (before, event))


def _make_ordering_violation(stream: _Stream, what: str) -> Violation:
    return Violation(Kind.DISORDERED, f"{_describe_stream(stream)} {what}")


def _describe_stream(stream: _Stream) -> str:
    return f"{stream.department}, about {stream.subject} from {stream.source},"
