"""`./qiaotou bench search`: measures lists and searches over a hundred thousand cases.

Intake's own code writes the cases into a separate cell. Then several clients, each a process with one
connection, send the queries of `questions` without a pause: first directly to PostgreSQL through intake's
queries, then over HTTP.
"""

import itertools
import multiprocessing
import time
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from random import Random
from typing import Any
from urllib.parse import urlencode

import msgspec
import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from contracts.intake.queries import ListCases
from contracts.intake.views.cases import PageOrder
from demo.http_client import Client
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from ops.servers.servers import Servers
from services.intake.case.queries.case_lists import list_cases
from services.intake.case.store.repository import CaseStore
from services.registry.demo import PASSWORD
from services.registry.places import reference_data
from tools.bench.benchmark import Latency, Options, Row, print_latencies, summarise_latency
from tools.bench.cells import run_new_cell
from tools.bench.generated.reports import Reports
from tools.bench.lists.questions import KINDS, USERS, Kind

CASES, CONNECTIONS, SECONDS = 100_000, 8, 30.0
GOAL_MS = 50.0
_WARM_UP_S = 5.0
_BATCH = 1000
_LOAD_TIMEOUT_S = 600.0
_TABLES = "cases, case_words"


class SearchFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The measured response times, keyed by access path: `queries` (straight to PostgreSQL) or `http`."""

    latencies: dict[str, tuple[Latency, ...]]
    questions_per_s: dict[str, float]
    worst_p95_ms: dict[str, float]


class ClientTask(msgspec.Struct, frozen=True, kw_only=True):
    """The settings of one client process.

    It queries `database_url` if that is set, and otherwise the gateway at `port`, with `tokens` by login.
    Only queries between `begins_at` and `ends_at` (epoch seconds) are measured; earlier ones warm up.
    """

    database_url: str = ""
    port: int = 0
    tokens: dict[str, str] = {}
    seed: int
    begins_at: float
    ends_at: float


class _QueryClient:
    """Calls intake's queries in this process."""

    def __init__(self, url: str) -> None:
        self._database = Database(url, source="intake", pool_size=1)

    def query(self, kind: Kind, filters: dict[str, Any]) -> None:
        order = PageOrder(filters["order"]) if "order" in filters else None
        fields: dict[str, Any] = filters | {"order": order}
        request = ListCases(**fields)
        list_cases(self._database, kind.user.principal, request)

    def close(self) -> None:
        self._database.close()


class _HttpClient:
    """Sends queries to the gateway."""

    def __init__(self, port: int, tokens: dict[str, str]) -> None:
        self._client = Client(LOOPBACK, port)
        self._tokens = tokens

    def query(self, kind: Kind, filters: dict[str, Any]) -> None:
        token = self._tokens[kind.user.login]
        if "q" in filters:
            self._client.post("/api/v1/cases/search", filters, token=token)
        else:
            self._client.get(f"/api/v1/cases?{urlencode(filters)}", token=token)

    def close(self) -> None:
        self._client.close()


def run(options: Options) -> Iterator[Row]:
    """Measure lists and searches in a new cell."""
    display, cases = options.display, options.cases or CASES
    with run_new_cell("search", display) as cell:
        found = measure(cell, display, cases=cases, connections=CONNECTIONS, seconds=SECONDS)
    for way, latencies in found.latencies.items():
        print_latencies(display, way, latencies)
    slowest = found.worst_p95_ms["http"]
    yield Row(
        f"lists and searches over {cases:,} cases, from {CONNECTIONS} HTTP connections without a pause",
        f"{found.questions_per_s['http']:.0f} queries/s; p95 of the slowest kind {slowest:.0f} ms",
        slowest > GOAL_MS,
    )


def measure(cell: Cell, display: Display, *, cases: int, connections: int, seconds: float) -> SearchFigures:
    """Load cases into a running cell, and measure queries."""
    url = Servers(cell).databases.url("intake")
    with display.stage(f"{cases} cases are written"):
        load(url, cases)
    ways = {"queries": {"database_url": url}, "http": _prepare_http_access(cell)}
    latencies, rates = {}, {}
    for way, access in ways.items():
        with display.stage(f"{connections} connections have asked for {seconds:.0f} s: {way}"):
            spent = _run_clients(access, connections=connections, seconds=seconds)
        latencies[way] = tuple(
            summarise_latency(kind.name, spent[kind.name]) for kind in KINDS if kind.name in spent
        )
        rates[way] = round(sum(map(len, spent.values())) / seconds, 1)
    return SearchFigures(
        latencies=latencies,
        questions_per_s=rates,
        worst_p95_ms={way: max(each.p95_ms for each in found) for way, found in latencies.items()},
    )


def load(url: str, number: int) -> None:
    """Write cases as intake does, in batches, and update PostgreSQL's statistics."""
    database = Database(url, source="intake", timeout_s=_LOAD_TIMEOUT_S)
    reports = iter(Reports(number, reference_data.read(), until=datetime.now(UTC)))
    context = Context.for_system()
    with closing(database):
        with database.engine.begin() as connection:
            connection.execute(sa.text(f"TRUNCATE {_TABLES}"))
        while batch := list(itertools.islice(reports, _BATCH)):
            with database.writing(context) as uow:
                for case in batch:
                    uow.store(CaseStore).put(case.case_id, case)
        with database.engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
            connection.execute(sa.text(f"VACUUM (ANALYZE) {_TABLES}"))


def run_client(task: ClientTask) -> list[tuple[str, float]]:
    """Send queries without a pause; return the kind and duration in seconds of each measured query."""
    random = Random(task.seed)
    client: _QueryClient | _HttpClient = (
        _QueryClient(task.database_url) if task.database_url else _HttpClient(task.port, task.tokens)
    )
    spent = []
    with closing(client):
        while (now := time.time()) < task.ends_at:
            kind = random.choice(KINDS)
            filters = kind.filters(random)
            began = time.perf_counter()
            client.query(kind, filters)
            if now >= task.begins_at:
                spent.append((kind.name, time.perf_counter() - began))
    return spent


def _run_clients(access: dict[str, Any], *, connections: int, seconds: float) -> dict[str, list[float]]:
    """Run a process for each connection; return the seconds of all queries, by kind.

    `access` has the fields of `ClientTask` that say where to send them.
    """
    spent: dict[str, list[float]] = {}
    spawning = multiprocessing.get_context("spawn")
    with ProcessPoolExecutor(connections, mp_context=spawning) as clients:
        begins_at = time.time() + _WARM_UP_S
        tasks = [
            ClientTask(**access, seed=seed, begins_at=begins_at, ends_at=begins_at + seconds)
            for seed in range(connections)
        ]
        for kind, took in itertools.chain.from_iterable(clients.map(run_client, tasks)):
            spent.setdefault(kind, []).append(took)
    return spent


def _prepare_http_access(cell: Cell) -> dict[str, Any]:
    """Return the gateway's port and a token for each user."""
    port = cell.ports["gateway"]
    with closing(Client(LOOPBACK, port, retry_for_s=30)) as client:
        answers = {
            user.login: client.post("/api/v1/sessions", {"login": user.login, "password": PASSWORD})
            for user in USERS
        }
    return {"port": port, "tokens": {login: str(answer["token"]) for login, answer in answers.items()}}
