"""A complete running cell: the one that `./qiaotou test` has started, or a new one."""

import os
import signal
import subprocess
import time
import warnings
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from random import Random

import psycopg
import pytest
from psycopg import sql

from ops.cell import REPOSITORY, Cell
from ops.errors import OperatorError
from ops.program import is_alive
from ops.runtime.department_settings import get_api_url, read_settings
from ops.runtime.display import Display
from ops.runtime.mode import PRODUCTION
from ops.runtime.processes import DIRECT, Wiring
from ops.runtime.startup import Startup
from ops.runtime.status import OK, is_healthy, list_components
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers, read_servers_from_environment
from ops.waiting import wait_until
from tests.support.servers import remove, temporary_cell
from tests.support.templates import TemplateStartup
from tools.fault.links import Links
from tools.fault.startup import build_target, build_wiring
from tools.fault.target import Target


class RunningCell:
    """A running cell, with the operations that tests need."""

    keeps_real_time = False

    def __init__(self, cell: Cell) -> None:
        self.cell = cell
        self.servers = Servers(cell)
        self.supervisor = Supervisor(cell)

    @property
    def base(self) -> str:
        """The gateway's address."""
        return get_api_url(self.cell)

    @property
    def departments(self) -> Path:
        """The folder with each department's settings."""
        return self.cell.departments

    def database(self, service: str) -> str:
        """Return the URL of a service's database."""
        return self.servers.databases.url(service)

    def amqp(self, user: str = "operator") -> str:
        """Return the URL of a broker user."""
        return self.servers.broker.url(user)

    def department(self, code: str) -> dict[str, str]:
        """Return the settings of a department's software."""
        return read_settings(self.cell, code)

    def metrics(self, process: str) -> str:
        """Return the URL of a process's metrics."""
        return f"http://127.0.0.1:{self.cell.ports[f'{process}-metrics']}/metrics"

    def pid(self, process: str) -> int:
        """Return the pid of a process, 0 while it is down."""
        return self.supervisor.processes()[process].pid

    def kill(self, process: str) -> None:
        """Kill a process as a crash would; supervisor starts another. One that is down is waited for."""
        until = time.monotonic() + 120
        # Pid 0 would be the whole group of this test.
        while not (pid := self.pid(process)):
            assert time.monotonic() < until, f"{process} does not run"
            time.sleep(0.1)
        with suppress(ProcessLookupError):
            # RabbitMQ's node is a child of its start script, and would survive it.
            (os.killpg if process == "rabbitmq" else os.kill)(pid, signal.SIGKILL)
        assert wait_until(lambda: not is_alive(pid), seconds=120, pause_s=0.02)

    @contextmanager
    def without(self, process: str) -> Iterator[None]:
        """Stop a process during the block, and wait until it is healthy afterwards."""
        self.supervisor.stop([process])
        try:
            yield
        finally:
            self.supervisor.launch([process])
            self.wait_until_healthy()

    def is_healthy(self) -> bool:
        """Return whether every component is healthy."""
        # Our own processes first: asking the servers takes much more CPU.
        return all(is_healthy(self.cell, name) for name in self.cell.processes) and all(
            each.state == OK for each in list_components(self.cell)
        )

    def wait_until_healthy(self, *, within_s: float = 180) -> None:
        """Wait until every component is healthy."""
        assert wait_until(self.is_healthy, seconds=within_s, pause_s=0.25), list_components(self.cell)

    def count(self, service: str, table: str) -> int:
        """Return how many rows a table of a service has."""
        with psycopg.connect(self.database(service)) as connection:
            query = sql.SQL("SELECT count(*) FROM {}").format(sql.Identifier(table))
            row = connection.execute(query).fetchone()
        return int(row[0]) if row else 0


@contextmanager
def own_cell(name: str) -> Iterator[Cell]:
    """Give a new cell, which is killed and deleted afterwards."""
    folder, cell = temporary_cell(name)
    try:
        yield cell
    finally:
        remove(folder)


def start(cell: Cell, *, mode: str = "test", **variables: str) -> RunningCell:
    """Start a cell with these additional variables. Its passwords are hashed cheaply."""
    with _environment(variables):
        _start(cell, mode=mode, wiring=DIRECT)
    return RunningCell(cell)


def runner(cell: Cell, given: dict[str, str]) -> Callable[..., str]:
    """Return a function that runs `./qiaotou` on a cell, with these additional variables."""

    def run(command: str, *arguments: str, typed: str = "") -> str:
        done = subprocess.run(
            [str(REPOSITORY / "qiaotou"), command, "--cell", str(cell.folder), *arguments],
            env=os.environ | given,
            input=typed,
            capture_output=True,
            text=True,
            check=False,
            timeout=600,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return run


@contextmanager
def fault_target(name: str, **variables: str) -> Iterator[Target]:
    """Give a new running cell into which every fault can be injected."""
    with own_cell(name) as cell, closing(Links(cell)) as links:
        with _environment(variables):
            _start(cell, mode="test", wiring=build_wiring(links))
        yield build_target(cell, links, random=Random(6))


@contextmanager
def _environment(variables: dict[str, str]) -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        for name, value in ({"QIAOTOU_ARGON2": "1,1024,1"} | variables).items():
            patch.setenv(name, value)
        yield


def _start(cell: Cell, *, mode: str, wiring: Wiring) -> None:
    """Start a new cell from a template, with a second attempt that pytest's summary shows.

    A cell with data gets the ordinary start and one attempt: that start is what its test is about.
    """
    display = Display(quiet=True)
    if cell.secrets.read_all() or mode == PRODUCTION or read_servers_from_environment():
        Startup(cell, display, mode=mode, wiring=wiring).run()
        return
    startup = TemplateStartup(cell, display, mode=mode, wiring=wiring)
    try:
        startup.run()
    except OperatorError as error:
        warnings.warn(f"RETRY of the start of cell {cell.folder.name}: {error}", stacklevel=1)
        startup.run()


@pytest.fixture(scope="session")
def running_cell() -> Iterator[RunningCell]:
    """A cell with all processes; `QIAOTOU_TEST_CELL` may name a running one."""
    given = os.environ.get("QIAOTOU_TEST_CELL")
    if given and Supervisor(Cell(Path(given))).is_running():
        yield RunningCell(Cell(Path(given)))
        return
    with own_cell("running") as cell:
        yield start(cell)
