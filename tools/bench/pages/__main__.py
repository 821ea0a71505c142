"""`python -m tools.bench.pages`: times reports through nginx while thousands of pages are open."""

import http.client
import ipaddress
import itertools
import os
import resource
import secrets
import ssl
import sys
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import NamedTuple

import click
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.open_files import raise_open_file_limit
from demo.http_client import Client, RefusedError
from gateway.answers import Account
from gateway.auth.repository import SqlSessions
from gateway.auth.sessions import STAFF, Sessions
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK, pick_free
from ops.runtime.display import Display
from ops.runtime.startup import delete_data
from ops.runtime.status import list_components
from ops.servers.certificates import Authority
from ops.servers.servers import Servers
from services.registry.demo import PASSWORD, SETTLED, derive_account_id
from tools.bench.cells import run_cell
from tools.bench.cpu import measure_seconds
from tools.bench.lists.search import summarise_latency
from tools.bench.pages.crowd import Crowd, Page
from tools.bench.pages.nginx import run_nginx
from tools.bench.participants import make_photo

FOLDER = REPOSITORY / "var" / "bench-pages"
GOAL_MS, SOFT_LIMIT = 500, 1024
# One page in ten is a desk. The first pages' desks and the reporter share the office's address.
_DESK_EVERY, _OFFICE, _FIRST_PHONE = 10, "127.0.0.2", ipaddress.IPv4Address("127.1.0.1")
_RESIDENTS, _REPORT_EVERY_S, _SENDERS, _OWN_FILES = 500, 1.0, 32, 500
# A new cell has yet to compile its statements and train its first model, unlike one with open pages.
_WARM_UP_S = 15
_ACCOUNTS = sa.text("SELECT person_id::text FROM person ORDER BY person_id LIMIT :most")


class Turn(NamedTuple):
    """What was measured with a number of open pages. `busy_cores` includes nginx and the load."""

    pages: int
    streams: int
    desk_streams: int
    lost_streams: int
    requests_per_s: float
    failed_requests: int
    reports: int
    failed_reports: int
    p50_ms: float
    p95_ms: float
    busy_cores: float


class OfficeClient(Client):
    """A client in the office, which reaches the gateway through the proxy."""

    def __init__(self, port: int, tls: ssl.SSLContext, token: str = "") -> None:
        super().__init__(LOOPBACK, port, token)
        self._connection = http.client.HTTPSConnection(
            LOOPBACK, port, timeout=30, source_address=(_OFFICE, 0), context=tls
        )


class Reporter:
    """The hotline, which reports for each community in turn. Every report has a new connection."""

    def __init__(self, port: int, tls: ssl.SSLContext) -> None:
        self._port, self._tls = port, tls
        with closing(OfficeClient(port, tls)) as client:
            session = client.post("/api/v1/sessions", {"login": "hotline", "password": PASSWORD})
            self._token = client.token = session["token"]
            self._photo = client.upload("/api/v1/media", "lamp.jpg", make_photo())["media_id"]
            grids = client.get("/api/v1/reference/places?tier=grid")["items"]
        # Each grid after its community, and one grid of each community.
        self.all_grids: list[tuple[str, str]] = [(each["parent"], each["code"]) for each in grids]
        self.grids = dict(self.all_grids)

    def run(self, seconds: float) -> list[float | None]:
        """Report at a steady rate; return the seconds that each report took, None for one that failed."""
        grids, began = list(self.grids.values()), time.monotonic()
        with ThreadPoolExecutor(_SENDERS) as pool:
            sent = []
            for number in range(int(seconds / _REPORT_EVERY_S)):
                time.sleep(max(0, began + number * _REPORT_EVERY_S - time.monotonic()))
                sent.append(pool.submit(self._report, grids[number % len(grids)]))
        return [each.result() for each in sent]

    def _report(self, grid: str) -> float | None:
        said = {"grid": grid, "category": "0202", "text": "路灯不亮, 请维修。", "evidence": [self._photo]}
        how = {"occurred_at": datetime.now(UTC).isoformat(), "channel": "hotline", "separate": True}
        began = time.monotonic()
        try:
            with closing(OfficeClient(self._port, self._tls, self._token)) as client:
                client.post("/api/v1/cases", said | how)
        # The proxy's refusals are not JSON.
        except RefusedError, OSError, ValueError:
            return None
        return time.monotonic() - began


@click.command()
@click.option("--pages", default=5000, type=click.IntRange(10), show_default=True, help="Then twice as many.")
@click.option("--seconds", default=60, type=click.IntRange(5), show_default=True, help="Of each turn.")
def main(pages: int, seconds: int) -> None:
    """Exit with 1 if a report fails, or if with the first pages one has no stream or reports are slow."""
    if raise_open_file_limit() < 2 * pages + _OWN_FILES:
        sys.exit(f"The load needs {2 * pages + _OWN_FILES:,} open files. Raise the hard limit: ulimit -Hn.")
    # The cell and nginx inherit it, as from systemd.
    resource.setrlimit(resource.RLIMIT_NOFILE, (SOFT_LIMIT, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    os.environ["QIAOTOU_TRUSTED_PROXIES"] = "1"
    display = Display()
    delete_data(Cell(FOLDER))
    cell = Cell(FOLDER)
    try:
        with run_cell(cell, display):
            first, second = turns = _measure(cell, display, pages=pages, seconds=seconds)
    finally:
        delete_data(cell)
    display.table(
        f"Open pages behind nginx (goal with {pages:,}: p95 under {GOAL_MS} ms)",
        ("pages", *(f"{turn.pages:,}" for turn in turns)),
        [
            (name.replace("_", " "), *(f"{turn[index]:,g}" for turn in turns))
            for index, name in enumerate(Turn._fields)
            if index
        ],
    )
    is_held = first.streams == pages and not (first.lost_streams or first.failed_requests)
    is_met = is_held and first.p95_ms < GOAL_MS and not (first.failed_reports or second.failed_reports)
    sys.exit(0 if is_met else 1)


def _measure(cell: Cell, display: Display, *, pages: int, seconds: int) -> list[Turn]:
    folder, port = cell.folder / "nginx", pick_free()
    folder.mkdir(exist_ok=True)
    pem, tls = _issue_certificate(folder)
    gateway = f"http://{LOOPBACK}:{cell.ports['gateway']}"
    with run_nginx(folder, gateway, pem, port=port) as proxy, closing(Crowd(port, tls)) as crowd:
        raise_open_file_limit()
        pids = {each.name: each.pid for each in list_components(cell) if each.pid} | {"nginx": proxy.pid}
        with display.stage("People have signed in"):
            reporter = Reporter(port, tls)
            clerks, residents = _open_sessions(cell, list(reporter.grids))
            everybody = _build_pages(
                2 * pages, clerks, residents, reporter.all_grids, desks=pages // _DESK_EVERY
            )
        turns: list[Turn] = []
        for total in (pages, 2 * pages):
            with display.stage(f"{total:,} pages have asked for a stream"):
                crowd.open(everybody[total - pages : total])
            if not turns:
                with display.stage("The new cell has warmed up"):
                    _take_turn(crowd, reporter, pids, pages=total, seconds=min(seconds, _WARM_UP_S))
            with display.stage(f"Reports were sent for {seconds} s"):
                turns.append(_take_turn(crowd, reporter, pids, pages=total, seconds=seconds))
        return turns


def _take_turn(
    crowd: Crowd, reporter: Reporter, pids: Mapping[str, int], *, pages: int, seconds: int
) -> Turn:
    began, before = time.monotonic(), sum(measure_seconds(pids).values())
    with ThreadPoolExecutor(1) as pool:
        reporting = pool.submit(reporter.run, seconds)
        counts = crowd.run(seconds)
    elapsed, reports = time.monotonic() - began, reporting.result()
    latency = summarise_latency("report", [float("inf") if each is None else each for each in reports])
    return Turn(
        pages=pages,
        streams=crowd.count_streams(),
        desk_streams=crowd.count_streams(of_desks=True),
        lost_streams=counts["lost"],
        requests_per_s=round(counts["requests"] / elapsed),
        failed_requests=counts["failed"],
        reports=len(reports),
        failed_reports=reports.count(None),
        p50_ms=latency.p50_ms,
        p95_ms=latency.p95_ms,
        busy_cores=round((sum(measure_seconds(pids).values()) - before) / elapsed, 2),
    )


def _issue_certificate(folder: Path) -> tuple[Path, ssl.SSLContext]:
    """Return the proxy's key and certificate, and the settings of clients that trust it."""
    authority, pem = Authority(secrets.token_hex()), folder / "certificate.pem"
    pem.write_text(authority.issue(LOOPBACK, now=datetime.now(UTC)))
    return pem, ssl.create_default_context(cadata=authority.build_certificate())


def _open_sessions(cell: Cell, communities: Sequence[str]) -> tuple[list[tuple[str, str]], list[str]]:
    """Return each community's clerk and residents' tokens. Passwords and codes are not what is measured."""
    databases = Servers(cell).databases
    with closing(Database(databases.url("registry"))) as registry, registry.reading() as connection:
        persons = connection.execute(_ACCOUNTS, {"most": _RESIDENTS}).scalars().all()
    with closing(Database(databases.url("gateway"))) as gateway:
        sessions = Sessions(SqlSessions(gateway), lifetime=timedelta(hours=2))

        def open_session(account_id: object, role: str, community: str) -> str:
            account = Account(
                account_id=str(account_id),
                display_name=role,
                roles=(role,),
                community=community,
                grid=None,
                department=None,
            )
            return sessions.open(account=account, kind=STAFF)[0]

        return (
            [(open_session(derive_account_id(f"clerk-{code}"), "clerk", code), code) for code in communities],
            [open_session(each, "resident", SETTLED) for each in persons],
        )


def _build_pages(
    number: int,
    clerks: Sequence[tuple[str, str]],
    residents: Sequence[str],
    grids: Sequence[tuple[str, str]],
    *,
    desks: int,
) -> list[Page]:
    """Return the office's desks, followed by phones that have an address each."""
    office = [clerks[index % len(clerks)] for index in range(desks)]
    homes = itertools.cycle(grids)
    return [Page(token, _OFFICE, community, None, is_desk=True) for token, community in office] + [
        Page(residents[index % len(residents)], str(_FIRST_PHONE + index), *next(homes), is_desk=False)
        for index in range(number - desks)
    ]


if __name__ == "__main__":
    main()
