"""`python -m tools.bench.messages`: measures storing and sending 50,000 messages while closed loops run."""

import os
import statistics
import time
from contextlib import closing
from typing import Any

import click
import psycopg

from demo.http_client import Client
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.runtime.startup import Startup, delete_data
from ops.runtime.status import list_components
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers
from ops.waiting import wait_until
from services.registry.demo import PASSWORD
from tools.bench import cpu
from tools.bench.measure import measure
from tools.bench.participants import DEPARTMENT, sign_in_participants
from tools.bench.sms_sink import SmsSink

FOLDER = REPOSITORY / "var" / "bench-messages"
# With danger it is sent at any hour.
_ANNOUNCEMENT = {"places": ["c02"], "text": "供水主管爆裂，停水到今晚8点。", "danger": True}
_TURNS, _LOOPS = (False, True, True, False) * 4, 300
_QUIET_S = 20.0
_POSTPONE = "UPDATE delivery SET next_at = next_at + interval '1 hour' * %s WHERE next_at IS NOT NULL"


@click.command()
@click.option("--messages", default=50_000, show_default=True, help="How many at least.")
@click.option(
    "--rate", default=100, show_default=True, help="Text messages a second that the provider takes."
)
def main(messages: int, rate: int) -> None:
    """Send announcements to the demo's 3,050 households until there are enough messages."""
    delete_data(Cell(FOLDER))
    cell, display = Cell(FOLDER), Display()
    with closing(SmsSink(FOLDER.with_suffix(".jsonl"))) as sink:
        os.environ.update(sink.variables(), QIAOTOU_DELIVERY_RATES=f"sms={rate}")
        try:
            Startup(cell, display, mode="demo").run()
            rows = [
                *_measure_storing(cell, messages),
                *_measure_loops(cell),
                *_measure_sending(cell, sink, within_s=3 * messages / rate),
            ]
        finally:
            Supervisor(cell).shut_down(STOP_STAGES)
    display.table("Messages", ("", "result"), rows)


def _measure_storing(cell: Cell, messages: int) -> list[tuple[str, str]]:
    with closing(Client(LOOPBACK, cell.ports["gateway"], retry_for_s=30)) as client:
        client.token = str(
            client.post("/api/v1/sessions", {"login": "dispatcher", "password": PASSWORD})["token"]
        )
        reach = "SELECT count(*) FROM reach"
        wait_until(
            lambda: 0 < _query_scalar(cell, "notify", reach) == _query_scalar(cell, "registry", reach),
            seconds=60,
        )
        began, told = time.monotonic(), 0
        while told < messages:
            told += client.post("/api/v1/announcements", _ANNOUNCEMENT)["persons"]
    stored = "SELECT count(*) FROM message"
    wait_until(lambda: _query_scalar(cell, "notify", stored) >= told, seconds=300)
    took_s = time.monotonic() - began
    queued = _query_scalar(cell, "notify", "SELECT count(*) FROM message JOIN reach USING (person)")
    wait_until(
        lambda: _query_scalar(cell, "registry", "SELECT count(*) FROM delivery") >= queued, seconds=300
    )
    return [
        ("in the web client", f"{_query_scalar(cell, 'notify', stored):,}, {told / took_s:,.0f} a second"),
        ("queued as text messages", f"{queued:,} after {time.monotonic() - began:.0f} s"),
    ]


def _measure_loops(cell: Cell) -> list[tuple[str, str]]:
    """Return the CPU time per case while messages are sent, relative to turns without messages."""
    port, pids = cell.ports["gateway"], {each.name: each.pid for each in list_components(cell) if each.pid}
    people = sign_in_participants(LOOPBACK, port, PASSWORD, read_settings(cell, DEPARTMENT))
    spent: dict[bool, list[dict[str, float]]] = {True: [], False: []}
    was_sending, busy = True, []
    for is_sending in _TURNS:
        if is_sending != was_sending:
            _postpone_deliveries(cell, hours=-1 if is_sending else 1)
        was_sending = is_sending
        found = measure(LOOPBACK, port, people, pids, loops=_LOOPS, in_flight=64, warm_up=64)
        spent[is_sending].append(found.cpu_ms_per_loop)
        busy.append(found.cpu_ms_per_loop["total"] * found.loops_per_s)
    time.sleep(_QUIET_S / 2)
    quiet = _measure_cpu_ms_per_second(pids)
    _postpone_deliveries(cell, hours=-1)
    sending = _measure_cpu_ms_per_second(pids) - quiet
    share = sending / statistics.median(busy)
    pairs = list(zip(spent[True], spent[False], strict=True))
    ratios = {
        "CPU of a case, without the sender": [
            (a["total"] - a["registry"]) / (b["total"] - b["registry"]) for a, b in pairs
        ],
        "the same with the sender": [a["total"] / b["total"] for a, b in pairs],
    }
    return [
        (name, f"{statistics.median(each):.2f} times ({min(each):.2f} to {max(each):.2f})")
        for name, each in ratios.items()
    ] + [
        (
            "sending by itself",
            f"{sending:.0f} ms CPU a second, {share:.1%} of the cases'",
        )
    ]


def _measure_cpu_ms_per_second(pids: dict[str, int]) -> float:
    before = sum(cpu.measure_seconds(pids).values())
    time.sleep(_QUIET_S)
    return 1000 * (sum(cpu.measure_seconds(pids).values()) - before) / _QUIET_S


def _postpone_deliveries(cell: Cell, *, hours: int) -> None:
    with psycopg.connect(Servers(cell).databases.url("registry"), autocommit=True) as connection:
        with connection.transaction():
            connection.execute("LOCK delivery")
            connection.execute(_POSTPONE, (hours,))
        # Otherwise it happens within the next turn.
        connection.execute("VACUUM ANALYZE delivery")


def _measure_sending(cell: Cell, sink: SmsSink, *, within_s: float) -> list[tuple[str, str]]:
    began = time.time()
    while _query_scalar(
        cell, "registry", "SELECT count(*) FROM delivery WHERE state IN ('waiting', 'sending')"
    ):
        if time.time() > began + within_s:
            break
        time.sleep(1)
    accepted = sink.accepted()
    rate = sum(each.at >= began for each in accepted) / (time.time() - began)
    twice = len(accepted) - len({(each.key, each.phone) for each in accepted})
    return [("at the provider", f"{len(accepted):,}, {twice} twice, {rate:.0f} a second")]


def _query_scalar(cell: Cell, service: str, sql: str) -> Any:
    with psycopg.connect(Servers(cell).databases.url(service)) as connection:
        return (connection.execute(sql).fetchone() or [None])[0]


if __name__ == "__main__":
    main(prog_name="python -m tools.bench.messages")
