"""PostgreSQL stops, has a full disk or no free connection: nothing that was answered is lost.

A toy service with its own server receives commands and events meanwhile. The gateway answers `unavailable`
as a 503 with Retry-After (`gateway.http.errors`).
"""

import signal
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path
from urllib.parse import urlsplit, urlunsplit
from uuid import UUID, uuid4

import psycopg
import pytest

from chassis.context import Context
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from ops.servers import system_user
from tests.integration.chassis.conftest import MakeToy, RestartablePostgres, make_toy  # noqa: F401 - a fixture
from tests.support.servers import remove, temporary_cell
from tests.support.toy.cell import ToyCell, a_thing, to
from tests.support.toy.process import Process, eventually
from tests.support.toy.service import Bump, GetThing
from tests.support.waiting import looks

pytestmark = pytest.mark.extended

DISK = "256M"
CLIENTS, COMMANDS, EVENTS = 6, 12, 60
_END = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = %s"
CONTEXT = Context(correlation_id="a test")


class Server(RestartablePostgres):
    """A PostgreSQL whose disk can be filled."""

    @property
    def folder(self) -> Path:
        return self._server.data.parent

    def stop(self, by: signal.Signals) -> None:
        self._running.process.send_signal(by)
        self._running.process.wait(30)

    def start_again_if_it_ended(self) -> None:
        """Without space for its log the server exits, and may not restart by itself."""
        if self._running.process.poll() is not None:
            self.start()

    def role(self, name: str) -> str:
        """Create a role with all rights but a superuser's; return its URL."""
        with psycopg.connect(self.url, autocommit=True) as connection:
            connection.execute(f"CREATE ROLE {name} LOGIN PASSWORD 'x' IN ROLE postgres".encode())
        return self.url_of(name, "postgres")

    def url_of(self, role: str, database: str) -> str:
        host = urlsplit(self.url).netloc.rpartition("@")[2]
        return urlunsplit(urlsplit(self.url)._replace(netloc=f"{role}:x@{host}", path=f"/{database}"))


@pytest.fixture(scope="module")
def server() -> Iterator[Server]:
    """A PostgreSQL on a small disk of its own. Only root may mount one: run this file as root."""
    folder, cell = temporary_cell("faults")
    disk = (
        system_user.choose_server_folder(cell, system_user.choose_unprivileged_user("qiaotou", "postgres"))
        / "postgres"
    )
    disk.mkdir(parents=True)
    subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={DISK}", "qiaotou-test", str(disk)], check=True)
    made = Server(cell)
    try:
        yield made
    finally:
        made.close()
        subprocess.run(["umount", "--lazy", str(disk)], check=True)
        remove(folder)


@pytest.fixture(scope="module")
def toy(make_toy: MakeToy, server: Server) -> Iterator[ToyCell]:  # noqa: F811
    made = make_toy(server.url)
    yield made
    made.close()


@pytest.fixture(scope="module")
def running(toy: ToyCell, server: Server) -> Process:
    """The toy and its relay, with a normal role: PostgreSQL reserves connections for superusers."""
    server.role(toy.name)
    url = server.url_of(toy.name, toy.name)
    toy.start_relay().wait_until_healthy()
    return toy.start(database_url=url).wait_until_healthy()


class Load:
    """Sends commands and events without a pause, and repeats each command until it is answered."""

    def __init__(self, toy: ToyCell) -> None:
        self._toy = toy
        self._things = [a_thing() for _ in range(CLIENTS)]
        self._notified = a_thing()
        self._done: Counter[UUID] = Counter()
        self._is_healed = False
        self.answers: Counter[str] = Counter()
        self.slowest_s = 0.0

    def run_during(self, fault: Callable[[], object]) -> None:
        with ThreadPoolExecutor(CLIENTS + 1) as pool:
            senders = [pool.submit(self._send_commands, thing) for thing in self._things]
            senders.append(pool.submit(self._publish_events))
            try:
                fault()
            finally:
                self._is_healed = True
        for sender in senders:
            sender.result()

    def check(self, running: Process) -> None:
        """Check that every command and event was applied once and in order, and that the process survived."""
        assert self.answers.keys() <= {"ok", "unavailable", "no answer"}, self.answers
        assert {thing: self._toy.bumps(thing) for thing in self._things} == self._done
        self._toy.wait_until_heard(self._notified, list(range(1, EVENTS + 1)), within_s=120)
        assert self._toy.parked() == {}
        assert running.is_running()
        eventually(lambda: self._toy.rows("SELECT FROM outbox WHERE sent_at IS NULL") == [], within_s=120)

    def _send_commands(self, thing: UUID) -> None:
        while self._done[thing] < COMMANDS or not self._is_healed:
            command = Bump(command_id=uuid4(), id=thing)
            eventually(lambda command=command: self._once(command) == "ok", within_s=120, every_s=0.1)
            self._done[thing] += 1
            time.sleep(0.05)

    def _once(self, command: Bump) -> str:
        begun = time.monotonic()
        try:
            self._toy.client.call(to(self._toy.name, command), context=CONTEXT, timeout_s=20)
            answer = "ok"
        except RemoteRefusal as refusal:
            answer = refusal.code
        except ServiceUnavailable:
            answer = "unavailable"
        except NoAnswer:
            answer = "no answer"
        self.answers[answer] += 1
        self.slowest_s = max(self.slowest_s, time.monotonic() - begun)
        return answer

    def _publish_events(self) -> None:
        for number in range(1, EVENTS + 1):
            self._toy.publish(self._toy.event(self._notified, number))
            time.sleep(0.02)


def test_an_immediate_stop_of_postgresql_loses_nothing_that_was_answered(
    toy: ToyCell, server: Server, running: Process
) -> None:
    """Three times, each until a command has been refused.

    Seen failing: with `is_infrastructure_error` always false and `synchronous_commit = off`.
    """
    load = Load(toy)

    def fault() -> None:
        for _ in range(3):
            time.sleep(0.3)
            refused = load.answers["unavailable"]
            server.stop_immediately()
            eventually(lambda refused=refused: load.answers["unavailable"] > refused)
            server.start()

    load.run_during(fault)
    assert load.answers["unavailable"]
    load.check(running)


def test_a_restart_of_postgresql_loses_nothing_that_was_answered(
    toy: ToyCell, server: Server, running: Process
) -> None:
    """Seen failing: with `is_infrastructure_error` always false, where clients are answered 500."""
    load = Load(toy)

    def fault() -> None:
        time.sleep(0.3)
        server.stop(signal.SIGINT)
        eventually(lambda: load.answers["unavailable"] >= CLIENTS)
        server.start()

    load.run_during(fault)
    assert load.answers["unavailable"]
    load.check(running)


def test_when_every_connection_of_postgresql_is_taken_nothing_is_lost(
    toy: ToyCell, server: Server, running: Process
) -> None:
    """`max_connections`: the service has lost those that it had, and gets no other.

    Seen failing: with `is_infrastructure_error` always false, where clients are answered 500.
    """
    load = Load(toy)
    taker = server.role("taker")
    with ExitStack() as taken, psycopg.connect(server.url, autocommit=True) as chief:

        def fault() -> None:
            for _ in looks(60, every_s=0.02):
                chief.execute(_END, [toy.name])
                _take_all(taker, taken)
                if load.answers["unavailable"] >= 2 * CLIENTS:
                    break
            taken.close()

        _take_all(taker, taken)
        load.run_during(fault)
    assert load.answers["unavailable"]
    load.check(running)


def test_when_every_connection_of_the_pool_is_taken_nothing_is_lost(toy: ToyCell, running: Process) -> None:
    """Queries wait for a lock until their statements time out, and others wait for a connection of the pool.

    Seen failing: with `is_infrastructure_error` always false, where clients are answered 500.
    """
    load = Load(toy)

    refused: list[str] = []

    def look() -> None:
        try:
            toy.client.query(to(toy.name, GetThing(id=a_thing())), context=CONTEXT, timeout_s=20)
        except RemoteRefusal as refusal:
            refused.append(refusal.code)

    def fault() -> None:
        time.sleep(0.3)
        with psycopg.connect(toy.database_url) as connection:
            connection.execute("LOCK TABLE thing, inbox IN ACCESS EXCLUSIVE MODE")
            looking = [threading.Thread(target=look) for _ in range(24)]
            for each in looking:
                each.start()
            # The time limit for a connection is shorter than that for a statement.
            eventually(lambda: "unavailable" in refused)
        for each in looking:
            each.join()

    load.run_during(fault)
    # Eight queries had a connection and found nothing; the others waited five seconds for one.
    assert Counter(refused).keys() == {"not_found", "unavailable"}
    assert load.slowest_s < 20
    load.check(running)


def test_a_full_disk_under_postgresql_loses_nothing_that_was_answered(
    toy: ToyCell, server: Server, running: Process
) -> None:
    """The disk with data and log is full until space is freed.

    Seen failing: with `is_infrastructure_error` always false, where clients are answered 500.
    """
    load = Load(toy)
    ballast = server.folder / "ballast"

    def fault() -> None:
        time.sleep(0.3)
        over = threading.Event()
        filling = threading.Thread(target=_keep_full, args=(ballast, over))
        filling.start()
        try:
            _fill_what_is_left(toy)
            eventually(lambda: load.answers["unavailable"] >= 2 * CLIENTS)
        finally:
            over.set()
            filling.join()
            ballast.unlink()
        # The server may still be on its way down, and each client may have one earlier answer to come.
        enough = load.answers["ok"] + CLIENTS

        def is_serving() -> bool:
            server.start_again_if_it_ended()
            return load.answers["ok"] > enough

        eventually(is_serving)

    load.run_during(fault)
    assert load.answers["unavailable"]
    load.check(running)


def _take_all(taker: str, taken: ExitStack) -> None:
    with suppress(psycopg.OperationalError):
        while True:
            taken.enter_context(psycopg.connect(taker))


def _keep_full(ballast: Path, over: threading.Event) -> None:
    with ballast.open("ab", buffering=0) as file:
        while not over.wait(0.005):
            for size in (2**20, 2**12):
                with suppress(OSError):
                    while not over.is_set() and file.write(bytes(size)) == size:
                        pass


def _fill_what_is_left(toy: ToyCell) -> None:
    """Write until the server reports that its disk is full."""
    message = ""
    while "No space left" not in message:
        try:
            with psycopg.connect(toy.database_url, autocommit=True) as connection:
                connection.execute("CREATE TABLE IF NOT EXISTS junk (words text)")
                connection.execute(
                    "INSERT INTO junk SELECT repeat(md5(n::text), 30) FROM generate_series(1, 2000) n"
                )
        except psycopg.OperationalError as error:
            message = str(error)
            if "No space left" not in message:
                return
