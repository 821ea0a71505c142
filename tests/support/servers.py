"""Fixtures of a private PostgreSQL and a private RabbitMQ, which start when a test needs them."""

import itertools
import os
import shutil
import signal
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

import amqp
import psycopg
import pytest
import sqlalchemy as sa
from alembic.migration import MigrationContext
from alembic.operations import Operations

from chassis.data.schema import create_chassis_tables, create_epochs, create_settled
from contracts import topology
from ops.cell import DATABASES, Cell
from ops.definitions import read_department_codes
from ops.program import RunningProgram, find_processes, is_postgres
from ops.servers.databases import Databases
from ops.servers.postgres import PostgresServer
from ops.servers.rabbitmq import RabbitNode
from tests.support.cheap_passwords import hash_passwords_cheaply

_PREFIX = "qiaotou-test-"
Copies = Callable[[str], str]


def _sweep() -> None:
    """End the servers of killed test runs, and delete their folders."""
    for folder in Path(tempfile.gettempdir()).glob(f"{_PREFIX}*"):
        owner = folder / "owner"
        if owner.exists() and not Path(f"/proc/{owner.read_text()}").exists():
            remove(folder)


def remove(folder: Path) -> None:
    """Delete a cell's parent folder and the folders that it links to; kill what still runs there."""
    for cell in folder.glob("*/"):
        _kill_processes(cell)
    for link in folder.glob("*/elsewhere"):
        shutil.rmtree(link.resolve(), ignore_errors=True)
    shutil.rmtree(folder, ignore_errors=True)


def _kill_processes(cell: Path) -> None:
    """Kill parents first, so that supervisor restarts nothing. An orderly stop would take ten seconds."""
    while left := find_processes(cell):
        for pid in (pid for pid, parent in left.items() if parent not in left):
            with suppress(ProcessLookupError):
                # On SIGQUIT, PostgreSQL still frees its shared memory.
                os.kill(pid, signal.SIGQUIT if is_postgres(pid) else signal.SIGKILL)
        time.sleep(0.05)


def temporary_cell(name: str = "cell") -> tuple[Path, Cell]:
    """Return a new folder that the servers' users can enter, and a cell in it."""
    _sweep()
    folder = Path(tempfile.mkdtemp(prefix=_PREFIX))
    folder.chmod(0o711)
    (folder / "owner").write_text(str(os.getpid()))
    return folder, Cell(folder / name)


@pytest.fixture(scope="session")
def server_cell() -> Iterator[Cell]:
    """The cell of the private servers."""
    folder, cell = temporary_cell()
    yield cell
    remove(folder)


@pytest.fixture(scope="session")
def postgres(server_cell: Cell) -> Iterator[PostgresServer]:
    """A private PostgreSQL; its `url` is the superuser's."""
    server = PostgresServer(server_cell, durable=False)
    running = RunningProgram(server.prepare(), server_cell.logs / "postgres.log")
    server.wait(running.check)
    hash_passwords_cheaply(server.url)
    yield server
    end(running, signal.SIGQUIT)


@pytest.fixture(scope="session")
def databases(server_cell: Cell, postgres: PostgresServer) -> Databases:
    """The services' roles and databases, not migrated yet."""
    made = Databases(server_cell, postgres.url)
    made.create()
    hash_passwords_cheaply(postgres.url, *map(made.url, DATABASES))
    return made


@pytest.fixture(scope="session")
def _templates(databases: Databases, postgres: PostgresServer) -> Copies:
    ready: set[str] = set()

    def template(service: str) -> str:
        if service == "chassis" and service not in ready:
            databases.drop("chassis_template")
            with psycopg.connect(postgres.url, autocommit=True) as connection:
                connection.execute("CREATE DATABASE chassis_template")
            _create_chassis(postgres.url.rpartition("/")[0] + "/chassis_template")
        elif service not in ready:
            databases.migrate(service)
        ready.add(service)
        return "chassis_template" if service == "chassis" else databases.name(service)

    return template


@pytest.fixture
def database(databases: Databases, postgres: PostgresServer, _templates: Copies) -> Iterator[Copies]:
    """Call it with a service's name to get the URL of a new, migrated database.

    With `chassis`, the database has only the chassis's tables, and the URL is the superuser's.
    """
    yield from _copies(databases, postgres, _templates)


@pytest.fixture(scope="module")
def shared_database(databases: Databases, postgres: PostgresServer, _templates: Copies) -> Iterator[Copies]:
    """The same for databases that the tests of a module share; `tables.empty` is quicker than a new one."""
    yield from _copies(databases, postgres, _templates)


def _copies(databases: Databases, postgres: PostgresServer, template_of: Copies) -> Iterator[Copies]:
    made: list[str] = []

    def fresh(service: str) -> str:
        name = f"test_{service}_{next(_COUNT)}"
        template = template_of(service)
        made.append(name)
        if service == "chassis":
            with psycopg.connect(postgres.url, autocommit=True) as connection:
                connection.execute(f"CREATE DATABASE {name} TEMPLATE {template} STRATEGY FILE_COPY")
            return f"{postgres.url.rpartition('/')[0]}/{name}"
        return databases.copy(template, name, owner=service)

    yield fresh
    for name in made:
        databases.drop(name)


_COUNT = itertools.count(1)


def _create_chassis(url: str) -> None:
    engine = sa.create_engine(url.replace("postgresql://", "postgresql+psycopg://", 1), poolclass=sa.NullPool)
    with engine.begin() as connection:
        operations = Operations(MigrationContext.configure(connection))
        create_chassis_tables(operations)
        create_settled(operations)
        create_epochs(operations)
    engine.dispose()


@pytest.fixture(scope="session")
def rabbitmq_node(server_cell: Cell) -> Iterator[RabbitNode]:
    """A private RabbitMQ with the whole topology; `url(user)` returns the URL of a user."""
    node = RabbitNode(server_cell, read_department_codes())
    epmd, broker = node.prepare()
    running = [
        RunningProgram(epmd, server_cell.logs / "epmd.log"),
        RunningProgram(broker, server_cell.logs / "rabbitmq.log"),
    ]
    node.wait(running[1].check)
    yield node
    for each in reversed(running):
        end(each, signal.SIGKILL)


def end(running: RunningProgram, by: signal.Signals) -> None:
    """End a server whose data is not needed any more, without a clean shutdown.

    On SIGQUIT, PostgreSQL still frees its shared memory.
    """
    # RabbitMQ's node is a child of its start script.
    os.killpg(running.process.pid, by)
    running.process.wait()


@pytest.fixture
def rabbitmq(rabbitmq_node: RabbitNode) -> RabbitNode:
    """The same broker with every queue empty."""
    purge(rabbitmq_node)
    return rabbitmq_node


def purge(node: RabbitNode) -> None:
    """Empty every queue."""
    with connect(node.url("operator")) as connection:
        channel = connection.channel()
        for queue in topology.list_queues(read_department_codes()):
            channel.queue_purge(queue.name, nowait=True)
        channel.queue_declare(queue.name, passive=True)


def connect(url: str, *, timeout_s: float = 20) -> amqp.Connection:
    """Return a connection for an AMQP URL."""
    parts = sa.engine.make_url(url)
    connection = amqp.Connection(
        f"{parts.host}:{parts.port}",
        userid=parts.username,
        password=parts.password,
        virtual_host=parts.database or "/",
        read_timeout=timeout_s,
        write_timeout=timeout_s,
    )
    connection.connect()
    return connection
