"""Sends reports with idempotency keys to a cell under faults, and checks what became of them."""

import http.client
import json
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple, Self
from uuid import uuid4

import psycopg

from demo.http_client import Client
from ops.cell import SERVICES
from ops.ports import LOOPBACK
from tests.integration.gateway.running import Gateway
from tests.support.toy.process import eventually
from tools.bench.participants import make_photo
from tools.fault.proxy import Proxy, run_proxy
from tools.fault.target import Target

PASSWORD = "qiaotou-demo-2012"
CREATED, UNKNOWN_OUTCOME = 201, 504
# A call's own deadline is five seconds; nobody may wait longer than this.
LONGEST_S = 10.0
# The threads of a gateway.
EVERY_THREAD = 32
_TIMEOUT_S = 60
_AT_A_TIME = 16


class Answer(NamedTuple):
    """An answer; `status` is 0 if the connection broke instead."""

    status: int
    headers: dict[str, str]
    said: dict[str, Any]
    took_s: float


class SecondGateway(NamedTuple):
    """Another gateway of the cell, and its link to the broker."""

    gateway: Gateway
    link: Proxy


class Reporter:
    """A grid worker who sends reports to the gateways of a running cell."""

    def __init__(self, target: Target) -> None:
        self.target = target
        self._occurred_at = datetime.now(UTC).isoformat()
        with closing(self._client()) as client:
            signed_in = client.post("/api/v1/sessions", {"login": "worker-c01-g01", "password": PASSWORD})
            self._token = str(signed_in["token"])
            photo = client.upload("/api/v1/media", "lamp.jpg", make_photo(), token=self._token)
            self._photo = photo["media_id"]

    def report(self, key: str, *, to: Gateway | None = None) -> Answer:
        """Send a report with this key once."""
        said = {
            "grid": "c01-g01",
            "category": "0202",
            "text": f"路灯不亮 {key}",
            "occurred_at": self._occurred_at,
            "channel": "app",
            "evidence": [self._photo],
        }
        headers = {"Content-Type": "application/json", "Idempotency-Key": key}
        return self._request("POST", "/api/v1/cases", said, headers, to)

    def healthz(self) -> Answer:
        """Request the health of the gateway."""
        return self._request("GET", "/api/v1/healthz", None, {}, None)

    def at_once(self, number: int, *, to: Gateway | None = None) -> dict[str, Answer]:
        """Send several reports at the same time; return the answer for each key."""
        keys = new_keys(number)
        with ThreadPoolExecutor(number) as pool:
            return dict(zip(keys, pool.map(lambda key: self.report(key, to=to), keys), strict=True))

    def accepted(self, key: str, *, to: Gateway | None = None, within_s: float = _TIMEOUT_S) -> str:
        """Repeat a report with the same key until it is accepted; return the case's id."""
        until = time.monotonic() + within_s
        while (answer := self.report(key, to=to)).status != CREATED:
            assert answer.status in (0, 503, 504), answer
            assert time.monotonic() < until, answer
            time.sleep(0.25)
        return str(answer.said["case_id"])

    def settle(self, answers: dict[str, Answer]) -> None:
        """Repeat each report with its key, and check that it became one case and that no 201 was false."""
        with ThreadPoolExecutor(_AT_A_TIME) as pool:
            accepted = dict(zip(answers, pool.map(self.accepted, answers), strict=True))
        query = "SELECT split_part(text, ' ', 2), array_agg(case_id::text) FROM cases GROUP BY text"
        stored = dict(self.rows("intake", query))
        for key, answer in answers.items():
            assert stored.get(key) == [accepted[key]]
            assert answer.status != CREATED or answer.said["case_id"] == accepted[key]

    def cases(self, key: str) -> list[str]:
        """Return the ids of the cases that were reported with this key."""
        query = "SELECT case_id::text FROM cases WHERE text = %s"
        return [row[0] for row in self.rows("intake", query, f"路灯不亮 {key}")]

    def is_drained(self) -> bool:
        """Return whether every message is sent and applied."""
        sent = self._count("intake", "outbox WHERE destination = 'events' AND type LIKE 'intake.case.%%'")
        applied = self._count("notify", "inbox WHERE source = 'intake' AND type LIKE 'intake.case.%%'")
        unsent = sum(self._count(service, "outbox WHERE sent_at IS NULL") for service in SERVICES)
        waiting = sum(self._count(service, "inbox_waiting") for service in SERVICES)
        return (sent - applied, unsent, waiting) == (0, 0, 0)

    def parked(self) -> int:
        """Return how many messages are parked."""
        return sum(self._count(service, "inbox_parked") for service in SERVICES)

    def rows(self, service: str, query: str, *values: object) -> list[tuple[Any, ...]]:
        """Query a service's database."""
        with psycopg.connect(self.target.servers.databases.url(service)) as connection:
            return connection.execute(query.encode(), values).fetchall()

    @contextmanager
    def second_gateway(self, folder: Path) -> Iterator[SecondGateway]:
        """Start another gateway of the cell, with a proxied link to the broker."""
        servers = self.target.servers
        with run_proxy(servers.broker.url("gateway")) as link:
            gateway = Gateway(
                folder,
                database_url=servers.databases.url("gateway"),
                amqp_uri=link.url,
                media_dir=str(self.target.cell.media),
            )
            try:
                gateway.wait(seconds=60)
                assert self.report(uuid4().hex, to=gateway).status == CREATED
                yield SecondGateway(gateway, link)
            finally:
                gateway.kill()

    def _client(self) -> Client:
        return Client(LOOPBACK, self.target.cell.ports["gateway"], retry_for_s=_TIMEOUT_S)

    def _request(
        self, method: str, path: str, said: Any, headers: dict[str, str], to: Gateway | None
    ) -> Answer:
        port = self.target.cell.ports["gateway"] if to is None else to.port
        connection = http.client.HTTPConnection(LOOPBACK, port, timeout=_TIMEOUT_S)
        began = time.monotonic()
        try:
            body = None if said is None else json.dumps(said).encode()
            connection.request(method, path, body, {"Authorization": f"Bearer {self._token}", **headers})
            answer = connection.getresponse()
            content = json.loads(answer.read())
            return Answer(answer.status, dict(answer.headers), content, time.monotonic() - began)
        except OSError, http.client.HTTPException:
            return Answer(0, {}, {}, time.monotonic() - began)
        finally:
            connection.close()

    def _count(self, service: str, table: str) -> int:
        return int(self.rows(service, f"SELECT count(*) FROM {table}")[0][0])  # noqa: S608 - our own tables


class ReportLoad:
    """Several people who send one report after the other, each with its own key."""

    def __init__(self, reporter: Reporter, *, to: Gateway | None = None, people: int = 8) -> None:
        self._front = reporter
        self._to = to
        self._stopped = threading.Event()
        self._threads = [threading.Thread(target=self._report, daemon=True) for _ in range(people)]
        self.answers: dict[str, Answer] = {}

    def accepted(self) -> int:
        """Return how many reports were accepted so far."""
        return sum(answer.status == CREATED for answer in list(self.answers.values()))

    def wait_for_more(self, number: int) -> None:
        """Wait until this many more reports are accepted."""
        wanted = self.accepted() + number
        eventually(lambda: self.accepted() >= wanted)

    def __enter__(self) -> Self:
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        for thread in self._threads:
            thread.join(_TIMEOUT_S)

    def _report(self) -> None:
        while not self._stopped.is_set():
            [key] = new_keys(1)
            answer = self.answers[key] = self._front.report(key, to=self._to)
            self._stopped.wait(0.05 if answer.status == CREATED else 0.5)


def check_answers(answers: dict[str, Answer]) -> None:
    """Check that every request was answered within the deadline."""
    assert {answer.status for answer in answers.values()} <= {CREATED, 503, UNKNOWN_OUTCOME}
    assert max(answer.took_s for answer in answers.values()) < LONGEST_S


def new_keys(number: int) -> list[str]:
    """Return new idempotency keys."""
    return [uuid4().hex for _ in range(number)]
