"""`python -m tools.bench.incident`: thousands of reports join one incident, also while intake is killed."""

import os
import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from datetime import UTC, datetime
from threading import Event
from typing import Any, NamedTuple

import click
import psycopg

from demo.http_client import Client
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from ops.runtime.startup import delete_data
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers
from services.registry.demo import PASSWORD
from tools.bench.cells import run_cell
from tools.bench.lists.search import summarise_latency

FOLDER = REPOSITORY / "var" / "bench-incident"
GOAL_REPORT_MS, GOAL_PAGE_MS, GOAL_S = 500, 300, 300
_PER_SECOND, _SENDERS, _GUEST_EVERY, _PATIENCE_S = 11, 8, 4, 120
_HEATING, _COMPANY = "0303", "GRS"
_SERVICES = ("intake", "dispatch", "registry", "governance", "notify")
_MEMBERS = "SELECT case_id::text FROM cases WHERE master_id = %s"
_PARKED = "SELECT count(*) FROM inbox_parked"


class Run(NamedTuple):
    """What one run measured; the latencies are p95."""

    kills: int
    seconds: float
    report_ms: float
    page_ms: float
    lost: int
    doubled: int


class Outage:
    """An incident in three communities, and the people who report it and watch it."""

    def __init__(self, cell: Cell, communities: tuple[str, ...]) -> None:
        self._cell, self._over = cell, Event()
        self._accepted: list[tuple[str, float]] = []
        with self._open_client() as client:
            self._hotline, self._dispatcher = (
                client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})["token"]
                for login in ("hotline", "dispatcher")
            )
            client.token = self._dispatcher
            buildings = client.get("/api/v1/reference/places?tier=building")["items"]
            self._buildings = [each["code"] for each in buildings if each["parent"].startswith(communities)]
            terms = {"title": "供热管网故障", "category": _HEATING, "lead": _COMPANY, "places": communities}
            self._id = client.post("/api/v1/incidents", {"terms": terms, "text": "正在抢修。"})["incident_id"]

    def run(self, reports: int, *, kills: int) -> Run:
        """Send reports at a steady rate, and compare the accepted ones with those that have joined."""
        began = time.monotonic()
        with ThreadPoolExecutor(_SENDERS + 2) as pool:
            page, killed = pool.submit(self._watch), pool.submit(self._kill, kills, reports)
            try:
                list(
                    pool.map(
                        lambda first: self._send(range(first, reports, _SENDERS), began), range(_SENDERS)
                    )
                )
            finally:
                self._over.set()
            seconds = time.monotonic() - began
        accepted = {case_id for case_id, _ in self._accepted}
        members = set(_query_column(self._cell, "intake", _MEMBERS, self._id))
        return Run(
            kills=killed.result(),
            seconds=seconds,
            report_ms=summarise_latency("report", [spent for _, spent in self._accepted]).p95_ms,
            page_ms=summarise_latency("page", page.result()).p95_ms,
            lost=reports - len(accepted & members),
            doubled=len(members - accepted),
        )

    def _open_client(self, token: str = "") -> closing[Client]:
        return closing(Client(LOOPBACK, self._cell.ports["gateway"], token, retry_for_s=_PATIENCE_S))

    def _send(self, numbers: range, began: float) -> None:
        with self._open_client() as client:
            for number in numbers:
                time.sleep(max(0, began + number / _PER_SECOND - time.monotonic()))
                body = {
                    "building": self._buildings[number % len(self._buildings)],
                    "occurred_at": datetime.now(UTC).isoformat(),
                }
                if number % _GUEST_EVERY:
                    token = self._hotline
                    body |= {
                        "channel": "hotline",
                        "text": "暖气不热，停暖了。",
                        "category": _HEATING if number % 2 else None,
                    }
                else:
                    token = client.post("/api/v1/sessions/guests", {})["token"]
                    body |= {
                        "channel": "app",
                        "text": "我家也受到影响。",
                        "category": _HEATING,
                        "incident": self._id,
                    }
                sent = time.monotonic()
                receipt = client.post("/api/v1/cases", body, token=token)
                self._accepted.append((receipt["case_id"], time.monotonic() - sent))

    def _watch(self) -> list[float]:
        spent = []
        with self._open_client(self._dispatcher) as client:
            while not self._over.wait(1):
                sent = time.monotonic()
                client.get(f"/api/v1/incidents/{self._id}")
                spent.append(time.monotonic() - sent)
                client.get("/api/v1/desks/triage")
        return spent

    def _kill(self, kills: int, reports: int) -> int:
        done = 0
        while done < kills and not self._over.wait(0.1):
            is_due = len(self._accepted) >= reports * (done + 1) / (kills + 1)
            if is_due and (pid := Supervisor(self._cell).processes()["intake"].pid):
                with suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
                    done += 1
        return done


@click.command()
@click.option("--reports", default=3000, type=click.IntRange(50), show_default=True, help="In each run.")
@click.option("--kills", default=3, show_default=True, help="Of intake, in the second run.")
def main(reports: int, kills: int) -> None:
    """Exit with 1 if the first run misses a goal, or either loses or doubles a report."""
    display = Display()
    delete_data(Cell(FOLDER))
    cell = Cell(FOLDER)
    try:
        with run_cell(cell, display):
            with display.stage(f"Sending {reports:,} reports"):
                calm = Outage(cell, ("c01", "c02", "c03")).run(reports, kills=0)
            with display.stage("The same, killing intake"):
                killed = Outage(cell, ("c04", "c05", "c06")).run(reports, kills=kills)
            (orders,) = _query_column(cell, "dispatch", "SELECT count(*) FROM work_order")
            parked = sum(_query_column(cell, each, _PARKED)[0] for each in _SERVICES)
    finally:
        delete_data(cell)
    runs = (calm, killed)
    display.table(
        f"{reports:,} reports (goals without kills: {GOAL_S} s, {GOAL_REPORT_MS} ms, {GOAL_PAGE_MS} ms)",
        ("kills", "seconds", "report p95 ms", "page p95 ms", "lost", "doubled"),
        [tuple(f"{value:.0f}" for value in run) for run in runs],
    )
    display.print(f"{orders} orders for {len(runs)} incidents; {parked} messages parked")
    is_quick = calm.seconds <= GOAL_S and calm.report_ms < GOAL_REPORT_MS and calm.page_ms < GOAL_PAGE_MS
    is_whole = not (parked or any(run.lost or run.doubled for run in runs)) and orders == len(runs)
    sys.exit(0 if is_quick and is_whole and killed.kills == kills else 1)


def _query_column(cell: Cell, service: str, sql: str, *values: str) -> list[Any]:
    with psycopg.connect(Servers(cell).databases.url(service), autocommit=True) as connection:
        return [row[0] for row in connection.execute(sql.encode(), values)]


if __name__ == "__main__":
    main()
