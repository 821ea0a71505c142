"""Measures the CPU floor: the commits and messages of a loop, using only raw drivers.

No design with the same guarantees and this many commits and messages can use less CPU.
"""

import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from typing import Any

import msgspec
import psycopg

from chassis.bus.link import PERSISTENT, Link
from ops.cell import Cell
from ops.servers.servers import Servers
from tools.bench.cpu import measure_seconds
from tools.bench.work import Work

LOOPS = 300
# Messages that are published, and confirmed, together.
_BATCH_SIZE = 20
_QUEUES = 4
_MESSAGE = b"x" * 620
_NAME = "tools.bench.floor"
# What a row needs beside its content, in the log.
_OVERHEAD_BYTES = 150
_WITHIN_S = 300.0


class Floor(msgspec.Struct, frozen=True, kw_only=True):
    """CPU milliseconds of PostgreSQL, RabbitMQ and the drivers for the work of one loop."""

    cpu_ms_per_loop: dict[str, float]


def measure(cell: Cell, work: Work, pids: Mapping[str, int]) -> Floor:
    """Do the work of `LOOPS` loops in a cell where nothing else happens."""
    servers = {name: pids[name] for name in ("postgres", "rabbitmq")}
    before = measure_seconds(servers)
    _run_commits(Servers(cell).databases.url("intake"), work)
    _publish_and_consume(Servers(cell).broker.url("operator"), work)
    after = measure_seconds(servers)
    spent = {name: round((after[name] - before[name]) * 1000 / LOOPS, 2) for name in after}
    return Floor(cpu_ms_per_loop={**spent, "total": round(sum(spent.values()), 2)})


def _run_commits(url: str, work: Work) -> None:
    """Commit as many transactions, rows and bytes as `LOOPS` loops would."""
    rows = max(1, round(work.rows / work.commits))
    content = "x" * max(1, int(work.wal_bytes / work.rows) - _OVERHEAD_BYTES)
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute("CREATE TABLE bench_floor (number bigserial PRIMARY KEY, content text)")
        insert = "INSERT INTO bench_floor (content) SELECT %s FROM generate_series(1, %s)"
        try:
            for _ in range(round(work.commits * LOOPS)):
                connection.execute(insert, (content, rows))
        finally:
            connection.execute("DROP TABLE bench_floor")


def _publish_and_consume(uri: str, work: Work) -> None:
    """Publish events to as many quorum queues as a loop's events reach, and consume them."""
    copies = max(1, round(work.deliveries / work.messages))
    total = round(work.deliveries / copies * LOOPS)
    with _declare_temporary_queues(uri, copies) as queues, closing(Link(uri)) as link:
        takers = [threading.Thread(target=_consume, args=(uri, each, total)) for each in queues]
        for each in takers:
            each.start()
        _publish(link, total)
        for each in takers:
            each.join(_WITHIN_S)


def _publish(link: Link, total: int) -> None:
    confirmed = 0

    def confirm(tag: int, multiple: bool) -> None:  # noqa: ARG001, FBT001 - called by the library
        nonlocal confirmed
        confirmed = max(confirmed, tag)

    link.channel.confirm_select()
    link.channel.events["basic_ack"].add(confirm)
    for number in range(1, total + 1):
        link.publish(
            _MESSAGE,
            exchange=_NAME,
            routing_key="",
            content_type="application/json",
            delivery_mode=PERSISTENT,
        )
        while (number % _BATCH_SIZE == 0 or number == total) and confirmed < number:
            link.drain(1.0)


def _consume(uri: str, queue: str, total: int) -> None:
    taken = 0

    def arrived(_: Any) -> None:
        nonlocal taken
        taken += 1

    until = time.monotonic() + _WITHIN_S
    with closing(Link(uri)) as link:
        link.channel.basic_qos(0, _BATCH_SIZE * 10, a_global=False)
        link.consume(queue, arrived)
        acknowledged = 0
        while acknowledged < total and time.monotonic() < until:
            _drain(link, lambda: taken < total)
            if taken > acknowledged:
                link.ack(taken, multiple=True)
                acknowledged = taken


def _drain(link: Link, wanted: Callable[[], bool]) -> None:
    """Read pending messages, and wait briefly for more."""
    while wanted() and link.drain(0.05):
        pass


@contextmanager
def _declare_temporary_queues(uri: str, number: int) -> Iterator[list[str]]:
    names = [f"{_NAME}.{each}" for each in range(number)]
    with closing(Link(uri)) as link:
        channel = link.channel
        channel.exchange_declare(_NAME, "fanout", durable=True, auto_delete=False)
        try:
            for name in names:
                channel.queue_declare(
                    name, durable=True, auto_delete=False, arguments={"x-queue-type": "quorum"}
                )
                channel.queue_bind(name, _NAME)
            yield names
        finally:
            for name in names:
                channel.queue_delete(name)
            channel.exchange_delete(_NAME)
