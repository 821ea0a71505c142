"""Finds messages in the databases that were lost, repeated or left waiting."""

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

import psycopg

from contracts.naming import EVENTS_EXCHANGE, name_department_queue
from contracts.streams import is_subscribed
from ops.cell import SERVICES

_SENT = "SELECT id::text, type FROM outbox WHERE exchange = %s"
_APPLIED = "SELECT event_id::text FROM inbox"
_OUT_OF_ORDER = (
    "SELECT count(*) FROM (SELECT sequence, lag(sequence) OVER (PARTITION BY source, aggregate "
    "ORDER BY position) AS before FROM inbox) AS lines WHERE sequence <= before"
)
_UNSETTLED = (
    "SELECT (SELECT count(*) FROM inbox_waiting) + (SELECT count(*) FROM inbox_parked WHERE state = 'parked')"
)
_SENT_TO = "SELECT id::text FROM outbox WHERE destination = ANY(%s) AND sent_at IS NOT NULL"
_UNLOGGED = "SELECT count(*) FROM case_seal WHERE log_index IS NULL"

Url = Callable[[str], str]


class Inconsistencies(NamedTuple):
    """Counts that must all be zero after a run.

    `never_applied`: events that a service follows and has not applied.
    `applied_out_of_order`: events applied twice or after a later one of the same aggregate.
    `left_standing`: messages that wait for an earlier one, or are parked and unsettled.
    `never_heard`: messages sent to the load's departments that never reached them.
    `unlogged`: seals missing from the archive's log.
    """

    never_applied: int = 0
    applied_out_of_order: int = 0
    left_standing: int = 0
    never_heard: int = 0
    unlogged: int = 0


def find_inconsistencies(url: Url, *, received: Iterable[str], departments: Iterable[str]) -> Inconsistencies:
    """Compare what the services' databases have sent with what was applied or received.

    `url` returns the URL of a service's database. `received` has the ids of the events that reached the
    `departments`, which are given by code.
    """
    events = [row for service in SERVICES for row in _query_rows(url, service, _SENT, EVENTS_EXCHANGE)]
    queues = [name_department_queue(code) for code in departments]
    sent = {event_id for (event_id,) in _query_rows(url, "dispatch", _SENT_TO, queues)}
    return Inconsistencies(
        never_applied=sum(_count_unapplied_events(url, service, events) for service in SERVICES),
        applied_out_of_order=sum(_query_number(url, service, _OUT_OF_ORDER) for service in SERVICES),
        left_standing=sum(_query_number(url, service, _UNSETTLED) for service in SERVICES),
        never_heard=len(sent.difference(received)),
        unlogged=_query_number(url, "intake", _UNLOGGED),
    )


def _count_unapplied_events(url: Url, service: str, events: list[tuple[Any, ...]]) -> int:
    applied = {event_id for (event_id,) in _query_rows(url, service, _APPLIED)}
    return sum(event_id not in applied for event_id, type_ in events if is_subscribed(service, type_))


def _query_rows(url: Url, service: str, query: str, *values: object) -> list[tuple[Any, ...]]:
    with psycopg.connect(url(service), connect_timeout=5) as connection:
        return connection.execute(query.encode(), values).fetchall()


def _query_number(url: Url, service: str, query: str) -> int:
    return int(_query_rows(url, service, query)[0][0])
