"""Starting a cell."""

import os
import shutil
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

from gateway.backup_records import DUE_SINCE
from ops.cell import DATABASES, SERVICES, Cell
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.files import replace_private
from ops.program import Program, end_processes, run_module
from ops.runtime import backup_schedule, clear_ballots, hosts, production, watchdog
from ops.runtime.department_settings import write_settings
from ops.runtime.display import Display
from ops.runtime.mode import PRODUCTION, record_mode
from ops.runtime.processes import (
    DIRECT,
    SERVER_PROGRAMS,
    STOP_STAGES,
    Wiring,
    build_applications,
    build_environment,
)
from ops.runtime.reference_events import wait_for_reference_data
from ops.runtime.startup_timeout import StartupTimeout
from ops.runtime.status import is_healthy
from ops.runtime.supervision import Supervisor
from ops.servers import broker_tls, database_copies, debian
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers, read_servers_from_environment, save_servers

REFERENCE_S = 60
_PAUSE_S = 0.2
# Less than the second for which supervisor shows that a process has exited at its start.
_CHECK_EVERY_S = 0.5
_DATA = ("postgres", "rabbitmq", "media", "departments", "prometheus", "elsewhere")


class Startup:
    """Starts one cell."""

    def __init__(
        self,
        cell: Cell,
        display: Display,
        *,
        mode: str,
        wiring: Wiring = DIRECT,
    ) -> None:
        self._cell = cell
        self._display = display
        self._mode = mode
        self._wiring = wiring
        self._supervisor = Supervisor(cell)
        self._next_check = 0.0

    def run(self) -> None:
        """Start every process. Raises: OperatorError; the processes started so far keep running."""
        check_restore_complete(self._cell)
        if self._mode == PRODUCTION:
            production.check_passwords(read_servers_from_environment())
        self._clean_up()
        record_mode(self._cell, self._mode)
        hosts.register_start(self._cell)
        configured = save_servers(self._cell)
        install_packages(self._cell, self._display, configured)
        servers = Servers(self._cell)
        with self._display.stage("Configuring servers"):
            ours = build_applications(self._cell, servers, mode=self._mode, wiring=self._wiring)
            programs = [*servers.programs(), *ours, *build_upkeep_programs(self._cell)]
            self._supervisor.start(programs)
            self._supervisor.launch([program.name for program in programs if program.name in SERVER_PROGRAMS])
        with self._display.stage("Starting PostgreSQL"):
            if servers.postgres is not None:
                servers.postgres.wait(self._make_startup_check("postgres"))
        with keep_copy_while_migrating(servers, self._display):
            self.prepare_databases(servers)
            self.wait_for_broker(servers)
        self.start_applications(servers)

    def start_applications(self, servers: Servers) -> None:
        """Start everything but the servers, on migrated databases. Raises: OperatorError."""
        if servers.postgres is not None:
            # Once work is accepted, a return to the copies from before the migration would lose it.
            database_copies.discard(servers.databases)
        write_settings(self._cell, servers)
        self.resume_applications()
        with self._display.stage("Sending reference data to every service"):
            wait_for_reference_data(servers.databases, seconds=REFERENCE_S)

    def stop_applications(self) -> None:
        """Stop everything but the servers; what accepts work stops first."""
        self._supervisor.stop([watchdog.NAME, backup_schedule.NAME])
        for kinds in (("gateway", "live"), ("relay", *SERVICES)):
            self._supervisor.stop(self._cell.list_process_names(kinds))

    def _clean_up(self) -> None:
        """End processes of an earlier run, and replace ports that other programs use now."""
        if left := end_processes(self._cell.folder):
            self._display.warning(f"Ended {len(left)} processes that had survived a crash.")
        if self._mode == PRODUCTION:
            production.check_public_port(self._cell)
        if listener := broker_tls.read_listener(os.environ):
            listener.check_port()
        if taken := self._cell.replace_taken_ports():
            self._display.warning(f"Chose new ports for {', '.join(taken)}: other programs use the old ones.")

    def prepare_databases(self, servers: Servers) -> None:
        """Create, migrate and seed the databases. Raises: OperatorError."""
        stage = self._display.stage
        with stage(f"Migrating {len(DATABASES)} databases"):
            servers.databases.create()
            if self._mode == PRODUCTION and servers.postgres is None:
                production.check_database_settings(servers.databases)
            migrate(servers)
            clear_ballots.seal(self._cell, servers, mode=self._mode)
        with stage("Loading reference data, issuing tokens to departments"):
            seed(self._cell, servers, mode=self._mode)
            if self._mode == PRODUCTION:
                production.check_administrator(servers)

    def wait_for_broker(self, servers: Servers) -> None:
        """Wait until a broker that was launched is ready. Raises: OperatorError."""
        with self._display.stage("Starting RabbitMQ"):
            servers.broker.wait(self._make_startup_check("rabbitmq") if servers.rabbitmq else _keep_waiting)
            servers.broker.check_departments()

    def resume_applications(self) -> None:
        """Start everything but the servers at once, with the settings that supervisor already has.

        The gateway takes longest to start, and starting it alone would use only one core.
        Raises: OperatorError.
        """
        names = self._cell.list_process_names((*SERVICES, "relay", "live", "gateway"))
        with self._display.stage("Starting services, relay and gateway"):
            self._supervisor.launch(names)
            self._wait_until_healthy(names)
        self._supervisor.launch([watchdog.NAME])
        # After a failed upgrade, supervisor has the programs of the earlier version, which may lack this one.
        if backup_schedule.is_wanted(self._cell) and backup_schedule.NAME in self._supervisor.processes():
            self._supervisor.launch([backup_schedule.NAME])

    def _wait_until_healthy(self, names: Sequence[str]) -> None:
        timeout = StartupTimeout(self._supervisor, self._display)
        while failing := [name for name in names if not is_healthy(self._cell, name)]:
            self._check_starting(failing, timeout)
            time.sleep(_PAUSE_S)

    def _make_startup_check(self, name: str) -> Callable[[], None]:
        """Return a function that raises OperatorError once a server has ended or hangs."""
        timeout = StartupTimeout(self._supervisor, self._display)
        return lambda: self._check_starting([name], timeout)

    def _check_starting(self, names: Sequence[str], timeout: StartupTimeout) -> None:
        """Check that the starting processes neither keep crashing nor hang. Raises: OperatorError."""
        # Asking supervisor ten times a second would take a tenth of the CPU of a start.
        if time.monotonic() < self._next_check:
            return
        self._next_check = time.monotonic() + _CHECK_EVERY_S
        known = self._supervisor.processes()
        for name in names:
            if name not in known or known[name].statename in ("BACKOFF", "FATAL", "EXITED"):
                raise OperatorError(f"{name} exits again and again.\n{self._read_log_tail(name)}")
        if timeout.is_over(names):
            raise OperatorError(f"Not ready, and idle: {', '.join(names)}.\n{self._read_log_tail(names[0])}")

    def _read_log_tail(self, name: str) -> str:
        path = self._cell.logs / f"{name}.log"
        lines = path.read_text(errors="replace").splitlines()[-25:] if path.exists() else []
        return "\n".join([*lines, f"(from {path})"])


@contextmanager
def keep_copy_while_migrating(servers: Servers, display: Display) -> Iterator[None]:
    """Copy the databases of an earlier version, and put the copy back if the block fails.

    Raises: OperatorError if the disk has no room for it.
    """
    databases = servers.databases
    if servers.postgres is None or not databases.is_outdated():
        yield
        return
    with display.stage("Copying the databases"):
        database_copies.check_room(databases, servers.postgres.data)
        database_copies.create(databases)
    try:
        yield
    except BaseException:
        database_copies.restore(databases)
        display.warning(
            "The data is as before. Repair the cause and try again, or start the earlier version."
        )
        raise


def build_upkeep_programs(cell: Cell) -> list[Program]:
    """Return the programs that look after a running cell."""
    return [watchdog.build_program(cell), backup_schedule.build_program(cell)]


def _keep_waiting() -> None:
    """Do nothing: the startup check for an external server, whose process cannot be inspected."""


def install_packages(cell: Cell, display: Display, configured: Mapping[str, str]) -> None:
    """Install missing Debian packages, except for servers that `configured` says are external.

    Raises: OperatorError if a required one cannot be installed.
    """
    broker = "AMQP_URI" not in configured
    database = "DATABASE_URL" not in configured and PostgresServer(cell).find_programs() is None
    if debian.find_missing(broker=broker, database=database):
        with display.stage("Installing Debian packages"):
            debian.install_missing(broker=broker, database=database)
    if backup_schedule.is_wanted(cell) and debian.find_missing_restic():
        # A district must start without it too. Its backups then fail, and say why.
        with display.stage("Installing restic for backups"), suppress(OperatorError):
            debian.install_restic()


def install_optional_packages(display: Display) -> None:
    """Install what videos and recordings need, or say how to. A running cell uses it at once."""
    if debian.find_missing_optional():
        with display.stage("Installing ffmpeg for videos and voice reports"):
            absent = debian.install_optional()
        for advice in absent.values():
            display.warning(advice)


def list_data_folders(cell: Cell) -> list[Path]:
    """Return the folders that `delete_data` deletes; some may not exist, one may be a link."""
    return [cell.folder / name for name in _DATA]


def delete_data(cell: Cell, *, keep: Collection[str] = ()) -> None:
    """Stop a cell and delete its data, except the folders in `keep`. Make a new `Cell` afterwards.

    Raises: OperatorError.
    """
    if cell.host_address:
        raise OperatorError(f"Other hosts may use the data in {cell.shared}. Name a new folder with --cell.")
    Supervisor(cell).shut_down(STOP_STAGES)
    for path in list_data_folders(cell):
        if path.name in keep:
            continue
        if path.is_symlink():
            shutil.rmtree(path.resolve(), ignore_errors=True)
            path.unlink()
        shutil.rmtree(path, ignore_errors=True)
    DepartmentList(cell).path.unlink(missing_ok=True)
    cell.samples_journal.unlink(missing_ok=True)
    cell.present_journal.unlink(missing_ok=True)
    # Delete the old data's records too, so that they raise no alerts about the new data.
    shutil.rmtree(watchdog.get_hangs_folder(cell), ignore_errors=True)
    replace_private(cell.backup_record.with_name(DUE_SINCE), datetime.now(UTC).isoformat())


def get_restore_marker(cell: Cell) -> Path:
    """Return the file that exists while a backup is being restored."""
    return cell.shared / "restoring"


def check_restore_complete(cell: Cell) -> None:
    """Refuse to start after an interrupted restore, as events may be missing. Raises: OperatorError."""
    if get_restore_marker(cell).exists():
        raise OperatorError(
            "A restore into this cell was interrupted. Repeat it with --replace or, if DATABASE_URL was "
            "restored, run ./qiaotou restore --after-database."
        )


def migrate(servers: Servers) -> None:
    """Migrate every database of a cell. Raises: OperatorError."""
    for service in DATABASES:
        servers.databases.migrate(service)


def seed(cell: Cell, servers: Servers, *, mode: str) -> None:
    """Load the reference data into the registry, with the cell's own departments. Raises: OperatorError."""
    loader = "services.registry.seed" if mode == PRODUCTION else "demo.district.seed"
    module = (loader, "--amendments", str(DepartmentList(cell).path))
    run_module(module, build_environment(cell, servers, "registry", mode=mode), log=cell.logs / "seed.log")
