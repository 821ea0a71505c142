"""Reads from the counters of PostgreSQL and RabbitMQ how much work closed loops cause."""

import http.client
import re
from contextlib import closing
from typing import NamedTuple

import psycopg

from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.servers.servers import Servers

_WRITTEN = """
SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint,
       (SELECT sum(tup_inserted + tup_updated) FROM pg_stat_database),
       pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0')
"""
_COUNTER = re.compile(r"^rabbitmq_global_messages_(\w+)_total\{([^}]*)\} (\d+)", re.MULTILINE)
_QUORUM = 'queue_type="rabbit_quorum_queue"'


class Work(NamedTuple):
    """Counters of server work: write transactions, rows, WAL bytes, and confirmed and consumed messages."""

    commits: float
    rows: float
    wal_bytes: float
    messages: float
    deliveries: float


def read_counters(cell: Cell) -> Work:
    """Return the work that a cell's servers have done since they started."""
    with psycopg.connect(Servers(cell).databases.url("intake")) as connection:
        commits, rows, wal_bytes = connection.execute(_WRITTEN).fetchone() or (0, 0, 0)
    messages, deliveries = _count_messages(cell.ports["rabbitmq-metrics"])
    return Work(int(commits), int(rows), int(wal_bytes), messages, deliveries)


def compute_per_loop(before: Work, after: Work, loops: int) -> Work:
    """Return the work of one loop."""
    return Work(*((later - earlier) / loops for earlier, later in zip(before, after, strict=True)))


def _count_messages(port: int) -> tuple[int, int]:
    """Return how many messages the broker has confirmed, and how many were consumed from quorum queues."""
    with closing(http.client.HTTPConnection(LOOPBACK, port, timeout=10)) as connection:
        connection.request("GET", "/metrics")
        found = _COUNTER.findall(connection.getresponse().read().decode())
    confirmed = sum(int(value) for name, _, value in found if name == "confirmed")
    taken = sum(int(value) for name, labels, value in found if name == "acknowledged" and _QUORUM in labels)
    return confirmed, taken
